import assert from 'node:assert/strict';
import { afterEach, beforeEach, describe, it, mock } from 'node:test';
import { type RefreshReason, RefreshTimer } from '../../client/src/scheduling/refreshTimer.ts';

/** Counts the simulated seconds from one refresh to the next, while the reasons keep coming. */
async function secondsBetween(costMs: number, reasons: RefreshReason[], isFirst = false): Promise<number> {
  const refresh = mock.fn();
  const timer = new RefreshTimer(refresh);
  const schedule = (): void => reasons.forEach((reason) => timer.schedule(reason));
  await timer.run(() => {
    schedule();
    mock.timers.tick(costMs);
    return Promise.resolve();
  }, isFirst);
  for (let seconds = 0; seconds < 1_000; seconds++) {
    if (refresh.mock.callCount() > 0) return seconds;
    schedule();
    mock.timers.tick(1_000);
  }
  return Infinity;
}

describe('the refresh of a view', () => {
  beforeEach(() => mock.timers.enable({ apis: ['setTimeout', 'Date'] }));
  afterEach(() => mock.timers.reset());

  it('takes a tenth of the time while a log grows', async () => {
    assert.equal(await secondsBetween(3_000, ['write']), 27);
    assert.equal(await secondsBetween(3_000, ['server', 'write']), 27);
  });

  it('follows soon if it is cheap, or after the first answer', async () => {
    assert.equal(await secondsBetween(100, ['write']), 2);
    assert.equal(await secondsBetween(60_000, ['write'], true), 2);
  });

  it('follows soon if the user acted, or the server has read more of unchanged logs', async () => {
    assert.equal(await secondsBetween(3_000, ['write', 'user']), 2);
    assert.equal(await secondsBetween(3_000, ['server']), 2);
  });

  it('does not happen without a reason', async () => {
    assert.equal(await secondsBetween(3_000, []), Infinity);
  });
});
