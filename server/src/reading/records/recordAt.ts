import type { Dialect } from '../../log/format.ts';
import type { LogRecord } from '../../log/record.ts';
import type { TimeIndex } from '../indexing/timeIndex.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { readBlock, recordsOf } from './block.ts';

/**
 * Reads the record that a 0-based line belongs to. A line before the first head gives the first record.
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
  const within = line - block.firstLine;
  let head = 0;
  while (head + 1 < block.headLines.length && (block.headLines[head + 1] ?? 0) <= within) head++;
  const records = recordsOf(block, dialect, head, head + 1);
  return records.find((record) => record.endLine >= line) ?? records.at(-1);
}

/** Finds the block that holds a 0-based line. */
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
