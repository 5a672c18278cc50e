import { execFileSync } from 'node:child_process';
import { createNetwork } from './host.mjs';

/**
 * Creates the lab's tmpfs and network inside the Linux namespaces in which lab.mjs started this process.
 * @returns {import('./runFaults.mjs').Plan} the plan that was passed on the command line
 */
export function enterLab() {
  if (process.pid !== 1)
    throw new Error('Start the lab with `npm run lab`, which gives it namespaces of its own.');
  const plan = JSON.parse(process.argv[2]);
  execFileSync('mount', ['-t', 'tmpfs', 'lab', plan.folder]);
  createNetwork();
  return plan;
}
