import type { LogPart } from '../../log/format.ts';
import { clientReader } from '../clients/reader.ts';
import { detectAny, partsIn, type Recognised } from '../detect.ts';
import { readLine } from '../paste/readLine.ts';
import { type RecordStart, splitByWriter } from '../paste/writers.ts';
import { zookeeper } from '../zookeeper/index.ts';
import { hasServerSign } from '../zookeeper/serverSigns.ts';
import type { CleanLine } from './cleanLine.ts';
import type { Excerpt } from './excerpts.ts';
import { createHeaderTest, type LinesOfLayout, splitByLayout } from './layoutsInExcerpt.ts';

/** The lines of an excerpt that one server, client or JVM wrote. */
export interface QuotedLog {
  /** Undefined if neither a shell prompt nor a log collector names it. */
  readonly host: string | undefined;
  readonly lines: readonly CleanLine[];
  /** Its undated records count the lines of this log, not those of the document. */
  readonly recognition: Recognised;
  /** Set if reading its excerpt as a file gives the same log. */
  readonly isLikeFile?: true;
}

/** Finds the logs in an excerpt. Each is recognised as a file with only its lines would be. */
export function logsInExcerpt({ lines, host }: Excerpt): QuotedLog[] {
  const layouts = splitByLayout(lines);
  const whole = asFile(lines, host);
  const byLayout = layouts.every((layout) => isReadBy(whole, layout, layouts.length))
    ? whole.map((log): QuotedLog => ({ ...log, isLikeFile: true }))
    : layouts.flatMap((layout) => orElse(asFile(layout.lines, host), { ...layout, host }));
  return byLayout.flatMap(logsOfWriters);
}

export const isOfServer = ({ format, dialect, undated }: Recognised): boolean =>
  format === zookeeper || (dialect.timeBase === 'none' && undated?.[0]?.recognition.format === zookeeper);

/** Splits lines that were recognised as one log, if several processes wrote them. */
function logsOfWriters(log: QuotedLog): QuotedLog[] {
  const { undated: _undated, ...recognition } = log.recognition;
  const isOfProgram = !isOfServer(log.recognition);
  const mayHideServer = recognition.format.isGeneric && hasServerSign(log.lines.map(({ text }) => text));
  // A program that embeds a server writes both kinds of lines.
  if (isOfProgram ? !mayHideServer : recognition.dialect.clients) return [log];
  const writers = splitByWriter(recordsOf(log), { isOfProgram, hasHost: log.host !== undefined });
  if (writers.length < 2) return [log];
  // A prompt does not say which of several servers it belongs to.
  const host = new Set(writers.flatMap(({ server }) => server ?? [])).size < 2 ? log.host : undefined;
  return writers.flatMap(({ records }) => {
    const lines = records.flatMap((record) => record.lines);
    return orElse(asFile(lines, host), { lines, host, recognition });
  });
}

/** Divides a log into records. Its layout may have missed the lines of a second writer. */
export function recordsOf({ lines, recognition }: LinesOfLayout): (RecordStart & { lines: CleanLine[] })[] {
  const finder = recognition.dialect.headerFinder();
  const records: (RecordStart & { lines: CleanLine[] })[] = [];
  for (const line of lines) {
    const bytes = Buffer.from(line.text);
    const stamp = finder.stampAt(bytes, 0, bytes.length);
    const read = readLine(line.text);
    const header = read.kind === 'header' ? read.header : undefined;
    const last = records.at(-1);
    if (last && Number.isNaN(stamp) && !(header?.hasPrefix && header.writer)) last.lines.push(line);
    else
      records.push({ text: line.text, stamp: Number.isFinite(stamp) ? stamp : NaN, header, lines: [line] });
  }
  return records;
}

const orElse = (logs: QuotedLog[], fallback: QuotedLog): QuotedLog[] => (logs.length > 0 ? logs : [fallback]);

function asFile(lines: readonly CleanLine[], host: string | undefined): QuotedLog[] {
  const head = { name: '', lines: lines.map(({ text }) => text), isWhole: true };
  const recognition = detectAny(head);
  if (!recognition) return [];
  const parts = partsIn(head, recognition);
  if (parts.length === 0) return [{ host, lines, recognition }];
  // Several parts may accept a line that only continues a record.
  let last: LogPart | undefined;
  const byPart = Map.groupBy(lines, ({ text }) => {
    if (!last?.isOwn(text)) last = parts.find(({ isOwn }) => isOwn(text));
    return last;
  });
  return parts.flatMap((part) => {
    const own = byPart.get(part);
    return own
      ? {
          host: part.isFromOwnServer ? part.name.split('/')[0] : host,
          lines: own,
          recognition: part.recognition,
        }
      : [];
  });
}

/** Whether reading an excerpt as a file finds the lines of one of its layouts. */
function isReadBy(
  logs: readonly QuotedLog[],
  { recognition, lines }: LinesOfLayout,
  layoutCount: number,
): boolean {
  const isClient = hasClientLines(lines);
  if (recognition.format.isGeneric && !isClient) return logs.length > 0;
  return logs.some(({ recognition: { format, dialect, undated } }) => {
    // A few lines of a client can look like a server's.
    const isSameKind = format.isGeneric ? isClient : format === recognition.format;
    return isSameKind && (layoutCount === 1 || (undated ?? createHeaderTest(dialect)(lines[0]?.text ?? '')));
  });
}

export const hasClientLines = (lines: readonly CleanLine[]): boolean =>
  lines.some(({ text }, at) => {
    const below = lines.slice(at + 1, at + 3).map((line) => line.text);
    const parsed = clientReader.parseLine(text, below.join('\n'));
    return parsed !== undefined && !parsed.isAmbiguous && !isServerHeader(text);
  });

/** Whether a server began a record on a line. It may quote a client's error: `KeeperErrorCode = NoNode`. */
export function isServerHeader(text: string): boolean {
  const line = readLine(text);
  return line.kind === 'header' && line.header.writer === 'server';
}
