// Decodes a file with an entry on each line: JSON lines, a syslog, the output of logcli, or a log without any wrapping.
import { fieldsIn } from '../../log/fieldNames.ts';
import type { Dialect, FileHead } from '../../log/format.ts';
import { readSyslogLine } from '../../log/syslogHeader.ts';
import { type LogCollector, plainLine } from '../layouts/collector.ts';
import { firstTimeIn } from '../layouts/dates.ts';
import { jsonValuesIn } from '../layouts/jsonLine.ts';
import { learnCollector } from '../layouts/learnCollector.ts';
import { FRAME, LEVEL, STACK_TRACE } from '../layouts/loggerTextStart.ts';
import { outerWrapperOf, wrapperOf } from '../layouts/wrappers.ts';
import {
  bySource,
  type Entry,
  hasStepBack,
  HEADER_LENGTH,
  isNewestFirst,
  isShuffled,
  isUnsorted,
  loggedAt,
  restartsOnMostHosts,
  runsBackwards,
} from './disorder.ts';
import { messageOfFields, nanosIn } from './exportedMessages.ts';
import { StoredEntry, type TextStore } from './storedEntries.ts';
import { inWrittenOrder, type Ordered } from './writtenOrder.ts';

/** A header of a warning or error, any other header, a stack frame, or another line that continues a record. */
type LineKind = 'warning' | 'record' | 'frame' | 'continuation';

export interface LineEntry extends Entry {
  readonly kind: LineKind;
  /** Whether its time is a true one that a collector gave it. */
  readonly isCollected: boolean;
}

/** A line of a file that is being converted. */
export class StoredLine extends StoredEntry implements LineEntry {
  readonly kind: LineKind;
  readonly isCollected: boolean;

  constructor(entry: LineEntry, store: TextStore) {
    super(entry, store);
    this.kind = entry.kind;
    this.isCollected = entry.isCollected;
  }
}

/** The start of a record from the index of a search engine, which keeps no order. */
const FROM_INDEX = /^\{.{0,400}"(?:_source|_stream_id)" ?:/;

/** journalctl prints in order, forwards or backwards. */
const isFromJournalctl = (line = ''): boolean => line.includes('"__CURSOR"') && !FROM_INDEX.test(line);

/** How the lines of a file are stored. */
export type Storage = 'index' | 'json' | 'text';

export function storageOf({ lines: [first = ''] }: FileHead): Storage {
  if (FROM_INDEX.test(first)) return 'index';
  if (isFromJournalctl(first)) return 'text';
  const { source, pod } = fieldsIn((first.startsWith('{') && jsonValuesIn(first)) || []);
  return (source ?? pod) ? 'json' : 'text';
}

function kindOf(line: string, time: number): LineKind {
  if (!line.startsWith('{') && Number.isNaN(time)) return FRAME.test(line) ? 'frame' : 'continuation';
  return /WARN|ERROR|FATAL/.test(line.slice(0, 2 * HEADER_LENGTH)) ? 'warning' : 'record';
}

/** Any leap year orders the dates of a syslog, apart from one step at New Year. */
const syslogTimeOn = (line: string): number => {
  const date = readSyslogLine(line)?.date ?? '';
  return /^[A-Z][a-z]{2} +\d\d? /.test(date) ? Date.parse(`2000 ${date} UTC`) : NaN;
};

function decode(whole: string, line: number, unwrap: LogCollector): LineEntry {
  const message = whole.startsWith('{') ? messageOfFields(jsonValuesIn(whole) ?? []) : undefined;
  const { text, source, collectedAt } = message ? { ...message, collectedAt: message.time } : unwrap(whole);
  const time = collectedAt ?? (syslogTimeOn(whole) || firstTimeIn(whole));
  return {
    text,
    source,
    time,
    nanos: message?.nanos ?? (text === whole ? 0 : nanosIn(whole.slice(0, HEADER_LENGTH))),
    sequence: message?.sequence ?? 0,
    line,
    kind: kindOf(whole, time),
    isCollected: collectedAt !== undefined && source !== '',
  };
}

/** Creates the decoder for the lines of a file. */
export function entryDecoder({ lines }: FileHead): (text: string, line: number) => LineEntry {
  const unwrap = wrapperOf(lines) ?? learnCollector(lines) ?? plainLine;
  return (text, line) => decode(text, line, unwrap);
}

/** Whether entries, which are oldest first on the whole, must be sorted. A real step of a clock is no reason. */
function needsSorting(entries: readonly LineEntry[], storage: Storage): boolean {
  const collected = entries.filter(({ isCollected }) => isCollected);
  if (storage === 'index') return hasStepBack(collected);
  return isUnsorted(collected) || (storage === 'json' && restartsOnMostHosts(collected));
}

/** Like {@link entryDecoder}, but learns no unknown prefix, which takes too long for every file. */
export function sampleDecoder({ lines }: FileHead): ReturnType<typeof entryDecoder> {
  const unwrap = wrapperOf(lines) ?? plainLine;
  return (text, line) => decode(text, line, unwrap);
}

/** How many bytes of a file are checked for their order. An index may misplace just a few lines. */
const SAMPLE_BYTES: Record<Storage, number> = { index: 16 << 20, json: 512 << 10, text: 128 << 10 };

/** 0 if the first lines show the order, as in a log without a collector's wrapping. */
export const sampleBytesFor = (head: FileHead): number =>
  outerWrapperOf(head.lines) && !isFromJournalctl(head.lines[0]) ? SAMPLE_BYTES[storageOf(head)] : 0;

/** Whether some entries of a file, by default its first ones, show that it is not in written order. */
export function isOutOfOrder(head: FileHead, entries = head.lines.map(sampleDecoder(head))): boolean {
  const storage = storageOf(head);
  if (isNewestFirst(entries) || needsSorting(entries, storage)) return true;
  const records = storage === 'text' ? [] : entries.filter(({ text }) => LEVEL.test(text));
  return isShuffled(bySource(records).map((own) => own.map(loggedAt)));
}

/** Whether the first lines of a log leave it open that it is out of order. This rules out nearly all logs quickly. */
export function mayBeOutOfOrder({ lines }: FileHead, dialect: Dialect): boolean {
  const finder = dialect.headerFinder();
  const stampOn = (line = ''): number => finder.stampAt(Buffer.from(line), 0, Buffer.byteLength(line));
  const isDated = (line: string): boolean => Number.isFinite(stampOn(line));
  const mayBeExported =
    dialect.catalogue ?? outerWrapperOf(lines) ?? lines.some((line) => line.includes('ClientCnxn'));
  return Boolean(mayBeExported) && stampOn(lines.findLast(isDated)) < stampOn(lines.find(isDated));
}

const isHeader = ({ kind }: LineEntry): boolean => kind === 'record' || kind === 'warning';

/** Puts all lines of a file into written order. A line without a time stays below the one that it continues. */
export function linesInOrder(all: readonly LineEntry[], storage: Storage): Ordered<LineEntry> {
  const lines = areExceptionsReversed(all) ? all.toReversed() : all;
  const title: LineEntry[] = [];
  const below = new Map<LineEntry | undefined, LineEntry[]>([[undefined, title]]);
  const headers: LineEntry[] = [];
  for (const line of lines)
    if (isHeader(line)) headers.push(line);
    else if (!below.get(headers.at(-1))?.push(line)) below.set(headers.at(-1), [line]);
  const oriented = runsBackwards(headers) ? headers.toReversed() : headers;
  const hasSplitTraces = headers.some(({ text }) => STACK_TRACE.test(text.trimStart()));
  // JSON may come one stream after another. Stored links rely on the lines that this gives.
  const sorts =
    needsSorting(oriented, storage) || (hasSplitTraces && all[0]?.isCollected === true && storage !== 'text');
  const isWrapped = hasSplitTraces || headers.some(({ isCollected }) => isCollected);
  const ordered = isWrapped ? inWrittenOrder(oriented, sorts) : { entries: oriented, hasStrayTraces: false };
  return {
    ...ordered,
    entries: [...title, ...ordered.entries.flatMap((header) => [header, ...(below.get(header) ?? [])])],
  };
}

/**
 * Whether exceptions appear above their records, because each line was exported separately. In normal order, a
 * frame precedes the next header, and an exception's name follows a warning.
 */
function areExceptionsReversed(lines: readonly LineEntry[]): boolean {
  const count = (upper: LineKind, lower: LineKind): number =>
    lines.filter(({ kind }, line) => kind === lower && lines[line - 1]?.kind === upper).length;
  /** How much more often `kind` appears directly below `other` than directly above it. */
  const excessBelow = (kind: LineKind, other: LineKind): number => count(other, kind) - count(kind, other);
  const byFrames = excessBelow('frame', 'record') + excessBelow('frame', 'warning');
  return (byFrames === 0 ? excessBelow('warning', 'continuation') : byFrames) > 0;
}
