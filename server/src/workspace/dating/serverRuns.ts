import type { LogFile } from '../../files/logFile.ts';
import type { Clock } from '../../log/clock.ts';
import { stamp as stampOf } from '../../log/instant.ts';
import type { ServerRun } from './matchRuns.ts';
import { type Run, runsOrNone } from './runs.ts';

/** Starts in two logs that are closer than this are the same start. No JVM restarts that fast. */
const SAME_START_MS = 500;

/** Assembles a server's runs from all its logs, in time order and on the host's own clock. */
export async function serverRuns(
  serverLogs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<ServerRun[]> {
  const pieces: (Pick<Run, 'hasStart' | 'first' | 'last'> & { log: LogFile; firstLineTimes: number[] })[] =
    [];
  for (const log of serverLogs) {
    const clock = clocks.get(log.uri);
    if (!clock) continue;
    // Undo the configured offset: it applies to all logs of the host, including the uptime-only log that
    // these runs are matched with.
    const toHostTime = (stamp: number): number => clock.toInstant(stampOf(stamp)) + clock.offsetMs;
    for (const run of await runsOrNone(log)) {
      const firstLineTimes = run.stamps.map(toHostTime).sort((a, b) => a - b);
      pieces.push({
        log,
        hasStart: run.hasStart,
        first: toHostTime(run.first),
        last: toHostTime(run.last),
        firstLineTimes,
      });
    }
  }
  pieces.sort((a, b) => a.first - b.first);
  const runs: ServerRun[] = [];
  let logWithStart: LogFile | undefined;
  for (const { log, hasStart, first, last, firstLineTimes } of pieces) {
    const latest = runs.at(-1);
    // The console output and the log file may both record the same start.
    const isSameStart =
      hasStart && latest && log !== logWithStart && first - latest.startedAt < SAME_START_MS;
    if (hasStart) logWithStart = log;
    if (latest && (!hasStart || isSameStart)) {
      const joined = [...latest.firstLineTimes, ...firstLineTimes].sort((a, b) => a - b);
      runs[runs.length - 1] = { ...latest, last: Math.max(latest.last, last), firstLineTimes: joined };
    } else {
      runs.push({ startedAt: hasStart ? first : NaN, last, firstLineTimes });
    }
  }
  return runs;
}
