import type { SearchText } from '../log/catalogue.ts';
import type { ScanTable } from '../passes/scanTable.ts';
import { searchMessages } from '../passes/searchMessages.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { LogFile } from './logFile.ts';
import { searchPart } from './passResults.ts';

/**
 * Searches some blocks of a log for catalogue messages, like the scan of a whole log does. `blocks` must be
 * in file order. Returns one table for each run of adjacent blocks. Rejects with the signal's reason or an
 * I/O error.
 */
export async function searchBlocks(
  log: LogFile,
  blocks: readonly number[],
  texts: readonly SearchText[],
  control: TaskControl = {},
): Promise<ScanTable[]> {
  const { offsets, lines, count } = await log.timeIndex(control);
  const tables: ScanTable[] = [];
  for (const { first, last } of runsOf(blocks)) {
    // The last line of the file may have no line end.
    const endLine = last + 1 < count ? lines[last + 1] : undefined;
    const range = {
      from: offsets[first] ?? 0,
      to: offsets[last + 1] ?? 0,
      line: lines[first] ?? 0,
      endLine,
    };
    const name = [first, last, ...texts.flatMap(({ names }) => names)].join(' ');
    const { table } = await searchPart(log, name, (source) =>
      searchMessages(source, log.dialect, texts, range, control),
    );
    tables.push(table);
  }
  return tables;
}

function runsOf(blocks: readonly number[]): { first: number; last: number }[] {
  const runs: { first: number; last: number }[] = [];
  for (const block of blocks) {
    const run = runs.at(-1);
    if (run?.last === block - 1) run.last = block;
    else runs.push({ first: block, last: block });
  }
  return runs;
}
