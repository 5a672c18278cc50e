// Runs the lab's chaos mode for each random seed in turn. This is PID 1 in the lab's namespaces.
import { join } from 'node:path';
import { enterLab } from '../enterLab.mjs';
import { describeResults, describeTotals, judgeRun } from './judgeRun.mjs';
import { runSeed } from './runSeed.mjs';

const plan = enterLab();
const results = [];
let hasFailed = false;
for (const seed of plan.names) {
  console.log(`\nSeed ${seed}\n`);
  try {
    console.log(await runSeed(seed, plan));
    const verdicts = await judgeRun(join(plan.keepFolder, `seed-${seed}`));
    console.log(`Verdicts\n\n${describeResults(verdicts)}`);
    results.push(...verdicts);
  } catch (error) {
    console.log(`The lab failed: ${error.message}`);
    hasFailed = true;
  }
}
console.log(`\n${describeTotals(results)}`);
console.log(`The logs, the truth and the answers are in ${plan.keepFolder}`);
process.exit(hasFailed || results.some(({ verdict }) => verdict === 'false') ? 1 : 0);
