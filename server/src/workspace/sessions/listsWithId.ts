import { halvesOf } from '../../passes/sessionIds.ts';

/**
 * Indexes lists of session ids. The returned function gives the ascending indexes of the lists that may hold
 * an id.
 */
export function listsWithId(lists: readonly BigUint64Array[]): (id: bigint) => number[] {
  const count = lists.reduce((sum, { length }) => sum + length, 0);
  const bucketOf = (low: number, high: number): number =>
    Math.floor(((Math.imul(low + Math.imul(high, MIX), MIX) >>> 0) / 2 ** 32) * count);
  // A chained hash table in typed arrays. A Map of a million ids takes several times the memory.
  const bucketHeads = new Int32Array(count).fill(-1);
  const nextInChain = new Int32Array(count);
  const listOf = new Uint32Array(count);
  let entry = 0;
  lists.forEach((ids, list) => {
    const halves = halvesOf(ids);
    for (let index = 0; index < halves.length; index += 2, entry++) {
      const bucket = bucketOf(halves[index] ?? 0, halves[index + 1] ?? 0);
      nextInChain[entry] = bucketHeads[bucket] ?? -1;
      listOf[entry] = list;
      bucketHeads[bucket] = entry;
    }
  });
  return (id) => {
    const listIndexes = new Set<number>();
    const bucket = bucketOf(Number(BigInt.asUintN(32, id)), Number(id >> 32n));
    for (let index = bucketHeads[bucket] ?? -1; index >= 0; index = nextInChain[index] ?? -1)
      listIndexes.add(listOf[index] ?? 0);
    return [...listIndexes].reverse();
  };
}

/** Knuth's multiplier, which spreads consecutive ids. */
const MIX = 0x9e3779b1;
