import type { Correlation } from '../../../server/src/protocol/correlation.ts';
import type { Product } from '../product.ts';
import { type Failures, incomplete, matchesAny, matchPatterns, type Patterns, unwrapped } from './failure.ts';
import { DISTANT_ZONE } from './reading.ts';

/** The answer must be in a small screen. A false or unrelated line counts in a large one too. */
const SCREEN_LINES = { small: 24, large: 40 };
const MAX_ROWS_BEFORE = 4;
const MAX_DECOYS = 1;

export interface ComplaintCheck extends Patterns {
  /** Where the user starts: `FILE:LINE`, or the minute of a ticket. */
  readonly at: string;
  /** Patterns for the lines that show the root cause. One must be on the screen. */
  readonly deciding: readonly string[];
  /** Patterns for lines that have nothing to do with it. */
  readonly decoys?: readonly string[];
}

export const complaintCommand = ({ at }: ComplaintCheck): string[] => ['correlate', '.', '--at', at];

/** Checks the first screen of Correlate on a line of the user's application. Its patterns are case-sensitive. */
export async function* checkComplaint(check: ComplaintCheck, product: Product): Failures {
  const lines = (await product.run(complaintCommand(check))).stdout.split('\n');
  // The first paragraph repeats the question.
  const upTo = (end: number): string[] => lines.slice(lines.indexOf(''), end);
  const [screen, large] = [unwrapped(upTo(SCREEN_LINES.small).join(' ')), upTo(SCREEN_LINES.large)];
  const { mustSay = [], mustNotSay = [], decoys = [] } = check;
  yield* matchPatterns(screen, { mustSay }, '');
  yield* matchPatterns(unwrapped(large.join(' ')), { mustNotSay }, '');
  const unrelated = large
    .map(unwrapped)
    .filter((line) => matchesAny(decoys, line) && !matchesAny(check.deciding, line));
  if (unrelated.length > MAX_DECOYS) yield incomplete(`shows ${unrelated.length} unrelated rows`);
  if (check.deciding.length > 0 && !matchesAny(check.deciding, screen))
    yield incomplete('shows no deciding line');
  const rows = (await product.json<Correlation>(complaintCommand(check))).before?.rows.length ?? 0;
  if (rows > MAX_ROWS_BEFORE) yield incomplete(`has ${rows} rows before the line`);
}

export interface WitnessesCheck {
  /** The folders of the clients' own logs, and their time zone. */
  readonly paths: readonly string[];
  readonly zone: string;
  /** `FILE:LINE`. */
  readonly at: string;
  /** The hosts whose clients lost their connection. */
  readonly lost: readonly string[];
}

export const witnessesCommand = ({ paths, zone, at }: WitnessesCheck): string[] => [
  'correlate',
  ...paths,
  '--zone',
  zone,
  '--at',
  at,
];

/** Checks which clients lost their connection, by their logs alone. */
export async function* checkWitnesses(check: WitnessesCheck, product: Product): Failures {
  const { state } = await product.json<Correlation>(witnessesCommand(check), DISTANT_ZONE);
  const { lost = [], others = [] } = state?.clients ?? {};
  const isExact =
    lost.length === check.lost.length && check.lost.every((host) => lost.some((name) => name.includes(host)));
  if (!isExact || lost.length + others.length < 2)
    yield incomplete(`counts the clients as ${JSON.stringify({ lost, others })}`);
}
