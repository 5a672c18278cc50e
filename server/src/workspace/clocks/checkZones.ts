import { t } from '#translate';
import { basename, dirname } from 'node:path';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { isFromOtherProgram, type LogFile } from '../../files/logFile.ts';
import { type Clock, localClock, type ZoneSource } from '../../log/clock.ts';
import type { Span, Stamp } from '../../log/instant.ts';
import { systemZone } from '../../log/zone.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';
import { jvmRunOf } from '../nodes/jvmRuns.ts';
import { isNear } from './fitZone.ts';
import { affordableStamps, continuedArchives, rotationKey, spanOfTimes } from './sampledStamps.ts';
import type { Offsets } from './writtenOffsets.ts';

/** An application logs its first line within this time of the start of its JVM. */
const FIRST_LINE_MS = 30_000;
/** A GC log is indexed only if it begins this close to the application's log. */
const FIRST_GC_MS = 600_000;
const ROTATION_MS = 3_600_000;
/** Logs that were collected together, and were still being written, end this close to each other. */
const SAME_END_MS = 120_000;

/** How a log lines up, in one time zone, with the logs that state their UTC offset. */
interface Fit {
  /** Finds the GC log in its folder whose JVM it begins with. That may index the GC log. */
  findJvm(): Promise<LogFile | undefined>;
  /** It ends with the last of all those logs, or of the GC logs in its folder. */
  readonly endsTogether: boolean;
  readonly overlapsGcLogs: boolean;
  readonly overlapsOthers: boolean;
}

/**
 * Checks the time zones that logs borrowed from their neighbours, and returns the clocks that change. Some
 * programs log in UTC whatever the zone of their JVM or host. Never rejects.
 */
export async function checkBorrowedZones(
  borrowed: ReadonlyMap<LogFile, Clock>,
  offsets: Offsets,
): Promise<Map<string, Clock>> {
  const changed = new Map<string, Clock>();
  if (borrowed.size === 0) return changed;
  const fitOf = fitFinder(offsets);
  // The servers move together, so that a quiet one does not stay behind.
  const groups = Map.groupBy([...borrowed], ([log, { zone }]) =>
    isFromOtherProgram(log) || !zone.assumed ? rotationKey(log) : zone.name,
  );
  const checked = [];
  for (const group of groups.values()) {
    const [[log, clock]] = group as [[LogFile, Clock]];
    // A neighbour in UTC shows little about the host, so this machine's time zone is tried then.
    const mayBeLocal = zoneLabel(clock.zone.name) === 'UTC' && clock.zone.assumed && !isFromOtherProgram(log);
    const name = mayBeLocal ? systemZone() : 'UTC';
    if (zoneLabel(name) === zoneLabel(clock.zone.name)) continue;
    const parts = group.map(([part]) => part);
    const own = await fitOf(parts, clock);
    const other = await fitOf(parts, localClock({ ...clock.zone, name }, clock.offsetMs));
    checked.push({ group, folder: folderOf(log), name, own, other });
  }
  const confirmed = new Set(checked.flatMap(({ own, folder }) => (own.endsTogether ? folder : [])));
  for (const { group, folder, name, own, other } of checked) {
    const evidence = await preferOther(own, other, confirmed.has(folder));
    if (!evidence) continue;
    for (const [{ uri }, { offsetMs }] of group)
      changed.set(uri, { ...localClock({ name, ...evidence }, offsetMs), isFromHost: true });
  }
  return changed;
}

/** Says why the other time zone is the better one, if it is. */
async function preferOther(
  own: Fit,
  other: Fit,
  isFolderConfirmed: boolean,
): Promise<Omit<ZoneSource, 'name'> | undefined> {
  const jvm = await other.findJvm();
  // A quiet log ends at any time, and an idle JVM's GC log ends early.
  const linesUp =
    (other.endsTogether && !isFolderConfirmed) ||
    (other.overlapsOthers && !own.overlapsOthers && !own.overlapsGcLogs);
  if (!(jvm ?? linesUp) || (await own.findJvm())) return undefined;
  const reason = jvm
    ? t('because this log then begins with the JVM of {0}', basename(jvm.path ?? ''))
    : t('assumed, because this log then lines up with those that state their UTC offset');
  return { reason, assumed: !jvm };
}

const folderOf = ({ path, uri }: LogFile): string => dirname(path ?? uri);

function fitFinder(offsets: Offsets): (parts: readonly LogFile[], clock: Clock) => Promise<Fit> {
  const spanOf = (logs: readonly LogFile[]): Span | undefined =>
    spanOfTimes(
      logs
        .flatMap((log) => offsets.get(log) ?? [])
        .flatMap(({ from, to }) => [from, to].filter(Number.isFinite)),
    );
  const all = [...offsets.keys()];
  const gcLogs = all.filter(({ dialect }) => dialect.hasPauses);
  const gcLogsByFolder = Map.groupBy(gcLogs, folderOf);
  const [ofAll, ofGcLogs, ofOthers] = [all, gcLogs, all.filter(({ dialect }) => !dialect.hasPauses)].map(
    spanOf,
  );
  const gcSpans = new Map([...gcLogsByFolder].map(([folder, logs]) => [folder, spanOf(logs)]));
  return async (parts, clock) => {
    const folder = folderOf(parts[0] as LogFile);
    const continued = continuedArchives(parts);
    const stamps: Stamp[] = [];
    for (const part of parts) stamps.push(...(await affordableStamps(part, continued)));
    const span = spanOfTimes(stamps.map((at) => clock.toInstant(at))) ?? { from: NaN, to: NaN };
    return {
      findJvm: () =>
        findJvmStartedWith(parts, clock, gcLogsByFolder.get(folder) ?? []).catch(() => undefined),
      endsTogether: [ofAll, gcSpans.get(folder)].some(
        (other) => other && Math.abs(other.to - span.to) <= SAME_END_MS,
      ),
      overlapsGcLogs: ofGcLogs !== undefined && isNear(span, ofGcLogs),
      overlapsOthers: ofOthers !== undefined && isNear(span, ofOthers),
    };
  };
}

async function findJvmStartedWith(
  parts: readonly LogFile[],
  clock: Clock,
  gcLogs: readonly LogFile[],
): Promise<LogFile | undefined> {
  if (gcLogs.length === 0) return undefined;
  const times: number[] = [];
  for (const part of parts) {
    const first = await firstStampOf(part);
    // A file that begins on the hour was probably rotated.
    if (first !== undefined && first % ROTATION_MS > FIRST_LINE_MS) times.push(clock.toInstant(first));
  }
  if (times.length === 0) return undefined;
  for (const gcLog of gcLogs) {
    const first = await firstStampOf(gcLog);
    if (first === undefined || times.every((at) => Math.abs(at - first) > FIRST_GC_MS)) continue;
    const startedAt = (await jvmRunOf(gcLog))?.firstStartedAt;
    if (startedAt === undefined) continue;
    if (times.some((at) => startedAt <= at && at <= startedAt + FIRST_LINE_MS)) return gcLog;
  }
  return undefined;
}
