import type { Dialect } from '../../log/format.ts';
import type { LogRecord } from '../../log/record.ts';
import type { TimeIndex } from '../indexing/timeIndex.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { readBlock, recordsOf } from './block.ts';

/**
 * Reads the record that a 0-based line belongs to. A line before the first header gives the first record.
 * Undefined if the file has no such line, or no record.
 */
export async function recordAt(
  source: ByteSource,
  dialect: Dialect,
  timeIndex: TimeIndex,
  line: number,
): Promise<LogRecord | undefined> {
  if (line < 0 || line >= (timeIndex.lines[timeIndex.count] ?? 0)) return undefined;
  const index = blockOfLine(timeIndex, line);
  let block = await readBlock(source, dialect, timeIndex, index);
  if (block.starts.length === 0 && index + 1 < timeIndex.count) {
    block = await readBlock(source, dialect, timeIndex, index + 1);
  }
  const lineInBlock = line - block.firstLine;
  let header = 0;
  while (header + 1 < block.headerLines.length && (block.headerLines[header + 1] ?? 0) <= lineInBlock)
    header++;
  const records = recordsOf(block, dialect, header, header + 1);
  return records.find((record) => record.endLine >= line) ?? records.at(-1);
}

/** Finds the block that holds a 0-based line, or the last block for a line past the end. */
export function blockOfLine({ lines, count }: TimeIndex, line: number): number {
  let low = 0;
  let high = count - 1;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((lines[middle] ?? 0) <= line) low = middle;
    else high = middle - 1;
  }
  return low;
}
