// Decodes the numbers of tcpmon's raw data, and counts their printed digits. Part of the kernel of
// measure.ts.

/** The bit pattern of 9e15. Larger numbers, negative numbers and NaN all compare as not below it. */
const MAX_BITS: u64 = 0x433f_f973_cafa_8000;
/** A smaller fraction is not rounded up to a whole number at six decimals. */
const MAX_FRACTION: f64 = 0.9999;
const POWERS: i32 = 20;

/** The powers of ten, eight bytes each. The first is 0 instead of 1. */
let powersAt: usize = 0;

/** Fills the table of powers of ten. `powers` is a zeroed buffer of 160 bytes. */
export function setPowers(powers: usize): void {
  powersAt = powers;
  let power: i64 = 10;
  for (let index = 1; index < POWERS; index++) {
    store<i64>(powers + ((<usize>index) << 3), power);
    power *= 10;
  }
}

/**
 * Counts the bits of the first varint in these eight bytes. Returns 64 or more if it takes more than seven
 * bytes.
 */
// @ts-ignore: decorator
@inline
export function varintBits(bytes: i64): i64 {
  return ctz(~bytes & 0x8080_8080_8080_8080) + 1;
}

/**
 * Decodes a varint of the given bit length. It has no loop, because the length would often be mispredicted.
 */
// @ts-ignore: decorator
@inline
export function numberIn(bytes: i64, bits: i64): i64 {
  let x = bytes & ((<i64>1 << bits) - 1) & 0x7f7f_7f7f_7f7f_7f7f;
  x = (x & 0x007f_007f_007f_007f) | ((x & 0x7f00_7f00_7f00_7f00) >> 1);
  x = (x & 0x0000_3fff_0000_3fff) | ((x & 0x3fff_0000_3fff_0000) >> 2);
  return (x & 0x0fff_ffff) | ((x & 0x0fff_ffff_0000_0000) >> 4);
}

/** Counts the digits of a number after the first one. */
// @ts-ignore: decorator
@inline
export function moreDigits(value: i64): i32 {
  // Branchless: take the digits of the largest number with this many bits, minus one if the value is below
  // that power of ten.
  const upperBound = <i32>(((64 - clz(value | 1)) * 1233) >> 12);
  return upperBound - <i32>(value < load<i64>(powersAt + (<usize>upperBound << 3)));
}

/**
 * Counts the integer digits, after the first, of a number printed with six decimals. Returns -1 if that is
 * uncertain: for a negative or very large number, NaN, or one near a tie.
 */
// @ts-ignore: decorator
@inline
export function moreFixedDigits(value: f64): i32 {
  if (reinterpret<u64>(value) >= MAX_BITS) return -1;
  const whole = <i64>value;
  // Nothing above 1e9 is rounded up to the next power of ten.
  if (value - <f64>whole < MAX_FRACTION || value >= 1e9) return moreDigits(whole);
  const product = value * 1e6;
  const micros = nearest(product);
  return abs(product - micros) < 0.4 ? moreDigits(<i64>(micros / 1e6)) : -1;
}
