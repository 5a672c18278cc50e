import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { CpuBudget } from '../../server/src/workspace/watching/cpuBudget.ts';

/** Lists the simulated seconds at which analyses begin, if one is wanted all the time. */
async function startsOf(costSeconds: number, count: number, isUrgent = false): Promise<number[]> {
  let [now, cpu] = [0, 0];
  const budget = new CpuBudget({ now: () => now * 1000, cpu: () => cpu * 1000 });
  const work = async (): Promise<void> => {
    await budget.charge(() => void ([now, cpu] = [now + costSeconds, cpu + costSeconds]));
    assert.equal(budget.tryStart(true), false);
  };
  const starts: number[] = [];
  for (; starts.length < count; now++)
    if (budget.tryStart(isUrgent)) {
      starts.push(now);
      await budget.charge(work);
    }
  return starts;
}

describe('the renewal of findings', () => {
  it('takes less than a tenth of one core, however long an analysis is', async () => {
    assert.deepEqual(await startsOf(15, 4), [0, 138, 325, 513]);
    assert.deepEqual(await startsOf(100, 3), [0, 1200, 2450]);
  });

  it('follows the first changes of small logs at once', async () => {
    assert.deepEqual(await startsOf(1, 9), [0, 2, 4, 6, 8, 13, 25, 38, 50]);
  });

  it('comes early after a rotation, and makes up for that', async () => {
    assert.deepEqual(await startsOf(15, 5, true), [0, 16, 325, 341, 700]);
  });
});
