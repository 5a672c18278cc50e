// Finds headers with any date format. An imported JavaScript function parses the first of a series of headers
// with the same prefix, and the others are derived from it. src/reading/kernel/headerPrefix.ts describes
// how a header starts.
import { digit, twoDigits } from './digits';

/** Set if the imported function finds the headers. It is called whenever their prefix changes. */
export let usesFinder: bool = false;
// The start of the last header, up to its date: the text, a mask of bytes that must be equal, and a mask of
// those that must be digits.
let prefixAt: usize = 0;
let prefixLength: usize = 0;
/** The length of a collector's own text before the date, if that also contains a time. */
let wrapperLength: usize = 0;
let minuteAt: usize = 0;
let secondAt: usize = 0;
let fractionAt: usize = 0;
let fractionDigits: i32 = 0;
/** The timestamp without minutes and seconds. */
let hourStamp: f64 = 0;

/** The maximum length of a header's start. */
const MAX_PREFIX_BYTES: usize = 128;
/** The date of a line is within this many bytes. */
const MAX_DATE_OFFSET: usize = 1408;

/**
 * Returns the timestamp of the line at `p`, or NaN if it is not a header. May call {@link setHeaderPrefix}.
 */
// @ts-ignore: decorator
@external('env', 'stampAt')
declare function stampFromFinder(p: usize): f64;

/** Switches to finding headers with the imported function. `prefixBuffer` is the buffer for their starts. */
export function useHeaderFinder(prefixBuffer: usize): void {
  usesFinder = true;
  prefixAt = prefixBuffer;
  prefixLength = 0;
}

/**
 * Records the layout of the header that was parsed last. Its text and masks are already in the buffer,
 * {@link MAX_PREFIX_BYTES} bytes each.
 */
export function setHeaderPrefix(length: i32, wrapper: i32, minute: i32, second: i32, fraction: i32, digits: i32, from: f64): void {
  prefixLength = <usize>length;
  wrapperLength = <usize>wrapper;
  minuteAt = <usize>minute;
  secondAt = <usize>second;
  fractionAt = <usize>fraction;
  fractionDigits = digits;
  hourStamp = from;
}

/** Switches back to finding headers by their shape. */
export function findByShape(): void {
  usesFinder = false;
}

/** Counts the bytes at `p` that match the last header. */
function countMatchingBytes(p: usize): usize {
  for (let i: usize = 0; i < prefixLength; i += 16) {
    const text = v128.load(p + i);
    const stored = prefixAt + i;
    const others = v128.and(v128.xor(text, v128.load(stored)), v128.load(stored, MAX_PREFIX_BYTES));
    const noDigits = i8x16.gt_u(i8x16.sub(text, i8x16.splat(0x30)), i8x16.splat(9));
    const differ = v128.or(others, v128.and(noDigits, v128.load(stored, 2 * MAX_PREFIX_BYTES)));
    const bits = i8x16.bitmask(i8x16.ne(differ, i8x16.splat(0)));
    if (bits != 0) return i + <usize>ctz(bits);
  }
  return prefixLength;
}

/** Whether the rest of the line at `p` may contain a time, such as `10:32:31`. */
function mayHaveTime(p: usize): bool {
  const colon = i8x16.splat(0x3a);
  const newline = i8x16.splat(10);
  for (let i = p; i < p + MAX_DATE_OFFSET; i += 16) {
    const times = i8x16.bitmask(v128.and(i8x16.eq(v128.load(i, 2), colon), i8x16.eq(v128.load(i, 5), colon)));
    const ends = i8x16.bitmask(i8x16.eq(v128.load(i), newline));
    if (times != 0 && (ends == 0 || ctz(times) < ctz(ends))) return true;
    if (ends != 0) return false;
  }
  return false;
}

/**
 * Returns the timestamp of the line at `p`. It is derived from the last header if the line starts the same
 * way.
 */
export function stampFromPrefix(p: usize): f64 {
  const matching = countMatchingBytes(p);
  if (prefixLength > 0 && matching == prefixLength) {
    let ms = 1000 * twoDigits(p + secondAt);
    let unit = 100;
    for (let index: i32 = 0; index < fractionDigits; index++) {
      ms += unit * digit(p + fractionAt + index);
      unit /= 10;
    }
    const minute = twoDigits(p + minuteAt);
    if (ms < 60000 && minute < 60) return hourStamp + <f64>(60000 * minute + ms);
  }
  // A line with the same collector's text but no further time is not a header.
  return mayHaveTime(matching >= wrapperLength ? p + wrapperLength : p) ? stampFromFinder(p) : NaN;
}
