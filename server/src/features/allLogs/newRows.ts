import type { NewRows, NewRowsParams } from '../../protocol/merged.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { withNewLines } from '../../workspace/clocks/withNewLines.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { extentOf, MAX_FLOOD_GAP_MS } from './allLogs.ts';
import { foldFloods } from './floods.ts';
import { mergedRecords } from './mergedRecords.ts';
import { withFilter } from './recordFilter.ts';
import { RowBuilder } from './rows.ts';
import type { MergeSource } from './sources.ts';

/** More new lines in one log wait for the next analysis. */
const MAX_NEW_LINES = 50_000;

/** The logs of an answer of All Logs. */
export interface MergedLogs {
  readonly snapshot: Snapshot;
  readonly sources: readonly MergeSource[];
}

/** Answers `logLens/newRows` with what the logs have gained, without analysing them again. Rejects like `allLogs`. */
export async function newRows(
  { snapshot, sources }: MergedLogs,
  latest: Snapshot,
  { filter: options, sources: known }: NewRowsParams,
  { signal }: TaskControl = {},
): Promise<NewRows> {
  const indexes = new Map(known.map(({ uri }, index) => [uri, index]));
  const updated = [...known];
  const all = await mapConcurrently(sources, 1, async (source): Promise<MergeSource> => {
    const index = indexes.get(source.log.uri);
    if (index === undefined) return source;
    const shown = known[index];
    if (shown?.lines === undefined) return source;
    const grown = await withNewLines(source, snapshot, latest);
    if (grown === source) return source;
    const current = { ...grown, timeIndex: await grown.log.timeIndex({ signal }), fromLine: shown.lines };
    const extent = await extentOf(current);
    if (extent.lines < shown.lines || extent.lines > shown.lines + MAX_NEW_LINES) return source;
    updated[index] = { ...shown, ...extent };
    return current;
  });
  const rows = await withFilter({ ...options, onStaleFilter: () => undefined }, all, snapshot, (filter) => {
    const batches = mergedRecords(
      all.filter(({ fromLine }) => fromLine !== undefined),
      { from: -Infinity, to: Infinity },
      filter,
      { signal, onUnreadable: () => undefined },
    );
    return new RowBuilder(all, filter.grep, options.grep).rowsOf(
      options.hidesRoutine ? foldFloods(batches, filter, MAX_FLOOD_GAP_MS) : batches,
    );
  });
  return {
    sources: updated,
    rows: rows.map((row) => ({ ...row, source: indexes.get(all[row.source]?.log.uri ?? '') ?? 0 })),
  };
}
