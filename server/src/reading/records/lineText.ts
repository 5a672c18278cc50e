import { LF } from '../../log/ascii.ts';
import type { TimeIndex } from '../indexing/timeIndex.ts';
import { MAX_FOUND_LINE_BYTES } from '../search/findText.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { lineEnd } from '../text/lines.ts';
import { blockOfLine } from './recordAt.ts';

/** Most lines are shorter than this. */
const TYPICAL_LINE_BYTES = 2048;
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });

/**
 * Reads the line that starts at a byte, without its line end, and at most 64 KiB of it. Rejects with an
 * I/O error.
 */
export async function lineText(source: ByteSource, offset: number): Promise<string> {
  for (let size = TYPICAL_LINE_BYTES; ; size = MAX_FOUND_LINE_BYTES) {
    const bytes = new Uint8Array(size);
    const all = bytes.subarray(0, await source.read(bytes, offset));
    const lineFeed = all.indexOf(LF);
    if (lineFeed < 0 && all.length === size && size < MAX_FOUND_LINE_BYTES) continue;
    return decoder.decode(lineFeed < 0 ? all : all.subarray(0, lineFeed)).replace(/\r$/, '');
  }
}

/**
 * Reads a 0-based line, without its line end; undefined when the file has no such line. Rejects with an
 * I/O error.
 */
export async function readLineByNumber(
  source: ByteSource,
  timeIndex: TimeIndex,
  line: number,
): Promise<string | undefined> {
  if (line < 0 || line >= (timeIndex.lines[timeIndex.count] ?? 0)) return undefined;
  const index = blockOfLine(timeIndex, line);
  const offset = timeIndex.offsets[index] ?? 0;
  const bytes = new Uint8Array((timeIndex.offsets[index + 1] ?? offset) - offset);
  const all = bytes.subarray(0, await source.read(bytes, offset));
  let start = 0;
  for (let at = timeIndex.lines[index] ?? 0; at < line; at++) {
    const lineFeed = all.indexOf(LF, start);
    if (lineFeed < 0) return undefined;
    start = lineFeed + 1;
  }
  return decoder.decode(all.subarray(start, lineEnd(all, start)));
}
