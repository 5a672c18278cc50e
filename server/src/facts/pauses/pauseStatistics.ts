import { readOnce } from '../../files/passResults.ts';
import type { PauseStatistics } from '../../protocol/pauseStatistics.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';

/**
 * Lists the lengths of all pauses in the GC logs of one JVM, shortest first. Lines that notes quote are no fair
 * sample, and are left out. Empty if a log cannot be read. Rejects with the signal's reason.
 */
export async function readPauseLengths(
  gcLogs: readonly Pick<DatedLog, 'log'>[],
  control: TaskControl = {},
): Promise<Float64Array> {
  const logs = gcLogs.map(({ log }) => log).filter(({ quoted }) => !quoted);
  try {
    const byLog = await mapConcurrently(logs, 1, (log) => readOnce(log, 'pauseLengths', control));
    return Float64Array.from(byLog.flatMap((lengths) => [...lengths])).sort();
  } catch (error) {
    control.signal?.throwIfAborted();
    // An unreadable log is reported elsewhere.
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return new Float64Array();
  }
}

/** Summarises the result of {@link readPauseLengths}. Undefined if there is no pause. */
export function statisticsOf(lengths: Float64Array): PauseStatistics | undefined {
  const count = lengths.length;
  if (count === 0) return undefined;
  const percentile = (percent: number): number => lengths[Math.ceil((count * percent) / 100) - 1] ?? 0;
  return { count, medianMs: percentile(50), p99Ms: percentile(99), maxMs: percentile(100) };
}
