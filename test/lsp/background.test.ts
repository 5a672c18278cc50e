import assert from 'node:assert/strict';
import { describe, it, mock } from 'node:test';
import { Background } from '../../server/src/lsp/background.ts';

/** Advances the mock clock, and runs whatever becomes due. */
async function advance(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 100) {
    now += 100;
    mock.timers.tick(100);
    for (let round = 0; round < 9; round++) await Promise.resolve();
  }
}
let now = 0;

describe('background work', () => {
  it('starts a second after the last request, or after 15 seconds if requests never stop', async (t) => {
    mock.timers.enable({ apis: ['setTimeout'] });
    t.mock.method(performance, 'now', () => now);
    t.after(() => mock.timers.reset());
    const background = new Background();
    const done: string[] = [];
    const enqueue = (key: string, label = key): void =>
      background.whenIdle(key, () => Promise.resolve(void done.push(label)));

    enqueue('first');
    await advance(100);
    assert.deepEqual(done, ['first'], 'no request has arrived');

    background.noteRequest();
    enqueue('roles');
    enqueue('clocks', 'outdated');
    enqueue('clocks');
    await advance(800);
    background.noteRequest();
    await advance(800);
    assert.deepEqual(done, ['first'], 'a new request delays it');
    await advance(400);
    assert.deepEqual(done, ['first', 'roles', 'clocks'], 'only the latest work for each key runs');

    background.noteRequest();
    enqueue('last');
    const keepAsking = async (times: number): Promise<void> => {
      for (let time = 0; time < times; time++) {
        background.noteRequest();
        await advance(900);
      }
    };
    await keepAsking(15);
    assert.equal(done.length, 3, 'requests keep arriving');
    await keepAsking(3);
    assert.equal(done.at(-1), 'last');
  });
});
