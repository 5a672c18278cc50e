import type { Unusual } from '../../../server/src/protocol/unusual.ts';
import type { MergedRecord, Product } from '../product.ts';
import { type Failures, incomplete, matchesAny, matchPatterns, wrong } from './failure.ts';

const MAX_UNUSUAL_ROWS = 30;
const MAX_STEADY_SHARE = 0.03;

export interface TriggerCheck {
  /** A pattern for the summary. */
  readonly symptom: string;
  /** Patterns for the lines that show the trigger, if there is one, and for unrelated lines that stand out. */
  readonly deciding: readonly string[];
  readonly decoys: readonly string[];
}

/** Checks that a trigger can be found among noisy logs, with `unusual` and `merge --hide-routine`. */
export async function* checkTrigger({ symptom, deciding, decoys }: TriggerCheck, product: Product): Failures {
  const { summary = [], incidents = [], recurrences = [] } = await product.incidents();
  for (const { words } of [
    ...incidents.map(({ cause }) => cause),
    ...recurrences.flatMap(({ inCommon }) => inCommon),
  ])
    if (matchesAny(decoys, words) && !matchesAny(deciding, words)) yield wrong(`blames a decoy: ${words}`);
  yield* matchPatterns(summary.map(({ words }) => words).join('\n'), { mustSay: [symptom] });

  const shown = await product.merge(['--hide-routine']);
  const share = steadyShare(shown, await product.merge([]));
  if (!(share <= MAX_STEADY_SHARE))
    yield incomplete(`shows ${Math.round(100 * share)}% of the steady records`);
  if (deciding.length === 0) return;
  if (!shown.some(({ message }) => matchesAny(deciding, message)))
    yield incomplete('hides the deciding lines as routine');
  const { rows = [] } = await product.json<Unusual>(['unusual', product.input]);
  const cited = rows.slice(0, MAX_UNUSUAL_ROWS).flatMap(({ lines }) => lines.slice(0, 3));
  if (!cited.some(({ text }) => matchesAny(deciding, text)))
    yield incomplete('lists no deciding line as unusual');
}

const shapeOf = ({ file, message }: MergedRecord): string =>
  `${file} ${message.split('\n')[0]?.replace(/\S+/g, (word) => (/\d/.test(word) ? '#' : word))}`;

/** Of other programs' records that come at least five times in each quarter of their log, the share that is shown. */
function steadyShare(shown: readonly MergedRecord[], all: readonly MergedRecord[]): number {
  const others = all.filter(
    ({ format, kind }) => !['zookeeper', 'gc'].includes(format) && kind !== 'transaction',
  );
  const lastLines = new Map(others.map(({ file, line }) => [file, line]));
  const counts = new Map<string, number>();
  for (const record of others) {
    const quarter = Math.min(3, Math.floor((4 * record.line) / (lastLines.get(record.file) ?? 1)));
    const key = `${quarter} ${shapeOf(record)}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  const countSteady = (records: readonly MergedRecord[]): number =>
    records
      .map(shapeOf)
      .filter((shape) => [0, 1, 2, 3].every((quarter) => (counts.get(`${quarter} ${shape}`) ?? 0) >= 5))
      .length;
  return countSteady(shown) / countSteady(others);
}
