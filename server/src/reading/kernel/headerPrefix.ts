import { ZERO } from '../../log/ascii.ts';
import type { HeaderFinder } from '../../log/format.ts';

/**
 * A template of a header line's start, up to the end of its date. For a line that matches it, only the
 * minutes, seconds and fraction need parsing to get the timestamp.
 */
export interface HeaderPrefix {
  /** Its length in bytes. */
  readonly length: number;
  /** A mask that is 255 for each byte that must be equal, and otherwise 0. */
  readonly equalMask: Uint8Array;
  /** A mask that is 255 for each byte that may be any digit, and otherwise 0. */
  readonly digitMask: Uint8Array;
  /**
   * The length of a log collector's prefix, up to the seconds of the last time before the record's own date.
   * 0 if there is no such time.
   */
  readonly wrapperLength: number;
  /** The byte offsets of the minutes, the seconds and the fraction. */
  readonly minuteAt: number;
  readonly secondAt: number;
  readonly fractionAt: number;
  /** How many digits of the fraction are used: at most three. */
  readonly fractionDigits: number;
  /** The timestamp without minutes and seconds. */
  readonly hourStamp: number;
}

/** The maximum length of a {@link HeaderPrefix}. */
export const MAX_PREFIX_BYTES = 128;

/** Minutes and seconds of a time, with their fraction. */
const TIMES = /(?<=\d:)(\d\d):(\d\d)(?:(?:[.,]|:(?=\d{3}\b))(\d{1,9}))?/g;

/** Matches the optional suffix of a time: AM or PM, and a time zone. */
const OFFSET = /^(?: [AP]M)?(?: ?(?:Z|UTC|[A-Z]{2,3}T\b|[+-]\d\d(?::?\d\d)?))?/;

/**
 * Analyses the start of the header line `bytes[start, end)`. Undefined if its date ends after
 * {@link MAX_PREFIX_BYTES}, or if no minutes and seconds in that range determine `stamp`.
 */
export function analyseHeaderPrefix(
  bytes: Uint8Array,
  start: number,
  end: number,
  stamp: number,
  finder: HeaderFinder,
): HeaderPrefix | undefined {
  const line = Buffer.from(bytes.subarray(start, end));
  const prefixText = line.toString('latin1', 0, MAX_PREFIX_BYTES);
  const times = [...prefixText.matchAll(TIMES)];
  const seconds = times.map(({ index }) => secondsPerUnit(line, index + SECONDS_OFFSET, stamp, finder));
  const dateIndex = seconds.indexOf(1);
  const time = times[dateIndex];
  if (!time || secondsPerUnit(line, time.index, stamp, finder) !== 60) return undefined;
  const [text, minutes = '', wholeSeconds = '', fraction = ''] = time;
  const after = time.index + text.length;
  // Include one more byte, to ensure that the fraction has the same number of digits.
  const length = after + (OFFSET.exec(prefixText.slice(after))?.[0].length ?? 0) + 1;
  if (length > MAX_PREFIX_BYTES) return undefined;
  const equalMask = new Uint8Array(MAX_PREFIX_BYTES).fill(255, 0, length);
  const digitMask = new Uint8Array(MAX_PREFIX_BYTES);
  times.slice(0, dateIndex + 1).forEach(({ index, 0: all, 3: part = '' }, at) => {
    if (at < dateIndex && (seconds[at] !== 0 || secondsPerUnit(line, index, stamp, finder) !== 0)) return;
    const end = index + all.length;
    for (const [from, to] of [
      [index, index + 2],
      [index + SECONDS_OFFSET, index + SECONDS_OFFSET + 2],
      [end - part.length, end],
    ] as const) {
      equalMask.fill(0, from, to);
      digitMask.fill(255, from, to);
    }
  });
  const before = times[dateIndex - 1];
  return {
    length,
    equalMask,
    digitMask,
    wrapperLength: before ? before.index + SECONDS_OFFSET + 2 : 0,
    minuteAt: time.index,
    secondAt: time.index + SECONDS_OFFSET,
    fractionAt: after - fraction.length,
    fractionDigits: Math.min(3, fraction.length),
    hourStamp:
      stamp -
      Number(minutes) * 60_000 -
      Number(wholeSeconds) * 1000 -
      Number(fraction.slice(0, 3).padEnd(3, '0')),
  };
}

/** The offset of the seconds from the first byte of the minutes. */
const SECONDS_OFFSET = 3;

/**
 * Returns how many seconds a line's timestamp changes per unit of the number at `at`: 1 for its seconds, and
 * 0 for an unrelated number.
 */
function secondsPerUnit(line: Buffer, at: number, stamp: number, finder: HeaderFinder): number {
  const modified = Buffer.from(line);
  const digit = (line[at + 1] ?? 0) - ZERO;
  const other = digit === 0 ? 1 : digit - 1;
  modified[at + 1] = ZERO + other;
  return (finder.stampAt(modified, 0, modified.length) - stamp) / ((other - digit) * 1000);
}
