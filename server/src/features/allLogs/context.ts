import type { MergedRecord } from './mergedRecords.ts';
import type { RecordFilter } from './recordFilter.ts';

/** How many records are kept around each match. */
export interface ContextSize {
  readonly before: number;
  readonly after: number;
}

export interface RecordInContext extends MergedRecord {
  /** True if records were left out since the previous one. */
  readonly followsGap?: boolean;
}

/** Keeps the records that match a search and their neighbours, as `grep -C` does. Counts them in `search`. */
export async function* withContext(
  batches: AsyncIterable<readonly MergedRecord[]>,
  search: RecordFilter,
  { before, after }: ContextSize,
): AsyncGenerator<readonly RecordInContext[]> {
  let waiting: MergedRecord[] = [];
  let afterLeft = 0;
  let hasMatched = false;
  for await (const batch of batches) {
    const matches = await search.matches(batch);
    const kept: RecordInContext[] = [];
    for (const [index, record] of batch.entries())
      if (matches[index]) {
        const followsGap = hasMatched && waiting.length > before;
        for (const [place, item] of [...waiting, record].slice(-before - 1).entries())
          kept.push(place === 0 ? { ...item, followsGap } : item);
        [waiting, afterLeft, hasMatched] = [[], after, true];
      } else (afterLeft-- > 0 ? kept : waiting).push(record);
    // One more than is needed shows that there is a gap.
    waiting = waiting.slice(-before - 1);
    search.counts.kept += kept.length;
    yield kept;
  }
}
