import { truncated } from '../protocol/truncated.ts';
import { blockAt, type CachedBlock } from './blockCache.ts';
import type { LogFile } from './logFile.ts';
import { cached } from '../log/cached.ts';
import type { Stamp } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import { blockAfter, blocksWhere, sortByDistance } from '../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../reading/indexing/timeIndex.ts';
import { bufferSizeOfBlocks } from '../reading/records/block.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
import { Yielder } from '../reading/yielder.ts';

/** A pause of a JVM, by the timestamps of its log. */
export interface LoggedPause {
  readonly start: Stamp;
  readonly end: Stamp;
  /** `Full GC (Ergonomics)`. */
  readonly title: string;
  /** Set if only this thread stopped, in an allocation stall of ZGC. */
  readonly thread?: string;
  /** The 0-based line that reports it. */
  readonly line: number;
  readonly byteOffset: number;
}

/** Pauses in a span of one log. */
export interface PauseSearchResult {
  /** The pauses of at least {@link MIN_PAUSE_MS}, in time order. Only stalls of single threads overlap. */
  readonly pauses: readonly LoggedPause[];
  /** How many pauses of any length were read. */
  readonly examinedCount: number;
  /** False when the span was too wide, and only its middle was read. */
  readonly isComplete: boolean;
}

/** Shortest pause that may explain a timeout. In ms. */
export const MIN_PAUSE_MS = 50;
/** Shorter pauses are routine, in ms. */
export const MIN_LONG_PAUSE_MS = 500;
/** The maximum number of blocks that one query reads: about 8 MiB. */
const MAX_BLOCKS = 256;
/** The maximum number of cached blocks for each log. */
const MAX_CACHED = 4096;
/**
 * How much the times of two lines about the same pause may differ: its own line and the safepoint's. In ms.
 */
const SAME_PAUSE_MS = 5;

interface BlockPauses {
  readonly pauses: readonly LoggedPause[];
  readonly examinedCount: number;
}

const pausesByBlock = cached(() => new Map<number, BlockPauses>());
const blocksWithoutLongPause = cached(({ count }: TimeIndex) => new Uint8Array(count));

/**
 * Finds the pauses of at least {@link MIN_PAUSE_MS} in a span of a log. It reads the blocks of the span and
 * their neighbours, since a pause is logged at one of its ends. Each block is decoded once, until the file
 * changes. Rejects with an I/O error.
 */
export async function findPauses(
  log: LogFile,
  timeIndex: TimeIndex,
  { from, to }: { readonly from: number; readonly to: number },
): Promise<PauseSearchResult> {
  const blocks = blocksAround(timeIndex, from, to);
  const middle = (from + to) / 2;
  const chosenBlocks = blocks.length <= MAX_BLOCKS ? blocks : nearest(blocks, timeIndex, middle);
  const results: BlockPauses[] = [];
  for (const index of chosenBlocks)
    results.push(
      pausesByBlock(timeIndex).get(index) ?? decodePauses(await blockAt(log, index), timeIndex, index),
    );
  const examinedCount = results.reduce((sum, block) => sum + block.examinedCount, 0);
  return {
    pauses: pausesBetween(results, from, to),
    examinedCount,
    isComplete: chosenBlocks.length === blocks.length,
  };
}

/** A duration of 0.4 s or more in seconds, ms or ns. A number after `[` is an uptime. */
const LONG_DURATION =
  /(?<![\d.,[]|Application time: )(?:(?:[1-9]\d{0,9}(?:[.,]\d{1,20})?|0[.,][4-9]\d{0,20}) ?s|(?:[4-9]\d\d|\d{4,12})(?:[.,]\d{1,20})? ?ms)|Total: \d{9}/;

/**
 * Finds the pauses of at least {@link MIN_LONG_PAUSE_MS} in a span of any length. Only blocks that print a
 * long duration are decoded, newest first, until `maxBlocks` had such a pause. `unreadUntil` is set if there are
 * more. Rejects with an I/O error.
 */
export async function findLongPauses(
  log: LogFile,
  timeIndex: TimeIndex,
  { from, to }: { readonly from: number; readonly to: number },
  maxBlocks: number,
): Promise<{ readonly pauses: readonly LoggedPause[]; readonly unreadUntil?: number | undefined }> {
  const skipped = blocksWithoutLongPause(timeIndex);
  const yielder = new Yielder();
  const results: BlockPauses[] = [];
  let unreadUntil: number | undefined;
  for (const index of blocksAround(timeIndex, from, to).reverse()) {
    if (skipped[index]) continue;
    await yielder.yieldIfDue();
    const block = pausesByBlock(timeIndex).get(index) ?? (await decodeIfLong(log, timeIndex, index));
    if (!block?.pauses.some(isLong)) skipped[index] = 1;
    else if (results.length < maxBlocks) results.push(block);
    else {
      unreadUntil = timeIndex.max[index];
      break;
    }
  }
  return { pauses: pausesBetween(results, from, to).filter(isLong), unreadUntil };
}

const isLong = ({ start, end }: LoggedPause): boolean => end - start >= MIN_LONG_PAUSE_MS;

async function decodeIfLong(
  log: LogFile,
  timeIndex: TimeIndex,
  index: number,
): Promise<BlockPauses | undefined> {
  // Reading it as a block would date every line.
  const offset = timeIndex.offsets[index] ?? 0;
  const bytes = await log.read((source) =>
    bytesAt(source, Math.min(offset, source.size), bufferSizeOfBlocks(timeIndex, index)),
  );
  if (!LONG_DURATION.test(bytes.toString('latin1'))) return undefined;
  return decodePauses(await blockAt(log, index), timeIndex, index);
}

/** The distinct pauses of some blocks that overlap a span, in time order. */
function pausesBetween(blocks: readonly BlockPauses[], from: number, to: number): LoggedPause[] {
  const pauses = blocks
    .flatMap((block) => block.pauses.filter(({ start, end }) => start <= to && end >= from))
    .sort((a, b) => a.start - b.start || b.end - a.end);
  const stops = new Set(outermost(pauses.filter(({ thread }) => thread === undefined)));
  return pauses.filter((pause) => pause.thread !== undefined || stops.has(pause));
}

function blocksAround(timeIndex: TimeIndex, from: number, to: number): number[] {
  const blocks = blocksWhere(timeIndex, (min, max) => min <= to && max >= from);
  const adjacent = new Set(blocks);
  const first = blocks[0] ?? blockAfter(timeIndex, from);
  const last = blocks.at(-1) ?? first - 1;
  if (first > 0) adjacent.add(first - 1);
  if (last + 1 < timeIndex.count) adjacent.add(last + 1);
  return [...adjacent].sort((a, b) => a - b);
}

const nearest = (blocks: readonly number[], timeIndex: TimeIndex, stamp: number): number[] =>
  sortByDistance(timeIndex, blocks, stamp).slice(0, MAX_BLOCKS);

function pauseTitle({ title, message }: LogRecord, stalledThread: string | undefined): string {
  if (stalledThread !== undefined) return `Allocation Stall (${quote(stalledThread)})`;
  return title === undefined ? quote(message) : truncated(title, MAX_TITLE_LENGTH);
}

/** Decodes the pauses of a block, and caches them. */
function decodePauses(block: CachedBlock, timeIndex: TimeIndex, index: number): BlockPauses {
  let examinedCount = 0;
  const pauses: LoggedPause[] = [];
  for (const record of block.gcRecords()) {
    const thread = record.kind === 'other' ? STALL.exec(record.message)?.[1] : undefined;
    if (isPause(record)) examinedCount++;
    else if (thread === undefined) continue;
    const { eventPeriod, line, byteOffset } = record;
    if (!eventPeriod || eventPeriod.end - eventPeriod.start < MIN_PAUSE_MS || record.detail) continue;
    pauses.push({
      start: eventPeriod.start,
      end: eventPeriod.end,
      title: pauseTitle(record, thread),
      ...(thread !== undefined && { thread }),
      line,
      byteOffset,
    });
  }
  const blockPauses = { pauses, examinedCount };
  const blocks = pausesByBlock(timeIndex);
  if (blocks.size >= MAX_CACHED) blocks.clear();
  blocks.set(index, blockPauses);
  return blockPauses;
}

/** A cause may be as long as a line. */
const MAX_TITLE_LENGTH = 200;

/** Marks log text inside a title. */
const quote = (text: string): string => `“${truncated(text, MAX_TITLE_LENGTH).replaceAll(/[“”]/g, '"')}”`;

const STALL = /^Allocation Stall \((.{1,200})\) [\d.,]+ms$/;

const isPause = ({ kind }: LogRecord): boolean => kind === 'pause' || kind === 'stop';

/** Drops pauses within another one, such as a GC within its safepoint. */
function outermost(sorted: readonly LoggedPause[]): LoggedPause[] {
  const outer: LoggedPause[] = [];
  for (const pause of sorted) {
    const last = outer.at(-1);
    if (last && pause.start >= last.start - SAME_PAUSE_MS && pause.end <= last.end + SAME_PAUSE_MS) continue;
    if (last && pause.start <= last.start + SAME_PAUSE_MS && pause.end >= last.end) outer.pop();
    outer.push(pause);
  }
  return outer;
}
