import type { Dialect } from '../../log/format.ts';
import { weightOf } from '../../log/record.ts';
import type { Block } from '../records/block.ts';
import type { HeaderPosition } from '../records/blocks.ts';

/**
 * Converts a record's weight to its display priority. FATAL, ERROR and WARN keep their weights (6, 5, 4), the
 * other levels get 1, and detail records get 0.
 */
export const priorityOf = (weight: number): number => (weight >= 4 ? weight : Math.min(1, weight));

/** All results of {@link priorityOf}, the highest first. */
const PRIORITIES = [6, 5, 4, 1, 0];

/**
 * The numbers stored per header: block, index among that block's headers, priority, weight, distance from the
 * pivot.
 */
const COLUMNS = 5;
/**
 * A buffer that all windows reuse in turn, because one query has several windows of a few hundred headers.
 */
let rows = new Float64Array(COLUMNS * 1024);

/**
 * Ranks the headers in a window, given in file order, before they are decoded. The next window reuses the
 * same memory, so nothing may be awaited between the first call and the last.
 */
class WindowHeaders {
  #filled = 0;
  readonly #priorityCounts = [0, 0, 0, 0, 0, 0, 0];
  #nearest = 0;

  /** Adds a header. `distance` is measured from the pivot. */
  add(block: number, header: number, weight: number, distance: number): void {
    const at = this.#filled;
    if (at === rows.length) rows = doubled(rows);
    const priority = priorityOf(weight);
    rows[at] = block;
    rows[at + 1] = header;
    rows[at + 2] = priority;
    rows[at + 3] = weight;
    rows[at + 4] = distance;
    this.#filled += COLUMNS;
    this.#priorityCounts[priority] = (this.#priorityCounts[priority] ?? 0) + 1;
    const extraDistance = distance - (rows[this.#nearest + 4] ?? 0);
    if (extraDistance < 0 || (extraDistance === 0 && weight > (rows[this.#nearest + 3] ?? 0)))
      this.#nearest = at;
  }

  get count(): number {
    return this.#filled / COLUMNS;
  }

  /**
   * Chooses the `limit` headers to show, in file order. It prefers the highest priority, then the nearest,
   * then the first in the file. The header nearest to the pivot is always included. It counts towards the
   * limit only if `isNearestInside`, which means that no nearer one can be outside the window.
   */
  mostSevere(limit: number, isNearestInside: boolean): HeaderPosition[] {
    const nearest = rows[this.#nearest + 2] ?? 0;
    let lowest = this.#lowestShownPriority(limit);
    if (isNearestInside && nearest < lowest.priority) lowest = this.#lowestShownPriority(limit - 1);
    const { priority, room: freeRows } = lowest;
    const { cutoff, ties } = this.#cutoffDistance(priority, freeRows);
    // The nearest wins over all others at the same distance, wherever they are in the file.
    const isAmongTies = nearest === priority && rows[this.#nearest + 4] === cutoff;
    let remaining = isNearestInside && isAmongTies ? ties - 1 : ties;
    const chosen: HeaderPosition[] = [];
    for (let at = 0; at < this.#filled; at += COLUMNS) {
      const rowPriority = rows[at + 2] ?? 0;
      const distance = rows[at + 4] ?? 0;
      const isShown =
        (isNearestInside && at === this.#nearest) ||
        rowPriority > priority ||
        (rowPriority === priority && (distance < cutoff || (distance === cutoff && remaining-- > 0))) ||
        at === this.#nearest;
      if (isShown) chosen.push({ index: rows[at] ?? 0, header: rows[at + 1] ?? 0, isFiltered: false });
    }
    return chosen;
  }

  /** Finds the lowest priority that is shown, and how many of its headers fit. */
  #lowestShownPriority(limit: number): { priority: number; room: number } {
    let freeRows = limit;
    for (const priority of PRIORITIES) {
      const samePriority = this.#priorityCounts[priority] ?? 0;
      if (samePriority >= freeRows) return { priority, room: freeRows };
      freeRows -= samePriority;
    }
    return { priority: 0, room: freeRows };
  }

  /**
   * Finds the distance that includes the nearest `freeRows` headers of one priority. `ties` is how many of
   * them are at exactly that distance.
   */
  #cutoffDistance(priority: number, freeRows: number): { cutoff: number; ties: number } {
    const samePriority = this.#priorityCounts[priority] ?? 0;
    if (samePriority <= freeRows) return { cutoff: Infinity, ties: Infinity };
    if (freeRows === 0) return { cutoff: -Infinity, ties: 0 };
    const distances = new Float64Array(samePriority);
    let count = 0;
    // Go outwards from the pivot. A log is almost always in time order, so the nearest headers come first.
    for (let at = this.#nearest; at >= 0; at -= COLUMNS)
      if (rows[at + 2] === priority) distances[count++] = rows[at + 4] ?? 0;
    for (let at = this.#nearest + COLUMNS; at < this.#filled; at += COLUMNS)
      if (rows[at + 2] === priority) distances[count++] = rows[at + 4] ?? 0;
    moveSmallestToFront(distances, freeRows);
    const cutoff = distances[freeRows - 1] ?? -Infinity;
    return { cutoff, ties: freeRows - distances.indexOf(cutoff) };
  }
}

/** Up to this count, insertion takes a tenth of the time of a full sort. */
const MAX_INSERTION_SORT_COUNT = 64;

/** Moves the `count` smallest values to the front, in order. The rest of the array has arbitrary values. */
function moveSmallestToFront(distances: Float64Array, count: number): void {
  if (count > MAX_INSERTION_SORT_COUNT) {
    distances.sort();
    return;
  }
  for (let next = 1; next < distances.length; next++) {
    const distance = distances[next] ?? 0;
    let at = Math.min(next, count - 1);
    if (next >= count && distance >= (distances[at] ?? 0)) continue;
    for (; at > 0 && (distances[at - 1] ?? 0) > distance; at--) distances[at] = distances[at - 1] ?? 0;
    distances[at] = distance;
  }
}

/**
 * The ranked headers of a window, and the distance to the nearest one on each side, or Infinity if there is
 * none.
 */
export interface RankedWindow {
  readonly inside: WindowHeaders;
  readonly before: number;
  readonly after: number;
}

/** Ranks the headers in a time window by their log levels. `blocks` must be in file order. */
export function rankHeaders(
  blocks: readonly (readonly [index: number, block: Block])[],
  dialect: Dialect,
  { stamp, from, to }: { readonly stamp: number; readonly from: number; readonly to: number },
): RankedWindow {
  const inside = new WindowHeaders();
  let before = Infinity;
  let after = Infinity;
  for (const [index, { stamps, starts, levelStarts, bytes }] of blocks) {
    for (let header = 0; header < stamps.length; header++) {
      const headerStamp = stamps[header] ?? NaN;
      if (!(headerStamp >= from && headerStamp <= to)) continue;
      const distance = Math.abs(headerStamp - stamp);
      if (headerStamp <= stamp) before = Math.min(before, distance);
      else after = Math.min(after, distance);
      const at = (levelStarts ?? starts)[header];
      const level =
        at === undefined ? undefined : dialect.levelAt?.(bytes, at, starts[header + 1] ?? bytes.length);
      inside.add(index, header, weightOf(level), distance);
    }
  }
  return { inside, before, after };
}

function doubled(values: Float64Array): Float64Array<ArrayBuffer> {
  const larger = new Float64Array(2 * values.length);
  larger.set(values);
  return larger;
}
