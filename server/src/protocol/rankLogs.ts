import type { Correlation, LogHits } from './correlation.ts';
import { lineOfLog } from './marks.ts';

export const isError = (level: string | undefined): boolean => level === 'ERROR' || level === 'FATAL';

export const isWarningOrError = (level: string | undefined): boolean => level === 'WARN' || isError(level);

export const isDebug = (level: string | undefined): boolean => level === 'DEBUG' || level === 'TRACE';

/** Whether a log has packets or samples of sockets. */
export const isPacketLog = ({ format }: LogHits): boolean => format === 'capture' || format === 'tcpmon';

/**
 * The minimum length of a notable GC pause. A shorter one matters only if it covers the pivot or a reported
 * duration.
 */
export const LONG_PAUSE_MS = 1_000;

/**
 * Orders the logs of a correlation for display: the other end, pauses that cover the pivot, errors, other lines,
 * packets, routine GCs, routine or debug lines, and logs with nothing in the window. Each group keeps the order of the
 * answer, which is nearest first.
 */
export function rankLogs({ pivot, logs, gc = [], overlappingPauses = [] }: Correlation): LogHits[] {
  const overlappingUris = new Set(overlappingPauses.map(({ uri }) => uri));
  const longPauseUris = new Set(
    gc.flatMap(({ pauses }) =>
      pauses.filter(({ from, to }) => to - from >= LONG_PAUSE_MS).map(({ uri }) => uri),
    ),
  );
  const rankOf = (log: LogHits): number => {
    const { uri, format, marked, hits, remark, routine } = log;
    const level = lineOfLog(log)?.level;
    if (marked?.isOtherEnd) return -2;
    // The pivot is a line quoted in notes, and this is the log that it came from.
    if (uri === pivot.uri) return -1;
    if (overlappingUris.has(uri) || (remark !== undefined && longPauseUris.has(uri))) return 0;
    if (hits.length === 0) return 6;
    if (format === 'gc') return longPauseUris.has(uri) || remark !== undefined ? 2 : 4;
    if (routine && !routine.nearestOther) return 5;
    if (isPacketLog(log)) return 3;
    if (isError(level)) return 1;
    return isDebug(level) ? 5 : 2;
  };
  return logs.toSorted((a, b) => rankOf(a) - rankOf(b));
}
