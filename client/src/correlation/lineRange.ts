import type { Hit } from '#protocol';

/** A range of lines to show. */
export interface LineRange {
  /** 0-based. */
  readonly line: number;
  readonly endLine: number;
  /** The byte offset of the line. Set if the log is not indexed yet, so that its line numbers are unknown. */
  readonly byte?: number;
  /** The line's message, which is scrolled into view after a jump. */
  readonly message?: string;
}

/** Returns the lines of a record of a correlation. */
export function rangeOfHit(hit: Hit): LineRange {
  const line = hit.line ?? 0;
  const range = { line, endLine: hit.endLine ?? line, message: hit.text };
  return hit.line === undefined ? { ...range, byte: hit.byteOffset } : range;
}
