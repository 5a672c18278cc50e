import { LF } from '../../log/ascii.ts';
import type { Dialect } from '../../log/format.ts';
import { type Stamp, stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import type { ByteSource } from '../source/byteSource.ts';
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

/** The initial search distance, which covers most records with their stack trace, and the maximum one. */
const INITIAL_DISTANCE = 4 << 10;
const MAX_DISTANCE = 1 << 20;

/**
 * Finds the last timestamp before the line that starts at a byte. Undefined if there is none within a MiB.
 * A dialect that converts stamps by line needs the number of that `line`. Rejects with an I/O error.
 */
export async function stampBefore(
  source: ByteSource,
  dialect: Dialect,
  offset: number,
  line?: number,
): Promise<Stamp | undefined> {
  for (let distance = INITIAL_DISTANCE; ; distance *= 4) {
    const from = Math.max(0, offset - distance);
    const bytes = new Uint8Array(offset - from);
    const all = bytes.subarray(0, await source.read(bytes, from));
    const first = from === 0 ? 0 : all.indexOf(LF) + 1;
    const finder =
      dialect.restamp && line !== undefined
        ? dialect.headerFinder(Math.max(0, line - all.subarray(first).filter((byte) => byte === LF).length))
        : dialect.headerFinder();
    let last: Stamp | undefined;
    for (let start = first; start < all.length;) {
      const lineFeed = all.indexOf(LF, start);
      const end = lineFeed < 0 ? all.length : lineFeed;
      const at = finder.stampAt(all, start + byteOrderMark(all, start, end), end);
      if (Number.isFinite(at)) last = stamp(at);
      start = end + 1;
    }
    if (last !== undefined || from === 0 || distance >= MAX_DISTANCE) return last;
  }
}
