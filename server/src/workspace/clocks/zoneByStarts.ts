// A container seldom has the reader's time zone. Its description says when it started, in true time.
import { dirname } from 'node:path';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import type { Attachment } from '../../files/attachment.ts';
import { foldersFrom } from '../../files/genericFolder.ts';
import type { LogFile, Unusable } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import { only } from '../../log/lists.ts';
import { BANNER_MS, CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import { offsetMinutes, systemZone } from '../../log/zone.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import { HOST_OFFSETS } from './fitZone.ts';

const MAX_LOGS = 20;
const MAX_DESCRIPTIONS = 20;
const DESCRIPTION_BYTES = 256 << 10;
/** A start script prints less than this before the server's first line. */
const LEAD_IN_BYTES = 4 << 10;
/** The start of a container in `kubectl describe`, in its JSON or YAML, and in `docker inspect`. */
const STARTED = /\b(?:Started: {1,20}(\w{3}, [\w :]{20} [+-]\d{4})|[Ss]tartedAt"?: "?([\dT:.-]{19,29}Z))/g;

/** Sets `descriptions` on logs. They are not copied, because what was read from a log is cached by its identity. */
export function markDescribed(logs: readonly LogFile[], files: readonly Unusable[]): void {
  const descriptions = files.flatMap(({ attachment }) =>
    attachment?.kind === 'kubernetes' || attachment?.kind === 'docker' ? attachment : [],
  );
  if (descriptions.length === 0) return;
  const byFolder = Map.groupBy(descriptions, ({ path }) => path && dirname(path));
  for (const log of logs) {
    const folders = log.path === undefined ? [] : foldersFrom(dirname(log.path)).slice(0, 2);
    log.descriptions = folders.flatMap((folder) => byFolder.get(folder) ?? []);
  }
}

/**
 * Finds the UTC offset with which server logs begin with their containers, in minutes. Undefined unless exactly one
 * fits, and this machine's does not. Never rejects.
 */
export async function offsetByStarts(logs: readonly LogFile[]): Promise<number | undefined> {
  const described = logs.filter(({ descriptions, dialect }) => descriptions?.length && dialect.catalogue);
  const fits = await mapConcurrently(described.slice(0, MAX_LOGS), 1, (log) =>
    fittingOffsets(log).catch(() => []),
  );
  if (fits.flat().some(({ isPresent }) => isPresent)) return undefined;
  return only([...new Set(fits.flat().map(({ minutes }) => minutes))]);
}

/** Lists the UTC offsets with which a log that begins with a process begins just after a container started. */
async function fittingOffsets(log: LogFile): Promise<{ minutes: number; isPresent: boolean }[]> {
  const first = await firstStampOf(log);
  if (first === undefined || log.isOwn || log.compressed || !(await beginsWithProcess(log))) return [];
  const starts = await mapConcurrently(log.descriptions?.slice(0, MAX_DESCRIPTIONS) ?? [], 1, startsIn);
  return starts.flat().flatMap((start) =>
    HOST_OFFSETS.flatMap((minutes) => {
      const delayMs = first - minutes * MINUTE_MS - start;
      const fits = -CLOCK_TOLERANCE_MS <= delayMs && delayMs <= BANNER_MS;
      return fits ? { minutes, isPresent: minutes === offsetMinutes(systemZone(), start) } : [];
    }),
  );
}

const beginsWithProcess = cached(async (log: LogFile): Promise<boolean> => {
  const bytes = await log.read((source) => bytesAt(source, 0, LEAD_IN_BYTES));
  return bytes.includes('Reading configuration from: ');
});

const startsIn = cached(async ({ read }: Attachment): Promise<number[]> => {
  const bytes = await read((source) => bytesAt(source, 0, DESCRIPTION_BYTES));
  return Array.from(bytes.toString().matchAll(STARTED), ([, inText, inField]) =>
    Date.parse(inText ?? inField ?? ''),
  );
});
