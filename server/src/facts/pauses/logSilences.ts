import { blockAt } from '../../files/blockCache.ts';
import { bisect, countBelow } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { instant, type Instant, type Interval, shift, type Span, stamp } from '../../log/instant.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster, Server } from '../cluster.ts';
import { enclosingSpan } from '../omissions.ts';

/** A period in which nothing was logged: from one record to the next. */
export interface LogSilence extends Interval {
  /** True if the log is so busy before and after it that the silence is no coincidence. */
  readonly isUnusual: boolean;
  /** The longest other silence near it, in ms. */
  readonly usualMs: number;
}

/** Shorter silences mean nothing, in ms. */
const MIN_SILENCE_MS = 800;
/** How far on each side the usual gaps between records are measured, in multiples of the silence. */
const REACH = 10;
/** The minimum number of records on each side for that measurement. */
const MIN_RECORDS = 12;
/** An unusual silence is at least this many times longer than any other nearby. */
const TIMES_LONGER = 2;
/**
 * The maximum number of blocks that one query reads from a log: 4 MiB. Those that cover the most time are
 * chosen, since they hold the longest silences.
 */
const MAX_BLOCKS = 128;

/**
 * Finds the silences of a log that overlap a span, longest first. If {@link MAX_BLOCKS} leaves part of the
 * span unread, `onUnread` gets that part. Rejects with an I/O error or the signal's reason.
 */
export async function silencesIn(
  datedLog: DatedLog,
  span: Interval,
  control: TaskControl = {},
  onUnread?: (span: Span) => void,
): Promise<LogSilence[]> {
  const { log, clock } = datedLog;
  const timeIndex = await log.timeIndex(control);
  if (!overlaps(coveredBy(timeIndex, clock), span)) return [];
  const instantsBetween = async (from: Instant, to: Instant): Promise<RecordTimes> => {
    control.signal?.throwIfAborted();
    return timesOf(datedLog, timeIndex, blocksBetween(timeIndex, clock.toStamp(from), clock.toStamp(to)));
  };
  const { sorted: times, unread } = await instantsBetween(span.from, span.to);
  const hidden = unread.filter((block) => overlaps(block, span));
  if (hidden.length > 0) onUnread?.(enclosingSpan(hidden));
  const silences: LogSilence[] = [];
  for (let index = 1; index < times.length; index++) {
    const [from, to] = [times[index - 1] ?? 0, times[index] ?? 0];
    if (to - from < MIN_SILENCE_MS || to < span.from || from > span.to) continue;
    if (unread.some((block) => block.from <= from && to <= block.to)) continue;
    const reach = REACH * (to - from);
    const around = await instantsBetween(shift(instant(from), -reach), shift(instant(to), reach));
    const usualMs = longestGapNearby(around.sorted, from, to, reach);
    const isUnusual = usualMs !== undefined && to - from >= TIMES_LONGER * usualMs;
    silences.push({ from: instant(from), to: instant(to), isUnusual, usualMs: usualMs ?? 0 });
  }
  return silences.sort((a, b) => b.to - b.from - (a.to - a.from));
}

interface RecordTimes {
  /** The times of all records in the blocks that were read, and the first and last time of each other block. */
  readonly sorted: Float64Array;
  /** The blocks that were not read, and that cover enough time to be mistaken for a silence. */
  readonly unread: readonly Interval[];
}

async function timesOf(
  { log, clock }: DatedLog,
  timeIndex: TimeIndex,
  blocks: readonly number[],
): Promise<RecordTimes> {
  const { min, max } = timeIndex;
  const widthOf = (index: number): number => (max[index] ?? 0) - (min[index] ?? 0);
  const timedBlocks = blocks.filter((index) => widthOf(index) >= 0);
  if (timedBlocks.length > MAX_BLOCKS) timedBlocks.sort((a, b) => widthOf(b) - widthOf(a));
  const unread = timedBlocks.splice(MAX_BLOCKS).map((index) => ({
    from: clock.toInstant(stamp(min[index] ?? NaN)),
    to: clock.toInstant(stamp(max[index] ?? NaN)),
  }));
  const parts: Float64Array[] = [Float64Array.from(unread.flatMap(({ from, to }) => [from, to]))];
  for (const index of timedBlocks) parts.push((await blockAt(log, index)).instantsBy(clock));
  const all = new Float64Array(parts.reduce((sum, { length }) => sum + length, 0));
  let filled = 0;
  for (const part of parts) {
    all.set(part, filled);
    filled += part.length;
  }
  const isSorted = all.every((at, index) => index === 0 || at >= (all[index - 1] ?? at));
  return {
    sorted: isSorted ? all : all.sort(),
    unread: unread.filter(({ from, to }) => to - from >= MIN_SILENCE_MS),
  };
}

/** Whether any of some logs has a record in a span. An unreadable log has none. */
export async function hasRecordIn(logs: readonly DatedLog[], span: Interval): Promise<boolean> {
  for (const datedLog of logsThatMayOverlap(logs, span)) {
    const timeIndex = await datedLog.log.timeIndex().catch(() => undefined);
    if (!timeIndex || span.to <= span.from || !overlaps(coveredBy(timeIndex, datedLog.clock), span)) continue;
    const silences = await silencesIn(datedLog, span).catch(() => [span]);
    if (!silences.some(({ from, to }) => from <= span.from && to >= span.to)) return true;
  }
  return false;
}

const spansOfLogs = cached((logs: readonly DatedLog[]) =>
  logs.map(({ log, clock }) => {
    const timeIndex = log.timeIndexIfBuilt?.();
    return timeIndex ? coveredBy(timeIndex, clock) : ALWAYS;
  }),
);

/**
 * Returns the logs that may overlap a span. This skips the rotated logs, possibly thousands, whose index
 * shows other times.
 */
export function logsThatMayOverlap(logs: readonly DatedLog[], span: Interval): DatedLog[] {
  const spans = spansOfLogs(logs);
  return logs.filter((_, index) => overlaps(spans[index], span));
}

const ALWAYS: Interval = { from: instant(-Infinity), to: instant(Infinity) };

const coveredBy = ({ range }: TimeIndex, clock: DatedLog['clock']): Interval | undefined =>
  range && { from: clock.toInstant(range.min), to: clock.toInstant(range.max) };

const overlaps = (range: Interval | undefined, { from, to }: Interval): boolean =>
  range !== undefined && range.to >= from && range.from <= to;

/** The blocks with timestamps in a span, and their neighbours. */
function blocksBetween(timeIndex: TimeIndex, from: number, to: number): number[] {
  const blocks = blocksWhere(timeIndex, (min, max) => min <= to && max >= from);
  const first = blocks[0] ?? firstAfter(timeIndex, from);
  const all = new Set([first - 1, ...blocks, (blocks.at(-1) ?? first - 1) + 1]);
  return [...all].filter((index) => index >= 0 && index < timeIndex.count).sort((a, b) => a - b);
}

function firstAfter({ min, count }: TimeIndex, time: number): number {
  const index = min.findIndex((first) => Number.isFinite(first) && first > time);
  return index < 0 ? count : index;
}

/** The longest other silence nearby. Undefined if one side has too few records to judge. */
function longestGapNearby(sorted: Float64Array, from: number, to: number, reach: number): number | undefined {
  const between = (min: number, max: number): Float64Array =>
    sorted.subarray(
      countBelow(sorted, min),
      bisect(sorted.length, (index) => (sorted[index] ?? Infinity) > max),
    );
  const [before, after] = [between(from - reach, from), between(to, to + reach)];
  if (before.length < MIN_RECORDS || after.length < MIN_RECORDS) return undefined;
  // The regular logging must last for a while. A burst of lines at one moment does not count.
  const isLong = (side: Float64Array): boolean => (side.at(-1) ?? 0) - (side[0] ?? 0) >= 3 * (to - from);
  if (!isLong(before) || !isLong(after)) return undefined;
  return Math.max(longestGap(before), longestGap(after));
}

function longestGap(sorted: Float64Array): number {
  let longest = 0;
  for (let index = 1; index < sorted.length; index++)
    longest = Math.max(longest, (sorted[index] ?? 0) - (sorted[index - 1] ?? 0));
  return longest;
}

/** The time of a server's last record. Its roles may be known beyond that time, from its peers' logs. */
export const lastRecordOf = ({ logs }: Server, { ensemble }: Cluster): number =>
  logs.reduce((latest, { log, clock }) => {
    const last = ensemble.roster.factsByLog.get(log.uri)?.last;
    return last === undefined ? latest : Math.max(latest, clock.toInstant(last));
  }, -Infinity);
