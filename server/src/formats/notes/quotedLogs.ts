import type { Dialect, FileHead, LogPart } from '../../log/format.ts';
import { listsBy, only } from '../../log/listsBy.ts';
import { clientReader } from '../clients/reader.ts';
import {
  detectGenericLog,
  detect,
  detectAny,
  identifyingTexts,
  mixesServers,
  partsIn,
  ServerAttribution,
  type Recognised,
} from '../detect.ts';
import { zookeeper } from '../zookeeper/index.ts';
import { type Excerpt, excerptsIn } from './excerpts.ts';
import { excerptDialect, notesRecognition } from './notesFormat.ts';

export { type Excerpt, excerptsIn };

/** The lines that notes quote from one log. */
export interface QuotedLog {
  /** The host that the lines come from. Undefined if neither a shell prompt nor the lines name one. */
  readonly host: string | undefined;
  readonly recognition: Recognised;
  /** 0-based lines of the document, ascending. */
  readonly lineNumbers: readonly number[];
  /** Set if the notes quote nothing else, so that the lines are read as a file with them would be. */
  readonly isWhole?: true;
}

/** The contents of the fenced blocks of a Markdown document. */
export interface Quotations {
  readonly logs: readonly QuotedLog[];
  /** All fenced lines as one log, which is used only to find ids. */
  readonly fenced: QuotedLog;
  /** The excerpts that have log lines. */
  readonly excerpts: readonly Excerpt[];
}

/** A quoted log that is still being assembled from excerpts. */
interface LogInProgress extends QuotedLog {
  readonly indent: string;
  readonly lineNumbers: number[];
}

/**
 * Finds the logs in the excerpts of a document. Undefined if they have no supported log, client line or id.
 */
export function quotationsIn(excerpts: readonly Excerpt[]): Quotations | undefined {
  const pieces: LogInProgress[] = [];
  const withLogs = excerpts.filter((excerpt) => addExcerpt(excerpt, pieces));
  const single = only(withLogs);
  const logs = (single && asFile(single, pieces)) ?? pieces;
  const hasSupportedLog = logs.some(
    ({ recognition }) => recognition.standIn ?? !recognition.format.isGeneric,
  );
  const hasId = (line: string): boolean => (notesRecognition.dialect.ids?.(line) ?? []).length > 0;
  if (
    !hasSupportedLog &&
    !excerpts.some(({ lines: excerptLines }) => excerptLines.some(hasId) || excerptLines.some(isClientLine))
  )
    return undefined;
  const lineNumbers = excerpts.flatMap((excerpt) => excerpt.lines.map((_, at) => excerpt.firstLine + at));
  return {
    logs: logs.map(({ recognition, indent, ...log }) => ({
      ...log,
      recognition: { ...recognition, dialect: excerptDialect(recognition.dialect, indent) },
    })),
    fenced: { host: undefined, recognition: notesRecognition, lineNumbers },
    excerpts: withLogs,
  };
}

/** Reads an excerpt as a file would be read. Undefined if that misses a layout or a server among its `pieces`. */
function asFile(
  { firstLine, lines, indent, host }: Excerpt,
  pieces: readonly LogInProgress[],
): LogInProgress[] | undefined {
  const head = { name: '', lines, isWhole: true };
  const detected = detectAny(head);
  const hosts = new Set(pieces.flatMap((piece) => piece.host ?? []));
  if (detected && !detected.parts && mixesServers(lines)) {
    const servers = new ServerAttribution();
    for (const line of lines) servers.add(line);
    return [...listsBy(lines.keys(), (at) => servers.names[at])].map(([name, own]) => ({
      host: name,
      recognition: fromLine(firstLine, detected),
      indent,
      lineNumbers: own.map((at) => firstLine + at),
      ...(name !== undefined && { isWhole: true }),
    }));
  }
  if (!detected || (hosts.size > 1 && !detected.parts)) return undefined;
  const parts: readonly Partial<LogPart>[] = partsIn(head, detected);
  const logs = (parts.length > 0 ? parts : [{}]).map(
    ({ name, recognition = detected, isOwn, isFromOwnServer }: Partial<LogPart>) => ({
      host: isFromOwnServer ? name?.split('/')[0] : (host ?? [...hosts][0]),
      recognition: fromLine(firstLine, recognition),
      indent: recognition.repaired === undefined ? indent : '',
      lineNumbers: lines.flatMap((line, at) => (isOwn?.(line) === false ? [] : firstLine + at)),
      isWhole: true as const,
    }),
  );
  const isRead = ({ recognition: { format }, lineNumbers: [first = 0] }: QuotedLog): boolean =>
    format.isGeneric ??
    logs.some(
      ({ recognition: { format: own, dialect, standIn, repaired } }) =>
        own === format &&
        (pieces.length === 1 ||
          (standIn ?? repaired ?? createHeaderTest(dialect)(lines[first - firstLine] ?? ''))),
    );
  // A few lines of a client can look like a server's.
  const isClient = detected.format.isGeneric && lines.some(isClientLine) && hosts.size === 0;
  return pieces.every((piece) => isRead(piece) || (isClient && piece.recognition.format === zookeeper))
    ? logs
    : undefined;
}

/** Moves the line numbers of a recognised excerpt to those of its document. */
function fromLine(firstLine: number, { standIn, repaired, ...recognition }: Recognised): Recognised {
  const lines = standIn?.lines.map((entry) => ({ ...entry, line: firstLine + entry.line })) ?? [];
  return {
    ...recognition,
    ...(standIn && { standIn: { ...standIn, lines } }),
    ...(repaired !== undefined && { repaired: '\n'.repeat(firstLine) + repaired }),
  };
}

/**
 * Blanks all lines of a document except those of the one excerpt that quotes a log. If no excerpt does, all
 * fenced lines are kept. Undefined if several do.
 */
export function onlyQuotedLog(lines: readonly string[]): string | undefined {
  const excerpts = excerptsIn(lines);
  const withLogs = excerpts.filter((excerpt) => addExcerpt(excerpt, []));
  if (withLogs.length > 1) return undefined;
  const kept = lines.map(() => '');
  for (const { firstLine, lines: excerptLines } of withLogs.length > 0 ? withLogs : excerpts)
    excerptLines.forEach((line, at) => (kept[firstLine + at] = line));
  return kept.join('\n');
}

function isClientLine(line: string, at: number, lines: readonly string[]): boolean {
  const parsed = clientReader.parseLine(line, lines.slice(at + 1, at + 3).join('\n'));
  return parsed !== undefined && !parsed.isAmbiguous;
}

const MYID = /\bmyid[:=](\d+)/;

/**
 * Adds the records of an excerpt to the logs that they come from. The excerpts of a known server join into
 * one log. Other excerpts stay apart: a GC log that spanned the gap between two of them would claim that
 * there was no pause in it. Returns whether the excerpt has any record.
 */
function addExcerpt({ firstLine, lines, indent, host }: Excerpt, logs: LogInProgress[]): boolean {
  const readers = recognitionsOf(lines).map((recognition) => ({
    recognition,
    isHeader: createHeaderTest(recognition.dialect),
  }));
  const pasted = readers.length === 0 ? recogniseByMessages(lines, firstLine) : undefined;
  if (pasted)
    logs.push({ host, recognition: pasted, indent, lineNumbers: lines.map((_, at) => firstLine + at) });
  let current: LogInProgress | undefined;
  lines.forEach((line, at) => {
    const recognition = readers.filter(({ isHeader }) => isHeader(line))[0]?.recognition;
    if (recognition) {
      const myid = MYID.exec(line)?.[1];
      const owner = host ?? (myid === undefined ? undefined : `myid-${myid}`);
      const isSameLog = (log: LogInProgress): boolean =>
        log.host === owner &&
        log.indent === indent &&
        (log.recognition === recognition || (owner !== undefined && continuesLog(log, recognition, line)));
      current = logs.find(isSameLog);
      if (!current) logs.push((current = { host: owner, recognition, indent, lineNumbers: [] }));
    }
    current?.lineNumbers.push(firstLine + at);
  });
  return (pasted ?? current) !== undefined;
}

/** Recognises an excerpt by its messages if no log layout fits, for example because it has no dates. */
function recogniseByMessages(lines: readonly string[], firstLine: number): Recognised | undefined {
  const detected = detectAny({ name: '', lines, isWhole: true });
  return detected && (detected.standIn ?? (detected.format === zookeeper || lines.some(isClientLine)))
    ? fromLine(firstLine, detected)
    : undefined;
}

/** Whether a line of a later excerpt belongs to the same server log. */
const continuesLog = (
  { recognition: earlier }: LogInProgress,
  { format, dialect }: Recognised,
  line: string,
): boolean =>
  format === zookeeper &&
  earlier.format === format &&
  earlier.dialect.name === dialect.name &&
  createHeaderTest(earlier.dialect)(line);

const encoder = new TextEncoder();

/** Creates a predicate for lines that start a record. It must be called on lines in order. */
function createHeaderTest(dialect: Dialect): (line: string) => boolean {
  const finder = dialect.headerFinder();
  return (line) => {
    const bytes = encoder.encode(line);
    return !Number.isNaN(finder.stampAt(bytes, 0, bytes.length));
  };
}

/** A time of day, the uptime of a JVM, or a measurement of tcpmon. */
const MAY_BEGIN_RECORD = /\d:\d\d:\d\d|^\[?\d+[.,]\d{3}(?::|s\])|^(?:tcp|nic|net),/;
const MAX_FORMATS = 3;
const MAX_EXAMINED_LINES = 200;

/** Detects the formats of an excerpt's lines. People paste lines from several logs one after another. */
function recognitionsOf(lines: readonly string[]): Recognised[] {
  const recognitions: Recognised[] = [];
  let rest = lines.slice(
    Math.max(
      0,
      lines.findIndex((line) => MAY_BEGIN_RECORD.test(line)),
    ),
  );
  for (let round = 0; round < MAX_FORMATS && rest.some((line) => MAY_BEGIN_RECORD.test(line)); round++) {
    const added = recognise(rest.slice(0, MAX_EXAMINED_LINES));
    if (added.length === 0) break;
    recognitions.push(...added);
    const tests = added.map(({ dialect }) => createHeaderTest(dialect));
    rest = rest.filter(
      (line) => !tests.map((isHeader) => isHeader(line)).includes(true) && MAY_BEGIN_RECORD.test(line),
    );
  }
  return recognitions;
}

function recognise(lines: readonly string[]): Recognised[] {
  const marks = identifyingTexts();
  const marked = lines.filter((line) => marks.some((mark) => line.includes(mark)));
  const head: FileHead = { name: '', lines };
  const detected = detect(head);
  const parts = detected ? partsIn(head, detected).map(({ recognition }) => recognition) : [];
  if (parts.length > 0) return parts;
  const single =
    detected ??
    (marked.length > 0 ? detect({ name: '', lines: marked }) : undefined) ??
    detectGenericLog(head);
  return single ? [single] : [];
}
