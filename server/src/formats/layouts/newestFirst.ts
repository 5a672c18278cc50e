import type { Dialect, FileHead } from '../../log/format.ts';
import { firstTimeIn } from './dates.ts';
import { messageOfFields, nanosIn } from './exportedMessages.ts';
import { jsonValuesIn } from './jsonLine.ts';
import { learnCollector } from './learnCollector.ts';
import { FRAME } from './loggerTextStart.ts';
import { byTime, type CollectedEvent, inWrittenOrder } from './splitTraces.ts';

// Splunk, Kibana, Grafana and similar tools export a log with its newest record first.

const MIN_STEPS_BACK = 3;
/**
 * The minimum ratio of backward to forward time steps. Some steps go forward because servers in one file have
 * different clocks.
 */
const MIN_BACKWARD_RATIO = 4;

const jsonMessageOn = (line: string): CollectedEvent | undefined =>
  line.startsWith('{') ? messageOfFields(jsonValuesIn(line) ?? []) : undefined;

const parseLineTime = (line: string): number => jsonMessageOn(line)?.time ?? firstTimeIn(line);

/**
 * Whether the last record in a file's first lines is older than the first. This quick test rules out nearly
 * all logs.
 */
export function lastIsOlderThanFirst({ lines }: FileHead, dialect: Dialect): boolean {
  const finder = dialect.headerFinder();
  const stampOn = (line = ''): number => finder.stampAt(Buffer.from(line), 0, Buffer.byteLength(line));
  const isDated = (line: string): boolean => Number.isFinite(stampOn(line));
  return stampOn(lines.findLast(isDated)) < stampOn(lines.find(isDated));
}

/** Whether the lines of a log go back in time. */
export function isNewestFirst({ lines }: FileHead): boolean {
  const times = lines.map(parseLineTime).filter((time) => !Number.isNaN(time));
  const steps = times.map((time, at) => time - (times[at - 1] ?? time));
  const backwardSteps = steps.filter((ms) => ms < 0).length;
  return (
    backwardSteps >= MIN_STEPS_BACK &&
    backwardSteps >= MIN_BACKWARD_RATIO * steps.filter((ms) => ms > 0).length
  );
}

/**
 * A line's role in reordering: the header of a warning or error, any other header, a stack frame, or another
 * continuation line.
 */
export type LineKind = 'warning' | 'record' | 'frame' | 'continuation';

/** Classifies a line by its start. */
export function kindOfLine(line: string): LineKind {
  if (!line.startsWith('{') && Number.isNaN(firstTimeIn(line)))
    return FRAME.test(line) ? 'frame' : 'continuation';
  return /WARN|ERROR|FATAL/.test(line) ? 'warning' : 'record';
}

const isHeader = (kind: LineKind | undefined): boolean => kind === 'record' || kind === 'warning';

/** The lines of a newest-first log. */
interface ReversedLog {
  readonly head: FileHead;
  readonly kinds: readonly LineKind[];
  readonly textOf: (line: number) => string;
  /** Lets other work run. */
  readonly pause: () => Promise<void> | undefined;
}

/** A line of a stack trace after a collector's prefix, or at the start of a JSON string. */
const COLLECTED_TRACE =
  /(?:"(?:\\t)?|\s)(?:at [\w$.<>/@]{1,300}\(|(?:java|org)[\w.$]{1,200}(?:Exception|Error)\b)/;
const LINES_PER_PAUSE = 1_000;

/** Returns the line numbers of a newest-first log in written order. See {@link inWrittenOrder}. */
export async function oldestFirstOrder({
  head,
  kinds,
  textOf,
  pause,
}: ReversedLog): Promise<{ order: number[]; hasStrayTraces: boolean }> {
  const order = reversedRecords(kinds);
  const hasSplitTraces = !kinds.includes('frame') && order.some((line) => COLLECTED_TRACE.test(textOf(line)));
  const collector = hasSplitTraces ? learnCollector(head.lines) : undefined;
  if (!collector) return { order, hasStrayTraces: false };
  const collected: (CollectedEvent & { readonly line: number })[] = [];
  for (const line of order) {
    const whole = textOf(line);
    const { text, source } = collector(whole);
    const { time, nanos } = jsonMessageOn(whole) ?? { time: firstTimeIn(whole), nanos: nanosIn(whole) };
    if (collected.push({ text, source, time, nanos, line }) % LINES_PER_PAUSE === 0) await pause();
  }
  // JSON may come one stream after another. The dates of other lines may be those of their messages.
  if (head.lines[0]?.startsWith('{') && collected.every(({ time }) => !Number.isNaN(time)))
    collected.sort(byTime);
  const { events, hasStrayTraces } = inWrittenOrder(collected);
  return { order: events.map(({ line }) => line), hasStrayTraces };
}

/**
 * Returns the line numbers with the records reversed. Lines before the first record stay in front. If exceptions
 * show that each line was exported separately, all lines are reversed.
 */
function reversedRecords(kinds: readonly LineKind[]): number[] {
  if (areExceptionsReversed(kinds)) return kinds.map((_, line) => kinds.length - 1 - line);
  const first = kinds.findIndex(isHeader);
  const order = Array.from({ length: first < 0 ? kinds.length : first }, (_, line) => line);
  for (let start = kinds.length - 1, end = kinds.length; start >= 0; start--) {
    if (!isHeader(kinds[start])) continue;
    for (let line = start; line < end; line++) order.push(line);
    end = start;
  }
  return order;
}

/**
 * Whether exceptions appear above their records. In normal order, a frame precedes the next header, and an
 * exception's name follows a warning.
 */
function areExceptionsReversed(kinds: readonly LineKind[]): boolean {
  const count = (upper: LineKind, lower: LineKind): number =>
    kinds.filter((kind, line) => kind === lower && kinds[line - 1] === upper).length;
  /** How much more often `kind` appears directly below `other` than directly above it. */
  const excessBelow = (kind: LineKind, other: LineKind): number => count(other, kind) - count(kind, other);
  const byFrames = excessBelow('frame', 'record') + excessBelow('frame', 'warning');
  return (byFrames === 0 ? excessBelow('warning', 'continuation') : byFrames) > 0;
}
