import { bestBlock } from '../indexing/findBlocks.ts';
import type { Blocks } from '../records/blocks.ts';

/**
 * The distances in ms from a timestamp to the nearest record at or before it, and after it. Undefined if
 * there is none.
 */
export interface NearestDistances {
  readonly before: number | undefined;
  readonly after: number | undefined;
}

/**
 * Finds the nearest timestamps before and after `stamp`. It checks the blocks already read, then reads the
 * most promising ones by their time ranges, until none can hold a nearer timestamp.
 */
export async function nearestStamps(blocks: Blocks, stamp: number): Promise<NearestDistances> {
  const tried = new Set<number>();
  let before = Infinity;
  let after = Infinity;
  const checkStamps = (index: number, stamps: Iterable<number>): void => {
    tried.add(index);
    for (const other of stamps) {
      if (other > stamp) after = Math.min(after, other - stamp);
      else if (other <= stamp) before = Math.min(before, stamp - other);
    }
  };
  const checkBlock = async (index: number): Promise<void> => checkStamps(index, await blocks.stampsAt(index));
  const minDistanceBefore = (min: number, max: number): number =>
    min <= stamp ? Math.max(0, stamp - max) : Infinity;
  const minDistanceAfter = (min: number, max: number): number =>
    max > stamp ? Math.max(0, min - stamp) : Infinity;
  for (const [index, { stamps }] of blocks.read) checkStamps(index, stamps);
  for (let next; (next = bestBlock(blocks.timeIndex, minDistanceBefore, before, tried)) >= 0;)
    await checkBlock(next);
  for (let next; (next = bestBlock(blocks.timeIndex, minDistanceAfter, after, tried)) >= 0;)
    await checkBlock(next);
  return { before: finite(before), after: finite(after) };
}

const finite = (distance: number): number | undefined => (distance < Infinity ? distance : undefined);
