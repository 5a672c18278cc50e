// Reads the protobuf fields of tcpmon's raw data in sequence. Part of the kernel of measure.ts.
//
// Data is "ordinary" if this fast path can measure it. Anything else is left to the TypeScript printers.

/** A longer text is not ordinary. */
const MAX_TEXT_BYTES: usize = 1000;

/** Where the next byte is read. */
export let at: usize = 0;
/** Whether everything read since {@link start} was ordinary. */
export let isOrdinary: bool = true;

/** Begins reading at `p`. */
// @ts-ignore: decorator
@inline
export function start(p: usize): void {
  at = p;
  isOrdinary = true;
}

/** Continues reading at `p`. */
// @ts-ignore: decorator
@inline
export function moveTo(p: usize): void {
  at = p;
}

/** Marks what is being read as not ordinary. */
// @ts-ignore: decorator
@inline
export function refuse(): void {
  isOrdinary = false;
}

// @ts-ignore: decorator
@inline
export function readByte(): i32 {
  return <i32>load<u8>(at++);
}

/** Reads a varint. It is ordinary when it is below `limit` and takes seven bytes at most. */
export function readNumber(stop: usize, limit: i64): i64 {
  let value: i64 = 0;
  let shift: i64 = 0;
  while (at < stop && shift < 49) {
    const byte = <i64>load<u8>(at++);
    value |= (byte & 0x7f) << shift;
    if (byte < 0x80) {
      if (value >= limit) isOrdinary = false;
      return value;
    }
    shift += 7;
  }
  isOrdinary = false;
  return 0;
}

/** Reads the length of a nested message or text, and returns where it ends. */
export function readEnd(stop: usize): usize {
  const length = <usize>readNumber(stop, 1 << 32);
  if (length > stop - at) isOrdinary = false;
  return at + length;
}

/** Whether the text up to `end` is printed as it is, without escapes. Reads up to 15 bytes after it. */
export function isPlain(end: usize): bool {
  if (end - at > MAX_TEXT_BYTES) return false;
  for (let p = at; p < end; p += 16) {
    const bytes = v128.load(p);
    let escaped = i8x16.bitmask(
      v128.or(i8x16.lt_u(bytes, i8x16.splat(0x20)), i8x16.eq(bytes, i8x16.splat(0x7f))),
    );
    const left = <i32>(end - p);
    if (left < 16) escaped &= (1 << left) - 1;
    if (escaped != 0) return false;
  }
  return true;
}
