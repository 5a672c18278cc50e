import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { BatchedFile } from '../../files/batchedFile.ts';
import type { LogFile } from '../../files/logFile.ts';
import { planReading, readOnce } from '../../files/passResults.ts';
import { addCounts, fullTexts, type TextCounts } from '../../passes/scanTable.ts';
import { isReadInFull } from '../../passes/serverFacts.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { rotationSets } from './rotation.ts';

/** Up to this many rotated files each get the samples of a whole log. */
const FEW_FILES = 4;
/** How far the end of a rotated file may reach into the next, in ms. */
const MAX_OVERLAP_MS = 60_000;

/**
 * Divides the samples of each server log, and of each of `otherLogs`, among its rotated files, and batches the small
 * ones. Returns the files of each server log, also of those that have only one.
 */
export function shareSamples(logs: readonly LogFile[], otherLogs: readonly LogFile[] = []): LogFile[][] {
  const serverLogs = logs.filter(({ dialect }) => dialect.catalogue);
  const sets = rotationSets(serverLogs, (log) => log);
  for (const files of [...sets, ...rotationSets(otherLogs, (log) => log)]) {
    if (files.length <= FEW_FILES || isReadInFull(files.reduce((sum, { size }) => sum + size, 0))) continue;
    // A power of two, so that cached results stay valid as files are added.
    const share = 2 ** Math.floor(Math.log2(FEW_FILES / files.length));
    for (const log of files) planReading(log, { share });
    BatchedFile.join(files.flatMap(({ batched }) => batched ?? []));
  }
  const rotated = new Set(sets.flat());
  return [...sets, ...serverLogs.filter((log) => !rotated.has(log)).map((log) => [log])];
}

/** Sorts the files of a log by their first record, the newest first. */
export async function newestFirst(files: readonly LogFile[]): Promise<readonly LogFile[]> {
  if (files.length === 1) return files;
  const dated = await mapConcurrently(files, 1, async (log) => ({
    log,
    first: (await firstStampOf(log).catch(() => undefined)) ?? 0,
  }));
  return dated.sort((a, b) => b.first - a.first).map(({ log }) => log);
}

/** Scans the files of one log under one row limit. It must get them one after another, the newest first. */
export class SharedRowLimit {
  #counts: TextCounts = new Map();
  #scannedFrom = Infinity;

  /** Rejects with the signal's reason or an I/O error. */
  async scan(log: LogFile, control: TaskControl): Promise<void> {
    const { first = NaN, last = NaN } = await readOnce(log, 'serverFacts');
    // Files that cover the same time are different logs, whatever their names.
    const isEarlier = last <= this.#scannedFrom + MAX_OVERLAP_MS;
    const isRotated = isEarlier && this.#scannedFrom < Infinity;
    if (!isEarlier) this.#counts = new Map();
    this.#scannedFrom = first;
    planReading(log, { fullTexts: fullTexts(this.#counts), isRotated });
    this.#counts = addCounts(this.#counts, (await readOnce(log, 'scanLog', control)).counts);
  }
}
