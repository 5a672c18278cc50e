import { withoutLargeCaptures } from '../files/captures/largeCaptures.ts';
import type { LogFile } from '../files/logFile.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { distinctFiles } from './copies/distinctLogs.ts';
import { findCopies } from './copies/findCopies.ts';
import { sampleOf } from './copies/samples.ts';
import { withinDecompressionLimit } from './nodes/ensemble.ts';
import { newestFirst, SharedRowLimit, shareSamples } from './rotation/sharedLimits.ts';
import type { Snapshot } from './snapshot.ts';

/** How many logs are read concurrently. One can be extracted while two threads scan others. */
const CONCURRENCY = 3;

/**
 * Runs all passes over the server logs. `onProgress` receives the progress, from 0 to 1. Never rejects, and
 * leaves the rest unread after `signal`.
 */
export async function readServerLogs(
  snapshot: Snapshot,
  onProgress?: (share: number) => void,
  signal?: AbortSignal,
): Promise<void> {
  const { context } = snapshot;
  const logs = distinctFiles(
    withinDecompressionLimit(withoutLargeCaptures(snapshot.logs), context.limits?.maxDecompressedBytes),
    await findCopies(snapshot),
  );
  // Roles are read from the whole of an overlapping log.
  const sets = [
    ...shareSamples(logs.map((log) => log.whole ?? log)),
    ...logs.flatMap((log) => (log.whole && log.dialect.catalogue ? [[log]] : [])),
  ];
  const total = 2 * sets.flat().reduce((sum, { size }) => sum + size, 0);
  let done = 0;
  const run = async ({ size }: LogFile, read: (control: TaskControl) => Promise<unknown>): Promise<void> => {
    let bytesOfLog = 0;
    const progress = (bytes: number): void => {
      const gained = Math.max(0, Math.min(bytes, size) - bytesOfLog);
      [bytesOfLog, done] = [bytesOfLog + gained, done + gained];
      onProgress?.(done / total);
    };
    // The error is reported later, by the code that needs this result.
    if (!signal?.aborted) await read({ progress, signal }).catch(() => undefined);
    progress(size);
  };
  const index = (log: LogFile): Promise<void> => run(log, (control) => log.timeIndex(control));
  const scan = async (files: readonly LogFile[]): Promise<void> => {
    const rowLimit = new SharedRowLimit();
    for (const log of await newestFirst(files)) {
      await run(log, (control) => rowLimit.scan(log, control));
      // A small or extracted log is indexed and sampled while it is still open.
      if (!log.search) await index(log);
      if (log.compressed) await sampleOf(log);
    }
  };
  // The slow scans come first, so that no thread is idle at the end.
  const tasks = [
    ...sets.map((files) => () => scan(files)),
    ...sets.flat().flatMap((log) => (log.search ? () => index(log) : [])),
  ];
  await mapConcurrently(tasks, CONCURRENCY, (task) => task());
  // Ends the idle threads, to free their memory for the analysis.
  context.reader?.dispose();
}
