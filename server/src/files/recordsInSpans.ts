import { bisect } from '../log/bisect.ts';
import type { Stamp } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import { blocksWhere } from '../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../reading/indexing/timeIndex.ts';
import { recordsBetween } from '../reading/records/recordsBetween.ts';
import { blockAt } from './blockCache.ts';
import type { LogFile } from './logFile.ts';

/** Time ranges, sorted and without overlaps. */
type TimeRanges = readonly { readonly from: Stamp; readonly to: Stamp }[];

const overlaps = (spans: TimeRanges, min: number, max: number): boolean =>
  (spans[bisect(spans.length, (index) => (spans[index]?.to ?? Infinity) >= min)]?.from ?? Infinity) <= max;

/** The blocks of a log that may have records in some spans. */
export const blocksInSpans = (timeIndex: TimeIndex, spans: TimeRanges): number[] =>
  blocksWhere(timeIndex, (min, max) => overlaps(spans, min, max));

/** Reads the records in some spans, batch by batch. Rejects with an I/O error or the signal's reason. */
export async function* recordsInSpans(
  log: LogFile,
  timeIndex: TimeIndex,
  spans: TimeRanges,
  signal?: AbortSignal,
): AsyncGenerator<LogRecord[]> {
  // The meaning of a socket sample depends on the samples before it.
  if (log.dialect.memory) {
    for (const span of spans)
      for await (const batch of recordsBetween({ ...log, timeIndex }, span, signal))
        yield batch.map(({ record }) => record);
    return;
  }
  for (const index of blocksInSpans(timeIndex, spans)) {
    signal?.throwIfAborted();
    yield (await blockAt(log, index)).records().filter(({ stamp }) => overlaps(spans, stamp, stamp));
  }
}
