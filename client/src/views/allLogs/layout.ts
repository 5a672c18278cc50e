import { t } from '@vscode/l10n';
import {
  asciiPunctuation,
  dayText,
  formatSpan,
  type Incident,
  type LogFilter,
  type MergedLog,
  type MergedRow,
  type MergedSource,
  offsetText,
} from '#protocol';
import { conditionsOf } from './filters.ts';

/** A line of the All Logs document: a record, the start of an incident, or a remark. */
export interface DocumentLine {
  readonly text: string;
  readonly row?: MergedRow;
  readonly incident?: Pick<Incident, 'from'>;
}

export interface Layout {
  readonly lines: readonly DocumentLine[];
  /** Where the columns after the time begin. */
  readonly columns: { readonly server: number; readonly label: number; readonly message: number };
  /** The numbers of records, and what is hidden. */
  readonly summary: readonly string[];
}

/** A place to show: a record if it has a row, and otherwise its time. */
export interface Anchor {
  readonly at?: number | undefined;
  readonly uri?: string | undefined;
  readonly line?: number;
}

const TIME_WIDTH = '00:00:00.000  '.length;
const MAX_NAME_WIDTH = 14;
const MIN_GAP_MS = 30_000;
const MAX_NOTES = 5;

/** Keeps both ends of a long name, because similar names may differ at either end. */
function shortName(name: string): string {
  const plain = asciiPunctuation(name);
  return plain.length <= MAX_NAME_WIDTH ? plain : `${plain.slice(0, 7)}..${plain.slice(9 - MAX_NAME_WIDTH)}`;
}

const fileName = ({ name }: MergedSource): string => shortName(name.split(/[\\/]/).at(-1) ?? '');

/** Lays out merged records as a document. `incidents` are in time order. */
export function layOut(
  { rows, sources, from = -Infinity, to = Infinity, total, zoneOffsetMinutes, notes }: MergedLog,
  filter: LogFilter,
  incidents: readonly Pick<Incident, 'from' | 'title'>[],
): Layout {
  const servers = sources.map(({ server }) => shortName(server));
  const names = sources.map((source) => (source.isServerLog ? undefined : fileName(source)));
  const used = [...new Set(rows.map(({ source }) => source))];
  const serverWidth = Math.max(0, ...used.map((index) => servers[index]?.length ?? 0)) + 2;
  const labelWidth = Math.max('ERROR'.length, ...used.map((index) => names[index]?.length ?? 0)) + 2;
  const moment = (at: number): string =>
    new Date(at + zoneOffsetMinutes * 60_000).toISOString().slice(0, 23).replace('T', ' ');
  const kept = rows.reduce((sum, { flood }) => sum + (flood?.count ?? 1), 0);
  const summary = [
    t('{0} of {1} records', kept.toLocaleString('en'), total.toLocaleString('en')),
    ...conditionsOf(filter, sources).map(({ label }) => label),
  ];
  const lines: DocumentLine[] = [];
  const remark = (text: string): void => void lines.push({ text: asciiPunctuation(text) });
  remark([...summary, t('times in {0}', offsetText(zoneOffsetMinutes))].join(' · '));
  for (const note of notes.slice(0, MAX_NOTES)) remark(note);
  if (notes.length > MAX_NOTES) remark(t('… {0} more', notes.length - MAX_NOTES));
  if (from > -Infinity) remark(t('Records before {0} are not loaded yet.', moment(from)));

  let previous: number | undefined;
  const advanceTo = (at: number): void => {
    const day = dayText(at, zoneOffsetMinutes);
    if (previous === undefined || day !== dayText(previous, zoneOffsetMinutes)) remark(day);
    else if (at - previous >= MIN_GAP_MS && !lines.at(-1)?.row?.flood)
      remark(`… ${formatSpan(Math.round((at - previous) / 1000) * 1000)}`);
    previous = at;
  };
  let next = incidents.filter((incident) => incident.from < from).length;
  const markIncidentsUpTo = (at: number): void => {
    for (let incident = incidents[next]; incident && incident.from <= at; incident = incidents[++next]) {
      advanceTo(incident.from);
      const title = asciiPunctuation(t('{0}: {1}', t('Incident {0}', next + 1), incident.title));
      lines.push({ text: `${moment(incident.from).slice(11)}  -- ${title} --`, incident });
    }
  };
  for (const row of rows) {
    const { at, source, level = '', text, flood } = row;
    markIncidentsUpTo(at);
    advanceTo(at);
    const time = moment(at).slice(11, sources[source]?.hasWholeSeconds ? 19 : undefined);
    const prefix =
      time.padEnd(TIME_WIDTH) +
      (servers[source] ?? '').padEnd(serverWidth) +
      (names[source] ?? level).padEnd(labelWidth);
    lines.push({ text: prefix + (flood ? `[${flood.count}x] ` : '') + text, row });
  }
  if (rows.length === 0) remark(t('No record matches.'));
  else markIncidentsUpTo(to);
  if (to < Infinity) remark(t('Records from {0} on are not loaded yet.', moment(to)));
  const label = TIME_WIDTH + serverWidth;
  return { lines, summary, columns: { server: TIME_WIDTH, label, message: label + labelWidth } };
}

/** Whether a row shows the record that begins on a line of a log. */
export const showsRecord = (
  row: MergedRow,
  sources: readonly MergedSource[],
  { uri, line = NaN }: Anchor,
): boolean =>
  row.line <= line && line <= (row.flood?.lastLine ?? row.line) && sources[row.source]?.uri === uri;

/** Finds the document line of an anchor's record, or else the nearest in time. */
export function lineOf({ lines }: Layout, sources: readonly MergedSource[], anchor: Anchor): number {
  let nearest = { line: 0, distance: Infinity };
  for (const [line, { row, incident }] of lines.entries()) {
    if (row && showsRecord(row, sources, anchor)) return line;
    const distance = Math.abs((row?.at ?? incident?.from ?? NaN) - (anchor.at ?? NaN));
    if (distance < nearest.distance) nearest = { line, distance };
  }
  return nearest.line;
}
