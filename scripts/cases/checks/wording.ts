import type { Incident, IncidentsAnswer, Problem } from '../../../server/src/protocol/incidents.ts';
import type { Product } from '../product.ts';
import { type Failures, incomplete, matchPatterns, type Patterns, unwrapped } from './failure.ts';

export interface TextCheck extends Patterns {
  /** The arguments of `log-lens`. */
  readonly run: readonly string[];
  /** Matches standard output line by line, as for a table. Otherwise all output is one line. */
  readonly keepsLines?: boolean;
}

/** Checks the text that a command prints. */
export async function* checkText(check: TextCheck, product: Product): Failures {
  const { stdout, stderr } = await product.run(check.run);
  yield* matchPatterns(check.keepsLines ? stdout : unwrapped(`${stderr} ${stdout}`), check, 'im');
}

export interface FindingsCheck extends Patterns {
  /** Patterns for the advice and its commands alone. */
  readonly mustAdvise?: readonly string[];
  readonly mustNotAdvise?: readonly string[];
  /** Quoted log text does not count as said. */
  readonly ignoresQuotes?: boolean;
  readonly minFindings?: number;
  readonly minIncidents?: number;
}

/** Checks the sentences and the advice of `incidents`, without its evidence. */
export async function* checkFindings(check: FindingsCheck, product: Product): Failures {
  const answer = await product.incidents();
  const findings = findingsOf(answer);
  const sentences = sentencesOf(answer);
  yield* matchPatterns(
    check.ignoresQuotes ? sentences.replace(/“[^“”]*”/g, '“”').replaceAll('\u00A0', ' ') : sentences,
    check,
  );
  const advice = findings.flatMap(({ cause: { fix, steps = [] } }) => [
    fix,
    ...steps.flatMap(({ command }) => command ?? []),
  ]);
  yield* matchPatterns(advice.join('\n'), { mustSay: check.mustAdvise, mustNotSay: check.mustNotAdvise });
  const incidents = answer.incidents?.length ?? 0;
  if (findings.length < (check.minFindings ?? 0) || incidents < (check.minIncidents ?? 0))
    yield incomplete(`has ${incidents} incidents and ${findings.length - incidents} problems`);
}

export const findingsOf = ({
  incidents = [],
  problems = [],
}: Partial<IncidentsAnswer>): (Incident | Problem)[] => [...incidents, ...problems];

export function sentencesOf(answer: Partial<IncidentsAnswer>): string {
  const { summary = [], notes = [], unread = [] } = answer;
  return [
    ...findingsOf(answer).flatMap(({ words, cause }) => [words, cause.words, cause.fix, cause.knownBug?.id]),
    ...summary.map(({ words }) => words),
    ...notes,
    ...unread.map(({ reason }) => reason),
  ].join('\n');
}
