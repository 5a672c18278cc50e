import type { LogFile } from '../../files/logFile.ts';
import { bisect } from '../../log/bisect.ts';
import { recordAt } from '../../reading/records/recordAt.ts';
import { eachLine } from '../../reading/text/lines.ts';
import { linesOf } from './compareLogs.ts';
import { Block } from './logLines.ts';
import { sampleOf } from './samples.ts';

/** Finds the record that a 0-based line of a copy repeats. Rejects with an I/O error. */
export async function findOriginalLine(
  copy: LogFile,
  line: number,
  sources: readonly LogFile[],
): Promise<{ readonly log: LogFile; readonly line: number } | undefined> {
  const timeIndex = await copy.timeIndex();
  const wanted = await copy.read(async (source) => {
    const from = (await recordAt(source, copy.dialect, timeIndex, line))?.byteOffset;
    return from === undefined ? undefined : (await Block.read(copy, source, { from, to: from + 1 })).keyAt(0);
  });
  if (!wanted || wanted.isBare) return undefined;
  for (const log of sources) {
    const sample = await sampleOf(log);
    const found = sample && (await linesOf(sample).find(wanted.at, wanted.key, 'key'));
    const to = found?.block.offsets[found.index];
    if (to === undefined) continue;
    const { count, offsets, lines } = await log.timeIndex();
    const block = bisect(count, (at) => (offsets[at] ?? 0) > to) - 1;
    let original = lines[block] ?? 0;
    await log.read((source) => eachLine(source, () => original++, { from: offsets[block] ?? 0, to }));
    return { log, line: original };
  }
  return undefined;
}
