import { LF } from '../../log/ascii.ts';
import type { Dialect } from '../../log/format.ts';
import { type Stamp, stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { type ByteSource, bytesAt } from '../source/byteSource.ts';
import { byteOrderMark } from '../text/lines.ts';

/** The maximum number of bytes that are read of a header line, or searched for a nearby one. */
export const MAX_HEADER_BYTES = 16 << 10;

/** Reads the record on a line from its bytes, which come without the line feed. */
export function parseHeaderLine(
  bytes: Uint8Array,
  dialect: Dialect,
  offset: number,
  line: number,
): LogRecord | undefined {
  const text = decoder.decode(bytes).replace(/\r$/, '');
  return dialect.read({ firstLine: line, lines: [text], offsets: [offset] })[0];
}

/**
 * Finds the last header line at or before a byte. Returns the byte itself if none is within 16 KiB. Rejects
 * with an I/O error.
 */
export async function findHeaderBefore(source: ByteSource, dialect: Dialect, near: number): Promise<number> {
  const from = Math.max(0, near - MAX_HEADER_BYTES);
  const bytes = new Uint8Array(near - from);
  const all = bytes.subarray(0, await source.read(bytes, from));
  const finder = dialect.headerFinder();
  let end = all.length;
  for (;;) {
    const lineFeed = all.lastIndexOf(LF, end - 1);
    if (lineFeed < 0) return near;
    const next = all.indexOf(LF, lineFeed + 1);
    if (!Number.isNaN(finder.stampAt(all, lineFeed + 1, next < 0 ? all.length : next)) && next >= 0)
      return from + lineFeed + 1;
    end = lineFeed;
    if (end === 0) return near;
  }
}

/**
 * Finds the next line after a byte. Returns the byte itself if none starts within 16 KiB. Rejects with an
 * I/O error.
 */
export async function lineAfter(source: ByteSource, near: number): Promise<number> {
  const bytes = new Uint8Array(MAX_HEADER_BYTES);
  const lineFeed = bytes.subarray(0, await source.read(bytes, near)).indexOf(LF);
  return lineFeed < 0 ? near : near + lineFeed + 1;
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: false });

/** The first window covers most records with their stack trace. Each further one is larger. */
const FIRST_WINDOW_BYTES = 4 << 10;
/** The largest window, and how many bytes of a log's own lines are searched. */
const MAX_DISTANCE = 1 << 20;
const NEEDLE_BYTES = 4;

/** Some whole lines of a file, and the byte at which they begin. */
interface Window {
  readonly bytes: Buffer;
  readonly offset: number;
}

/**
 * Reads backwards from the line that starts at a byte, through a MiB of a log's lines. In a shared file, the lines
 * of other logs do not count. It stops once it has passed the byte `limit`. Rejects with an I/O error.
 */
export async function* windowsBefore(
  source: ByteSource,
  dialect: Dialect,
  offset: number,
  limit = 0,
): AsyncGenerator<Window> {
  const finder = dialect.headerFinder();
  // The end of a host's name is rarer than its start, and so is quicker to search for.
  const needle = dialect.prefix && Buffer.from(dialect.prefix.needle.subarray(-NEEDLE_BYTES));
  let ownBytes = 0;
  let size = FIRST_WINDOW_BYTES;
  for (let to = offset; to > limit && ownBytes < MAX_DISTANCE; size = Math.min(4 * size, MAX_DISTANCE)) {
    const from = Math.max(0, to - size);
    const read = await bytesAt(source, from, to - from);
    const first = from === 0 ? 0 : read.indexOf(LF) + 1 || read.length;
    const bytes = read.subarray(first);
    if (bytes.length === 0 && (size === MAX_DISTANCE || from === 0)) return;
    to = from + first;
    // Converting stamps needs the number of all lines in between.
    if (needle && !dialect.restamp && !bytes.includes(needle)) continue;
    yield { bytes, offset: to };
    for (const { start, end } of linesIn(bytes))
      if (!finder.isFromOtherLog?.(bytes, start, end)) ownBytes += end + 1 - start;
  }
}

/** Lists the lines of some bytes, without their line feeds. */
export function linesIn(bytes: Uint8Array): { readonly start: number; readonly end: number }[] {
  const lines = [];
  for (let start = 0, end: number; start < bytes.length; start = end + 1) {
    end = bytes.indexOf(LF, start);
    if (end < 0) end = bytes.length;
    lines.push({ start, end });
  }
  return lines;
}

/**
 * Finds the last timestamp before the line that starts at a byte. Undefined if there is none within a MiB of the
 * log's own lines. A dialect that converts stamps by line needs the number of that `line`. Rejects with an I/O error.
 */
export async function stampBefore(
  source: ByteSource,
  dialect: Dialect,
  offset: number,
  line?: number,
  limit = 0,
): Promise<Stamp | undefined> {
  let firstLine = dialect.restamp && line;
  for await (const { bytes } of windowsBefore(source, dialect, offset, limit)) {
    const lines = linesIn(bytes);
    firstLine &&= Math.max(0, firstLine - lines.length);
    const finder = dialect.headerFinder(firstLine);
    const last = lines
      .map(({ start, end }) => finder.stampAt(bytes, start + byteOrderMark(bytes, start, end), end))
      .findLast(Number.isFinite);
    if (last !== undefined) return stamp(last);
  }
  return undefined;
}

/** Finds the last timestamp in the last MiB of a file. In a shared file, only its index shows an earlier one quickly. */
export const stampNearEnd = (source: ByteSource, dialect: Dialect): Promise<Stamp | undefined> =>
  stampBefore(source, dialect, source.size, Number.MAX_SAFE_INTEGER, Math.max(0, source.size - MAX_DISTANCE));
