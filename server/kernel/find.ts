// Finds several texts in one pass. It first searches for two bytes of each, which are the same distance apart
// in all.

/** The size of a needle's row: the address of its text, its length, and the offset of its byte pair. */
const ROW_BYTES: usize = 12;

/**
 * Finds where a needle starts in `[p, p + length)`, and returns the number of matches.
 *
 * Writes at most `maxMatches` of them to `out`, each once, as offsets from `p`. They are in order if all
 * needles have their pair at the same offset. `table` has `count` needles. Each needle's pair is one of the
 * one to four `pairs` at `pairsAt`, whose two bytes are `distance` apart. Reads up to the longest needle plus
 * 64 bytes past the end.
 */
export function find(
  p: usize,
  length: i32,
  pairsAt: usize,
  pairs: i32,
  distance: i32,
  table: usize,
  count: i32,
  out: usize,
  maxMatches: i32,
): i32 {
  if (pairs == 1) return search(p, length, pairsAt, 1, distance, table, count, out, maxMatches);
  if (pairs == 2) return search(p, length, pairsAt, 2, distance, table, count, out, maxMatches);
  if (pairs == 3) return search(p, length, pairsAt, 3, distance, table, count, out, maxMatches);
  return search(p, length, pairsAt, 4, distance, table, count, out, maxMatches);
}

/** Inlined, so that it is compiled for each number of pairs. */
// @ts-ignore: decorator
@inline
function search(
  p: usize,
  length: i32,
  pairsAt: usize,
  pairs: i32,
  distance: i32,
  table: usize,
  count: i32,
  out: usize,
  maxMatches: i32,
): i32 {
  const a0 = v128.load8_splat(pairsAt);
  const b0 = v128.load8_splat(pairsAt, 1);
  const a1 = v128.load8_splat(pairsAt, 2);
  const b1 = v128.load8_splat(pairsAt, 3);
  const a2 = v128.load8_splat(pairsAt, 4);
  const b2 = v128.load8_splat(pairsAt, 5);
  const a3 = v128.load8_splat(pairsAt, 6);
  const b3 = v128.load8_splat(pairsAt, 7);
  let minOffset: usize = usize.MAX_VALUE;
  let maxOffset: usize = 0;
  for (let index: i32 = 0; index < count; index++) {
    const offset = <usize>load<u32>(table + ROW_BYTES * <usize>index, 8);
    minOffset = min(minOffset, offset);
    maxOffset = max(maxOffset, offset);
  }
  const end = p + <usize>length;
  const last = end + maxOffset;
  let matchCount: i32 = 0;
  for (let i = p + minOffset; i < last; i += 64) {
    const j = i + <usize>distance;
    const w = hasPair(v128.load(i), v128.load(j), pairs, a0, b0, a1, b1, a2, b2, a3, b3);
    const x = hasPair(v128.load(i, 16), v128.load(j, 16), pairs, a0, b0, a1, b1, a2, b2, a3, b3);
    const y = hasPair(v128.load(i, 32), v128.load(j, 32), pairs, a0, b0, a1, b1, a2, b2, a3, b3);
    const z = hasPair(v128.load(i, 48), v128.load(j, 48), pairs, a0, b0, a1, b1, a2, b2, a3, b3);
    if (v128.any_true(v128.or(v128.or(w, x), v128.or(y, z))))
      matchCount = check(bits(w, x, y, z), i, p, end, table, count, out, maxMatches, matchCount);
  }
  return matchCount;
}

// @ts-ignore: decorator
@inline
function hasPair(
  a: v128,
  b: v128,
  pairs: i32,
  a0: v128,
  b0: v128,
  a1: v128,
  b1: v128,
  a2: v128,
  b2: v128,
  a3: v128,
  b3: v128,
): v128 {
  let matches = v128.and(i8x16.eq(a, a0), i8x16.eq(b, b0));
  if (pairs > 1) matches = v128.or(matches, v128.and(i8x16.eq(a, a1), i8x16.eq(b, b1)));
  if (pairs > 2) matches = v128.or(matches, v128.and(i8x16.eq(a, a2), i8x16.eq(b, b2)));
  if (pairs > 3) matches = v128.or(matches, v128.and(i8x16.eq(a, a3), i8x16.eq(b, b3)));
  return matches;
}

// @ts-ignore: decorator
@inline
function bits(w: v128, x: v128, y: v128, z: v128): u64 {
  return (
    <u64><u32>i8x16.bitmask(w) |
    (<u64><u32>i8x16.bitmask(x) << 16) |
    (<u64><u32>i8x16.bitmask(y) << 32) |
    (<u64><u32>i8x16.bitmask(z) << 48)
  );
}

/** Compares the needles with the text around the pairs that are `marked` in the 64 bytes at `i`. */
function check(
  marked: u64,
  i: usize,
  p: usize,
  end: usize,
  table: usize,
  count: i32,
  out: usize,
  maxMatches: i32,
  earlierMatches: i32,
): i32 {
  let matchCount = earlierMatches;
  let left = marked;
  do {
    const at = i + <usize>ctz(left);
    left &= left - 1;
    for (let index: i32 = 0; index < count; index++) {
      const begin = at - <usize>load<u32>(table + ROW_BYTES * <usize>index, 8);
      if (begin < p || begin >= end || !isNeedleAt(begin, table, index)) continue;
      // Report a position once if several needles start there.
      let isReported = false;
      for (let before: i32 = 0; before < index && !isReported; before++) isReported = isNeedleAt(begin, table, before);
      if (isReported) continue;
      if (matchCount < maxMatches) store<u32>(out + (<usize>matchCount << 2), <u32>(begin - p));
      matchCount++;
    }
  } while (left != 0);
  return matchCount;
}

/** Whether a needle is at `at`. */
// @ts-ignore: decorator
@inline
function isNeedleAt(at: usize, table: usize, index: i32): bool {
  const row = table + ROW_BYTES * <usize>index;
  const needle = <usize>load<u32>(row);
  const length = <i32>load<u32>(row, 4);
  let same: i32 = 0;
  while (same < length && load<u8>(at + <usize>same) == load<u8>(needle + <usize>same)) same++;
  return same == length;
}
