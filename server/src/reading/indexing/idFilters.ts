/**
 * Bloom filters that show where in a file an id, such as a session id, may occur. There is one per cell of
 * {@link CELL_BYTES}, with four bits set for each id. A filter has no false negatives, and passes one in a
 * few hundred other ids. A filter that is saturated with ids passes everything. They take at most a kilobyte
 * per cell, or four megabytes per gigabyte of log.
 *
 * The scan kernel (kernel/ids.ts) indexes ids in these forms:
 * - 9 to 16 hex digits, in lower or mixed case, with or without `0x`.
 * - 14 to 20 decimal digits, with an optional minus sign.
 * - Twelve bytes of a learner ping's Base64 payload, after `data:`.
 *
 * Values of fewer than 33 bits are not indexed. Nor are bare runs of fewer than 14 decimal digits, which are
 * far more often decimal zxids than hex ones. {@link isIndexedId} checks whether an id can be looked up.
 */
export interface IdFilters {
  /**
   * Where each cell's filter starts in {@link bits}, and where the last one ends. An empty filter passes
   * everything.
   */
  readonly starts: Uint32Array;
  readonly bits: Uint8Array;
}

/** How many bytes of the file share a filter. */
export const CELL_BYTES = 262_144;
/**
 * How far before and after a cell an id indexed under it may extend: a sign, leading zeros, or a ping's
 * payload.
 */
export const CELL_MARGIN = { before: 32, after: 16_384 + 64 } as const;

/**
 * Joins the filters that the kernel writes for consecutive ranges: for each cell a four-byte length, then the
 * filter.
 */
export function filtersOf(parts: readonly Uint8Array[]): IdFilters {
  const starts: number[] = [0];
  const filters: Uint8Array[] = [];
  for (const part of parts) {
    const view = new DataView(part.buffer, part.byteOffset, part.byteLength);
    for (let at = 0; at < part.length;) {
      const size = view.getUint32(at, true);
      filters.push(part.subarray(at + 4, at + 4 + size));
      starts.push((starts.at(-1) ?? 0) + size);
      at += 4 + size;
    }
  }
  const bits = new Uint8Array(starts.at(-1) ?? 0);
  filters.forEach((filter, cell) => bits.set(filter, starts[cell] ?? 0));
  return { starts: Uint32Array.from(starts), bits };
}

/**
 * Appends `rest` to the first `cells` filters of `earlier`. `rest` is from a scan that resumed at that cell.
 */
export function joinFilters(earlier: IdFilters, cells: number, rest: IdFilters): IdFilters {
  const end = earlier.starts[cells] ?? 0;
  const starts = new Uint32Array(cells + rest.starts.length);
  starts.set(earlier.starts.subarray(0, cells));
  rest.starts.forEach((start, cell) => (starts[cells + cell] = end + start));
  const bits = new Uint8Array(end + rest.bits.length);
  bits.set(earlier.bits.subarray(0, end));
  bits.set(rest.bits, end);
  return { starts, bits };
}

/** Finds the cells in which an id may occur, in order. Valid only if {@link isIndexedId} accepts the id. */
export function findCellsWith({ starts, bits }: IdFilters, id: bigint): number[] {
  const positions = bitPositionsOf(id);
  const cells: number[] = [];
  for (let cell = 0; cell + 1 < starts.length; cell++) {
    const start = starts[cell] ?? 0;
    const size = (starts[cell + 1] ?? 0) - start;
    if (size === 0 || positions.every((position) => isSet(bits, start, position & (8 * size - 1))))
      cells.push(cell);
  }
  return cells;
}

const isSet = (bits: Uint8Array, start: number, position: number): boolean =>
  ((bits[start + (position >> 3)] ?? 0) & (1 << (position & 7))) !== 0;

/**
 * Computes the four bits of an id in a filter of 8192 bits; in a smaller one they are taken modulo its size.
 */
function bitPositionsOf(id: bigint): number[] {
  let mixed = BigInt.asUintN(64, id * 0x9e3779b97f4a7c15n);
  mixed ^= mixed >> 32n;
  mixed = BigInt.asUintN(64, mixed * 0xd6e8feb86659fd93n);
  return [51n, 38n, 25n, 12n].map((shift) => Number((mixed >> shift) & 8191n));
}

/**
 * Whether the filters cover every occurrence of an id. `forms` are its searched spellings, hex and decimal.
 */
export function isIndexedId(id: bigint, forms: readonly string[]): boolean {
  if (id >> 32n === 0n) return false;
  const hex = id.toString(16);
  if (hex.length < MIN_DECIMAL && /^\d+$/.test(hex)) return false;
  // Shorter decimal forms are not indexed, and could contain the searched text.
  return id >= MIN_INDEXED_DECIMAL || !forms.some((form) => id.toString().includes(form));
}

const MIN_DECIMAL = 14;
const MIN_INDEXED_DECIMAL = 10n ** BigInt(MIN_DECIMAL - 1);
