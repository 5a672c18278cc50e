import { CELL_BYTES, joinFilters, type IdFilters } from '../reading/indexing/idFilters.ts';
import { type TimeIndex, withRange } from '../reading/indexing/timeIndex.ts';

/** A block's first byte and line. */
export interface BlockStart {
  readonly byte: number;
  readonly line: number;
}

/** Finds the block from which a grown log must be read again. Earlier blocks do not change. */
export function resumeAt({ offsets, lines, recordCounts, count }: TimeIndex): BlockStart {
  const last = lastFinalBlock({ recordCounts, count });
  return { byte: offsets[last] ?? 0, line: lines[last] ?? 0 };
}

/** A last block with only one head is not final, because the file may have ended within that line. */
const lastFinalBlock = ({ recordCounts, count }: Pick<TimeIndex, 'recordCounts' | 'count'>): number =>
  Math.max(0, (recordCounts[count - 1] ?? 0) < 2 ? count - 2 : count - 1);

/** Joins the time index of a log up to {@link resumeAt} with the one read from there on. */
export function joinTimeIndexes(earlier: TimeIndex, rest: TimeIndex): TimeIndex {
  const kept = lastFinalBlock(earlier);
  const joined = (column: Exclude<keyof TimeIndex, 'count' | 'range'>): Float64Array => {
    const values = new Float64Array(kept + (rest[column]?.length ?? rest.count));
    values.set(earlier[column]?.subarray(0, kept) ?? []);
    values.set(rest[column] ?? [], kept);
    return values;
  };
  return withRange({
    count: kept + rest.count,
    offsets: joined('offsets'),
    lines: joined('lines'),
    min: joined('min'),
    max: joined('max'),
    recordCounts: joined('recordCounts'),
    setbacks: joined('setbacks'),
  });
}

/** Returns the id filter cell that contains a byte. */
export const cellOf = (byte: number): number => Math.floor(byte / CELL_BYTES);

/** Joins the id filters up to the cell of {@link resumeAt} with those read from that cell on. */
export const joinIds = (earlier: TimeIndex, ids: IdFilters, rest: IdFilters): IdFilters =>
  joinFilters(ids, cellOf(resumeAt(earlier).byte), rest);
