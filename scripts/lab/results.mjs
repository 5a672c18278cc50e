// Prints the results of the faults.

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

/**
 * Tests each fault in turn, and prints the results.
 * @param {import('./faults/index.mjs').Fault[]} faults
 * @param {(fault: import('./faults/index.mjs').Fault) => Promise<import('./runFault.mjs').Result>} test
 * @returns {Promise<number>} the exit code
 */
export async function reportEach(faults, test) {
  const results = [];
  for (const fault of faults) {
    console.log(`\n${fault.name}: ${fault.title}`);
    const start = Date.now();
    const result = await test(fault);
    for (const failure of result.failures) console.log(`  FAILED: ${failure}`);
    console.log(`  Took ${Math.round((Date.now() - start) / 1000)} s`);
    results.push(result);
  }
  const failed = results.filter(({ failures }) => failures.length > 0);
  console.log(`\n${asTable(results)}\n`);
  for (const { fault, failures } of failed) console.log(`${fault}: ${failures.join('. ')}`);
  console.log(`${results.length - failed.length} passed, ${failed.length} failed`);
  return failed.length > 0 ? 1 : 0;
}
