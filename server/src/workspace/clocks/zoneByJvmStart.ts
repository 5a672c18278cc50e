import { t } from '@vscode/l10n';
import { basename, dirname } from 'node:path';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { isFromOtherProgram, type LogFile } from '../../files/logFile.ts';
import { type Clock, localClock } from '../../log/clock.ts';
import { listsBy } from '../../log/listsBy.ts';
import { jvmRunOf } from '../nodes/jvmRuns.ts';
import { rotationKey } from './sampledStamps.ts';

/** An application logs its first line within this time of the start of its JVM. */
const FIRST_LINE_MS = 30_000;
/** A GC log is indexed only if it begins this close to the application's log. */
const FIRST_GC_MS = 600_000;
const ROTATION_MS = 3_600_000;

/**
 * Checks a time zone that an application's log borrowed from a GC log. Some programs log in UTC whatever the zone
 * of their JVM, so that their log begins with the JVM only in UTC. Never rejects.
 */
export async function withZonesByJvmStart(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<ReadonlyMap<string, Clock>> {
  const borrowers = logs.filter(
    (log) =>
      (isFromOtherProgram(log) || log.isOwn) &&
      !log.quoted &&
      log.dialect.timeBase === 'local' &&
      clocks.get(log.uri)?.zoneSpan,
  );
  if (borrowers.length === 0) return clocks;
  const gcLogs = listsBy(
    logs.filter(({ dialect }) => dialect.hasPauses && dialect.timeBase === 'utc'),
    folderOf,
  );
  const corrected = new Map(clocks);
  for (const parts of listsBy(borrowers, rotationKey).values()) {
    const nearby = gcLogs.get(folderOf(parts[0] as LogFile));
    const source = nearby && (await findProofOfUtc(parts, nearby, clocks).catch(() => undefined));
    if (!source) continue;
    const reason = t('because this log then begins with the JVM of {0}', basename(source.path ?? ''));
    for (const { uri } of parts)
      corrected.set(uri, localClock({ name: 'UTC', reason, assumed: false }, clocks.get(uri)?.offsetMs));
  }
  return corrected;
}

const folderOf = ({ path, uri }: LogFile): string => dirname(path ?? uri);

/** Finds a GC log whose JVM starts with one of the files in UTC, unless one does in the borrowed time zone. */
async function findProofOfUtc(
  parts: readonly LogFile[],
  gcLogs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<LogFile | undefined> {
  const starts = [];
  for (const part of parts) {
    const first = await firstStampOf(part);
    if (first === undefined) continue;
    const borrowed = Number(clocks.get(part.uri)?.toInstant(first));
    // A file that begins on the hour was probably rotated.
    if (Math.abs(borrowed - first) > FIRST_GC_MS && first % ROTATION_MS > FIRST_LINE_MS)
      starts.push({ first, borrowed });
  }
  const source = await findJvmStartedAt(
    starts.map(({ first }) => first),
    gcLogs,
  );
  return source &&
    !(await findJvmStartedAt(
      starts.map(({ borrowed }) => borrowed),
      gcLogs,
    ))
    ? source
    : undefined;
}

async function findJvmStartedAt(
  times: readonly number[],
  gcLogs: readonly LogFile[],
): Promise<LogFile | undefined> {
  for (const gcLog of times.length > 0 ? gcLogs : []) {
    const first = (await firstStampOf(gcLog)) ?? Infinity;
    if (times.every((at) => Math.abs(at - first) > FIRST_GC_MS)) continue;
    const startedAt = (await jvmRunOf(gcLog))?.firstStartedAt ?? Infinity;
    if (times.some((at) => startedAt <= at && at <= startedAt + FIRST_LINE_MS)) return gcLog;
  }
  return undefined;
}
