import { CR, ZERO } from '../../log/ascii.ts';
import { type Stamp, NO_STAMP, stamp } from '../../log/instant.ts';

const MS_DIGITS = 13;

/**
 * The number of digits in a timestamp. tcpmon writes whole seconds (10). A user may have scaled them to
 * milliseconds (13), microseconds (16) or nanoseconds (19).
 */
export type Precision = 10 | 13 | 16 | 19;

/** Returns the digit count as a Precision, or undefined if it is not a valid one. */
export const precisionOf = (digits: number): Precision | undefined =>
  digits === 10 || digits === 13 || digits === 16 || digits === 19 ? digits : undefined;

/** Returns the end of a line, excluding a Windows carriage return. */
export const textEnd = (bytes: Uint8Array, start: number, end: number): number =>
  end > start && bytes[end - 1] === CR ? end - 1 : end;

/** Parses the `precision` digits at `bytes[first]` as epoch milliseconds. NaN if any is not a digit. */
export function epochAt(bytes: Uint8Array, first: number, precision: Precision): Stamp {
  // A double cannot hold the longer numbers, so digits after the 13th are kept separately as a fraction.
  const integerDigits = precision < MS_DIGITS ? precision : MS_DIGITS;
  let ms = 0;
  for (let i = first; i < first + integerDigits; i++) {
    const digit = (bytes[i] ?? 0) - ZERO;
    if (digit < 0 || digit > 9) return NO_STAMP;
    ms = ms * 10 + digit;
  }
  if (precision === 10) return stamp(ms * 1000);
  let fraction = 0;
  let scale = 1;
  for (let i = first + integerDigits; i < first + precision; i++) {
    const digit = (bytes[i] ?? 0) - ZERO;
    if (digit < 0 || digit > 9) return NO_STAMP;
    fraction = fraction * 10 + digit;
    scale *= 10;
  }
  return stamp(ms + fraction / scale);
}

/** Parses a string of digits as epoch milliseconds. NaN if its precision is unknown. */
export function epochOf(digits: string): Stamp {
  if (!precisionOf(digits.length) || !/^\d+$/.test(digits)) return NO_STAMP;
  if (digits.length === 10) return stamp(Number(digits) * 1000);
  const fraction = digits.slice(MS_DIGITS);
  return stamp(
    Number(digits.slice(0, MS_DIGITS)) + (fraction ? Number(fraction) / 10 ** fraction.length : 0),
  );
}
