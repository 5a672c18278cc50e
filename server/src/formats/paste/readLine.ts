import type { Level } from '../../log/record.ts';
import { clientReader } from '../clients/reader.ts';
import type { ParsedDate } from '../layouts/dates.ts';
import type { PartColumns } from '../layouts/layout.ts';
import { type ClassifiedMessage, classify } from '../zookeeper/classify.ts';
import { NO_CLASS } from '../zookeeper/header.ts';
import { ownerOf } from '../zookeeper/lineOwner.ts';
import { classByBeginning, isUnmistakable, knownMessageIn } from './messages.ts';
import { classIn, dateIn, isPrefix, levelIn, myidIn, suffixStart, threadIn, timeIn } from './prefix.ts';

/** The parts of a record's first line, as far as the paste has them. */
export interface PastedHeader {
  readonly date: (PartColumns & ParsedDate) | undefined;
  /** The time of day, in ms since midnight. */
  readonly timeOfDay: number | undefined;
  readonly level: Level;
  readonly myid: string | undefined;
  readonly thread: string;
  readonly className: string;
  readonly message: string;
  /** The id of its writer, if the message states it. */
  readonly statedMyid?: string | undefined;
  /** False if the line has only a message. */
  readonly hasPrefix: boolean;
  readonly hasLevel: boolean;
  /** Whether the message is in the catalogue of known ZooKeeper messages. */
  readonly isKnown: boolean;
  /** Who logged it, if that is certain. */
  readonly writer: 'server' | 'client' | undefined;
}

/** The kind of one line, judged alone. `text` is its content, which starts at column `start`. */
export type ClassifiedLine = { readonly start: number; readonly text: string } & (
  | { readonly kind: 'header'; readonly header: PastedHeader }
  | { readonly kind: 'exception' | 'frame' | 'text' }
);

const FRAME =
  /(?<![^\s|│])(?:(?:at )?(?:[\w$@/-]{1,80}\.){2,16}[\w$<>]{1,80}\((?:[\w$]{1,80}\.(?:java|scala|kt)\b|Native Method|Unknown Source)|\.\.\. \d{1,5} (?:more|common frames))/;
const EXCEPTION =
  /(?<![^\s|│])(?:Caused by: |Suppressed: )?(?:(?:[a-z]\w{0,40}\.){1,12}[A-Z][\w$]{0,120}(?:Exception|Error)|java\.lang\.Exception|EndOfStreamException)(?=:| at |$)/;
const UNCAUGHT = /Exception in thread "[^"]{1,200}" $/;

/** Finds an exception or stack frame on a line, unless a message precedes it. */
function readTraceLine(line: string): ClassifiedLine | undefined {
  const exception = EXCEPTION.exec(line);
  const frame = FRAME.exec(line);
  const isException = exception !== null && (frame === null || exception.index < frame.index);
  const start = (isException ? exception : frame)?.index;
  if (start === undefined) return undefined;
  const prefix = line.slice(0, start).replace(UNCAUGHT, '');
  if (levelIn(prefix) || !isPrefix(prefix)) return undefined;
  return { kind: isException ? 'exception' : 'frame', start, text: line.slice(start) };
}

/** Classifies one line of a paste, without looking at its neighbours. */
export function readLine(line: string): ClassifiedLine {
  return readTraceLine(line) ?? readHeaderLine(line) ?? { kind: 'text', start: 0, text: line };
}

/** Finds the start of a stack trace that lost the line break before it. */
export const traceStart = (message: string): number => EXCEPTION.exec(message)?.index ?? message.length;

/** Matches the separator before a message, in ZooKeeper's own layout and in most others. */
const BEFORE_MESSAGE = /@\d{1,5}\] - |^[\s\]:|-]{0,9}/g;

function readHeaderLine(line: string): ClassifiedLine | undefined {
  const end = suffixStart(line);
  const text = line.slice(0, end);
  const suffix = line.slice(end);
  const knownMessage = knownMessageIn(text, suffix) ?? knownBeforeTrace(text, suffix);
  const start = knownMessage?.start ?? unknownMessageStart(text);
  const prefix = text.slice(0, start ?? 0);
  const message = text.slice(start);
  const loggedClass = classIn(prefix + suffix);
  const level = levelIn(prefix)?.level;
  const classified = knownMessage?.classified ?? classify(loggedClass ?? NO_CLASS, message, level);
  const impliedClass = classified
    ? isUnmistakable(classified) && classified.row.classes[0]
    : classByBeginning(message);
  const className = loggedClass ?? (impliedClass || NO_CLASS);
  const isFromClient = isClientLine(line);
  if (start === undefined && !isFromClient && (classified ?? !impliedClass)) return undefined;
  const myid = myidIn(prefix);
  const thread = threadIn(prefix + suffix);
  const timeOfDay = timeIn(prefix)?.ms;
  const isFromServer =
    ownerOf({ className, thread, myid }) === 'server' ||
    (impliedClass && COMMONLY_NAMED_CLASS.test(className));
  let writer: PastedHeader['writer'];
  if (isFromServer) writer = 'server';
  else if (isFromClient) writer = 'client';
  const header: PastedHeader = {
    date: dateIn(prefix),
    timeOfDay,
    level: level ?? classified?.row.levels[0] ?? 'INFO',
    myid,
    thread,
    className,
    message,
    statedMyid: classified && myidStatedBy(classified, message),
    hasPrefix: level !== undefined || timeOfDay !== undefined,
    hasLevel: level !== undefined,
    isKnown: classified !== undefined,
    writer,
  };
  return { kind: 'header', header, start: start ?? 0, text: message };
}

function myidStatedBy({ template, spans }: ClassifiedMessage, message: string): string | undefined {
  const at = template.placeholders.findIndex(({ name }) => name === 'myid');
  return at < 0 ? undefined : /^[1-9]\d*$/.exec(message.slice(spans[2 * at], spans[2 * at + 1]))?.[0];
}

/** ZooKeeper's classes with common names. They identify a server only together with one of its messages. */
const COMMONLY_NAMED_CLASS = /(?:^|\.)(?:Leader|Follower|Observer|DataTree|Util)(?:\$|$)/;

function isClientLine(line: string): boolean {
  const parsed = clientReader.parseLine(line, '');
  return parsed !== undefined && !parsed.isAmbiguous && !isQuoted(line, parsed.text);
}

function knownBeforeTrace(text: string, suffix: string): ReturnType<typeof knownMessageIn> {
  const end = traceStart(text);
  return end < text.length ? knownMessageIn(text.slice(0, end).trimEnd(), suffix) : undefined;
}

/** Whether a line of prose or source code only quotes a message. */
function isQuoted(line: string, message: string): boolean {
  const before = line.slice(0, Math.max(0, line.indexOf(message.slice(0, 12))));
  return (
    !timeIn(before) &&
    !/\w(?:Exception|Error): $|^Code: \d{1,4}\. /.test(before) &&
    !isPrefix(before.replace(/\S{1,60}$/, (word) => (/["'`]/.test(word) ? word : '')))
  );
}

/** Guesses where the message starts on a line with a level or a time. Undefined on any other line. */
function unknownMessageStart(text: string): number | undefined {
  const time = timeIn(text);
  const parts = [levelIn(text), time && (dateIn(text.slice(0, time.end + 6)) ?? time)];
  const ends = parts.flatMap((part) => (part && isPrefix(text.slice(0, part.end + 1)) ? part.end : []));
  if (ends.length === 0) return undefined;
  const from = Math.max(...ends);
  const separator = [...text.slice(from, from + 300).matchAll(BEFORE_MESSAGE)].at(-1);
  return from + (separator ? separator.index + separator[0].length : 0);
}
