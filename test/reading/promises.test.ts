import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { mapConcurrently, oneAtATime, waitUpTo } from '../../server/src/reading/promises.ts';

/** Keeps this thread busy for `ms` milliseconds. */
function work(ms: number): void {
  for (const end = performance.now() + ms; performance.now() < end;);
}

describe('mapConcurrently', () => {
  it('returns results in input order', async () => {
    const slower = (item: number): Promise<number> =>
      new Promise((resolve) => setTimeout(() => resolve(2 * item), 5 - item));
    assert.deepEqual(await mapConcurrently([1, 2, 3, 4], 3, slower), [2, 4, 6, 8]);
  });

  it('yields to the event loop even if each item is synchronous', async () => {
    let turns = 0;
    const timer = setInterval(() => turns++, 0);
    await mapConcurrently(Array.from({ length: 20 }), 4, () => work(3));
    clearInterval(timer);
    assert.ok(turns > 1, `${turns} turns`);
  });
});

it('a queue begins work only after the previous has ended, also in a failure', async () => {
  const inTurn = oneAtATime();
  const events: string[] = [];
  const first = inTurn(async () => {
    await new Promise((resolve) => setImmediate(resolve));
    events.push('first');
    throw new Error('damaged');
  });
  const second = inTurn(() => Promise.resolve(events.push('second')));
  await assert.rejects(first, /damaged/);
  await second;
  assert.deepEqual(events, ['first', 'second']);
});

it('sets no negative timer if the time to wait is over, because Node would print a warning', async (context) => {
  const { mock } = context.mock.method(globalThis, 'setTimeout');
  await waitUpTo(-3, Promise.resolve());
  assert.equal(mock.calls[0]?.arguments[1], 0);
});
