import type { Dialect, FileHead, HeaderFinder, LogPart } from '../log/format.ts';
import { NO_STAMP } from '../log/instant.ts';
import { clientReader } from './clients/reader.ts';
import { loggerTextStart } from './layouts/loggerTextStart.ts';
import { isRecognised, type Recognised } from './recognised.ts';
import { genericLog } from './timed/index.ts';
import { isHeader } from './unparsedLines.ts';
import { zookeeper } from './zookeeper/index.ts';
import { isServerClass } from './zookeeper/lineOwner.ts';
import { CLASS_LOADED, withoutLoadedClasses } from './zookeeper/recognise.ts';

// NiFi, Solr and HBase can run a server in their own process, and Kafka's scripts give the broker and ZooKeeper
// one logging configuration. Only the logger shows which lines are the server's.

/** Texts that a server's loggers contain, in full or abbreviated. */
export const SERVER_MARKS = ['zookeeper.server.', 'o.a.z.s', 'ZooKeeperServer', 'ServerCnxn', 'QuorumPeer'];

/** Whether a running server wrote a line of another program's log. Any program may load its classes. */
export const isHeaderOfServer = (line: string): boolean =>
  isHeader(line) && isServerLine(line.slice(loggerTextStart(line))) && !CLASS_LOADED.test(line);

const KAFKA_HEADER = /^\[\d{4}-\d\d-\d\d [\d:,]{12}\] [A-Z]{4,5} /;
/** The logger is the last name in parentheses. A collector may have added text after it. */
const SERVER_LOGGER =
  /\(org\.apache\.zookeeper\.(?:server\.|audit\.|util\.ServiceUtils)[\w.$]{0,120}\)[^()]*$/;
/** A broker that is reconnecting logs only through its ZooKeeper client. */
const BROKER_LOGGER = / \((?:kafka\.|org\.apache\.zookeeper\.ClientCnxn\))/;
const MIN_LINES = 2;
/** Outside Kafka's layout, fewer of a server's messages do not make a file its log. A start alone has dozens. */
const MIN_KNOWN_MESSAGES = 3;
/** In other layouts, the thread and the logger are within this many characters. */
const MAX_HEADER_LENGTH = 200;

export const isServerLine = (line: string): boolean =>
  KAFKA_HEADER.test(line) && line.includes(' (')
    ? SERVER_LOGGER.test(line)
    : line
        .slice(0, MAX_HEADER_LENGTH)
        .split(/[^\w.$]+/)
        .some((word) => /[A-Z][a-z]/.test(word) && isServerClass(word));

/** Whether a file starts with a line in the layout that Kafka's scripts configure. */
export const hasKafkaLayout = ({ lines }: FileHead): boolean => KAFKA_HEADER.test(lines[0] ?? '');

/** Splits another program's log that also has a server's lines into two logs. Undefined for any other file. */
export function splitOffServer(head: FileHead): Recognised | undefined {
  const text = head.lines.join('\n');
  if (!SERVER_MARKS.some((mark) => text.includes(mark))) return undefined;
  const program = genericLog.recognise(head);
  if (!isRecognised(program)) return undefined;
  const isKafka = head.lines.some((line) => KAFKA_HEADER.test(line) && SERVER_LOGGER.test(line));
  const dates = program.dialect.headerFinder();
  const isHeader = (line: string): boolean =>
    isKafka
      ? KAFKA_HEADER.test(line)
      : Number.isFinite(dates.stampAt(Buffer.from(line), 0, Buffer.byteLength(line)));
  const lines = head.lines.filter((line) => isServerLine(line) && isHeader(line));
  if (lines.length < MIN_LINES) return undefined;
  const server = zookeeper.recognise({ name: head.name, lines });
  if (
    !isRecognised(server) ||
    server.parts ||
    !(isKafka || hasKnownMessages(withoutLoadedClasses(lines, head.lines), server.dialect))
  )
    return undefined;
  const serverPart = createPart('zookeeper', server, isHeader, isServerLine);
  const programPart = createPart(
    isKafka ? 'kafka' : 'application',
    program,
    isHeader,
    (line) => !isServerLine(line),
  );
  return { ...serverPart.recognition, parts: [serverPart, programPart] };
}

/** Whether lines are a server's messages, and do not merely mention its classes. */
const hasKnownMessages = (lines: readonly string[], dialect: Dialect): boolean =>
  dialect.read({ firstLine: 0, lines, offsets: lines.map(() => 0) }).filter(({ kind }) => kind).length >=
  MIN_KNOWN_MESSAGES;

/** Splits a log that was detected as a server's, if a broker wrote some of its lines. */
export function withBroker(head: FileHead, detected: Recognised): Recognised {
  const isShared =
    detected.format === zookeeper &&
    !detected.parts &&
    hasKafkaLayout(head) &&
    head.lines.some((line) => BROKER_LOGGER.test(line) && !line.includes('Log4jControllerRegistration'));
  return (isShared ? splitOffServer(head) : undefined) ?? detected;
}

const MAX_PASTED_LINES = 300;
const hasServerLayout = (line: string): boolean => /\[myid:\d{0,19}\]/.test(line);

/** Splits a short text that was detected as a server's log, if a client's lines in another layout are among it. */
export function withPastedClient(head: FileHead, detected: Recognised): Recognised {
  const { format, parts, dialect, undated } = detected;
  if (format !== zookeeper || !head.isWhole || head.lines.length > MAX_PASTED_LINES) return detected;
  if ((parts ?? dialect.clients ?? undated) || !head.lines.some(hasServerLayout)) return detected;
  const isForeign = (line: string): boolean =>
    /^.{0,40}\d\d:\d\d:\d\d/.test(line) && !line.includes('[myid:') && !isServerLine(line);
  const lines = head.lines.filter(isForeign);
  const hasClient = lines.some((line) => {
    const parsed = clientReader.parseLine(line, '');
    return (
      parsed && (parsed.reaction !== undefined || (!parsed.isAmbiguous && !line.includes('KeeperErrorCode')))
    );
  });
  const program =
    hasClient && [{ ...head, lines }, head].map((part) => genericLog.recognise(part)).find(isRecognised);
  if (!program) return detected;
  const isHeader = (line: string): boolean => hasServerLayout(line) || isForeign(line);
  const serverPart = createPart('zookeeper', detected, isHeader, (line) => !isForeign(line));
  return {
    ...serverPart.recognition,
    parts: [serverPart, createPart('application', program, isHeader, isForeign)],
  };
}

const decoder = new TextDecoder();

/**
 * Creates a log of the records whose header passes `isOwnHeader`. A stack trace stays with the line above it.
 */
function createPart(
  name: string,
  recognition: Recognised,
  isHeader: (line: string) => boolean,
  isOwnHeader: (line: string) => boolean,
): LogPart {
  const { dialect: fileDialect } = recognition;
  const { hasUniformHeaders: _hasUniformHeaders, sessions, ...base } = fileDialect;
  const isOwn = (line: string): boolean => isOwnHeader(line) || !isHeader(line);
  const isFromOtherLog = (bytes: Uint8Array, start: number, end: number): boolean =>
    !isOwn(decoder.decode(bytes.subarray(start, end)));
  const dialect: Dialect = {
    ...base,
    name: `${fileDialect.name}, ${name}`,
    headerFinder(firstLine): HeaderFinder {
      const finder = fileDialect.headerFinder(firstLine);
      return {
        stampAt: (...line) => (isFromOtherLog(...line) ? NO_STAMP : finder.stampAt(...line)),
        isFromOtherLog,
      };
    },
    read: ({ firstLine, lines, offsets }, memory, purpose) =>
      fileDialect
        .read({ firstLine, lines, offsets }, memory, purpose)
        .filter(({ line }) => isOwnHeader(lines[line - firstLine] ?? '')),
    ...(sessions && {
      sessions: { ...sessions, parseLine: (line) => (isOwn(line) ? sessions.parseLine(line) : undefined) },
    }),
  };
  return { name, recognition: { ...recognition, dialect }, isOwn };
}
