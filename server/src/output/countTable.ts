import { t } from '#translate';
import { cached } from '../log/cached.ts';
import { startOf } from '../protocol/findingVerdict.ts';
import { type Cell, cellText, type OutputBlock } from './blocks.ts';
import type { Findings } from './findings.ts';
import type { OutputStyle } from './incidentBlocks.ts';

// The table of counted lines, and the days and times that an answer spans.

type WithLines = Findings & { readonly otherWarnings?: readonly { readonly instant: number }[] };

/** Splits a moment into its day, `2023-10-12`, and its time of day. */
function partsOf(at: number, style: OutputStyle): { day: string; time: string } {
  const [, day = '', time = ''] = /^(?:(\S{10}) )?(\d\d:\d\d:\d\d)/.exec(style.dateTime(at)) ?? [];
  return { day, time };
}

const spanOf = cached(({ incidents, problems, otherWarnings = [] }: WithLines): number[] => {
  const instants = [
    ...[...incidents, ...problems].flatMap((finding) =>
      'undated' in finding ? [] : [finding.from, startOf(finding)],
    ),
    ...otherWarnings.map(({ instant }) => instant),
  ].sort((a, b) => a - b);
  return [...instants.slice(0, 1), ...instants.slice(-1)];
});

/** Returns the day of all findings, if they have one. The heading names it, so that the blocks need not. */
export function commonDay(findings: WithLines, style: OutputStyle): string | undefined {
  const [first, last] = spanOf(findings).map((at) => partsOf(at, style).day);
  return first === last ? first : undefined;
}

/** Formats `2023-10-12 09:48`. */
export function minuteText(at: number, style: OutputStyle): string {
  const { day, time } = partsOf(at, style);
  return `${day} ${time.slice(0, 5)}`;
}

/** Beyond this span, a day without its year is ambiguous. */
const MAX_SPAN_WITHOUT_YEAR_MS = 300 * 86_400_000;

/** Returns the formatter for the times in an answer's tables: `09:48:39`, `10-12 09:48` or `2023-10-12 09:48`. */
export function columnTime(findings: Findings, style: OutputStyle): (at: number) => string {
  const { extents = [], logLines = [] } = findings;
  const instants = [...spanOf(findings), ...[...extents, ...logLines].flatMap(({ from, to }) => [from, to])];
  const first = Math.min(...instants);
  const last = Math.max(...instants);
  if (instants.length === 0 || partsOf(first, style).day === partsOf(last, style).day)
    return (at) => partsOf(at, style).time;
  const hasYear = last - first > MAX_SPAN_WITHOUT_YEAR_MS;
  return (at) => minuteText(at, style).slice(hasYear ? 0 : 5);
}

export const withEnsemble = (
  text: string,
  { ensemble }: { readonly ensemble: string },
  { ensembles }: Findings,
): string => [text, ensembles.length > 1 && ensemble].filter(Boolean).join(' · ');

/** Builds a table without its empty columns. `omitted` names the rows that had no room. */
export function countTable(
  columns: readonly string[],
  rows: readonly Cell[][],
  omitted: readonly string[],
): OutputBlock[] {
  const isUsed = (_: unknown, column: number): boolean =>
    rows.some((row) => cellText(row[column] ?? '') !== '');
  const footer = omitted.length > 0 ? t('Also: {0}', omitted.join(' · ')) : '';
  return rows.length > 0
    ? [{ columns: columns.filter(isUsed), rows: rows.map((row) => row.filter(isUsed)), footer }]
    : [];
}
