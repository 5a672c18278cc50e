// The one judge of whether a source of evidence misses a moment.
import type { Span } from '../../log/instant.ts';

/** A time at which a source recorded something. */
export interface Mark {
  readonly at: number;
}

/** How a source misses a moment, with the marks on both sides of what is missing. */
export type SourceGap<SourceMark extends Mark = Mark> =
  | { readonly kind: 'begins-later'; readonly next: SourceMark }
  | { readonly kind: 'ends-earlier'; readonly last: SourceMark }
  | { readonly kind: 'hole'; readonly last: SourceMark; readonly next: SourceMark };

/**
 * Finds the longest part of a moment that a source lacks. `marks` are in time order, and a silence of up to
 * `maxSilenceMs` is ordinary. Undefined also if there are no marks.
 */
export function findSourceGap<SourceMark extends Mark>(
  marks: readonly SourceMark[],
  { from, to }: Span,
  maxSilenceMs: number,
): SourceGap<SourceMark> | undefined {
  let longest: SourceGap<SourceMark> | undefined;
  let longestMs = Math.min(maxSilenceMs, (to - from) / 2);
  for (let index = 0; index <= marks.length; index++) {
    const last = marks[index - 1];
    const next = marks[index];
    // What comes after the moment does not count: an export of one socket falls silent when that closes.
    const until = Math.min(to, next?.at ?? to);
    const silentMs = until - (last?.at ?? from);
    const missedMs = until - Math.max(from, last?.at ?? from);
    const beginsAfterIt = !last && next !== undefined && next.at > to;
    if ((silentMs <= maxSilenceMs && !beginsAfterIt) || missedMs <= longestMs) continue;
    longest = gapBetween(last, next);
    longestMs = missedMs;
  }
  return longest;
}

function gapBetween<SourceMark extends Mark>(
  last: SourceMark | undefined,
  next: SourceMark | undefined,
): SourceGap<SourceMark> | undefined {
  if (last && next) return { kind: 'hole', last, next };
  if (last) return { kind: 'ends-earlier', last };
  return next && { kind: 'begins-later', next };
}
