import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { CurrentCorrelation } from '../../client/src/correlations.ts';
import { UpdateQueue } from '../../client/src/updateQueue.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';

/** A fake of the current correlation, with a text as its answer. */
class FakeCorrelations {
  current: CurrentCorrelation | undefined;

  ask(text: string): void {
    this.current = { params: { time: text }, answer: text as unknown as Correlation };
  }

  replaceAnswer(answer: Correlation): void {
    if (this.current) this.current = { ...this.current, answer };
  }

  get text(): unknown {
    return this.current?.answer;
  }
}

const improved = (answer: Correlation, news: string): Correlation =>
  `${answer as unknown as string}, ${news}` as unknown as Correlation;

/** Returns a request that appends `news` to the current answer when the test calls `finish`. */
function later(news: string): {
  request: (current: CurrentCorrelation) => Promise<Correlation>;
  finish: () => void;
} {
  let finish = (): void => undefined;
  const finished = new Promise<void>((resolve) => (finish = resolve));
  return {
    request: ({ answer }) => finished.then(() => improved(answer, news)),
    finish,
  };
}

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe('the current correlation', () => {
  it('gets every update, in whatever order they finish', async () => {
    const shown = new FakeCorrelations();
    shown.ask('still being read');
    const renewals = new UpdateQueue(shown);
    const [servers, logs] = [later('servers known'), later('logs read')];
    renewals.add(servers.request);
    renewals.add(logs.request);
    logs.finish();
    await settled();
    servers.finish();
    await settled();
    assert.equal(shown.text, 'still being read, servers known, logs read');
  });

  it('ignores updates for an earlier correlation, and does not wait for them', async () => {
    const shown = new FakeCorrelations();
    shown.ask('first');
    const renewals = new UpdateQueue(shown);
    const [slow, quick] = [later('too late'), later('logs read')];
    renewals.add(slow.request);
    await settled();
    shown.ask('second');
    renewals.add(quick.request);
    quick.finish();
    await settled();
    assert.equal(shown.text, 'second, logs read');
    slow.finish();
    await settled();
    assert.equal(shown.text, 'second, logs read');
  });

  it('survives a failed update, and gets the next one', async () => {
    const shown = new FakeCorrelations();
    shown.ask('first');
    const renewals = new UpdateQueue(shown);
    renewals.add(() => Promise.reject(new Error('gone')));
    renewals.add(() => undefined);
    renewals.add(({ answer }) => Promise.resolve(improved(answer, 'read')));
    await settled();
    assert.equal(shown.text, 'first, read');
  });
});
