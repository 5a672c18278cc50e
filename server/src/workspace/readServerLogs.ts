import type { LogFile } from '../files/logFile.ts';
import { readOnce } from '../files/passResults.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { withinDecompressionLimit } from './nodes/ensemble.ts';
import type { Snapshot } from './snapshot.ts';

/** How many logs are read concurrently. One can be extracted while two threads scan others. */
const CONCURRENCY = 3;

/**
 * Runs all passes over the server logs. The slowest passes come first, so that no thread is idle at the end.
 * `onProgress` receives the progress, from 0 to 1. Never rejects.
 */
export async function readServerLogs(
  { logs, context }: Snapshot,
  onProgress?: (share: number) => void,
): Promise<void> {
  const serverLogs = withinDecompressionLimit(logs, context.limits?.maxDecompressedBytes).filter(
    ({ dialect }) => dialect.catalogue,
  );
  const largeLogReads = serverLogs.filter(({ search }) => search).map(readsOf);
  const tasks = [
    // All reads of a small or extracted log follow each other, while it is still open.
    ...serverLogs.filter(({ search }) => !search).map(readsOf),
    ...[0, 1, 2].flatMap((step) => largeLogReads.map((reads) => reads.slice(step, step + 1))),
  ];
  const total = tasks.flat().reduce((sum, { size }) => sum + size, 0);
  let done = 0;
  const run = async ({ size, read }: ReadTask): Promise<void> => {
    let bytesOfLog = 0;
    const progress = (bytes: number): void => {
      const gained = Math.max(0, Math.min(bytes, size) - bytesOfLog);
      [bytesOfLog, done] = [bytesOfLog + gained, done + gained];
      onProgress?.(done / total);
    };
    // The error is reported later, by the code that needs this result.
    await read({ progress }).catch(() => undefined);
    progress(size);
  };
  await mapConcurrently(tasks, CONCURRENCY, (reads) => mapConcurrently(reads, 1, run));
  // Ends the idle threads, to free their memory for the analysis.
  context.reader?.dispose();
}

interface ReadTask {
  readonly size: number;
  readonly read: (control: TaskControl) => Promise<unknown>;
}

/** Lists the passes over one log, slowest first. `size` is each one's weight in the progress, in bytes. */
const readsOf = (log: LogFile): ReadTask[] => [
  { size: log.size, read: (control) => readOnce(log, 'scanLog', control) },
  { size: 0, read: () => readOnce(log, 'serverFacts') },
  { size: log.size, read: (control) => log.timeIndex(control) },
];
