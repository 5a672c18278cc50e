import assert from 'node:assert/strict';
import { afterEach, beforeEach, describe, it, mock } from 'node:test';
import { withDelayedProgress } from '../../client/src/scheduling/delayedProgress.ts';

describe('withDelayedProgress', () => {
  beforeEach(() => mock.timers.enable({ apis: ['setTimeout'] }));
  afterEach(() => mock.timers.reset());

  it('shows progress within a second, and can be stopped while the work continues', async () => {
    let stopNow: (() => void) | undefined;
    const answer = withDelayedProgress(
      () => new Promise<string>(() => undefined),
      (_done, stop) => (stopNow = stop),
    );
    mock.timers.tick(999);
    assert.ok(stopNow, 'no progress shown');
    stopNow();
    assert.equal(await answer, undefined);
  });

  it('shows no progress if the work finishes at once', async () => {
    const show = mock.fn();
    assert.equal(await withDelayedProgress(() => Promise.resolve('answer'), show), 'answer');
    mock.timers.tick(999);
    assert.equal(show.mock.callCount(), 0);
  });

  it('ends the progress when the work fails', async () => {
    let fail: ((error: Error) => void) | undefined;
    let progressEnd: Promise<void> | undefined;
    const answer = withDelayedProgress(
      () => new Promise<string>((_resolve, reject) => (fail = reject)),
      (done) => {
        progressEnd = done;
      },
    );
    mock.timers.tick(999);
    fail?.(new Error('no such file'));
    await assert.rejects(answer, /no such file/);
    await progressEnd;
  });
});
