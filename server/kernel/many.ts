// Finds many texts at once. It hashes four bytes at regular steps, and compares a text only where one of its
// pieces has that hash. src/reading/search/manyTexts.ts builds the tables.

/**
 * The size of a piece's row: its text's address and length, the piece's offset in it, and the next row with
 * the same hash.
 */
const ROW_BYTES: usize = 16;
/**
 * How many steps are looked up before any is compared, so that their loop stays in registers. Their positions
 * and groups take 4 bytes each.
 */
const BATCH: usize = 2048;
/** Steps that are looked up together. */
const GROUP: usize = 4;

/**
 * Finds where a text starts in `[p, p + length)`, and returns the number of matches.
 *
 * Writes at most `maxMatches` of them to `out`, unordered, as offsets from `p`. `table` maps each hash to a
 * 1-based row number. A piece has four bytes, and starts at most `maxPieceOffset` bytes into its text.
 * `scratch` is a buffer for one batch. Reads up to twice the longest text past the end.
 */
export function findMany(
  p: usize,
  length: i32,
  table: usize,
  rows: usize,
  step: usize,
  maxPieceOffset: usize,
  scratch: usize,
  out: usize,
  maxMatches: i32,
): i32 {
  const end = p + <usize>length;
  const last = end + maxPieceOffset;
  let matchCount: i32 = 0;
  for (let from = p; from < last; from += BATCH * step) {
    const filled = lookUp(from, min(last, from + BATCH * step), table, step, scratch);
    const kept = positionsOfGroups(scratch, filled, table, step);
    for (let candidate = filled; candidate < kept; candidate += 4) {
      const at = <usize>load<u32>(candidate);
      for (let number = rowAt(at, table); number != 0; ) {
        const row = rows + (number - 1) * ROW_BYTES;
        number = <usize>load<u32>(row, 12);
        const begin = at - <usize>load<u32>(row, 8);
        if (begin < p || begin >= end || !isAt(begin, <usize>load<u32>(row), <usize>load<u32>(row, 4))) continue;
        if (matchCount < maxMatches) store<u32>(out + (<usize>matchCount << 2), <u32>(begin - p));
        matchCount++;
      }
    }
  }
  return matchCount;
}

/**
 * Writes to `scratch` the start of each group in which a hash has a row, and returns the end of that list.
 */
function lookUp(from: usize, to: usize, table: usize, step: usize, scratch: usize): usize {
  let filled = scratch;
  for (let at = from; at < to; at += GROUP * step) {
    const half = at + 2 * step;
    const anyRow = rowAt(at, table) | rowAt(at + step, table) | rowAt(half, table) | rowAt(half + step, table);
    // Always written, because a branch here is often mispredicted.
    store<u32>(filled, <u32>at);
    filled += <usize>(anyRow != 0) << 2;
  }
  return filled;
}

// @ts-ignore: decorator
@inline
function rowAt(at: usize, table: usize): usize {
  const hash: u32 = (load<u32>(at) * 0x9e3779b1) >>> 18;
  return <usize>load<u16>(table + (<usize>hash << 1));
}

/** Whether a text of at least four bytes occurs at `at`. */
// @ts-ignore: decorator
@inline
function isAt(at: usize, text: usize, length: usize): bool {
  for (let i: usize = 0; i + 4 < length; i += 4) if (load<u32>(at + i) != load<u32>(text + i)) return false;
  return load<u32>(at + length - 4) == load<u32>(text + length - 4);
}

/** Appends the positions in these groups whose hash has a row, and returns the end of that list. */
function positionsOfGroups(scratch: usize, filled: usize, table: usize, step: usize): usize {
  let kept = filled;
  for (let group = scratch; group < filled; group += 4) {
    let at = <usize>load<u32>(group);
    for (let index: usize = 0; index < GROUP; index++, at += step) {
      store<u32>(kept, <u32>at);
      kept += <usize>(rowAt(at, table) != 0) << 2;
    }
  }
  return kept;
}
