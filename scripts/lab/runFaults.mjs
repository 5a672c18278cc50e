// Runs each fault in turn and prints a table of the results. This is PID 1 in the lab's namespaces.
import { enterLab } from './enterLab.mjs';
import { faults } from './faults/index.mjs';
import { runFault } from './runFault.mjs';

/**
 * @typedef {object} Plan
 * @property {string[]} names the names of the faults, or the random seeds in chaos mode
 * @property {import('./requirements.mjs').Installation} installation
 * @property {string} folder an empty folder
 * @property {string} [keepFolder] where to keep the logs
 */

/** @param {import('./runFault.mjs').Result[]} results @returns {string} */
function asTable(results) {
  const rows = [
    ['Fault', 'Cause found', 'Longest write gap', 'Cause afterwards', 'Result'],
    ...results.map(({ fault, cause, longestGapMs, causeAfterRepair, failures }) => [
      fault,
      cause ?? 'none',
      longestGapMs === undefined ? '' : `${(longestGapMs / 1000).toFixed(1)} s`,
      causeAfterRepair ?? '',
      failures.length === 0 ? 'passed' : 'FAILED',
    ]),
  ];
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  rows.splice(
    1,
    0,
    widths.map((width) => '-'.repeat(width)),
  );
  return rows
    .map((row) => `| ${row.map((cell, column) => cell.padEnd(widths[column])).join(' | ')} |`)
    .join('\n');
}

const plan = enterLab();

const results = [];
for (const name of plan.names) {
  const fault = faults.find((candidate) => candidate.name === name);
  console.log(`\n${name}: ${fault.title}`);
  const start = Date.now();
  const result = await runFault(fault, plan);
  for (const failure of result.failures) console.log(`  FAILED: ${failure}`);
  console.log(`  Took ${Math.round((Date.now() - start) / 1000)} s`);
  results.push(result);
}
const failed = results.filter(({ failures }) => failures.length > 0);
console.log(`\n${asTable(results)}\n`);
for (const { fault, failures } of failed) console.log(`${fault}: ${failures.join('. ')}`);
console.log(`${results.length - failed.length} passed, ${failed.length} failed`);
process.exit(failed.length > 0 ? 1 : 0);
