import type { LogFile } from '../../files/logFile.ts';
import { localClock } from '../../log/clock.ts';
import type { AnchorInRun, Run } from './runs.ts';

/** The bounds of a JVM's start time, derived from its own GC log or that log's rotated files. */
export interface OwnStartBounds {
  readonly earliest: number;
  readonly latest: number;
  /**
   * The source: lines with both date and uptime, rotation headings, a log collector's timestamps, or other
   * dated lines in the file.
   */
  readonly source: 'dates' | 'headings' | 'collector' | 'neighbours';
}

/** One run of a process, and its log. `zone` is the time zone for dates in that log that have none. */
export interface RunInLog {
  readonly log: LogFile;
  readonly run: Run;
  readonly zone: string;
}

/**
 * The largest allowed spread among the start times that the lines of one run imply. A larger one is a
 * contradiction, not a clock adjustment.
 */
const MAX_SPREAD_MS = 2_000;
/** The longest time between closing one file and opening the next during a rotation. */
const ROTATION_MS = 2_000;

/**
 * Derives a JVM's start time from its anchors: the dates that appear in a log that otherwise has only
 * uptimes. `others` are the runs in the other files of its rotation set. Undefined if the dates are too few
 * or contradict each other.
 */
export function startFromOwnFiles(logRun: RunInLog, others: readonly RunInLog[]): OwnStartBounds | undefined {
  const { run } = logRun;
  const impliedStarts = (anchors: readonly AnchorInRun[]): number[] =>
    anchors.flatMap((anchor) =>
      anchor.stamp === undefined ? [] : [instantOf(anchor, logRun) - anchor.stamp],
    );
  const collectorStarts = impliedStarts(run.anchors.filter(({ isLate }) => isLate));
  if (collectorStarts.length > 0) {
    // The line that was collected with the least delay is the most exact.
    const start = collectorStarts.reduce((a, b) => Math.min(a, b));
    return { earliest: start - 1, latest: start + 1, source: 'collector' };
  }
  const exactStarts = impliedStarts(run.anchors);
  if (exactStarts.length > 0) {
    const earliest = exactStarts.reduce((a, b) => Math.min(a, b)) - 1;
    const latest = exactStarts.reduce((a, b) => Math.max(a, b)) + 1;
    return latest - earliest > MAX_SPREAD_MS ? undefined : { earliest, latest, source: 'dates' };
  }
  let earliest = -Infinity;
  let latest = Infinity;
  for (const anchor of run.anchors) {
    const anchorTime = instantOf(anchor, logRun);
    earliest = Math.max(earliest, anchorTime - anchor.until);
    latest = Math.min(latest, anchorTime + anchor.resolution - anchor.after);
    if (anchor.position !== 'before') continue;
    for (const other of others) {
      const closing = other.run.anchors.find(
        (candidate) =>
          candidate.position === 'after' && Math.abs(instantOf(candidate, other) - anchorTime) <= ROTATION_MS,
      );
      // The file that was closed when this one was opened is an earlier part of the same run.
      if (closing && other.run.last <= run.first)
        latest = Math.min(latest, instantOf(closing, other) + closing.resolution - other.run.last);
    }
  }
  if (!(earliest <= latest) || !Number.isFinite(latest - earliest)) return undefined;
  const isBetween = run.anchors.some(({ position }) => position === 'between');
  return { earliest, latest, source: isBetween ? 'neighbours' : 'headings' };
}

function instantOf({ wall, timeBase }: AnchorInRun, { zone }: RunInLog): number {
  if (timeBase === 'utc') return wall;
  return localClock({ name: zone, reason: '', assumed: false }).toInstant(wall);
}
