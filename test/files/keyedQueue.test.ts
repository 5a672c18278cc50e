import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { describe, it } from 'node:test';
import { KeyedQueue, orAborted } from '../../server/src/files/keyedQueue.ts';

describe('cancellable work', () => {
  it('leaves no listener on the signal, however often it runs', async () => {
    const { signal } = new AbortController();
    const queue = new KeyedQueue();
    for (let round = 0; round < 20; round++) {
      assert.equal(await queue.run('log', signal, () => Promise.resolve(round)), round);
      await assert.rejects(orAborted(Promise.reject(new Error('mine')), signal), /mine/);
    }
    assert.equal(getEventListeners(signal, 'abort').length, 0);
  });

  it('rejects with the signal’s reason, whether it is aborted before or during the wait', async () => {
    const abort = new AbortController();
    const waiting = orAborted(new Promise(() => undefined), abort.signal);
    abort.abort(new Error('enough'));
    await assert.rejects(waiting, /enough/);
    await assert.rejects(orAborted(new Promise(() => undefined), abort.signal), /enough/);
  });
});
