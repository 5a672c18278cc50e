import { blockAt } from '../../files/blockCache.ts';
import { countBelow, firstIndexWhere } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { type Instant, instant, type Interval, shift, type Span, stamp } from '../../log/instant.ts';
import { blockAfter, blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster, Server } from '../cluster.ts';
import { enclosingSpan } from '../omissions.ts';

/** A period in which nothing was logged: from one record to the next. */
export interface LogSilence extends Interval {
  /** True if the log is so busy before and after it that the silence is no coincidence. */
  readonly isUnusual: boolean;
}

/** Shorter silences mean nothing, in ms. */
const MIN_FREEZE_GAP_MS = 800;
/** How far on each side the usual gaps between records are measured, in multiples of the silence. */
const REACH = 10;
/** The minimum number of records on each side for that measurement. */
const MIN_RECORDS = 12;
/** An unusual silence is at least this many times longer than any other nearby. */
const TIMES_LONGER = 2;
/**
 * The maximum number of blocks that one query reads from a log: 4 MiB. Those near trouble are chosen first, and
 * then those that cover the most time, since they hold the longest silences.
 */
const MAX_BLOCKS = 128;

export interface SilenceSearch extends TaskControl {
  /** Gets the part of the span that {@link MAX_BLOCKS} left unread. */
  readonly onUnread?: (span: Span) => void;
  /**
   * Limits the search to silences that are near trouble, or much longer than those before them. A quiet log
   * has a silence after nearly every record.
   */
  readonly isNearTrouble?: (from: number, to: number) => boolean;
}

/** Finds the silences of a log that overlap a span, longest first. Rejects with an I/O error or the signal's reason. */
export async function silencesIn(
  datedLog: DatedLog,
  span: Interval,
  search: SilenceSearch = {},
): Promise<LogSilence[]> {
  const { signal, progress, onUnread, isNearTrouble = () => true } = search;
  const timeIndex = await datedLog.log.timeIndex({ signal, progress });
  if (!overlaps(coveredBy(timeIndex, datedLog.clock), span)) return [];
  const { sorted: times, unread } = await timesOf(datedLog, timeIndex, span, search);
  const hidden = unread.filter((block) => overlaps(block, span));
  if (hidden.length > 0) onUnread?.(enclosingSpan(hidden));
  const gaps = gapsBetween(times, unread);
  const silences: LogSilence[] = [];
  for (let index = Math.max(0, countBelow(times, span.from) - 1); index < gaps.length; index++) {
    const from = instant(times[index] ?? 0);
    const to = instant(times[index + 1] ?? 0);
    if (from > span.to) break;
    if ((gaps[index] ?? 0) < MIN_FREEZE_GAP_MS) continue;
    const before = nearestRival(gaps, index, -1);
    if (before >= 0 && index - before < MIN_RECORDS && !isNearTrouble(from, to)) continue;
    const reach = REACH * (to - from);
    const around = { from: shift(from, -reach), to: shift(to, reach) };
    const isAround = (time: number | undefined): boolean =>
      time !== undefined && around.from <= time && time <= around.to;
    const hasRival = isAround(times[before]) || isAround(times[nearestRival(gaps, index, 1) + 1]);
    const usualMs = hasRival
      ? undefined
      : longestGapNearby((await timesOf(datedLog, timeIndex, around, { signal })).sorted, from, to, reach);
    const isUnusual = usualMs !== undefined && to - from >= TIMES_LONGER * usualMs;
    silences.push({ from, to, isUnusual });
  }
  return silences.sort((a, b) => b.to - b.from - (a.to - a.from));
}

/** Returns the time from each record to the next, or 0 within an unread block. */
function gapsBetween(times: Float64Array, unread: readonly Interval[]): Float64Array {
  const gaps = times.slice(1);
  for (let index = 0; index < gaps.length; index++) gaps[index] = (gaps[index] ?? 0) - (times[index] ?? 0);
  for (const { from, to } of unread) gaps.fill(0, countBelow(times, from), countBelow(times, to));
  return gaps;
}

/** Finds the nearest gap on one side that is long enough to make a gap ordinary. Out of range if there is none. */
function nearestRival(gaps: Float64Array, index: number, step: 1 | -1): number {
  const limit = (gaps[index] ?? 0) / TIMES_LONGER;
  let other = index + step;
  while ((gaps[other] ?? Infinity) <= limit) other += step;
  return other;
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
  span: Interval,
  search: SilenceSearch,
): Promise<RecordTimes> {
  search.signal?.throwIfAborted();
  const { min, max } = timeIndex;
  const blocks = blocksBetween(timeIndex, clock.toStamp(span.from), clock.toStamp(span.to))
    .filter((index) => (max[index] ?? 0) >= (min[index] ?? 0))
    .map((index) => {
      const from = clock.toInstant(stamp(min[index] ?? NaN));
      const to = clock.toInstant(stamp(max[index] ?? NaN));
      return {
        index,
        from,
        to,
        rank: to - from >= MIN_FREEZE_GAP_MS && search.isNearTrouble?.(from, to) ? 0 : 1,
      };
    });
  if (blocks.length > MAX_BLOCKS) blocks.sort((a, b) => a.rank - b.rank || b.to - b.from - (a.to - a.from));
  const unread = blocks.splice(MAX_BLOCKS);
  const parts: Float64Array[] = [Float64Array.from(unread.flatMap(({ from, to }) => [from, to]))];
  const yielder = new Yielder(search);
  for (const { index } of blocks) {
    parts.push((await blockAt(log, index)).instantsBy(clock));
    await yielder.yieldIfDue();
  }
  const all = new Float64Array(parts.reduce((sum, { length }) => sum + length, 0));
  let filled = 0;
  // The times of each block are in order.
  let isSorted = unread.length === 0;
  for (const part of parts) {
    const first = part[0];
    const previous = all[filled - 1];
    if (first !== undefined && previous !== undefined && first < previous) isSorted = false;
    all.set(part, filled);
    filled += part.length;
  }
  return {
    sorted: isSorted ? all : all.sort(),
    unread: unread.filter(({ from, to }) => to - from >= MIN_FREEZE_GAP_MS),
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

/** Finds the time from the last record of some logs before an instant to the next. Undefined if it is short. */
export async function silenceAt(logs: readonly DatedLog[], at: Instant): Promise<Interval | undefined> {
  let from = -Infinity;
  let to = Infinity;
  for (const datedLog of logs) {
    const timeIndex = await datedLog.log.timeIndex().catch(() => undefined);
    const range = timeIndex && coveredBy(timeIndex, datedLog.clock);
    if (!range) continue;
    if (range.to < at) from = Math.max(from, range.to);
    else if (range.from > at) to = Math.min(to, range.from);
    else {
      const [silence] = await silencesIn(datedLog, { from: at, to: at }).catch(() => []);
      if (!silence) return undefined;
      [from, to] = [Math.max(from, silence.from), Math.min(to, silence.to)];
    }
  }
  return Number.isFinite(to - from) ? { from: instant(from), to: instant(to) } : undefined;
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
  const first = blocks[0] ?? blockAfter(timeIndex, from);
  const all = new Set([first - 1, ...blocks, (blocks.at(-1) ?? first - 1) + 1]);
  return [...all].filter((index) => index >= 0 && index < timeIndex.count).sort((a, b) => a - b);
}

/** The longest other silence nearby. Undefined if one side has too few records to judge. */
function longestGapNearby(sorted: Float64Array, from: number, to: number, reach: number): number | undefined {
  const between = (min: number, max: number): Float64Array =>
    sorted.subarray(
      countBelow(sorted, min),
      firstIndexWhere(sorted, (each) => each > max),
    );
  const before = between(from - reach, from);
  const after = between(to, to + reach);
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
