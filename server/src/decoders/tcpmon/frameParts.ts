import { PRINTED_BLOCK_BYTES } from '../../reading/indexing/timeIndex.ts';
import type { TextSize } from './itemPrinter.ts';

/** The subject of a frame, by its field in tcpmon's Metric: 1 sockets, 2 interfaces, 3 the host. */
export type FrameKind = 1 | 2 | 3;

/** A frame's kind, time and extent. The printed sizes of its items are in {@link FrameParts}. */
export interface MeasuredFrame {
  readonly kind: FrameKind;
  /** Seconds since the epoch. */
  readonly second: number;
  /** Where its items begin and end in the frame's body. */
  readonly start: number;
  readonly end: number;
}

/**
 * Splits the items of a frame into parts, one for each block of text that they print to. A block ends with
 * the item that fills {@link PRINTED_BLOCK_BYTES}. Reused from frame to frame.
 */
export class FrameParts {
  /** Columns with an entry for each part: where its first item begins in the body, its lines and its bytes. */
  readonly offsets: number[] = [];
  readonly lines: number[] = [];
  readonly bytes: number[] = [];
  #filledBefore = PRINTED_BLOCK_BYTES;
  /** The number of bytes in the current block. */
  #filled = PRINTED_BLOCK_BYTES;

  /** Begins a frame after the last one that was {@link commitFrame | committed}. */
  beginFrame(): void {
    this.offsets.length = this.lines.length = this.bytes.length = 0;
    this.#filled = this.#filledBefore;
  }

  /** Counts the frame as part of the text. A damaged frame is never committed. */
  commitFrame(): void {
    this.#filledBefore = this.#filled;
  }

  addItem(offset: number, { lines, bytes }: TextSize): void {
    const isBlockFull = this.#filled >= PRINTED_BLOCK_BYTES;
    if (isBlockFull || this.offsets.length === 0) this.offsets.push(offset);
    const last = this.offsets.length - 1;
    this.lines[last] = (this.lines[last] ?? 0) + lines;
    this.bytes[last] = (this.bytes[last] ?? 0) + bytes;
    this.#filled = (isBlockFull ? 0 : this.#filled) + bytes;
  }
}
