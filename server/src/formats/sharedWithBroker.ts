import type { Dialect, FileHead, HeaderFinder, LogPart } from '../log/format.ts';
import { NO_STAMP } from '../log/instant.ts';
import { isRecognised, type Recognised } from './recognised.ts';
import { genericLog } from './timed/index.ts';
import { zookeeper } from './zookeeper/index.ts';

// Kafka's scripts give the broker and ZooKeeper the same logging configuration, so both write to one
// server.log.

/**
 * A text that identifies a ZooKeeper server's line in Kafka's layout, which ends with the logger in
 * parentheses.
 */
export const SERVER_MARK = '(org.apache.zookeeper.server.';

const KAFKA_HEADER = /^\[\d{4}-\d\d-\d\d [\d:,]{12}\] [A-Z]{4,5} /;
/** The logger is the last name in parentheses. A collector may have added text after it. */
const SERVER_LOGGER =
  /\(org\.apache\.zookeeper\.(?:server\.|audit\.|util\.ServiceUtils)[\w.$]{0,120}\)[^()]*$/;
const MIN_LINES = 2;

/** Whether a file starts with a line in the layout that Kafka's scripts configure. */
export const hasKafkaLayout = ({ lines }: FileHead): boolean => KAFKA_HEADER.test(lines[0] ?? '');

/**
 * Splits a Kafka log that also has a ZooKeeper server's lines into two logs. Undefined for any other file.
 */
export function splitKafkaLog(head: FileHead): Recognised | undefined {
  const serverLines = head.lines.filter((line) => KAFKA_HEADER.test(line) && SERVER_LOGGER.test(line));
  if (serverLines.length < MIN_LINES) return undefined;
  const server = zookeeper.recognise({ name: head.name, lines: serverLines });
  const broker = genericLog.recognise(head);
  if (!isRecognised(server) || !isRecognised(broker)) return undefined;
  const serverPart = createPart('zookeeper', server, (line) => SERVER_LOGGER.test(line));
  const brokerPart = createPart('kafka', broker, (line) => !SERVER_LOGGER.test(line));
  return { ...serverPart.recognition, parts: [serverPart, brokerPart] };
}

/** Splits a log that was detected as a server's, if a broker wrote some of its lines. */
export function withBroker(head: FileHead, detected: Recognised): Recognised {
  const isShared =
    detected.format === zookeeper &&
    !detected.parts &&
    hasKafkaLayout(head) &&
    head.lines.some((line) => line.includes(' (kafka.') && !line.includes('Log4jControllerRegistration'));
  return (isShared ? splitKafkaLog(head) : undefined) ?? detected;
}

const decoder = new TextDecoder();

/**
 * Creates a log of the records whose header passes `isOwnHeader`. A stack trace stays with the line above it.
 */
function createPart(name: string, recognition: Recognised, isOwnHeader: (line: string) => boolean): LogPart {
  const { dialect: fileDialect } = recognition;
  const { hasUniformHeaders: _hasUniformHeaders, sessions, ...base } = fileDialect;
  const isOwn = (line: string): boolean => !KAFKA_HEADER.test(line) || isOwnHeader(line);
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
