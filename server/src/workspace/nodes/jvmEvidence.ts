import type { LogFile } from '../../files/logFile.ts';
import type { GroupingResult } from '../../grouping/groupByServer.ts';
import {
  type CollectedFile,
  type Group,
  idOf,
  type JvmEvidence,
  type Reason,
} from '../../grouping/groups.ts';
import { otherProgramsIn } from '../../grouping/hostWords.ts';
import { localClock, utcClock } from '../../log/clock.ts';
import { instant, type Span } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { seasonalChanges } from '../../log/offsetChanges.ts';
import { takeWithin } from '../../log/runningTotals.ts';
import { offsetMinutes } from '../../log/zone.ts';
import { DAY_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { writtenZoneOf } from '../clocks/writtenOffsets.ts';
import { clocksOf } from '../clocks/zones.ts';
import { hasStartIn } from '../dating/dating.ts';
import { settingFor, type Settings } from '../settings.ts';
import {
  type ComparedLog,
  fitOf,
  isOtherProcess,
  type JvmFit,
  loggedDuring,
  timesOf,
  USUAL_STARTUP_MS,
} from './jvmFit.ts';
import { type JvmRun, jvmRunOf, longPausesOf } from './jvmRuns.ts';
import type { LogFacts } from './logFacts.ts';

interface Sources {
  readonly logs: readonly LogFile[];
  readonly factsByLog: ReadonlyMap<string, LogFacts>;
  readonly settings: Settings;
}

/** A JVM whose server is unknown, with the servers that it may belong to. */
interface LooseJvm {
  readonly logs: readonly LogFile[];
  readonly run: JvmRun;
  readonly fits: Map<Group, JvmFit>;
}

/** With more GC logs or servers than this, only names and folders count. */
const MAX_GC_LOGS = 200;
const MAX_SERVERS = 16;
/** How much is read to check GC logs that lie in their servers' folders, and other GC logs. */
const MAX_TIDY_BYTES = 4 << 20;
const MAX_LOOSE_BYTES = 256 << 20;
/** The files of one JVM agree on its start to within this, in ms. */
const SAME_JVM_MS = 3;

/**
 * Compares GC logs with the server logs, and returns the evidence by URI. It checks the owners that names,
 * folders and the user give, and looks for the owner of each other GC log. Unreadable logs give no evidence.
 */
export async function findJvmEvidence(
  files: readonly CollectedFile[],
  { groups, owners }: GroupingResult,
  sources: Sources,
): Promise<Map<string, JvmEvidence>> {
  const evidence = new Map<string, JvmEvidence>();
  const byUri = new Map(sources.logs.map((log) => [log.uri, log]));
  const gcLogs = files.flatMap(({ uri, fileName }) => {
    const log = byUri.get(uri);
    const isOpen = owners.get(uri)?.reason.by !== 'same-file' && !log?.quoted;
    return log?.dialect.hasPauses && isOpen && otherProgramsIn(fileName).length === 0 ? log : [];
  });
  const servers = new Map(
    groups.map((group) => [group, group.logs.filter(({ kind }) => kind === 'server-log')]),
  );
  for (const [group, logs] of servers) if (logs.length === 0) servers.delete(group);
  if (gcLogs.length > MAX_GC_LOGS || servers.size > MAX_SERVERS || servers.size === 0) return evidence;

  /** A large log takes part once it has been read, when the servers are identified again. */
  const compared = async (group: Group, gcLog: LogFile): Promise<ComparedLog[]> => {
    const writtenZone = await writtenZoneOf(gcLog);
    return (servers.get(group) ?? []).flatMap(({ uri, path, name }) => {
      const log = byUri.get(uri);
      const facts = sources.factsByLog.get(uri);
      if (!log || !facts || facts.unread || log.quoted) return [];
      if (log.dialect.timeBase === gcLog.dialect.timeBase || log.folds?.isResolved)
        return { log, facts, clock: utcClock({ name: 'UTC', reason: '', assumed: false }), changes: [] };
      const zone = settingFor(sources.settings.zones, path ?? uri, name)?.value ?? writtenZone;
      if (log.dialect.timeBase !== 'local' || !zone) return [];
      const span = { from: (facts.first ?? 0) - DAY_MS, to: (facts.last ?? 0) + DAY_MS };
      const changes = seasonalChanges(span, offsetMinutes(zone, instant(span.from))).map(({ at }) => at);
      return { log, facts, clock: localClock({ name: zone, reason: '', assumed: false }), changes };
    });
  };
  const ownerOf = ({ uri }: LogFile): Group | undefined => owners.get(uri)?.group;
  const isAssigned = ({ uri }: LogFile): boolean => owners.get(uri)?.reason.by === 'user';
  const isTidy = (log: LogFile): boolean => servers.size > 1 && (ownerOf(log)?.names.length ?? 0) > 0;
  const dated = gcLogs.filter(({ dialect, dating }) => dialect.timeBase === 'utc' && !dating);
  const loose: LogFile[] = [];
  for (const log of [
    ...smallest(dated.filter(isTidy), MAX_TIDY_BYTES),
    ...smallest(
      dated.filter((other) => !isTidy(other)),
      MAX_LOOSE_BYTES,
    ),
  ]) {
    const owner = ownerOf(log);
    const pauses = await longPausesOf(log).catch(() => []);
    const run = isTidy(log) && !isAssigned(log) ? undefined : await jvmRunOf(log).catch(() => undefined);
    const objectionOf = async (group: Group): Promise<Reason[]> => {
      const value = servers.get(group)?.[0]?.uri;
      const serverLogs = run || pauses.length > 0 ? await compared(group, log) : [];
      if (await loggedDuring(pauses, serverLogs)) return [{ by: 'contradiction', value }];
      return run && (await isOtherProcess(run, serverLogs)) ? [{ by: 'other-process', value }] : [];
    };
    const objectionsOf = async (some: readonly Group[]): Promise<Reason[]> =>
      (await mapConcurrently(some, 1, (group) => objectionOf(group).catch(() => []))).flat();
    if (owner && (await objectionsOf([owner])).length === 0) continue;
    evidence.set(log.uri, { ruledOut: await objectionsOf([...servers.keys()]) });
    if (!isAssigned(log)) loose.push(log);
  }

  const setMatch = ({ uri }: LogFile, group: Group, fit: JvmFit): void => {
    const first = servers.get(group)?.[0];
    if (typeof fit === 'object')
      evidence.set(uri, {
        ruledOut: evidence.get(uri)?.ruledOut.filter(({ value }) => value !== first?.uri) ?? [],
        match: { ...fit, path: first?.path },
      });
  };
  const hasAllServers =
    servers.size > 2 && groups.every((group) => servers.has(group) || idOf(group) === undefined);
  const jvms = await jvmsOf(loose);
  for (const {
    logs: [log],
    run,
    fits,
  } of jvms) {
    if (!log) continue;
    const logsOfServers = await mapConcurrently(
      [...servers.keys()],
      1,
      async (group) => [group, await compared(group, log)] as const,
    );
    const isStartOfJvm = (at: number): boolean =>
      run.startedAt !== undefined && Math.abs(at - run.startedAt) < USUAL_STARTUP_MS;
    const startedThen = logsOfServers.filter(([, serverLogs]) =>
      timesOf('start', serverLogs).some(isStartOfJvm),
    );
    // If servers started together, so did those whose logs are missing.
    const isStartShared = !hasAllServers && startedThen.length > 1;
    for (const [group, serverLogs] of logsOfServers) {
      const fit = await fitOf(run, serverLogs).catch((): JvmFit => 'possible');
      const isOnlyStart = typeof fit === 'object' && fit.by === 'start' && !fit.wasSilent;
      if (fit !== 'no') fits.set(group, isStartShared && isOnlyStart ? 'possible' : fit);
    }
  }
  for (const [jvm, group] of settle(jvms, hasAllServers))
    for (const log of jvm.logs) setMatch(log, group, jvm.fits.get(group) ?? 'no');

  for (const log of gcLogs.filter((other) => other.dialect.timeBase === 'uptime' && !ownerOf(other))) {
    const clocks = await clocksOf(sources.logs, sources.settings);
    const fitting = await mapConcurrently([...servers], 1, async ([group, logs]) =>
      (await hasStartIn(
        log,
        logs.flatMap(({ uri }) => byUri.get(uri) ?? []),
        clocks,
      ))
        ? [group]
        : [],
    );
    const group = only(fitting.flat());
    if (group) setMatch(log, group, { by: 'start' });
  }
  return evidence;
}

/** Returns the smallest logs, up to a total size. */
function smallest(logs: readonly LogFile[], maxBytes: number): LogFile[] {
  const bySize = logs.toSorted((a, b) => a.size - b.size);
  return takeWithin(bySize, maxBytes, ({ size }) => size);
}

const overlaps = (a: Span, b: Span): boolean => a.from < b.to && b.from < a.to;

/** Two JVMs may start together, so logs that overlap must also share a pause. */
function isSameJvm(a: JvmRun, b: JvmRun): boolean {
  if (a.startedAt === undefined || b.startedAt === undefined) return false;
  const startedTogether = Math.abs(a.startedAt - b.startedAt) <= SAME_JVM_MS;
  if (!startedTogether) return false;
  if (!overlaps(a, b)) return true;
  return a.pauses.some(({ from, to }) => b.pauses.some((pause) => pause.from === from && pause.to === to));
}

/** Reads the JVM of each GC log. The rotated files of one JVM, and copies of a file, give one. */
async function jvmsOf(logs: readonly LogFile[]): Promise<LooseJvm[]> {
  const jvms: LooseJvm[] = [];
  for (const log of logs) {
    const ends = await jvmRunOf(log).catch(() => undefined);
    if (!ends) continue;
    const run = { ...ends, pauses: [...(await longPausesOf(log).catch(() => [])), ...ends.pauses] };
    const at = jvms.findIndex((other) => isSameJvm(other.run, run));
    const [same] = at < 0 ? [] : jvms.splice(at, 1);
    jvms.push({
      logs: [...(same?.logs ?? []), log],
      run: same ? joinRuns(same.run, run) : run,
      fits: new Map(),
    });
  }
  return jvms;
}

const joinRuns = (a: JvmRun, b: JvmRun): JvmRun => ({
  ...(a.to > b.to ? a : b),
  from: Math.min(a.from, b.from),
  pauses: [...a.pauses, ...b.pauses],
});

/**
 * Gives each JVM the only server that it fits. A server runs in one JVM at a time, so each result may decide
 * others. Silence alone counts only if no server's log is missing.
 */
function settle(jvms: readonly LooseJvm[], hasAllServers: boolean): Map<LooseJvm, Group> {
  const settled = new Map<LooseJvm, Group>();
  const signOf = (fit: JvmFit | undefined): string | undefined =>
    typeof fit === 'object' ? fit.by : undefined;
  const claimOf = ({ fits }: LooseJvm): { readonly group: Group; readonly weight: number } | undefined => {
    const paused = only([...fits.keys()].filter((group) => signOf(fits.get(group)) === 'pause'));
    if (paused) return { group: paused, weight: 2 };
    const group = only([...fits.keys()]);
    const sign = group && signOf(fits.get(group));
    return group && (sign === 'start' || (sign && hasAllServers)) ? { group, weight: 1 } : undefined;
  };
  const lifeOf = ({ run }: LooseJvm): Span => ({ from: run.startedAt ?? run.from, to: run.to });
  for (let count = -1; count < settled.size;) {
    count = settled.size;
    for (const jvm of jvms) {
      const claim = settled.has(jvm) ? undefined : claimOf(jvm);
      if (!claim) continue;
      const rivals = jvms.filter((other) => other !== jvm && overlaps(lifeOf(other), lifeOf(jvm)));
      if (rivals.map(claimOf).some((other) => other?.group === claim.group && other.weight >= claim.weight))
        continue;
      settled.set(jvm, claim.group);
      for (const { fits } of rivals) fits.delete(claim.group);
    }
  }
  return settled;
}
