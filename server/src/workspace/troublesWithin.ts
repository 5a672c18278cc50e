import type { Interval } from '../log/instant.ts';
import type { Trouble } from '../log/trouble.ts';
import { type FoundHead, searchRecords } from '../passes/searchRecords.ts';
import { forServers } from '../passes/serverFacts.ts';
import { yieldingSource } from '../reading/byteSource.ts';
import { blocksWhere } from '../reading/findBlocks.ts';
import type { Pace } from '../reading/lines.ts';
import type { DatedLog } from './clocks/datedLogs.ts';

/** Reads the signs of trouble in those blocks of a log that some spans reach. Rejects with the signal's reason or the system's error. */
export async function troublesWithin(
  spans: readonly Interval[],
  { log, clock }: DatedLog,
  pace: Pace,
): Promise<Trouble[]> {
  const { troubles: wanted } = log.dialect;
  if (!wanted || spans.length === 0) return [];
  const fences = await log.fences(pace);
  const stamps = spans.map(({ from, to }) => [clock.toStamp(from), clock.toStamp(to)] as const);
  const blocks = blocksWhere(fences, (least, greatest) =>
    stamps.some(([from, to]) => least <= to && greatest >= from),
  );
  const found: Trouble[] = [];
  for (const { first, last } of runsOf(blocks)) {
    const collector = wanted.reader();
    const from = { byte: fences.offsets[first] ?? 0, line: fences.lines[first] ?? 0 };
    const stretch = { ...wanted, from, to: fences.offsets[last + 1] ?? log.size };
    const visit = (head: FoundHead): void => {
      const isCounted = collector.counts(wanted.texts[head.texts[0] ?? 0] ?? '', () => head.stamp());
      const record = isCounted ? undefined : head.record();
      if (record) collector.take(record);
    };
    await log.read((source) =>
      searchRecords(yieldingSource(source), forServers(log.dialect), stretch, visit, pace),
    );
    found.push(...collector.troubles);
  }
  return found;
}

/** Joins blocks that follow each other. */
function runsOf(blocks: readonly number[]): { first: number; last: number }[] {
  const runs: { first: number; last: number }[] = [];
  for (const block of blocks) {
    const run = runs.at(-1);
    if (run?.last === block - 1) run.last = block;
    else runs.push({ first: block, last: block });
  }
  return runs;
}
