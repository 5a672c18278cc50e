import { CR, LF } from '../../log/ascii.ts';
import type { ByteSource } from '../source/byteSource.ts';
import type { TaskControl } from '../yielder.ts';

/**
 * Receives each line as `bytes[start, end)`, without the line end. `offset` is its position in the source.
 */
export type LineVisitor = (bytes: Uint8Array, start: number, end: number, offset: number) => void;

const CHUNK_BYTES = 1 << 20;
/** How many bytes of one line are read. The rest is skipped. */
export const MAX_LINE_BYTES = 32 << 20;

/**
 * Visits every line in the source's bytes `[from, to)`, in order, including a last line without a line end.
 * Lines are truncated to {@link MAX_LINE_BYTES}. Yields to other work after each chunk of 1 MiB. Rejects with
 * the signal's reason if it is aborted.
 */
export async function eachLine(
  source: ByteSource,
  visit: LineVisitor,
  { from = 0, to = source.size, signal, progress }: { from?: number; to?: number } & TaskControl = {},
): Promise<void> {
  let buffer: Uint8Array = new Uint8Array(Math.max(0, Math.min(CHUNK_BYTES, to - from)));
  let carriedOver = 0;
  let position = from;
  while (position < to) {
    signal?.throwIfAborted();
    if (carriedOver >= MAX_LINE_BYTES) {
      visitLine(buffer, 0, carriedOver, position - carriedOver, visit);
      position = await nextLineStart(source, position, to, {
        signal,
        progress: (at) => progress?.(at - from),
      });
      carriedOver = 0;
      continue;
    }
    if (carriedOver === buffer.length) buffer = grown(buffer);
    const room = buffer.subarray(
      carriedOver,
      carriedOver + Math.min(buffer.length - carriedOver, to - position),
    );
    const read = await source.read(room, position);
    if (read === 0) break;
    position += read;
    const filled = carriedOver + read;
    const used = visitCompleteLines(buffer, carriedOver, filled, position - filled, visit);
    buffer.copyWithin(0, used, filled);
    carriedOver = filled - used;
    progress?.(position - from);
  }
  if (carriedOver > 0) visitLine(buffer, 0, carriedOver, position - carriedOver, visit);
}

/** Finds where the next line starts, or returns `to` if none does. */
async function nextLineStart(
  source: ByteSource,
  from: number,
  to: number,
  { signal, progress }: TaskControl,
): Promise<number> {
  const buffer = new Uint8Array(CHUNK_BYTES);
  for (let position = from; position < to;) {
    signal?.throwIfAborted();
    const read = await source.read(buffer.subarray(0, to - position), position);
    if (read === 0) break;
    const lineFeed = buffer.subarray(0, read).indexOf(LF);
    if (lineFeed >= 0) return position + lineFeed + 1;
    position += read;
    progress?.(position);
  }
  return to;
}

/** Visits the lines that end within `filled` bytes, and returns the start of the first unfinished one. */
function visitCompleteLines(
  bytes: Uint8Array,
  searched: number,
  filled: number,
  offset: number,
  visit: LineVisitor,
): number {
  // `Buffer.indexOf` is four times as fast as `Uint8Array.indexOf`.
  const full = Buffer.from(bytes.buffer, bytes.byteOffset, filled);
  let start = 0;
  let end = full.indexOf(LF, searched);
  while (end >= 0) {
    visitLine(bytes, start, end, offset + start, visit);
    start = end + 1;
    end = full.indexOf(LF, start);
  }
  return start;
}

function visitLine(bytes: Uint8Array, start: number, end: number, offset: number, visit: LineVisitor): void {
  const textStart = start + byteOrderMark(bytes, start, end);
  visit(bytes, textStart, end > textStart && bytes[end - 1] === CR ? end - 1 : end, offset);
}

/**
 * Returns the length of a UTF-8 byte order mark at the start of the line `bytes[start, end)`: 3 or 0.
 * Concatenated files keep their marks, and a decoder drops one from any line.
 */
export function byteOrderMark(bytes: Uint8Array, start: number, end: number): number {
  if (bytes[start] !== 0xef || end - start < 3) return 0;
  return bytes[start + 1] === 0xbb && bytes[start + 2] === 0xbf ? 3 : 0;
}

function grown(buffer: Uint8Array): Uint8Array {
  const larger = new Uint8Array(buffer.length * 2);
  larger.set(buffer);
  return larger;
}

/**
 * Finds the lines of a text that contain one of the needles, in order. Offsets refer to `bytes`, and `end`
 * excludes the line end.
 */
export function linesWith(
  bytes: Uint8Array,
  needles: readonly Uint8Array[],
): { readonly start: number; readonly end: number }[] {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const starts = new Set<number>();
  for (const needle of needles) {
    for (let at = text.indexOf(needle); at >= 0;) {
      starts.add(at === 0 ? 0 : text.lastIndexOf(LF, at - 1) + 1);
      const lineFeed = text.indexOf(LF, at);
      at = lineFeed < 0 ? -1 : text.indexOf(needle, lineFeed + 1);
    }
  }
  return [...starts].sort((a, b) => a - b).map((start) => ({ start, end: lineEnd(text, start) }));
}

/** Counts the empty lines at the start of a text. An excerpt has one for each line above it in its notes. */
export function countEmptyLines(text: Uint8Array): number {
  let count = 0;
  while (count < text.length && text[count] === LF) count++;
  return count;
}

/** Where the line that begins at `start` ends, without its line end. */
export function lineEnd(text: Uint8Array, start: number): number {
  const lineFeed = text.indexOf(LF, start);
  const end = lineFeed < 0 ? text.length : lineFeed;
  return end > start && text[end - 1] === CR ? end - 1 : end;
}
