import { withEnglishErrors } from '../../zookeeper/exceptions/systemErrors.ts';
import { t } from '#translate';
import { readOnce } from '../../files/passResults.ts';
import { itemsBetween } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { instant, type Interval } from '../../log/instant.ts';
import { isWarning, type LogRecord } from '../../log/record.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Server } from '../cluster.ts';
import { logsThatMayOverlap } from '../pauses/logSilences.ts';
import {
  type JavaException,
  type LogMessage,
  loggedText,
  type MessageKind,
  messageOf,
  type ScannedException,
  type ScannedKind,
} from './logMessage.ts';
import { newQueryLimit, recordsInSpan, type WantedKinds } from './messagesInBlocks.ts';
import { samplingNote, spanBefore } from './scannedRows.ts';

export type { JavaException, MessageKind, ScannedKind };

/** A message, and the server that logged it. */
export interface Message extends LogMessage {
  readonly server: Server;
}

/**
 * Messages in time order. `isSample` is set if a limit left some out. That is also noted in
 * `Server.omissions`.
 */
export type Messages = Message[] & { isSample?: true };

/**
 * An unlimited span. Unless the kinds are scanned (see {@link messagesOf}), a large log is then searched only
 * in part.
 */
export const ALL_TIME: Interval = { from: instant(-Infinity), to: instant(Infinity) };

/**
 * Finds a server's messages of the given kinds, or all its warnings and errors.
 *
 * Scanned kinds (catalogue rows with `scan`) are collected in advance into each log's scan table, and need
 * no span. Other kinds are parsed from the part of the log that covers the span, which is slower. A rule that
 * runs for every outage should therefore prefer scanned kinds.
 */
export function messagesOf(server: Server, kinds: readonly ScannedKind[], span?: Interval): Promise<Messages>;
export function messagesOf(
  server: Server,
  kinds: readonly MessageKind[] | 'warnings',
  span: Interval,
): Promise<Messages>;
export function messagesOf(server: Server, kinds: WantedKinds, span?: Interval): Promise<Messages> {
  const isWanted =
    kinds === 'warnings' ? isWarning : ({ kind = '' }: RecordOrMessage) => kinds.includes(kind);
  return findMessages(server, kinds, isWanted, span);
}

/**
 * Finds the warnings and errors whose message or exception contains `text`. Without a span, it searches all
 * of the server's logs.
 */
export async function messagesWith(
  server: Server,
  text: ScannedException,
  span?: Interval,
): Promise<Messages> {
  const hasText = (message: Message): boolean =>
    withEnglishErrors(loggedText(message)).includes(text) ||
    message.exceptions.some((thrown) =>
      withEnglishErrors(`${thrown.type}: ${thrown.message}`).includes(text),
    );
  const matches = await findMessages(server, [text], isWarning, span);
  return Object.assign(matches.filter(hasText), matches.isSample && { isSample: matches.isSample });
}

/** The innermost `Caused by`, or else the exception itself. */
export const rootCauseOf = ({ exceptions }: LogMessage): JavaException | undefined => exceptions.at(-1);

/** The fields that a record and a message share. */
type RecordOrMessage = Pick<LogRecord | LogMessage, 'kind' | 'level'>;

async function findMessages(
  server: Server,
  wantedKinds: WantedKinds,
  isWanted: (message: RecordOrMessage) => boolean,
  span: Interval | undefined,
): Promise<Messages> {
  const catalogue = server.logs[0]?.log.dialect.catalogue;
  const isScanned = wantedKinds !== 'warnings' && wantedKinds.every((name) => catalogue?.isScanned(name));
  const matches: Message[][] = [];
  let isSample = false;
  /** The logs that must be parsed, each with the scanned kinds of which its table kept only a sample. */
  const logsToRead = new Map<DatedLog, string[]>();
  if (isScanned) {
    for (const name of wantedKinds) {
      const { messages, sampled } = await scannedMessages(server, name);
      matches.push((span ? between(messages, span) : messages).filter(isWanted));
      for (const { datedLog, from, to } of sampled)
        if (!span) {
          isSample = true;
          server.omissions?.add(samplingNote(), { from, to });
        } else if (span.from <= to && span.to >= from)
          logsToRead.set(datedLog, [...(logsToRead.get(datedLog) ?? []), name]);
    }
  } else if (span) {
    for (const datedLog of logsThatMayOverlap(server.logs, span)) logsToRead.set(datedLog, []);
  }
  const limit = newQueryLimit();
  const ordered = span ? await newestFirst([...logsToRead.keys()], span) : [];
  if (span)
    for (const datedLog of ordered) {
      const wanted = isScanned ? (logsToRead.get(datedLog) ?? []) : wantedKinds;
      const inSpan = await recordsInSpan(datedLog, wanted, span, limit, datedLog === ordered.at(-1)).catch(
        (error: unknown) => server.omissions?.onUnreadable(datedLog.log)(error),
      );
      const messages = inSpan?.records.filter(isWanted).map((record) => withServer(record, datedLog, server));
      matches.push(messages?.filter(({ at }) => span.from <= at && at <= span.to) ?? []);
      if (!inSpan?.unread) continue;
      isSample = true;
      server.omissions?.add(longSpanNote(), inSpan.unread);
    }
  const all = matches.flat().sort((a, b) => a.at - b.at || a.line - b.line);
  // A record may have been found twice: in a scan table, and by parsing the log.
  const distinct =
    logsToRead.size > 0 ? all.filter((message, index) => !isSame(message, all[index - 1])) : all;
  return Object.assign(distinct, isSample ? { isSample: true as const } : {});
}

/** Sorts the logs that overlap a span by their first record. Those that begin together keep their order. */
async function newestFirst(logs: readonly DatedLog[], span: Interval): Promise<readonly DatedLog[]> {
  if (logs.length < 2) return logs;
  const starts = new Map<DatedLog, number>();
  for (const datedLog of logs) {
    const { log, clock } = datedLog;
    const range = (await log.timeIndex().catch(() => undefined))?.range;
    if (range && clock.toInstant(range.max) >= span.from) starts.set(datedLog, clock.toInstant(range.min));
  }
  return [...starts].sort(([, a], [, b]) => b - a).map(([datedLog]) => datedLog);
}

export const longSpanNote = (): string => t('Some messages were searched only in parts of a long period.');

const isSame = (a: Message, b: Message | undefined): boolean =>
  a.byteOffset === b?.byteOffset && a.uri === b.uri && a.text === b.text;

const withServer = (record: LogRecord, datedLog: DatedLog, server: Server): Message =>
  Object.assign(messageOf(record, datedLog), { server });

function between(messages: readonly Message[], { from, to }: Interval): readonly Message[] {
  return itemsBetween(messages, from, to);
}

/** The messages of one kind or exception in a server's scan tables. */
interface ScannedMessages {
  /** In time order. */
  readonly messages: readonly Message[];
  /** The spans in which a log has more such messages than its table kept. */
  readonly sampled: readonly (Interval & { readonly datedLog: DatedLog })[];
}

const scannedByName = cached((_server: Server) => new Map<string, Promise<ScannedMessages>>());

function scannedMessages(server: Server, name: string): Promise<ScannedMessages> {
  const scanned = scannedByName(server).get(name) ?? readTables(server, name);
  scannedByName(server).set(name, scanned);
  return scanned;
}

async function readTables(server: Server, name: string): Promise<ScannedMessages> {
  const messages: Message[] = [];
  const sampled: ScannedMessages['sampled'][number][] = [];
  for (const datedLog of server.logs) {
    // An unreadable log is reported elsewhere.
    const column = (await readOnce(datedLog.log, 'scanLog').catch(() => undefined))?.table.get(name);
    for (const row of column?.rows ?? [])
      if (Number.isFinite(row.stamp)) messages.push(withServer(row, datedLog, server));
    if (column?.truncation) sampled.push({ datedLog, ...spanBefore(column.truncation, datedLog) });
  }
  return { messages: messages.sort((a, b) => a.at - b.at), sampled };
}
