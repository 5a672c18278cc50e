import { t } from '#translate';
import { shortMessage } from '../../facts/routine/shortMessage.ts';
import type { Cell, OutputBlock } from '../../output/blocks.ts';
import { locationText, type OutputStyle } from '../../output/incidentBlocks.ts';
import type { IncidentLine } from '../../protocol/incidents.ts';
import { truncated } from '../../protocol/truncated.ts';
import { formatCount } from '../../protocol/units.ts';
import type { Trouble, Unusual, UnusualRow } from '../../protocol/unusual.ts';

/** With more troubles than this, those that have no row between them share a mark. */
const MAX_SEPARATE_MARKS = 30;
const MAX_TEXT_LENGTH = 200;

export const unusualTitle = ({ troubles }: Pick<Unusual, 'troubles'>): string =>
  troubles.length > 0 ? t('Unusual before and during the trouble') : t('Unusual');

/** Formats `7,141 records compared · 2026-03-02 · times in UTC`. */
export function unusualScope(unusual: Unusual, style: OutputStyle): string {
  const [first] = unusual.rows;
  const [day, , ...zone] = first ? style.dateTime(first.instant).split(' ') : [];
  return [
    t('{0} records compared', formatCount(unusual.records)),
    isOneDay(unusual, style) && day,
    unusual.until !== undefined && t('until {0}', style.time(unusual.until).slice(0, 'hh:mm:ss'.length)),
    first && t('times in {0}', zone.join(' ')),
  ]
    .filter(Boolean)
    .join(' · ');
}

export const nothingUnusualText = (): string =>
  t('Nothing unusual was found. What servers log at a start or in an incident is left out.');

/** Returns the rows in time order, with the start of each trouble between them. */
export function rowsAndTroubles({ rows, troubles }: Unusual): (UnusualRow | Trouble)[] {
  const entries = [...troubles, ...rows].sort((a, b) => timeOf(a) - timeOf(b));
  if (troubles.length <= MAX_SEPARATE_MARKS) return entries;
  return entries.flatMap((entry, index): (UnusualRow | Trouble)[] => {
    if ('lines' in entry) return [entry];
    if (isTrouble(entries[index - 1])) return [];
    let others = 0;
    while (isTrouble(entries[index + others + 1])) others++;
    return [others > 0 ? { ...entry, title: t('{0} and {1} more', entry.title, others) } : entry];
  });
}

const isTrouble = (entry: UnusualRow | Trouble | undefined): boolean =>
  entry !== undefined && !('lines' in entry);

const timeOf = (entry: UnusualRow | Trouble): number => ('lines' in entry ? entry.instant : entry.from);

const isOneDay = (unusual: Unusual, style: OutputStyle): boolean =>
  new Set(rowsAndTroubles(unusual).map((entry) => style.dateTime(timeOf(entry)).slice(0, 10))).size === 1;

/** Formats `new · 3×` for the first line of a row, and `3×` for the others. */
export const labelOfLine = ({ label, lines }: UnusualRow, line: IncidentLine): string =>
  [line === lines[0] && label, line.count && `${line.count}×`].filter(Boolean).join(' · ');

/** Formats `new · 14 lines` for a row that shows only its first line. */
function labelOfRow(row: UnusualRow): string {
  const first = row.lines[0] as IncidentLine;
  return row.count > (first.count ?? 1) && row.kind !== 'number' && !row.flood
    ? `${row.label} · ${t('{0} lines', row.count)}`
    : labelOfLine(row, first);
}

/**
 * Lays out the rows as a table, with one line each unless the style is full. `linkOf` gives the link of a line, for
 * an editor's page.
 */
export function unusualTable(
  unusual: Unusual,
  style: OutputStyle,
  linkOf?: (line: IncidentLine) => string,
): OutputBlock {
  if (unusual.rows.length === 0) return { text: nothingUnusualText() };
  const start = isOneDay(unusual, style) ? 'yyyy-mm-dd '.length : 0;
  const time = (at: number): Cell => ({
    time: style.dateTime(at).slice(start, 'yyyy-mm-dd hh:mm:ss'.length),
  });
  const cellsOfRow = (row: UnusualRow): Cell[][] => {
    const lines = style.isFull ? row.lines : row.lines.slice(0, 1);
    const quoteOf = (line: IncidentLine): Cell => ({
      code: shortText(line),
      link: linkOf?.(line),
      tooltip: locationText(line, style),
    });
    // A label that says who is a sentence, which would widen its column for all rows.
    if (row.flood?.most ?? row.flood?.among)
      return [
        [time(row.instant), row.source, t('more often'), { text: row.label }],
        ...lines.map((line) => ['', '', line.count ? `${line.count}×` : '', quoteOf(line)]),
      ];
    return lines.map((line, index) => [
      index === 0 ? time(row.instant) : '',
      index === 0 ? row.source : '',
      style.isFull ? labelOfLine(row, line) : labelOfRow(row),
      quoteOf(line),
    ]);
  };
  return {
    columns: [t('Time'), t('Where'), t('Unusual'), t('Log text')],
    isDense: true,
    rows: rowsAndTroubles(unusual).flatMap((entry) =>
      'lines' in entry ? cellsOfRow(entry) : [[time(entry.from), '', '', `── ${entry.title} ──`]],
    ),
  };
}

export const relatedRows = (unusual: Unusual | undefined): UnusualRow[] =>
  unusual?.rows.filter(({ elsewhere }) => !elsewhere) ?? [];

/** Folds the rows that share no host, session or znode with the findings. */
export function elsewhereBlocks(
  unusual: Unusual,
  style: OutputStyle,
  linkOf?: (line: IncidentLine) => string,
): OutputBlock[] {
  const rows = unusual.rows.filter(({ elsewhere }) => elsewhere);
  const blocks = [unusualTable({ ...unusual, rows }, style, linkOf)];
  return rows.length === 0 ? [] : [{ appendix: t('Unusual elsewhere ({0})', rows.length), blocks }];
}

export function shortText({ text, named = text }: IncidentLine, maxLength = MAX_TEXT_LENGTH): string {
  const message = shortMessage(named);
  return truncated(message, maxLength);
}
