import { readException } from '../../zookeeper/exceptions/readException.ts';
import { clientReader } from '../clients/reader.ts';
import { NO_CLASS } from '../zookeeper/header.ts';
import { messageAbove, missingBeginning, knownMessageIn } from './messages.ts';
import { type PastedHeader, type ClassifiedLine, readLine } from './readLine.ts';
import { restoreLine } from './restoreLine.ts';

/** A classified line of pasted text, with its line number and full text. */
export type NumberedLine = ClassifiedLine & { readonly line: number; readonly fullText: string };

export interface PastedRecord {
  readonly header: PastedHeader;
  /** The record's first line. If only a stack trace was copied, this line is also the first of `rest`. */
  readonly first: NumberedLine;
  /** The restored start of the message, if the selection cut it off. */
  readonly missingStart: string;
  /** The continuation lines, such as a stack trace. */
  readonly rest: NumberedLine[];
}

/** A short pasted text, parsed into log records. */
export interface Paste {
  readonly records: readonly PastedRecord[];
  /** Every line that is not blank. */
  readonly lines: readonly NumberedLine[];
  /** Who logged the lines. */
  readonly writer: 'server' | 'client';
}

/**
 * A line of `mntr`, `cons`, `conf` or `zoo.cfg`. A folder may have many such files, and searching their lines
 * for messages is slow.
 */
const STATUS_LINE = /^(?:zk_\S{1,200}\t| ?\/\S{1,80}\(queued=|[\w.]{1,200}=\S*$|membership: ?$)/;

/** Reads a text as lines of a ZooKeeper server or client. Undefined if it is anything else. */
export function readPaste(rawLines: readonly string[]): Paste | undefined {
  const nonBlank = rawLines
    .map((original, line) => ({ line, fullText: restoreLine(original).text }))
    .filter(({ fullText }) => fullText.trim() !== '');
  if (nonBlank.every(({ fullText }) => STATUS_LINE.test(fullText))) return undefined;
  return pasteOf(nonBlank.map((line) => ({ ...readLine(line.fullText), ...line })));
}

/** The minimum share of records from a server, and the minimum share of lines that belong to any record. */
const MIN_SERVER_SHARE = 0.3;
const MIN_LOG_SHARE = 0.5;
/** A single line may be copied with a prompt or a sentence above it and below it. */
const MAX_SURROUNDING_LINES = 2;

/** Matches the classes of ZooKeeper's client, and those that it shares with the server. */
const CLIENT_TRACE =
  /\.zkclient\.|org\.apache\.(?:curator\.|zookeeper\.(?:ClientCnxn|KeeperException|ZooKeeper\.|client\.|Login\b|common\.X509Exception))/;

export function isKnownClientLine(line: string): boolean {
  const parsed = clientReader.parseLine(line, '');
  return parsed !== undefined && !parsed.isAmbiguous;
}

/**
 * Returns the lines of clients' stack traces in languages other than Java: any line below a client's dated
 * message, and the frames of Python and .NET.
 */
const foreignTraceLines = (
  records: readonly PastedRecord[],
  lines: readonly NumberedLine[],
): ReadonlySet<NumberedLine> =>
  new Set([
    ...records.flatMap(({ header, rest }) => (header.writer === 'client' && header.date ? rest : [])),
    ...lines.flatMap(({ fullText }, index) =>
      /File "[^"]{1,300}", line \d|^ {1,9}at [A-Z]/.test(fullText) ? lines.slice(index, index + 2) : [],
    ),
  ]);

function pasteOf(lines: readonly NumberedLine[]): Paste | undefined {
  const records = recordsOf(lines);
  const serverRecords = records.filter(({ header }) => header.writer === 'server').length;
  const hasClient =
    records.some(({ header }) => header.writer === 'client') ||
    lines.some(
      ({ kind, text, fullText }) =>
        kind !== 'text' && (CLIENT_TRACE.test(fullText) || isKnownClientLine(text)),
    );
  const traces = hasClient ? foreignTraceLines(records, lines) : undefined;
  // A truncated first line and the rest of an exception's message also belong to a log.
  const unrecognised = lines.filter(
    (line, index) =>
      line.kind === 'text' &&
      !traces?.has(line) &&
      line !== records[0]?.first &&
      lines[index - 1]?.kind !== 'exception',
  );
  if (unrecognised.length > Math.max(MAX_SURROUNDING_LINES, lines.length * (1 - MIN_LOG_SHARE)))
    return undefined;
  // Do not count the output of a script or a sidecar, which has no level.
  const loggedCount = records.filter(({ header }) => header.hasLevel || header.writer).length;
  if (serverRecords > 0 && serverRecords >= loggedCount * MIN_SERVER_SHARE)
    return { records: records.flatMap(splitOffTrace), lines, writer: 'server' };
  const isApplication = hasClient || records.some(isThrownInServer);
  return isApplication ? { records: records.flatMap(splitOffTrace), lines, writer: 'client' } : undefined;
}

function recordsOf(lines: readonly NumberedLine[]): PastedRecord[] {
  const records: PastedRecord[] = [];
  const linesBeforeFirstRecord: NumberedLine[] = [];
  for (const [index, line] of lines.entries()) {
    const last = records.at(-1);
    const truncated = index === 0 && line.kind === 'text' ? truncatedRecord(line) : undefined;
    if (truncated) records.push(truncated);
    else if (line.kind === 'header' && beginsRecord(line.header, last))
      records.push({ header: line.header, first: line, missingStart: '', rest: [] });
    else (last?.rest ?? linesBeforeFirstRecord).push(line);
  }
  const headerless = headerlessRecord(linesBeforeFirstRecord);
  return (headerless ? [headerless, ...records] : records).map(withEmbeddedServer);
}

/** Takes a second stack trace from a record, if another writer printed it. */
function splitOffTrace(record: PastedRecord): PastedRecord[] {
  const { header, rest } = record;
  const frame = rest.findIndex(({ kind }) => kind === 'frame');
  const start = rest.findIndex(
    ({ kind, text }, at) =>
      kind === 'exception' && frame >= 0 && at > frame && !/^(?:Caused by|Suppressed)/.test(text),
  );
  const below = start < 0 ? undefined : headerlessRecord(rest.slice(start));
  if (!below?.header.writer || below.header.writer === header.writer) return [record];
  return [{ ...record, rest: rest.slice(0, start) }, ...splitOffTrace(below)];
}

/** Marks an application's record as a server's if its exception comes from a server that it embeds. */
function withEmbeddedServer(record: PastedRecord): PastedRecord {
  return !record.header.writer && isThrownInServer(record)
    ? { ...record, header: { ...record.header, writer: 'server' } }
    : record;
}

const isThrownInServer = ({ first, rest }: PastedRecord): boolean =>
  rest.some(({ text }) => text.includes('zookeeper.server.')) &&
  (readException([first, ...rest].map(({ text }) => text))?.actor ?? 'client') !== 'client';

/**
 * Whether a line starts a record. A bare message below a prefixed line does not, because the server also
 * prints some messages to the console.
 */
const beginsRecord = ({ hasPrefix, writer }: PastedHeader, above: PastedRecord | undefined): boolean =>
  hasPrefix || (writer !== undefined && above?.header.hasPrefix !== true);

/** Creates the record for the first line of a paste, if the selection cut off the start of its message. */
function truncatedRecord(first: NumberedLine): PastedRecord | undefined {
  const missing = missingBeginning(first.text);
  const restored = missing === undefined ? undefined : readLine(missing + first.text);
  return restored?.kind === 'header'
    ? { header: restored.header, first, missingStart: missing ?? '', rest: [] }
    : undefined;
}

/** Creates the record for a stack trace that was copied without the log line above it. */
function headerlessRecord(lines: readonly NumberedLine[]): PastedRecord | undefined {
  const rest = lines.slice(lines.findIndex(({ kind }) => kind === 'exception'));
  const [first] = rest;
  if (first?.kind !== 'exception') return undefined;
  const trace = rest.map(({ text }) => text);
  const above = messageAbove(trace);
  const header: PastedHeader = {
    date: undefined,
    timeOfDay: undefined,
    level: (above && knownMessageIn(above.message, '')?.classified.row.levels[0]) ?? 'WARN',
    myid: undefined,
    thread: '',
    className: above?.className ?? NO_CLASS,
    message: above?.message ?? '',
    hasPrefix: false,
    hasLevel: false,
    isKnown: above !== undefined,
    writer:
      above ||
      (trace.find((text) => text.includes('.zookeeper.'))?.includes('.zookeeper.server.') &&
        readException(trace)?.actor !== 'client')
        ? 'server'
        : clientIn(trace),
  };
  return { header, first, missingStart: above?.message ?? '', rest };
}

const clientIn = (trace: readonly string[]): 'client' | undefined =>
  trace.some((text) => CLIENT_TRACE.test(text) || isKnownClientLine(text)) ? 'client' : undefined;
