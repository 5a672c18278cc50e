import { t } from '@vscode/l10n';
import { readingProblem } from '../../files/logFile.ts';
import { clockErrorNotes } from '../../log/clock.ts';
import type { ColourKind } from '../../log/colour.ts';
import { instant } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { formatMoment, formatTime } from '../../log/zone.ts';
import type { MergedLog, MergedParams } from '../../protocol/merged.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { recordsBetween } from '../../reading/records/recordsBetween.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { TokenList } from '../document/semanticTokens.ts';
import { mostCommonZone } from '../servers/cluster.ts';
import { asciiPunctuation, transactionKey } from './mergedText.ts';

/** The maximum number of records, both in an answer and from any one log. */
const MAX_RECORDS = 20_000;
/** The maximum width of a server name or file name. */
const MAX_NAME_WIDTH = 28;
/** The width of a time difference: `-12 min 4 s`. */
const DELTA_WIDTH = 12;
/** The width of a level, including the spaces after it. */
const LEVEL_WIDTH = 7;

const LEVEL_COLOURS: Readonly<Record<string, ColourKind>> = {
  FATAL: 'error',
  ERROR: 'error',
  WARN: 'warning',
  INFO: 'info',
};

interface MergedRecord {
  readonly at: number;
  /** An index into the list of logs. */
  readonly log: number;
  readonly record: LogRecord;
  /** The record's first line, as written in the log. */
  readonly firstLine: string;
  /** The indexes of the other logs that store the same transaction. */
  copies?: number[];
}

/**
 * Answers `logLens/merged` with the records of all logs between two instants, one per line. A uniform prefix
 * replaces each log's own. A transaction that several servers store appears once. Rejects with the signal's
 * reason.
 */
export async function mergeLogs(
  snapshot: Snapshot,
  { from, to, around }: MergedParams,
  control: TaskControl = {},
): Promise<MergedLog> {
  const ensemble = await snapshot.ensemble(control.signal);
  const zone = mostCommonZone(ensemble);
  const logs = [...(await snapshot.datedLogs(control)), ...(await snapshot.dateOtherLogs())];
  const [, offset = ''] = formatTime(instant(around), zone).split(' ');
  const [day = ''] = formatMoment(instant(around), zone).split(' ');
  const notes: string[] = [
    t('{0}, times in {1}. Click a time to open its line.', day, offset),
    ...clockErrorNotes(ensemble.clocks.values()),
  ];
  const records: MergedRecord[] = [];
  const transactions = new Map<string, MergedRecord>();
  let cutAt = Infinity;
  const sortAndTruncate = (): void => {
    records.sort((a, b) => a.at - b.at || a.log - b.log || a.record.line - b.record.line);
    cutAt = Math.min(cutAt, records.splice(MAX_RECORDS)[0]?.at ?? Infinity);
  };
  const yielder = new Yielder(control);
  for (const [index, log] of logs.entries()) {
    if (records.length > 2 * MAX_RECORDS) sortAndTruncate();
    await yielder.yieldIfDue();
    try {
      const result = await recordsIn(log, index, { from, to: Math.min(to, cutAt) }, control);
      for (const entry of result.records) {
        const key = transactionKey(entry.record);
        const first = key === undefined ? undefined : transactions.get(key);
        if (first) (first.copies ??= []).push(index);
        else records.push(entry);
        if (key !== undefined && !first) transactions.set(key, entry);
      }
      cutAt = Math.min(cutAt, result.cutAt);
    } catch (error) {
      control.signal?.throwIfAborted();
      notes.push(t('{0} was skipped: {1}.', snapshot.nameOf(log.log.uri), readingProblem(error)));
    }
  }
  sortAndTruncate();
  const shown = records.filter(({ at }) => at < cutAt);
  const sources = sourceColumns(shown, logs, snapshot, (uri) => ensemble.memberOf(uri)?.node.myid);
  const lines: string[] = [];
  let nearest = { line: 0, distance: Infinity };
  const places: MergedLog['places'] = [];
  const columns: number[] = [];
  const tokens = new TokenList(true);
  for (const [index, { at, log, record, firstLine }] of shown.entries()) {
    await yielder.yieldIfDue();
    const [time = ''] = formatTime(instant(at), zone).split(' ');
    const delta = asciiPunctuation(formatDelta(at - around).replace('±0', '0.000 s'));
    const prefix = `${time}  ${delta.padStart(DELTA_WIDTH)}  ${sources[index] ?? ''}  `;
    const { level = '', message, line, fields } = record;
    const exception = typeof fields['exception'] === 'string' ? [fields['exception']] : [];
    const distance = Math.abs(at - around);
    if (distance < nearest.distance) nearest = { line: lines.length, distance };
    const kind = LEVEL_COLOURS[level];
    if (kind) tokens.add(lines.length, { start: prefix.length, end: prefix.length + level.length, kind });
    const [text = '', ...more] = message.split('\n');
    // The original columns are valid only if no character is replaced.
    const column = text !== '' && asciiPunctuation(text) === text ? firstLine.indexOf(text) : -1;
    if (column >= 0)
      for (const span of logs[log]?.log.dialect.colours?.([firstLine])[0] ?? [])
        if (span.start >= column && span.end <= column + text.length)
          tokens.add(lines.length, span, prefix.length + LEVEL_WIDTH - column);
    lines.push(
      prefix + level.padEnd(LEVEL_WIDTH) + asciiPunctuation([text, ...more, ...exception].join(' | ')),
    );
    places.push([log, line]);
    columns.push(column);
  }
  return {
    text: lines.join('\n'),
    uris: logs.map(({ log }) => log.uri),
    places,
    nearest: nearest.line,
    tokens: tokens.data,
    columns,
    // The time, the difference and the source are each followed by two spaces.
    prefixLength: '00:00:00.000'.length + DELTA_WIDTH + (sources[0]?.length ?? 0) + 6 + LEVEL_WIDTH,
    ...(cutAt < Infinity ? { cutAt } : {}),
    notes: notes.map(asciiPunctuation),
  };
}

/** Formats the server and file of each record as two aligned columns. */
function sourceColumns(
  records: readonly MergedRecord[],
  logs: readonly DatedLog[],
  snapshot: Snapshot,
  myidOf: (uri: string) => number | undefined,
): string[] {
  const sources = logs.map(({ log: { uri }, node }) => {
    const myid = myidOf(uri);
    const { ensembleName } = snapshot.forLog(uri);
    const server = myid === undefined ? (node ?? '') : t('server {0}', myid);
    return {
      server: shortenName(ensembleName === undefined ? server : `${ensembleName}/${server}`),
      file: shortenName(snapshot.nameOf(uri).split(/[\\/]/).at(-1) ?? ''),
    };
  });
  const rows = records.map(({ log, copies = [], record }) => {
    const { server = '', file = '' } = sources[log] ?? {};
    const { size } = new Set([log, ...copies].map((index) => sources[index]?.server));
    return { server: size > 1 ? t('{0} servers', size) : server, file: `${file}:${record.line + 1}` };
  });
  const serverWidth = rows.reduce((width, { server }) => Math.max(width, server.length), 0);
  const fileWidth = rows.reduce((width, { file }) => Math.max(width, file.length), 0);
  return rows.map(({ server, file }) => `${server.padEnd(serverWidth)}  ${file.padEnd(fileWidth)}`);
}

/** Keeps both ends of a long name, because similar names may differ at either end. */
function shortenName(name: string): string {
  const plain = asciiPunctuation(name);
  return plain.length <= MAX_NAME_WIDTH
    ? plain
    : `${plain.slice(0, 12)}...${plain.slice(15 - MAX_NAME_WIDTH)}`;
}

async function recordsIn(
  { log, clock }: DatedLog,
  index: number,
  window: { readonly from: number; readonly to: number },
  control: TaskControl,
): Promise<{ records: MergedRecord[]; cutAt: number }> {
  const records: MergedRecord[] = [];
  const { dialect, decoded } = log;
  if (clock.undated !== undefined || dialect.timeBase === 'uptime' || dialect.timeBase === 'none')
    return { records, cutAt: Infinity };
  const gather = (batch: LogRecord[]): LogRecord[] => {
    const joiner = decoded?.recordJoiner?.();
    return joiner ? [...joiner.add(batch), ...joiner.end()] : batch;
  };
  const batches = recordsBetween(
    {
      dialect,
      timeIndex: await log.timeIndex(control),
      read: (use) => log.read(use),
      ...(decoded?.recordJoiner ? { gather } : {}),
    },
    { from: clock.toStamp(instant(window.from)), to: clock.toStamp(instant(window.to)) },
    control.signal,
  );
  for await (const batch of batches)
    for (const { record, lines } of batch) {
      // Routine measurements would drown out the server logs.
      if (record.detail) continue;
      const at = clock.toInstant(record.stamp);
      if (records.length >= MAX_RECORDS) return { records, cutAt: at };
      records.push({ at, log: index, record, firstLine: lines[0] ?? '' });
    }
  return { records, cutAt: Infinity };
}
