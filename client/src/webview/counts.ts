import type { TimeSpan } from './span.ts';

/**
 * Counts the sorted times before `limit`. The first `from` of them must be known to be before it. It uses a
 * galloping search, because the answer is often near `from`.
 */
export function countBefore(sorted: Float64Array, limit: number, from = 0): number {
  let low = from;
  let high = from;
  for (let step = 1; high < sorted.length && (sorted[high] ?? 0) < limit; step *= 2) {
    low = high + 1;
    high += step;
  }
  high = Math.min(high, sorted.length);
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? 0) < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the time nearest to `at`, if it is within `tolerance`. */
export function nearestTime(sorted: Float64Array, at: number, tolerance: number): number | undefined {
  const index = countBefore(sorted, at);
  const before = sorted[index - 1] ?? -Infinity;
  const after = sorted[index] ?? Infinity;
  const closest = at - before < after - at ? before : after;
  return Math.abs(closest - at) <= tolerance ? closest : undefined;
}

/** Times are sent in whole milliseconds, so the last may have been rounded up. */
const LAST_MS = 1;

/**
 * Counts the times in each pixel exactly, and returns the highest count. The cost depends on the number of
 * pixels, not of times.
 */
export function countPerPixel(sorted: Float64Array, { from, to }: TimeSpan, counts: Float64Array): number {
  const msPerPixel = (to - from) / counts.length;
  let max = 0;
  let before = countBefore(sorted, from);
  for (let pixel = 0; pixel < counts.length; pixel++) {
    // The logs end with an event, so the last pixel includes its end.
    const end = pixel === counts.length - 1 ? to + LAST_MS : from + (pixel + 1) * msPerPixel;
    const after = countBefore(sorted, end, before);
    counts[pixel] = after - before;
    max = Math.max(max, after - before);
    before = after;
  }
  return max;
}

/** The pauses of one process. They never overlap, so the paused time up to an instant is a prefix sum. */
export class Pauses {
  readonly all: readonly TimeSpan[];
  readonly #startTimes: Float64Array;
  /** The total duration of all pauses before each one. */
  readonly #sums: Float64Array;

  constructor(all: readonly TimeSpan[]) {
    this.all = all;
    this.#startTimes = Float64Array.from(all, ({ from }) => from);
    this.#sums = new Float64Array(all.length + 1);
    all.forEach(({ from, to }, index) => (this.#sums[index + 1] = (this.#sums[index] ?? 0) + to - from));
  }

  /** Fills `fractions` with the fraction of each pixel's time in which the process was paused. */
  fillPausedFractions({ from, to }: TimeSpan, fractions: Float64Array): void {
    const msPerPixel = (to - from) / fractions.length;
    let before = this.#pausedMsUntil(from);
    for (let pixel = 0; pixel < fractions.length; pixel++) {
      const after = this.#pausedMsUntil(from + (pixel + 1) * msPerPixel);
      fractions[pixel] = (after - before) / msPerPixel;
      before = after;
    }
  }

  /** Returns the pause at an instant, or within `tolerance` of it. */
  at(instant: number, tolerance: number): TimeSpan | undefined {
    const last = this.all[countBefore(this.#startTimes, instant + tolerance) - 1];
    return last && last.to >= instant - tolerance ? last : undefined;
  }

  #pausedMsUntil(instant: number): number {
    const startedCount = countBefore(this.#startTimes, instant);
    const last = this.all[startedCount - 1];
    return last ? (this.#sums[startedCount - 1] ?? 0) + Math.min(instant, last.to) - last.from : 0;
  }
}
