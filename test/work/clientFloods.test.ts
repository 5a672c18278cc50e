import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { clientFlood, FLOODS } from '../../scripts/bench/clientFlood.mjs';
import { LogFolder } from '../support/logFolder.ts';
import { countAsyncSteps } from '../support/steps.ts';
import { assertWithin, countedRun } from '../support/work.ts';

const SIZE = 80_000;
const SCALE = 4;
/** Quadratic work would grow 16 times. */
const MAX_GROWTH = 6;
const NEGLIGIBLE_STEPS = 50_000;

/** Counts the steps of each function for the incidents and one correlation, which must stay within their budget. */
function stepsFor(kind: string, size: number): Promise<Map<string, number>> {
  const folder = new LogFolder();
  folder.write('app.log', [...clientFlood(kind, size)].join(''));
  return countAsyncSteps(async () => {
    const run = await countedRun(folder.path, 'incidents');
    assert.match(run.out, /\b[12] problems?/);
    assertWithin(run, {
      bytes: 3 * size + 500_000,
      records: 1_000,
      commits: 0,
      idSearches: 200,
      maskings: 100,
    });
    assert.match((await countedRun(folder.path, 'correlate', '--at', 'app.log:300')).out, /app\.log/);
  });
}

describe("the work for a client's log", () => {
  for (const kind of FLOODS)
    it(`grows linearly with a flood of ${kind}`, async () => {
      const [short, long] = [await stepsFor(kind, SIZE), await stepsFor(kind, SCALE * SIZE)];
      const growing = [...long].filter(
        ([name, steps]) => steps > NEGLIGIBLE_STEPS && steps > MAX_GROWTH * (short.get(name) ?? 0),
      );
      assert.deepEqual(growing, []);
    });
});
