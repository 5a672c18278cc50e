import { t } from '#translate';
import type { LogHits } from './correlation.ts';

/** Logs that add nothing to an answer, collapsed into one row. */
export interface FoldedLogs {
  readonly parts: readonly LogHits[];
  /** Identifies the row, so that it can be found again in a later answer. */
  readonly key: string;
  /** The row's label: `3 more rotated files of zookeeper.log, none covering this time`. */
  readonly words: string;
}

/**
 * Collapses the parts of a rotated log that do not cover the pivot into one row, at the position of the
 * nearest. A single part is not collapsed. If no part covers the pivot, the nearest keeps its own row.
 */
export function foldRotatedFiles(logs: readonly LogHits[]): (LogHits | FoldedLogs)[] {
  const folded = new Map<string, FoldedLogs>();
  for (const [key, parts] of groupByRotatedLog(logs)) {
    const distant = parts.filter((part) => missesPivot(part) && !part.marked);
    // The pivot's own file is not in `logs`, so a missing part means that it covers the pivot.
    const isPivotCovered = distant.length < parts.length || parts.length < (parts[0]?.set?.of ?? 0);
    const foldable = isPivotCovered ? distant : distant.slice(1);
    if (foldable.length < 2) continue;
    const words = t(
      '{0} more rotated files of {1}, none covering this time',
      foldable.length,
      foldable[0]?.set?.name ?? '',
    );
    const row = { parts: foldable, key, words };
    for (const { uri } of foldable) folded.set(uri, row);
  }
  const shown = new Set<FoldedLogs>();
  return logs.flatMap((log): (LogHits | FoldedLogs)[] => {
    const row = folded.get(log.uri);
    if (!row) return [log];
    if (shown.has(row)) return [];
    shown.add(row);
    return [row];
  });
}

/** Groups the files of each rotated log, keeping their order: the nearest to the pivot first. */
function groupByRotatedLog(logs: readonly LogHits[]): Map<string, LogHits[]> {
  const partsByLog = new Map<string, LogHits[]>();
  for (const log of logs) {
    if (!log.set) continue;
    const parts = partsByLog.get(log.set.newest);
    if (parts) parts.push(log);
    else partsByLog.set(log.set.newest, [log]);
  }
  return partsByLog;
}

const missesPivot = ({ landing }: LogHits): boolean =>
  landing === 'ends-before' || landing === 'starts-after';
