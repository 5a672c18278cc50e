import { basename, dirname, join } from 'node:path';
import { firstStampOf } from '../files/archives/archivedLog.ts';
import type { LogFile } from '../files/logFile.ts';
import { runOnce } from '../files/runOnce.ts';
import { listsBy } from '../log/listsBy.ts';
import { indexSource } from '../passes/indexLog.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { findHeaderBefore } from '../reading/records/nearbyHeaders.ts';
import { subSource, yieldingSource } from '../reading/source/byteSource.ts';
import { rotationStem } from './nodes/nodeNames.ts';

/** The newest bytes of a log and its rotated files. */
export interface NewestPart {
  /** Newest first. The last one may be only the end of a file, whose line numbers are then not those of the file. */
  readonly logs: readonly LogFile[];
  /** Whether older lines were left out. */
  readonly isCut: boolean;
}

/**
 * Returns the newest `bytes` of each log with its rotated files. Stops at a file that is still compressed.
 * Rejects with an I/O error.
 */
export function newestParts(logs: readonly LogFile[], bytes: number): Promise<NewestPart[]> {
  return mapConcurrently([...listsBy(logs, rotationSet).values()], 1, (set) => newestPart(set, bytes));
}

/**
 * Returns the key shared by a log and its rotated files. If several servers share a file, the URI fragment
 * gives each its own key.
 */
const rotationSet = ({ uri, path = uri }: LogFile): string =>
  `${join(dirname(path), rotationStem(basename(path)))}#${uri.split('#')[1] ?? ''}`;

async function newestPart(set: readonly LogFile[], bytes: number): Promise<NewestPart> {
  const withFirstStamps = await mapConcurrently(set, 1, async (log) => ({
    log,
    first: (await firstStampOf(log)) ?? 0,
  }));
  const logs: LogFile[] = [];
  let remaining = bytes;
  for (const { log } of withFirstStamps.sort((a, b) => b.first - a.first)) {
    if (remaining <= 0 || log.compressed?.isUnpacked() === false) return { logs, isCut: true };
    if (log.size > remaining) return { logs: [...logs, await endOf(log, remaining)], isCut: true };
    logs.push(log);
    remaining -= log.size;
  }
  return { logs, isCut: false };
}

/** Returns the last `bytes` of a log, from the start of a record, as a separate log. */
async function endOf(log: LogFile, bytes: number): Promise<LogFile> {
  const { uri, path, recognition, dialect, fingerprint, isOwn } = log;
  const { from, size } = await log.read(async (source) => {
    const start = await findHeaderBefore(source, dialect, Math.max(0, source.size - bytes));
    return { from: start, size: source.size - start };
  });
  const read: LogFile['read'] = (use) => log.read((source) => use(subSource(source, from, size)));
  return {
    uri,
    path,
    recognition,
    dialect,
    size,
    fingerprint: `${fingerprint}\n${from}`,
    read,
    timeIndex: runOnce((control) => read((source) => indexSource(yieldingSource(source), dialect, control))),
    ...(isOwn && { isOwn }),
  };
}
