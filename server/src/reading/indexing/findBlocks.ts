import { cached } from '../../log/cached.ts';
import { bytesOfBlocks } from '../records/block.ts';
import type { TimeIndex } from './timeIndex.ts';

/**
 * The number of spans per group. A gigabyte has about 32,000 blocks, and no query should examine them all.
 */
const GROUP_SIZE = 32;

/**
 * Time spans in file order: of single blocks, or of groups of {@link GROUP_SIZE} spans from the level below.
 */
interface StampSpans {
  readonly min: Float64Array;
  readonly max: Float64Array;
}

/**
 * Finds the blocks, in file order, whose earliest and latest timestamp satisfy `matches`. Whole groups are
 * skipped by their span, so if `matches` is true for a span, it must be true for every span that contains it.
 */
export function blocksWhere(timeIndex: TimeIndex, matches: (min: number, max: number) => boolean): number[] {
  const levels = levelsOf(timeIndex);
  const blocks: number[] = [];
  const search = (level: number, from: number): void => {
    const { min, max } = levels[level] as StampSpans;
    const end = Math.min(min.length, from + GROUP_SIZE);
    for (let at = from; at < end; at++) {
      if (!matches(min[at] ?? Infinity, max[at] ?? -Infinity)) continue;
      if (level === 0) blocks.push(at);
      else search(level - 1, at * GROUP_SIZE);
    }
  };
  search(levels.length - 1, 0);
  return blocks;
}

/**
 * Finds the block with the lowest cost below `limit`, or -1. `costOf` takes a block's earliest and latest
 * timestamp, and must not return more for an enclosing span. Blocks in `excluded` are skipped.
 */
export function bestBlock(
  timeIndex: TimeIndex,
  costOf: (min: number, max: number) => number,
  limit: number,
  excluded: { has(block: number): boolean },
): number {
  const levels = levelsOf(timeIndex);
  let best = -1;
  let bestCost = limit;
  const search = (level: number, from: number): void => {
    const { min, max } = levels[level] as StampSpans;
    const end = Math.min(min.length, from + GROUP_SIZE);
    // Try the most promising group first, because its result rules out nearly all others.
    let first = -1;
    let firstCost = bestCost;
    for (let at = from; at < end; at++) {
      const cost = costOf(min[at] ?? Infinity, max[at] ?? -Infinity);
      if (cost >= firstCost || (level === 0 && excluded.has(at))) continue;
      first = at;
      firstCost = cost;
    }
    if (first < 0) return;
    if (level === 0) {
      best = first;
      bestCost = firstCost;
      return;
    }
    search(level - 1, first * GROUP_SIZE);
    for (let at = from; at < end; at++) {
      if (at !== first && costOf(min[at] ?? Infinity, max[at] ?? -Infinity) < bestCost)
        search(level - 1, at * GROUP_SIZE);
    }
  };
  search(levels.length - 1, 0);
  return best;
}

/** Groups spans level by level, until one level is small enough to scan. */
const levelsOf = cached((timeIndex: TimeIndex): readonly StampSpans[] => {
  const levels: StampSpans[] = [timeIndex];
  for (let spans: StampSpans = timeIndex; spans.min.length > GROUP_SIZE;)
    levels.push((spans = grouped(spans)));
  return levels;
});

function grouped({ min, max }: StampSpans): StampSpans {
  const count = Math.ceil(min.length / GROUP_SIZE);
  const groups = {
    min: new Float64Array(count).fill(Infinity),
    max: new Float64Array(count).fill(-Infinity),
  };
  for (let at = 0; at < min.length; at++) {
    const group = Math.floor(at / GROUP_SIZE);
    groups.min[group] = Math.min(groups.min[group] ?? Infinity, min[at] ?? Infinity);
    groups.max[group] = Math.max(groups.max[group] ?? -Infinity, max[at] ?? -Infinity);
  }
  return groups;
}

/** The blocks to read for a window. */
export interface WindowBlocks {
  /** In file order. */
  readonly near: readonly number[];
  /** The number of records in the blocks that were left out for size. They may also be in the window. */
  readonly recordsBeyond: number;
}

/**
 * Finds the blocks with timestamps in a window. If they exceed `maxBytes`, it keeps those nearest to
 * `stamp`.
 */
export function blocksAround(
  timeIndex: TimeIndex,
  { stamp, from, to }: { readonly stamp: number; readonly from: number; readonly to: number },
  maxBytes: number,
): WindowBlocks {
  const all = blocksWhere(timeIndex, (first, last) => first <= to && last >= from);
  return nearestBlocks(timeIndex, all, stamp, maxBytes);
}

/** Keeps the blocks nearest to `stamp`, up to `maxBytes`. */
export function nearestBlocks(
  timeIndex: TimeIndex,
  all: readonly number[],
  stamp: number,
  maxBytes: number,
): WindowBlocks {
  return bytesOf(timeIndex, all) <= maxBytes
    ? { near: all, recordsBeyond: 0 }
    : takeUpTo(timeIndex, sortByDistance(timeIndex, all, stamp), maxBytes);
}

/** Finds the first block that begins after a stamp. Returns the number of blocks if there is none. */
export function blockAfter({ min, count }: TimeIndex, stamp: number): number {
  const index = min.findIndex((first) => Number.isFinite(first) && first > stamp);
  return index < 0 ? count : index;
}

/** Sorts blocks by how far their records are from a stamp, the nearest first. */
export function sortByDistance({ min, max }: TimeIndex, blocks: readonly number[], stamp: number): number[] {
  const distance = (index: number): number =>
    Math.max(0, (min[index] ?? 0) - stamp, stamp - (max[index] ?? 0));
  return [...blocks].sort((a, b) => distance(a) - distance(b));
}

/** Takes blocks up to `maxBytes`, but at least one. */
function takeUpTo(timeIndex: TimeIndex, blocks: readonly number[], maxBytes: number): WindowBlocks {
  let count = 0;
  let bytes = 0;
  while (count < blocks.length) {
    bytes += bytesOfBlocks(timeIndex, blocks[count] ?? 0);
    if (count > 0 && bytes > maxBytes) break;
    count++;
  }
  const near = blocks.slice(0, count).sort((a, b) => a - b);
  return { near, recordsBeyond: countRecords(timeIndex, blocks.slice(count)) };
}

const bytesOf = (timeIndex: TimeIndex, blocks: readonly number[]): number =>
  blocks.reduce((sum, index) => sum + bytesOfBlocks(timeIndex, index), 0);

/** Counts the records in some blocks. */
export const countRecords = ({ recordCounts }: TimeIndex, blocks: readonly number[]): number =>
  blocks.reduce((sum, index) => sum + (recordCounts[index] ?? 0), 0);
