// Chooses the parts of a large log that a question about some sessions needs.
import type { LogFile } from '../../files/logFile.ts';
import { boundToStamp, type Clock } from '../../log/clock.ts';
import { instant, type Instant, type Interval } from '../../log/instant.ts';
import type { LogPart } from '../../passes/pass.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';

export interface SearchedTimes {
  /** The times in which every line about the sessions matters. */
  readonly spans: readonly Interval[];
  /** Up to this time, it also matters to which servers they connected. */
  readonly connectionsUntil?: Instant | undefined;
}

/** Finds the parts that have records at some times, in file order. Rejects with an I/O error. */
export async function partsToSearch(
  { spans, connectionsUntil }: SearchedTimes,
  log: LogFile,
  clock: Clock,
): Promise<LogPart[]> {
  const timeIndex = await log.timeIndex();
  const blocksIn = (span: Interval): number[] => {
    const from = boundToStamp(clock, span.from);
    const to = boundToStamp(clock, span.to);
    return blocksWhere(timeIndex, (min, max) => min <= to && max >= from);
  };
  const inSpans = new Set(spans.flatMap(blocksIn));
  const parts = runsOf(inSpans, timeIndex);
  if (connectionsUntil === undefined) return parts;
  const earlier = blocksIn({ from: instant(-Infinity), to: connectionsUntil });
  const outsideSpans = new Set(earlier.filter((block) => !inSpans.has(block)));
  for (const part of runsOf(outsideSpans, timeIndex)) parts.push({ ...part, onlyConnections: true });
  return parts.sort((a, b) => a.offset - b.offset);
}

/** Joins consecutive blocks, in file order. */
function runsOf(blocks: ReadonlySet<number>, { offsets, lines }: TimeIndex): LogPart[] {
  const firstBlocks = [...blocks].filter((block) => !blocks.has(block - 1)).sort((a, b) => a - b);
  return firstBlocks.map((first) => {
    let end = first;
    while (blocks.has(end)) end++;
    const offset = offsets[first] ?? 0;
    return { offset, size: (offsets[end] ?? offset) - offset, firstLine: lines[first] ?? 0 };
  });
}
