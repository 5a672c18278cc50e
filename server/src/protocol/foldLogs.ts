import { t } from '@vscode/l10n';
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
    const distant = parts.filter(missesPivot);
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

/** Whether a log has nothing near the pivot, and nothing else to report. */
export const hasNothingToShow = ({
  hits,
  landing,
  provisional,
  remark,
  clockNote,
  zone,
  nearest,
}: LogHits): boolean =>
  hits.length === 0 &&
  (landing === 'silent' || landing === 'ends-before' || landing === 'starts-after') &&
  !(provisional ?? remark ?? clockNote) &&
  (!zone.assumed || Math.abs(nearest?.deltaMs ?? 0) > MAX_ZONE_ERROR_MS);

/** A wrong time zone cannot shift a log by more than this. */
const MAX_ZONE_ERROR_MS = 24 * 3_600_000;

const SAME_PACKET_MS = 100;

/**
 * Collapses logs whose nearest record equals that of a log listed above, to the millisecond. This is common,
 * because every server stores the same transactions.
 */
export function foldCopies(rows: readonly (LogHits | FoldedLogs)[]): (LogHits | FoldedLogs)[] {
  const groupsByRecord = new Map<string, LogHits[]>();
  const groups = rows.flatMap((row): (LogHits[] | FoldedLogs)[] => {
    if ('parts' in row) return [row];
    const { format, nearest, remark, clockNote, zone, provisional } = row;
    if (!nearest || remark || clockNote || zone.assumed || provisional) return [[row]];
    // Both ends of a connection capture the same packet, a moment apart.
    const key = `${format === 'capture' ? Math.round(nearest.deltaMs / SAME_PACKET_MS) : nearest.instant} ${nearest.text}`;
    const group = groupsByRecord.get(key) ?? [];
    groupsByRecord.set(key, group);
    return group.push(row) === 1 ? [group] : [];
  });
  return groups.flatMap((group): (LogHits | FoldedLogs)[] => {
    if ('parts' in group) return [group];
    const [first, ...parts] = group;
    if (!first || parts.length < (first.format === 'capture' ? 1 : 2)) return group;
    return [
      first,
      {
        parts,
        key: `as ${first.uri}`,
        words:
          parts.length === 1 ? t('same line in 1 more log') : t('same line in {0} more logs', parts.length),
      },
    ];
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
