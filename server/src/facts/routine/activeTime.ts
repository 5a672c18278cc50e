import { countBelow } from '../../log/bisect.ts';
import type { Span } from '../../log/instant.ts';

/** A silence counts as at most this long, or as this many usual gaps if that is longer. */
const MAX_SILENCE_MS = 300_000;
const MAX_SILENCE_GAPS = 20;

/** The time in which a log was written. A weekend without lines, or one stray old line, adds little to it. */
export class ActiveTime {
  /** The times of the first and the last record. */
  readonly start: number;
  readonly end: number;
  readonly totalMs: number;
  readonly #edges: Float64Array;
  readonly #elapsed: Float64Array;

  constructor(periods: readonly Span[]) {
    const all = new Float64Array(2 * periods.length);
    periods.forEach(({ from, to }, index) => {
      all[2 * index] = from;
      all[2 * index + 1] = to;
    });
    const edges = all.sort().filter((at, index) => at !== all[index - 1]);
    const gaps = edges.map((at, index) => at - (edges[index - 1] ?? at));
    const maxGapMs = Math.max(MAX_SILENCE_MS, MAX_SILENCE_GAPS * (gaps.toSorted()[gaps.length >> 1] ?? 0));
    let totalMs = 0;
    [this.start, this.end] = [edges[0] ?? 0, edges.at(-1) ?? 0];
    this.#edges = edges;
    this.#elapsed = gaps.map((gapMs) => {
      totalMs += Math.min(gapMs, maxGapMs);
      return totalMs;
    });
    this.totalMs = totalMs;
  }

  /** Returns how much of it has passed at the start or end of one of the periods, from 0 to 1. */
  shareAt(at: number): number {
    return (this.#elapsed[countBelow(this.#edges, at)] ?? this.totalMs) / (this.totalMs || 1);
  }
}
