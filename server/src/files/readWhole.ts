import type { TaskControl } from '../reading/yielder.ts';
import type { LogFile } from './logFile.ts';

/**
 * Indexes a log by time and, with `ids`, by id in the same scan. That takes 40% longer, but saves reading the
 * log again. Ids are skipped if the log is already indexed by time. Rejects with an I/O error or the
 * signal's reason.
 */
export async function readWhole(
  log: LogFile,
  control: TaskControl,
  { ids }: { readonly ids: boolean },
): Promise<void> {
  const isUnread = log.timeIndexIfBuilt !== undefined && log.timeIndexIfBuilt() === undefined;
  if (ids && isUnread) await log.search?.indexIds(control);
  await log.timeIndex(control);
}
