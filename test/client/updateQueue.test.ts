import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { CurrentCorrelation } from '../../client/src/correlation/correlations.ts';
import { UpdateQueue } from '../../client/src/scheduling/updateQueue.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';

/** A fake `Correlations` whose answer is a plain string, to which updates are appended. */
class FakeCorrelations {
  current: CurrentCorrelation | undefined;

  start(text: string): void {
    this.current = { params: { time: text }, answer: text as unknown as Correlation };
  }

  replaceAnswer(answer: Correlation): void {
    if (this.current) this.current = { ...this.current, answer };
  }

  get text(): unknown {
    return this.current?.answer;
  }
}

const withUpdate = (answer: Correlation, update: string): Correlation =>
  `${answer as unknown as string}, ${update}` as unknown as Correlation;

/** Returns a request that appends `update` to the current answer when the test calls `finish`. */
function deferredUpdate(update: string): {
  request: (current: CurrentCorrelation) => Promise<Correlation>;
  finish: () => void;
} {
  let finish = (): void => undefined;
  const finished = new Promise<void>((resolve) => (finish = resolve));
  return {
    request: ({ answer }) => finished.then(() => withUpdate(answer, update)),
    finish,
  };
}

const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe('the current correlation', () => {
  it('gets every update, in whatever order they finish', async () => {
    const correlations = new FakeCorrelations();
    correlations.start('still being read');
    const queue = new UpdateQueue(correlations);
    const [servers, logs] = [deferredUpdate('servers known'), deferredUpdate('logs read')];
    queue.add(servers.request);
    queue.add(logs.request);
    logs.finish();
    await flushPromises();
    servers.finish();
    await flushPromises();
    assert.equal(correlations.text, 'still being read, servers known, logs read');
  });

  it('ignores updates for an earlier correlation, and does not wait for them', async () => {
    const correlations = new FakeCorrelations();
    correlations.start('first');
    const queue = new UpdateQueue(correlations);
    const [slow, quick] = [deferredUpdate('too late'), deferredUpdate('logs read')];
    queue.add(slow.request);
    await flushPromises();
    correlations.start('second');
    queue.add(quick.request);
    quick.finish();
    await flushPromises();
    assert.equal(correlations.text, 'second, logs read');
    slow.finish();
    await flushPromises();
    assert.equal(correlations.text, 'second, logs read');
  });

  it('survives a failed update, and gets the next one', async () => {
    const correlations = new FakeCorrelations();
    correlations.start('first');
    const queue = new UpdateQueue(correlations);
    queue.add(() => Promise.reject(new Error('gone')));
    queue.add(() => undefined);
    queue.add(({ answer }) => Promise.resolve(withUpdate(answer, 'read')));
    await flushPromises();
    assert.equal(correlations.text, 'first, read');
  });
});
