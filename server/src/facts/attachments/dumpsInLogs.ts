import type { LogFile } from '../../files/logFile.ts';
import { readOnce } from '../../files/passResults.ts';
import { THREAD_DUMP } from '../../log/catalogue.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { bytesOfBlocks } from '../../reading/records/block.ts';
import { blockOfLine } from '../../reading/records/recordAt.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import { decodeText } from '../../reading/text/decodeText.ts';
import { MAX_LINE_BYTES } from '../../reading/text/lines.ts';
import type { RawLine } from './attachments.ts';

export const DUMP_START = THREAD_DUMP;

/** Even an idle server's dump has this many lines, so a block with fewer untimed lines contains no dump. */
const MIN_DUMP_LINES = 60;

/**
 * Reads the parts of a server log with thread dumps, as `kill -3` prints them into a container's output. Each begins with the line before
 * its first dump, which has the time. Rejects with an I/O error.
 */
export async function dumpsInLog(log: LogFile): Promise<RawLine[][]> {
  const timeIndex = await log.timeIndex();
  const parts: RawLine[][] = [];
  for (const block of await blocksWithDumps(log, timeIndex)) {
    const length = Math.min(bytesOfBlocks(timeIndex, block), MAX_LINE_BYTES);
    const bytes = await log.read((source) => bytesAt(source, timeIndex.offsets[block] ?? 0, length));
    if (!bytes.includes(DUMP_START)) continue;
    const lines = decodeText(bytes)
      .split('\n')
      .map((text, index) => ({ uri: log.uri, line: (timeIndex.lines[block] ?? 0) + index, text }))
      .filter(({ text }) => log.isOwn?.(text) !== false)
      .map((line) => ({ ...line, text: log.dialect.unwrap?.(line.text.trimEnd()).text ?? line.text }));
    const start = lines.findIndex(({ text }) => text.includes(DUMP_START));
    // A paste keeps its prefix.
    const margin = lines[start]?.text.indexOf(DUMP_START);
    if (start >= 0)
      parts.push(
        lines
          .slice(Math.max(0, start - 1))
          .map((line) => ({ ...line, text: line.text.slice(margin).trimEnd() })),
      );
  }
  return parts;
}

/**
 * Finds the blocks that may contain a dump. Blocks end only where a record begins, so a dump is in the block
 * of the preceding record, or at the very start of the file.
 */
async function blocksWithDumps(log: LogFile, timeIndex: TimeIndex): Promise<Set<number>> {
  const rows = (await readOnce(log, 'scanLog')).table.get(THREAD_DUMP)?.rows ?? [];
  const { lines, recordCounts } = timeIndex;
  const hasLongText = (lines[1] ?? 0) - (recordCounts[0] ?? 0) >= MIN_DUMP_LINES;
  return new Set([...(hasLongText ? [0] : []), ...rows.map(({ line }) => blockOfLine(timeIndex, line))]);
}
