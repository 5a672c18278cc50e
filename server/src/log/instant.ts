declare const unit: unique symbol;

/** A point in true time: milliseconds since the Unix epoch. Fractions are allowed. */
export type Instant = number & { readonly [unit]: 'instant' };

/**
 * A timestamp as one file writes it, in milliseconds on that file's own clock. A local time without a time
 * zone is stored as if it were UTC, and an uptime counts from the start of its process. Never compare the
 * stamps of two files: convert them to instants with a {@link Clock}.
 */
export type Stamp = number & { readonly [unit]: 'stamp' };

/** A period of true time, with both ends included. */
export interface Interval {
  readonly from: Instant;
  readonly to: Instant;
}

/** An interval whose ends are plain numbers, as in answers: ms since 1970, or infinite. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export const instant = (ms: number): Instant => ms as Instant;
export const stamp = (ms: number): Stamp => ms as Stamp;

/** The stamp of a line that does not begin a record. */
export const NO_STAMP = NaN as Stamp;

/** The stamp of a line that begins a record without a time. */
export const UNDATED = -Infinity as Stamp;

/** `moment` moved by `ms` milliseconds. */
export const shift = (moment: Instant, ms: number): Instant => (moment + ms) as Instant;

/** The length of a span, in ms. */
export const lengthOf = ({ from, to }: Span): number => to - from;

/** The sum of the lengths of some spans, in ms. */
export const totalMs = (spans: readonly Span[]): number =>
  spans.reduce((sum, { from, to }) => sum + to - from, 0);

/** For how long two spans overlap, in ms. Negative if they are apart. */
export const overlapMs = (a: Span, b: Span): number => Math.min(a.to, b.to) - Math.max(a.from, b.from);
