import type { Dialect, HeaderFinder } from '../../log/format.ts';
import { type Stamp, stamp } from '../../log/instant.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { eachLine, type LineVisitor } from '../text/lines.ts';
import type { TaskControl } from '../yielder.ts';

/**
 * The time index of a file: blocks of whole records, each with its earliest and latest timestamp. It takes 48
 * bytes per block, or 1.5 MB per gigabyte. It is exact for any timestamp order, because a query rereads the
 * blocks.
 */
export interface TimeIndex {
  /** The number of blocks. `offsets` and `lines` have one more entry, for the end of the file. */
  readonly count: number;
  /**
   * The byte at which each block starts. The first starts at 0, and the others at a header line or within
   * another log in the same file.
   */
  readonly offsets: Float64Array;
  /** 0-based line at which each block begins. */
  readonly lines: Float64Array;
  /** The earliest and latest timestamp in each block. Infinity and -Infinity if it has none. */
  readonly min: Float64Array;
  readonly max: Float64Array;
  /** The number of timestamped records in each block. */
  readonly recordCounts: Float64Array;
  /**
   * The furthest that a timestamp in each block falls behind an earlier one in that block, in ms. Absent for
   * the text of a capture.
   */
  readonly setbacks?: Float64Array;
  /** The time range of the whole file. Undefined if no line has a timestamp. */
  readonly range: { readonly min: Stamp; readonly max: Stamp } | undefined;
}

/**
 * A block starts with the first header line at or after each multiple of this size. Parts of a file can thus
 * be indexed separately, and need no rereading when the file grows.
 */
export const BLOCK_BYTES = 32 * 1024;
/** The block size for text that is printed on demand, which is many times larger than its file. */
export const PRINTED_BLOCK_BYTES = 64 * 1024;
/** The maximum number of bytes from other logs in the same file at the end of a block. */
const MAX_GAP_BYTES = 4 * BLOCK_BYTES;

/**
 * Builds the time index of a source, line by line. `from` is the byte and line at which a block starts: 0, or
 * where reading resumes in a grown file. Rejects with the signal's reason or an I/O error.
 */
export async function buildTimeIndex(
  source: ByteSource,
  finder: HeaderFinder,
  control: TaskControl = {},
  from: { readonly byte: number; readonly line: number } = { byte: 0, line: 0 },
): Promise<TimeIndex> {
  const builder = new TimeIndexBuilder();
  let { line } = from;
  builder.begin(from.byte, line);
  await eachLine(
    source,
    (bytes, start, end, offset) => builder.addLine(finder, bytes, start, end, offset, line++),
    { ...control, from: from.byte },
  );
  return builder.finish(source.size, line);
}

/**
 * Builds the indexes of logs whose lines have different prefixes, in one pass over their file. Rejects like
 * {@link buildTimeIndex}.
 */
export async function buildTimeIndexes(
  source: ByteSource,
  dialects: readonly Dialect[],
  control: TaskControl = {},
): Promise<TimeIndex[]> {
  const logs = dialects.map((dialect) => ({
    // A server and its JVM may have the same prefix.
    prefix: dialects.some((other) => other !== dialect && other.prefix === dialect.prefix)
      ? undefined
      : dialect.prefix,
    finder: dialect.headerFinder(),
    builder: new TimeIndexBuilder(),
  }));
  for (const { builder } of logs) builder.begin(0, 0);
  let line = 0;
  let nextBlock = 0;
  let last = 0;
  const ownerAt = (bytes: Uint8Array, start: number): (typeof logs)[number] | undefined => {
    for (let tries = 0; tries < logs.length; tries++, last = (last + 1) % logs.length)
      if (logs[last]?.prefix?.isAt(bytes, start)) return logs[last];
    return undefined;
  };
  const visit: LineVisitor = (bytes, start, end, offset) => {
    // A log without lines here may have to begin a block, but only at a multiple of the block size.
    const owner = offset < nextBlock ? ownerAt(bytes, start) : undefined;
    if (owner) owner.builder.addLine(owner.finder, bytes, start, end, offset, line);
    else for (const { finder, builder } of logs) builder.addLine(finder, bytes, start, end, offset, line);
    nextBlock = (Math.floor(offset / BLOCK_BYTES) + 1) * BLOCK_BYTES;
    line++;
  };
  await eachLine(source, visit, control);
  return logs.map(({ builder }) => builder.finish(source.size, line));
}

class TimeIndexBuilder {
  /** The first header at or after this byte starts the next block. */
  nextBlock = 0;
  readonly #rows: number[] = [];
  #row = 0;

  begin(offset: number, line: number): void {
    this.nextBlock = (Math.floor(offset / BLOCK_BYTES) + 1) * BLOCK_BYTES;
    this.#row = this.#rows.length;
    this.#rows.push(offset, line, Infinity, -Infinity, 0, 0);
  }

  addLine(
    finder: HeaderFinder,
    bytes: Uint8Array,
    start: number,
    end: number,
    offset: number,
    line: number,
  ): void {
    const stamp = finder.stampAt(bytes, start, end);
    if (!Number.isNaN(stamp)) {
      if (offset >= this.nextBlock) this.begin(offset, line);
      if (Number.isFinite(stamp)) this.#add(stamp);
    } else if (offset >= this.nextBlock + MAX_GAP_BYTES && finder.isFromOtherLog?.(bytes, start, end)) {
      this.begin(offset, line);
    }
  }

  #add(stamp: number): void {
    const rows = this.#rows;
    const row = this.#row;
    if (stamp < (rows[row + MIN] ?? Infinity)) rows[row + MIN] = stamp;
    if (stamp > (rows[row + MAX] ?? -Infinity)) rows[row + MAX] = stamp;
    rows[row + SETBACK] = Math.max(rows[row + SETBACK] ?? 0, (rows[row + MAX] ?? stamp) - stamp);
    rows[row + RECORD_COUNT] = (rows[row + RECORD_COUNT] ?? 0) + 1;
  }

  finish(size: number, lineCount: number): TimeIndex {
    return timeIndexOf(this.#rows, size, lineCount);
  }
}

const MIN = 2;
const MAX = 3;
const RECORD_COUNT = 4;
const SETBACK = 5;
const ROW_LENGTH = 6;

/**
 * Creates a time index from rows of six numbers per block: first byte, first line, earliest and latest
 * timestamp (Infinity and -Infinity without any), record count, and setback. `size` and `lineCount` are those
 * of the file.
 */
export function timeIndexOf(rows: ArrayLike<number>, size: number, lineCount: number): TimeIndex {
  const count = rows.length / ROW_LENGTH;
  const column = (position: number, end?: number): Float64Array => {
    const values = new Float64Array(end === undefined ? count : count + 1);
    for (let block = 0; block < count; block++) values[block] = rows[block * ROW_LENGTH + position] ?? 0;
    if (end !== undefined) values[count] = end;
    return values;
  };
  return withRange({
    count,
    offsets: column(0, size),
    lines: column(1, lineCount),
    min: column(MIN),
    max: column(MAX),
    recordCounts: column(RECORD_COUNT),
    setbacks: column(SETBACK),
  });
}

/** Adds the range over all blocks. */
export const withRange = (columns: Omit<TimeIndex, 'range'>): TimeIndex => ({
  ...columns,
  range: rangeOf(columns),
});

function rangeOf({ min, max }: Pick<TimeIndex, 'min' | 'max'>): TimeIndex['range'] {
  let from = Infinity;
  let to = -Infinity;
  for (let block = 0; block < min.length; block++) {
    from = Math.min(from, min[block] ?? Infinity);
    to = Math.max(to, max[block] ?? -Infinity);
  }
  return from <= to ? { min: stamp(from), max: stamp(to) } : undefined;
}
