import type { FailedCheck } from './truth.ts';

export type Results = ReadonlyMap<string, readonly FailedCheck[]>;

const MAX_REASONS = 3;

/** Parses the list of known failures. A line is `SET/CASE CHECK#N VERDICT`, or a comment. */
export const parseKnownFailures = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));

export const caseOfEntry = (entry: string): string => entry.split(' ')[0] ?? '';

/** Words the results. A case fails if its failed checks differ in any way from those that are listed. */
export function report(results: Results, known: readonly string[]): { text: string; failed: number } {
  const knownLines: string[] = [];
  const failedLines: string[] = [];
  let [passed, failed] = [0, 0];
  for (const [name, checks] of results) {
    const listed = new Set(known.filter((entry) => caseOfEntry(entry) === name));
    const linesBefore = failedLines.length;
    for (const { check, verdict, reasons } of checks) {
      const entry = `${name} ${check} ${verdict}`;
      const lines = listed.delete(entry) ? knownLines : failedLines;
      lines.push(`  ${entry}`, ...reasons.slice(0, MAX_REASONS).map((reason) => `      ${reason}`));
    }
    for (const entry of listed)
      failedLines.push(`  ${entry}`, '      no longer holds: remove it from test/cases/knownFailures.txt');
    if (failedLines.length > linesBefore) failed++;
    else if (checks.length === 0) passed++;
  }
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length > 0 ? [title, ...lines, ''] : [];
  const lines = [
    ...section('Known failures', knownLines),
    ...tableOfSets(results),
    '',
    ...section('Failed', failedLines),
    `${passed} passed, ${failed} failed`,
  ];
  return { text: lines.join('\n'), failed };
}

function tableOfSets(results: Results): string[] {
  const sets = new Map<string, { right: number; incomplete: number; false: number }>();
  for (const [name, checks] of results) {
    const [set = ''] = name.split('/');
    const counts = sets.get(set) ?? { right: 0, incomplete: 0, false: 0 };
    counts[checks.some(({ verdict }) => verdict === 'false') ? 'false' : (checks[0]?.verdict ?? 'right')]++;
    sets.set(set, counts);
  }
  const row = (name: string, cells: readonly (string | number)[]): string =>
    name.padEnd(14) + cells.map((cell) => String(cell).padStart(12)).join('');
  return [
    row('Set', ['Right', 'Incomplete', 'False']),
    ...[...sets].map(([set, counts]) => row(set, Object.values(counts))),
  ];
}
