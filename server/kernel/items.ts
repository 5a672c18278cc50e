// Measures the items of one frame of tcpmon's raw data: sockets, interfaces, or a host's counters. Part of
// the kernel of measure.ts.

import { beginHost, measureCounter, measureNic, nicLines, nicSize } from './counters';
import { at, isOrdinary, moveTo, readByte, readEnd, readNumber, start } from './cursor';
import { measureSocket, socketLines, socketSize } from './sockets';

// Kinds of a frame.
export const SOCKETS: i32 = 1;
export const HOST: i32 = 3;

/** Bytes of one row: where a part of the frame begins, its lines and its bytes of text. */
export const ROW_BYTES: usize = 12;

// Tags of a frame's content.
const SECOND: i32 = 0x08;
const KIND: i32 = 0x10;
const ITEM: i32 = 0x1a;
/** The limit of a seven-byte varint. */
const LIMIT: i64 = 1 << 49;

let isOdd: bool = false;
let frameSecond: i64 = 0;
/** The size of the last block of text, in bytes. */
export let filledLast: i32 = 0;

/** Measures sockets as {@link measureItems} does. */
export function measureSockets(
  from: usize,
  to: usize,
  rows: usize,
  maxRows: i32,
  block: i32,
  filled: i32,
  isContinued: bool,
): i32 {
  return measureItems(SOCKETS, from, to, rows, maxRows, block, filled, isContinued);
}

/**
 * Measures the sockets or interfaces in the fields `[from, to)` of a frame, and returns the number of rows
 * written, one per text block. Returns -1 if a field of the frame itself is not ordinary.
 *
 * An item starts a new block once the current one has `block` bytes. The first block already has `filled`
 * bytes. If it stops early, a call with `isContinued` resumes at {@link stoppedAt}.
 */
export function measureItems(
  kind: i32,
  from: usize,
  to: usize,
  rows: usize,
  maxRows: i32,
  block: i32,
  filled: i32,
  isContinued: bool,
): i32 {
  let count = 0;
  let lines = 0;
  let bytes = 0;
  isOdd = false;
  if (!isContinued) frameSecond = 0;
  start(from);
  while (at < to) {
    const begin = at;
    start(at);
    const tag = readByte();
    if (tag == ITEM) {
      const end = readEnd(to);
      if (!isOrdinary) return -1;
      const beginsRow = count == 0 || filled >= block;
      const isFull = beginsRow && count == maxRows;
      if (isFull || !(kind == SOCKETS ? measureSocket(end) : measureNic(end))) {
        isOdd = !isFull;
        moveTo(begin);
        break;
      }
      if (beginsRow) {
        if (filled >= block) filled = 0;
        store<u32>(rows + <usize>count * ROW_BYTES, <u32>(begin - from));
        lines = 0;
        bytes = 0;
        count++;
      }
      const size = kind == SOCKETS ? socketSize : nicSize;
      lines += kind == SOCKETS ? socketLines : nicLines;
      bytes += size;
      filled += size;
      const row = rows + <usize>(count - 1) * ROW_BYTES;
      store<u32>(row, <u32>lines, 4);
      store<u32>(row, <u32>bytes, 8);
      moveTo(end);
    } else if (!readFrameField(tag, to)) return -1;
  }
  filledLast = filled;
  return count;
}

/**
 * Measures how much longer a host prints than one with all zeros. Its fields are `[from, to)`. Returns -1 if
 * it is not ordinary.
 */
export function measureCounters(from: usize, to: usize): i32 {
  let more = 0;
  frameSecond = 0;
  beginHost();
  start(from);
  while (at < to) {
    let tag = readByte();
    if (tag >= 0x80 && at < to) tag = (tag & 0x7f) | (readByte() << 7);
    if (tag == SECOND || tag == KIND) {
      if (!readFrameField(tag, to)) return -1;
    } else {
      const counter = measureCounter(tag, to);
      if (counter < 0) return -1;
      more += counter;
    }
  }
  return more;
}

/** Reads the second or the kind of a frame; false when it is not ordinary, or another field. */
function readFrameField(tag: i32, to: usize): bool {
  if (tag != SECOND && tag != KIND) return false;
  const value = readNumber(to, LIMIT);
  if (tag == SECOND) frameSecond = value;
  return isOrdinary;
}

/** Where measuring stopped. */
export function stoppedAt(): usize {
  return at;
}

/** Whether it stopped at an item that is not ordinary. */
export function stoppedAtOdd(): bool {
  return isOdd;
}

/** The second of the frame measured last. */
export function second(): f64 {
  return <f64>frameSecond;
}
