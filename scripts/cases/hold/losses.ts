import { parseKnownFailures } from '../report.ts';

/** The results of a release and of a later build on one input. Each begins with its kind. */
export interface Comparison {
  /** `VERSION INPUT`. */
  readonly name: string;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

const KINDS = ['server', 'finding', 'note', 'filter', 'setting'];

/** Removes one item for each of the others, so that a lost repeat counts too. */
function without(items: readonly string[], others: readonly string[]): string[] {
  const left = [...items];
  for (const other of others) if (left.includes(other)) left.splice(left.indexOf(other), 1);
  return left;
}

/** Words the losses. An input fails if they differ in any way from those in the list of corrected results. */
export function reportLosses(
  comparisons: readonly Comparison[],
  list: string,
): { text: string; failed: number } {
  const entries = parseKnownFailures(list);
  const lines: string[] = [];
  const columns = { Held: [] as string[], Corrected: [] as string[], Lost: [] as string[] };
  let failed = 0;
  for (const { name, before, after } of comparisons) {
    const listed = entries.flatMap((entry) =>
      entry.startsWith(`${name} `) ? entry.slice(name.length + 1) : [],
    );
    const gone = without(before, after);
    const [lost, stale] = [without(gone, listed), without(listed, gone)];
    columns.Held.push(...without(before, gone));
    columns.Corrected.push(...without(gone, lost));
    columns.Lost.push(...lost);
    if (lost.length + stale.length === 0) continue;
    failed++;
    lines.push(
      ...lost.map((result) => `${name} ${result}`),
      ...stale.map((result) => `Not lost, so remove it from correctedResults.txt: ${name} ${result}`),
      ...without(after, before).map((result) => `    now: ${result}`),
      '',
    );
  }
  const row = (name: string, cells: readonly (string | number)[]): string =>
    name.padEnd(10) + cells.map((cell) => String(cell).padStart(11)).join('');
  const countsOf = (kind: string): number[] =>
    Object.values(columns).map((results) => results.filter((result) => result.startsWith(kind)).length);
  lines.push(row('', Object.keys(columns)), ...KINDS.map((kind) => row(`${kind}s`, countsOf(kind))));
  return {
    text: [...lines, '', `${comparisons.length - failed} passed, ${failed} failed`].join('\n'),
    failed,
  };
}
