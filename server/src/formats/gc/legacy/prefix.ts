import { parseDecimal } from '../quantities.ts';
import { parseGcDate, parseLocalDate } from '../stamps.ts';

/** The optional values printed before an event: `DATE: UPTIME: #ID: `. */
export interface EventPrefix {
  /** The offset at which the prefix begins. */
  readonly start: number;
  /** The date in milliseconds. NaN if missing. */
  readonly date: number;
  /** The same date without its offset, read as UTC. */
  readonly localDate: number;
  /** Milliseconds since the JVM started; NaN when missing. */
  readonly uptime: number;
  readonly gcId?: number;
}

const PREFIX_AT_END =
  /(?:(?<date>\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[.,]\d{3}(?:[+-]\d\d:?\d\d|Z)?): *){0,9}(?:(?<uptime>(?<![\d.,])\d{1,10}[.,]\d{3,9}): *)?(?:#(?<id>\d{1,15}): *)?$/;

/** Longer than any prefix. It bounds the cost of searching backwards. */
const MAX_PREFIX_LENGTH = 160;

/**
 * Returns the prefix that ends at `end` in `text`. If there is none, the result is empty and starts at `end`.
 */
export function prefixBefore(text: string, end: number): EventPrefix {
  const from = Math.max(0, end - MAX_PREFIX_LENGTH);
  const match = PREFIX_AT_END.exec(text.slice(from, end));
  const { date, uptime, id } = match?.groups ?? {};
  return {
    start: from + (match?.index ?? end - from),
    date: date === undefined ? NaN : parseGcDate(date),
    localDate: date === undefined ? NaN : parseLocalDate(date),
    uptime: uptime === undefined ? NaN : parseDecimal(uptime) * 1000,
    ...(id !== undefined && { gcId: Number(id) }),
  };
}

const PREFIX_AT_START =
  /^ ?(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[.,]\d{3}(?:[+-]\d\d:?\d\d|Z)?: *)*(?:\d{1,10}[.,]\d{3,9}: *)?(?:#\d{1,15}: *)?/;

/** The length of the prefix that `line` begins with, 0 when it has none. */
export const prefixLength = (line: string): number => PREFIX_AT_START.exec(line)?.[0].length ?? 0;
