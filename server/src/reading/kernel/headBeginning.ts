import type { HeaderFinder } from '../../log/format.ts';

/**
 * The start of a head line, up to the end of its date. Another line that starts alike has the same timestamp,
 * except for minutes and seconds.
 */
export interface HeadBeginning {
  /** Its length in bytes. */
  readonly length: number;
  /** A mask that is 255 for each byte that must be equal, and otherwise 0. */
  readonly same: Uint8Array;
  /** A mask that is 255 for each byte that may be any digit, and otherwise 0. */
  readonly digits: Uint8Array;
  /**
   * The length of the prefix up to the last time before the date, such as a collector's. 0 if there is none.
   */
  readonly prefix: number;
  readonly minute: number;
  readonly second: number;
  readonly fraction: number;
  /** How many digits of the fraction are used: at most three. */
  readonly fractionDigits: number;
  /** The timestamp without minutes and seconds. */
  readonly from: number;
}

/** The maximum length of a beginning. */
export const MAX_BEGINNING_BYTES = 128;

/** Minutes and seconds of a time, with their fraction. */
const TIMES = /(?<=\d:)(\d\d):(\d\d)(?:(?:[.,]|:(?=\d{3}\b))(\d{1,9}))?/g;

/** Matches the optional suffix of a time: AM or PM, and a time zone. */
const OFFSET = /^(?: [AP]M)?(?: ?(?:Z|UTC|GMT|[+-]\d\d(?::?\d\d)?))?/;

/**
 * Analyses the start of the head line `bytes[start, end)`. Undefined if its date is too far in, or its
 * timestamp does not follow from it.
 */
export function beginningOf(
  bytes: Uint8Array,
  start: number,
  end: number,
  stamp: number,
  finder: HeaderFinder,
): HeadBeginning | undefined {
  const line = Buffer.from(bytes.subarray(start, end));
  const beginning = line.toString('latin1', 0, MAX_BEGINNING_BYTES);
  const times = [...beginning.matchAll(TIMES)];
  const seconds = times.map(({ index }) => secondsPerUnit(line, index + SECONDS_OFFSET, stamp, finder));
  const date = seconds.indexOf(1);
  const time = times[date];
  if (!time || secondsPerUnit(line, time.index, stamp, finder) !== 60) return undefined;
  const [text, minutes = '', wholeSeconds = '', fraction = ''] = time;
  const after = time.index + text.length;
  // Include one more byte, to ensure that the fraction has the same number of digits.
  const length = after + (OFFSET.exec(beginning.slice(after))?.[0].length ?? 0) + 1;
  if (length > MAX_BEGINNING_BYTES) return undefined;
  const same = new Uint8Array(MAX_BEGINNING_BYTES).fill(255, 0, length);
  const digits = new Uint8Array(MAX_BEGINNING_BYTES);
  times.slice(0, date + 1).forEach(({ index, 0: all, 3: part = '' }, at) => {
    if (at < date && (seconds[at] !== 0 || secondsPerUnit(line, index, stamp, finder) !== 0)) return;
    const end = index + all.length;
    for (const [from, to] of [
      [index, index + 2],
      [index + SECONDS_OFFSET, index + SECONDS_OFFSET + 2],
      [end - part.length, end],
    ] as const) {
      same.fill(0, from, to);
      digits.fill(255, from, to);
    }
  });
  const before = times[date - 1];
  return {
    length,
    same,
    digits,
    prefix: before ? before.index + SECONDS_OFFSET + 2 : 0,
    minute: time.index,
    second: time.index + SECONDS_OFFSET,
    fraction: after - fraction.length,
    fractionDigits: Math.min(3, fraction.length),
    from:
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
  const moved = Buffer.from(line);
  const digit = (line[at + 1] ?? 0) - ZERO;
  const other = digit === 0 ? 1 : digit - 1;
  moved[at + 1] = ZERO + other;
  return (finder.stampAt(moved, 0, moved.length) - stamp) / ((other - digit) * 1000);
}

const ZERO = 0x30;
