import type { Failure } from '../../zookeeper/exceptions/failure.ts';
import {
  type ExceptionReading,
  readException,
  type Thrown,
  thrownIn,
} from '../../zookeeper/exceptions/readException.ts';
import { blockAt } from '../../files/blockCache.ts';
import { cached } from '../../log/cached.ts';
import { sectionOf } from '../../reading/records/block.ts';
import { blockOfLine } from '../../reading/records/recordAt.ts';
import type { LogMessage } from './logMessage.ts';
import type { Message } from './messages.ts';

type Place = Pick<Message, 'server' | 'uri' | 'line'>;

/** Reads the stack trace below a message. Empty if there is none, or if the log cannot be read. */
export const stackTraceOf = cached((message: Place): Promise<string> =>
  readLinesBelow(message).catch(() => ''),
);

/** Whether a learner logged an exception before the end of its sync, so that it had not begun to serve. */
export const isBeforeServing = async (message: Place): Promise<boolean> =>
  /\.(?:registerWithLeader|syncWithLeader)\(/.test(await stackTraceOf(message));

/** The outer class that logged a record, without its package. */
export const loggingClassOf = ({ fields }: Pick<Message, 'fields'>): string =>
  String(fields['class'] ?? '')
    .split('$', 1)
    .join()
    .split('.')
    .at(-1) ?? '';

const exceptionLines = ({ text, exceptions }: LogMessage): string[] => [
  text,
  ...exceptions.map(({ type, message }) => (message ? `${type}: ${message}` : type)),
];

/** Says how a message failed, without reading its stack trace from the log. */
export const thrownBy = cached((message: LogMessage): Thrown | undefined =>
  thrownIn(exceptionLines(message)),
);

export const failedWith = (message: LogMessage, ...failures: readonly Failure[]): boolean =>
  failures.some((failure) => failure === thrownBy(message)?.failure);

/** Reads the exception of a message with its stack trace. */
export const readExceptionOf = async (message: Message): Promise<ExceptionReading | undefined> =>
  readException(
    [...exceptionLines(message), ...(await stackTraceOf(message)).split('\n')],
    loggingClassOf(message),
  );

async function readLinesBelow({ server, uri, line }: Place): Promise<string> {
  const log = server.logs.find((datedLog) => datedLog.log.uri === uri)?.log;
  if (!log) return '';
  const timeIndex = await log.timeIndex();
  const { bytes, offset, firstLine, headerLines } = (await blockAt(log, blockOfLine(timeIndex, line))).block;
  const headerLine = line - firstLine;
  const nextHeaderLine = headerLines.find((other) => other > headerLine);
  const lines = sectionOf(bytes, offset, firstLine).lines.slice(headerLine, nextHeaderLine);
  // A collector may have joined the stack trace to its message, or put other logs' lines in between.
  return lines
    .filter((text) => log.isOwn?.(text) !== false)
    .flatMap((text) => (log.dialect.unwrap?.(text).text ?? text).split('\n'))
    .slice(1)
    .join('\n');
}
