// Runs the lab's chaos mode for each random seed in turn. This is PID 1 in the lab's namespaces.
import { enterLab } from '../enterLab.mjs';
import { runSeed } from './runSeed.mjs';

const plan = enterLab();
let hasFailed = false;
for (const seed of plan.names) {
  console.log(`\nSeed ${seed}\n`);
  try {
    console.log(await runSeed(seed, plan));
  } catch (error) {
    console.log(`The lab failed: ${error.message}`);
    hasFailed = true;
  }
}
console.log(`The logs, the truth and the answers are in ${plan.keepFolder}`);
process.exit(hasFailed ? 1 : 0);
