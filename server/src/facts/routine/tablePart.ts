import { countChangesInSpans, countInSpans } from '../../files/countInSpans.ts';
import { overlaps } from '../../files/recordsInSpans.ts';
import { warningsWithin } from '../../files/warningsWithin.ts';
import { countBelow } from '../../log/bisect.ts';
import { boundToStamp } from '../../log/clock.ts';
import { type Span, stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { PERIOD_BUDGET, TableBuilder } from '../../log/templates/table.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { bytesOfBlocks } from '../../reading/records/block.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { evenSample } from '../recurring/precursors.ts';
import type { CountedLog } from './logMessages.ts';

export interface IndexedLog {
  readonly dated: DatedLog;
  readonly timeIndex: TimeIndex;
}

interface PartBlock {
  readonly log: IndexedLog;
  readonly index: number;
  /** How long before the next time in question it ends. */
  readonly backMs: number;
}

/** As much of some logs as an answer can wait for. */
export interface LogPart {
  /** The nearest first. */
  readonly blocks: readonly PartBlock[];
  /** The times in question, in order and apart. Without them, the part stands for the whole logs. */
  readonly spans?: readonly Span[];
}

export interface PartBefore extends LogPart {
  readonly spans: readonly Span[];
  readonly bytes: number;
  /** How far its spans go back. */
  readonly lengthMs: number;
  /** How far back the nearest block ends that did not fit. Infinite if all did. */
  readonly cutMs: number;
}

/** Chooses blocks from all over a log. */
export const partThroughout = (log: IndexedLog, maxBlocks: number): LogPart => ({
  blocks: evenSample([...Array(log.timeIndex.count).keys()], maxBlocks).map((index) => ({
    log,
    index,
    backMs: 0,
  })),
});

/**
 * Chooses the blocks that lead up to some instants, for the longest of `lengthsMs` that fits `maxBytes`. If none
 * does, it chooses the nearest blocks. Both lists are in ascending order.
 */
export function partBefore(
  logs: readonly IndexedLog[],
  ends: readonly number[],
  lengthsMs: readonly number[],
  maxBytes: number,
): PartBefore {
  const [shortestMs = 0, longestMs = 0] = [lengthsMs[0], lengthsMs.at(-1)];
  const near = logs.flatMap((log) => blocksBefore(log, ends, longestMs)).sort((a, b) => a.backMs - b.backMs);
  const bytesOf = ({ log, index }: PartBlock): number => bytesOfBlocks(log.timeIndex, index);
  // The last block may exceed the limit, because a single one can be larger than it.
  const fitting: PartBlock[] = [];
  let fittingBytes = 0;
  for (const block of near) {
    if (fittingBytes >= maxBytes) break;
    fitting.push(block);
    fittingBytes += bytesOf(block);
  }
  const cutMs = near[fitting.length]?.backMs ?? Infinity;
  const lengthMs = lengthsMs.findLast((ms) => ms < cutMs) ?? shortestMs;
  const blocks = fitting.filter(({ backMs }) => backMs <= lengthMs);
  const bytes = blocks.reduce((total, block) => total + bytesOf(block), 0);
  return {
    blocks,
    spans: joinSpans(ends.map((to) => ({ from: to - lengthMs, to }))),
    bytes,
    lengthMs,
    cutMs,
  };
}

function blocksBefore(log: IndexedLog, ends: readonly number[], lengthMs: number): PartBlock[] {
  const { timeIndex, dated } = log;
  const backMsOf = (min = NaN, max = NaN): number => {
    const end = ends[countBelow(ends, dated.clock.toInstant(stamp(min)))] ?? NaN;
    return Math.max(0, end - dated.clock.toInstant(stamp(max)));
  };
  return blocksWhere(timeIndex, (min, max) => min <= max && backMsOf(min, max) <= lengthMs).map((index) => ({
    log,
    index,
    backMs: backMsOf(timeIndex.min[index], timeIndex.max[index]),
  }));
}

/** The blocks of a surge fill up this many times faster than those before it. */
const SURGE_FACTOR = 3;
/** How many blocks show the present speed. */
const SPEED_BLOCKS = 4;

/**
 * Extends a part that a surge of records has filled, so that it has the quieter time before that. Returns the same
 * part if `longer`, which begins with it, has no such time.
 */
export function withTimeBeforeSurge(part: PartBefore, longer: PartBefore): PartBefore {
  const lengthsMs = longer.blocks.map(
    ({ log: { timeIndex }, index }) => (timeIndex.max[index] ?? 0) - (timeIndex.min[index] ?? 0),
  );
  const surgeMs = Math.max(1_000, ...lengthsMs.slice(0, SPEED_BLOCKS));
  const quiet = lengthsMs.findIndex((ms) => ms > SURGE_FACTOR * surgeMs);
  const count = quiet + part.blocks.length;
  return quiet < 0
    ? part
    : {
        ...longer,
        blocks: longer.blocks.slice(0, count),
        cutMs: longer.blocks[count]?.backMs ?? longer.cutMs,
      };
}

/** Sorts spans, and joins those that overlap or touch. */
export function joinSpans(spans: readonly Span[]): Span[] {
  const joined: { from: number; to: number }[] = [];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = joined.at(-1);
    if (last && from <= last.to) last.to = Math.max(last.to, to);
    else joined.push({ from, to });
  }
  return joined;
}

/** Narrows a part to the times that are also in `wanted`, which are in order and apart. */
export const narrowPart = (part: PartBefore, wanted: readonly Span[]): PartBefore => ({
  ...part,
  spans: part.spans.flatMap((span) =>
    wanted
      .filter(({ from, to }) => from <= span.to && span.from <= to)
      .map(({ from, to }) => ({ from: Math.max(from, span.from), to: Math.min(to, span.to) })),
  ),
});

/** Counts the records in a part of one log, in file order. Rejects with an I/O error or the signal's reason. */
async function countRun(
  { blocks, spans = [{ from: -Infinity, to: Infinity }] }: LogPart,
  builder: TableBuilder,
  { select = (record) => record, varyingKind, isOnlyChanges, signal }: Counting,
  yielder: Yielder,
): Promise<void> {
  const { dated, timeIndex } = (blocks[0] as PartBlock).log;
  const { clock, log } = dated;
  const stamps = spans.map(({ from, to }) => ({
    from: boundToStamp(clock, from),
    to: boundToStamp(clock, to),
  }));
  const indexes = blocks
    .map(({ index }) => index)
    .filter((index) => overlaps(stamps, timeIndex.min[index] ?? NaN, timeIndex.max[index] ?? NaN))
    .sort((a, b) => a - b);
  const add = (record: LogRecord): void => {
    const counted = select(record, dated);
    if (counted) builder.add(counted);
  };
  const count = isOnlyChanges && log.dialect.mayMatter ? countChangesInSpans : countInSpans;
  await count(
    { log, timeIndex, indexes, stamps },
    {
      add,
      addKnown: (bytes, start, end, at, line) => builder.addKnown(bytes, start, end, at, line, varyingKind),
    },
    yielder,
    signal,
  );
}

export interface Counting extends TaskControl {
  /** Says as what a record counts, if at all. Except in a search, it may not be asked again for the same message. */
  readonly select?: (record: LogRecord, dated: DatedLog) => LogRecord | undefined;
  /** The kind of message for which `select` is always asked, because the answer depends on its numbers. */
  readonly varyingKind?: string;
  /** True if unchanged socket samples may be left out. */
  readonly isOnlyChanges?: boolean;
  /** Gets the errors of reading a log. Without it, they are thrown. */
  readonly onUnreadable?: (error: unknown, dated: DatedLog) => void;
}

/** Tables of messages. `cutMs` says how far back something is missing, and is infinite if nothing is. */
interface CountedPart {
  readonly tables: CountedLog[];
  readonly cutMs: number;
}

/**
 * Builds the tables of messages for a part of some logs. Within spans, they have the time of every record. Rejects
 * with the signal's reason.
 */
export async function countPart(part: LogPart, counting: Counting = {}): Promise<CountedPart> {
  const yielder = new Yielder({ signal: counting.signal });
  const tables: CountedLog[] = [];
  let cutMs = Infinity;
  for (const blocks of runsOf(part, Infinity)) {
    const { log, backMs } = blocks[0] as PartBlock;
    const builder = new TableBuilder(part.spans ? undefined : PERIOD_BUDGET);
    await unlessUnreadable(countRun({ ...part, blocks }, builder, counting, yielder), log, counting);
    if (builder.uncounted > 0) cutMs = Math.min(cutMs, backMs);
    const share = part.spans ? 1 : part.blocks.length / log.timeIndex.count;
    tables.push({ dated: log.dated, table: builder.finish(), share });
  }
  return { tables, cutMs };
}

/** How many blocks are searched for warnings at once. */
const SEARCH_BLOCKS = 32;

/**
 * Builds the tables of the warnings and errors in a part, which a fast search finds. After `limit` of them, it
 * searches only for errors, and after as many errors it ends. Rejects with the signal's reason.
 */
export async function countWarnings(
  part: LogPart,
  limit: number,
  counting: Counting = {},
): Promise<CountedPart> {
  const { select = (record: LogRecord) => record, signal } = counting;
  const yielder = new Yielder({ signal });
  // Errors have their own table, so that warnings cannot fill it.
  const builders = new Map<IndexedLog, [errors: TableBuilder, warnings: TableBuilder]>();
  let found = 0;
  let errors = 0;
  let cutMs = Infinity;
  for (const blocks of runsOf(part, SEARCH_BLOCKS)) {
    const { log, backMs } = blocks[0] as PartBlock;
    const minLevel = found >= limit ? 'ERROR' : 'WARN';
    if (minLevel === 'ERROR') cutMs = Math.min(cutMs, backMs);
    if (errors >= limit) break;
    const ofLog = builders.get(log) ?? [new TableBuilder(), new TableBuilder()];
    builders.set(log, ofLog);
    for (const record of (await unlessUnreadable(searchRun(blocks, minLevel, signal), log, counting)) ?? []) {
      const isError = record.level !== 'WARN';
      found++;
      if (isError) errors++;
      const counted = select(record, log.dated);
      if (counted) ofLog[isError ? 0 : 1].add(counted);
    }
    await yielder.yieldIfDue();
    if (ofLog.some(({ uncounted }) => uncounted > 0)) cutMs = Math.min(cutMs, backMs);
  }
  const tables = [...builders].flatMap(([{ dated }, ofLog]) =>
    ofLog.map((builder) => ({ dated, table: builder.finish(), share: 1 })),
  );
  return { tables, cutMs };
}

async function unlessUnreadable<Result>(
  reading: Promise<Result>,
  { dated }: IndexedLog,
  { onUnreadable, signal }: Counting,
): Promise<Result | undefined> {
  try {
    return await reading;
  } catch (error) {
    signal?.throwIfAborted();
    if (!onUnreadable) throw error;
    onUnreadable(error, dated);
    return undefined;
  }
}

/** Groups the blocks that are within `maxBlocks` of each other in one log. The nearest run comes first. */
function runsOf({ blocks }: LogPart, maxBlocks: number): PartBlock[][] {
  return [...Map.groupBy(blocks, ({ log }) => log).values()]
    .flatMap((ofLog) => {
      const last = ofLog.reduce((highest, { index }) => Math.max(highest, index), 0);
      return [...Map.groupBy(ofLog, ({ index }) => Math.floor((last - index) / maxBlocks)).values()];
    })
    .sort(([a], [b]) => (a?.backMs ?? 0) - (b?.backMs ?? 0));
}

function searchRun(
  blocks: readonly PartBlock[],
  minLevel: 'WARN' | 'ERROR',
  signal: AbortSignal | undefined,
): Promise<LogRecord[]> {
  const indexes = blocks.map(({ index }) => index);
  const { log } = (blocks[0] as PartBlock).log.dated;
  return warningsWithin(log, Math.min(...indexes), Math.max(...indexes), minLevel, { signal });
}
