import { POINT, ZERO } from '../../log/ascii.ts';

const MICRO = 1_000_000;
/** Above this, multiplying by a million loses too much precision for rounding. */
const MAX_EXACT = 1e9;

/** Builds text as bytes, because strings would dominate the printing time. */
export class TextBuffer {
  bytes: Uint8Array;
  length = 0;

  constructor(capacity = 1024) {
    this.bytes = new Uint8Array(capacity);
  }

  /** Makes room for this many more bytes. The `put` methods do not grow the buffer. */
  reserve(bytes: number): void {
    if (this.length + bytes <= this.bytes.length) return;
    const larger = new Uint8Array(Math.max(this.length + bytes, 2 * this.bytes.length));
    larger.set(this.bytes.subarray(0, this.length));
    this.bytes = larger;
  }

  put(bytes: Uint8Array): void {
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  /** Writes a few bytes faster than {@link put}. */
  putFewBytes(bytes: Uint8Array): void {
    const target = this.bytes;
    let at = this.length;
    for (let index = 0; index < bytes.length; index++) target[at++] = bytes[index] ?? 0;
    this.length = at;
  }

  /** Writes an integer from 0 to 2^53 - 1. */
  putInteger(value: number): void {
    if (value < 10) {
      this.bytes[this.length++] = ZERO + value;
      return;
    }
    const end = this.length + integerLength(value);
    let rest = value;
    for (let at = end - 1; at >= this.length; at--) {
      const quotient = Math.floor(rest / 10);
      this.bytes[at] = ZERO + (rest - quotient * 10);
      rest = quotient;
    }
    this.length = end;
  }

  /** Writes an integer of any size. */
  putBig(value: bigint): void {
    if (value >= 0n && value <= MAX_SAFE) this.putInteger(Number(value));
    else this.putAscii(String(value));
  }

  /** Writes a number as Go's `%f` does: six decimals, never an exponent, a tie rounded to the even digit. */
  putFixed(value: number): void {
    const micros = microsOf(value);
    if (micros < 0) {
      this.putAscii(fixedText(value));
      return;
    }
    const integerPart = Math.floor(micros / MICRO);
    this.putInteger(integerPart);
    this.bytes[this.length] = POINT;
    let rest = micros - integerPart * MICRO;
    for (let at = this.length + 6; at > this.length; at--) {
      const quotient = Math.floor(rest / 10);
      this.bytes[at] = ZERO + (rest - quotient * 10);
      rest = quotient;
    }
    this.length += 7;
  }

  putAscii(text: string): void {
    for (let index = 0; index < text.length; index++) this.bytes[this.length++] = text.charCodeAt(index);
  }
}

const MAX_SAFE = BigInt(Number.MAX_SAFE_INTEGER);

/** Returns the number of bytes that {@link TextBuffer.putInteger} writes. */
export function integerLength(value: number): number {
  if (value < 10) return 1;
  if (value < 100) return 2;
  if (value < 1000) return 3;
  if (value < 10_000) return 4;
  let count = 5;
  for (let limit = 100_000; value >= limit; limit *= 10) count++;
  return count;
}

/** Returns the number of bytes that {@link TextBuffer.putBig} writes. */
export const bigLength = (value: bigint): number =>
  value >= 0n && value <= MAX_SAFE ? integerLength(Number(value)) : String(value).length;

/** Returns the number of bytes that {@link TextBuffer.putFixed} writes. */
export function fixedLength(value: number): number {
  const integerPart = Math.floor(value);
  const keepsIntegerPart = value > 0 && value < MAX_EXACT && value - integerPart < 0.999;
  return keepsIntegerPart || Object.is(value, 0) ? integerLength(integerPart) + 7 : fixedText(value).length;
}

/** Rounds to millionths; -1 where floating-point arithmetic may round wrongly. */
function microsOf(value: number): number {
  if (!(value >= 0 && value < MAX_EXACT) || Object.is(value, -0)) return -1;
  const product = value * MICRO;
  const micros = Math.round(product);
  // Near a tie, the product is not exact enough.
  return Math.abs(product - micros) < 0.4 ? micros : -1;
}

/**
 * Formats any number as Go's `%f` does. This is the slow path for those that {@link microsOf} cannot round.
 */
function fixedText(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (value === -Infinity) return '-Inf';
  if (value < 0 || Object.is(value, -0)) return `-${fixedText(-value)}`;
  if (value === Infinity) return '+Inf';
  if (value >= 1e21) return `${BigInt(value)}.000000`;
  // Only odd multiples of 1/128 are exactly halfway between two millionths, and toFixed rounds those up.
  if (value < 2 ** 46 && (value * 128) % 2 === 1) {
    const exact = value.toFixed(7);
    const isEven = exact.charCodeAt(exact.length - 2) % 2 === 0;
    if (isEven) return exact.slice(0, -1);
  }
  return value.toFixed(6);
}
