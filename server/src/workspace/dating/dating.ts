import { t } from '#translate';
import { basename, dirname } from 'node:path';
import { whyTooLargeToExtract } from '../../files/archives/archivedLog.ts';
import type { LogFile } from '../../files/logFile.ts';
import { areSame } from '../../log/cached.ts';
import type { Clock, ZoneSource } from '../../log/clock.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { buildTimeIndex } from '../../reading/indexing/timeIndex.ts';
import { withAssumedYears } from '../clocks/years.ts';
import { clocksOf, type ServerOfLog } from '../clocks/zones.ts';
import { nodeNames, rotationStem } from '../nodes/nodeNames.ts';
import type { Settings } from '../settings.ts';
import { datedDialect, type RunStart } from './datedDialect.ts';
import { type JoinedRun, joinRuns } from './joinRuns.ts';
import { ENOUGH_HITS, type Match, matchRuns } from './matchRuns.ts';
import { startFromOwnFiles, type RunInLog } from './ownStart.ts';
import { couldNotBeRead, type Run, runsOrNone } from './runs.ts';
import { serverRuns } from './serverRuns.ts';
import { ROUNDING_MS } from './startFits.ts';

/** A less exact start time is useless, because the window of a correlation is not much wider. */
const MAX_PLUS_MINUS_MS = 10_000;

/** The maximum size of the server logs that are searched for starts, since every line is examined. */
const MAX_SERVER_BYTES = 256e6;

/**
 * Dates the logs that have only JVM uptimes or no years, and returns all logs in their original order.
 *
 * The JVM's start time comes from the log's own lines, its rotation set, or the starts in the server's
 * ZooKeeper log. A log that cannot be dated records the reason. Unreadable logs provide no evidence. Until
 * the `owners` are known, folders identify the servers. Rejects with the signal's reason.
 */
export async function dateLogs(
  given: readonly LogFile[],
  settings: Settings,
  signal?: AbortSignal,
  owners?: ServerOfLog,
  otherLogs: readonly LogFile[] = [],
): Promise<LogFile[]> {
  const logs = await withAssumedYears(given, otherLogs);
  const undated = logs.filter((log) => log.dialect.timeBase === 'uptime');
  if (undated.length === 0) return [...logs];
  const names = nodeNames(logs);
  const nodeOf: NodeOf = ({ uri, path }) => owners?.get(uri) ?? names.get(path ?? '');
  // A log that is too large to decompress for dating becomes usable once something else has decompressed it.
  const state = [
    [...logs, ...otherLogs],
    settings,
    logs.map(nodeOf),
    logs.map(({ compressed }) => compressed?.isUnpacked()),
  ];
  const cachedResult = recentResults.find((entry) => areSame(entry.state, state));
  if (cachedResult) return [...cachedResult.result];
  const clocks = await clocksOf(logs, settings, undefined, otherLogs);
  const result = await dateAll(logs, undated, nodeOf, clocks, signal);
  if (logs.some(couldNotBeRead)) return result;
  recentResults.unshift({ state, result });
  recentResults.length = Math.min(recentResults.length, MAX_KEPT);
  return [...result];
}

/** Caches the most recent results, with all the inputs that they depend on. */
const recentResults: { readonly state: readonly unknown[]; readonly result: readonly LogFile[] }[] = [];
const MAX_KEPT = 4;

type NodeOf = (log: LogFile) => string | undefined;

async function dateAll(
  logs: readonly LogFile[],
  undated: readonly LogFile[],
  nodeOf: NodeOf,
  clocks: ReadonlyMap<string, Clock>,
  signal: AbortSignal | undefined,
): Promise<LogFile[]> {
  const datedByUri = new Map<string, LogFile>();
  // Only a log with dates, in a format that recognises process starts and exits (`stepAt`), can date another.
  const serverLogs = Map.groupBy(
    logs.filter((log) => log.dialect.stepAt && isDated(log)),
    nodeOf,
  );
  // A server may have been collected twice. The copies of a run must not compete for its start.
  const names = nodeNames(logs);
  const folderOf = ({ path, uri }: LogFile): string => (path ? (names.get(path) ?? dirname(path)) : uri);
  for (const group of Map.groupBy(undated, (log) => `${nodeOf(log)}\n${folderOf(log)}`).values()) {
    const [first] = group;
    if (!first) continue;
    const node = nodeOf(first);
    const ofServer = node === undefined ? [] : (serverLogs.get(node) ?? []);
    const nearby = ofServer.filter((log) => folderOf(log) === folderOf(first));
    const servers = nearby.length > 0 ? nearby : ofServer;
    for (const log of await dateGroup(group, servers, clocks)) datedByUri.set(log.uri, log);
    signal?.throwIfAborted();
  }
  return logs.map((log) => datedByUri.get(log.uri) ?? log);
}

const isDated = ({ dialect }: LogFile): boolean => dialect.timeBase === 'local' || dialect.timeBase === 'utc';

/** Whether the pauses of a log with only uptimes fit a start in some server logs too well for chance. */
export async function hasStartIn(
  log: LogFile,
  servers: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<boolean> {
  if (servers.reduce((sum, { size }) => sum + size, 0) > MAX_SERVER_BYTES) return false;
  const matches = await matchRuns(await runsOrNone(log), await serverRuns(servers, clocks), () => false);
  return matches.some((match) => 'bounds' in match && match.bounds.hits >= ENOUGH_HITS);
}

/** When a JVM run started and how that is known, or why it is unknown. */
type DatedStart =
  | {
      readonly startedAt: number;
      readonly zoneSource: ZoneSource;
      /** The source of the start time, such as `from other timestamped lines in the same file`. */
      readonly how: string;
    }
  | { readonly refusal: string };

async function dateGroup(
  group: readonly LogFile[],
  servers: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<LogFile[]> {
  const logRuns: RunInLog[] = [];
  for (const log of group) {
    const zone = clocks.get(log.uri)?.zone.name ?? 'UTC';
    for (const run of await runsOrNone(log)) logRuns.push({ log, run, zone });
  }
  const starts = new Map<Run, DatedStart>();
  for (const logRun of logRuns) {
    const start = startFromOwnLog(logRun, logRuns, clocks);
    if (start) starts.set(logRun.run, start);
  }
  const joinedRuns = joinRuns(logRuns.filter(({ run }) => !starts.has(run)));
  const serverStarts = await startsByServer(joinedRuns, servers, clocks);
  for (const [index, start] of serverStarts.entries()) {
    for (const piece of joinedRuns[index]?.pieces ?? []) starts.set(piece, start);
  }
  return group.map((log) =>
    withStarts(
      log,
      logRuns.filter((logRun) => logRun.log === log).map(({ run }) => [run, starts.get(run)] as const),
    ),
  );
}

function startFromOwnLog(
  logRun: RunInLog,
  all: readonly RunInLog[],
  clocks: ReadonlyMap<string, Clock>,
): DatedStart | undefined {
  const stem = (path = ''): string => rotationStem(path);
  const others = all.filter(({ log }) => log !== logRun.log && stem(log.path) === stem(logRun.log.path));
  const bounds = startFromOwnFiles(logRun, others);
  const zone = clocks.get(logRun.log.uri)?.zone;
  if (!bounds || !zone || bounds.latest - bounds.earliest > 2 * MAX_PLUS_MINUS_MS) return undefined;
  const how = {
    dates: t('from lines that have both a date and an uptime'),
    collector: t('from the timestamps that a log collector added'),
    neighbours: t('from other timestamped lines in the same file'),
    headings: t('from the log rotation messages (time zone {0} {1})', zone.name, zone.reason),
  }[bounds.source];
  const assumed = bounds.source === 'headings';
  return startWithin(bounds, zone.name, how, assumed);
}

const datedText = (how: string, plusMinusMs: number): string =>
  t('dated {0}, ± {1}', how, formatSpan(plusMinusMs));

function startWithin(
  { earliest, latest }: { readonly earliest: number; readonly latest: number },
  zone: string,
  how: string,
  assumed: boolean,
): DatedStart {
  const plusMinusMs = Math.ceil((latest - earliest) / 2);
  return {
    startedAt: Math.round((earliest + latest) / 2),
    how,
    zoneSource: {
      name: zone,
      reason: datedText(how, plusMinusMs),
      assumed,
      plusMinusMs,
    },
  };
}

function refusalOf(fitCount: number, logsText: string): string {
  if (fitCount === 0) return t('no server start in {0} matches this JVM run', logsText);
  return fitCount === 1
    ? t('could not confirm that the server start in {0} belongs to this JVM run', logsText)
    : t('{0} server starts in {1} match this JVM run equally well', fitCount, logsText);
}

/**
 * Returns a test of whether one run precedes another. Within a file, runs are in order. In a rotation set,
 * the file with the bare name or `.current` is the newest.
 */
function orderOf(joinedRuns: readonly JoinedRun[]): (run: Run, other: Run) => boolean {
  const newest = new Map(joinedRuns.map((joinedRun) => [joinedRun.run, joinedRun.newest]));
  const isNewest = (path: string): boolean => path === rotationStem(path) || path.endsWith('.current');
  return (run, other) => {
    const newestOfRun = newest.get(run);
    const newestOfOther = newest.get(other);
    const path = newestOfRun?.log.path;
    const otherPath = newestOfOther?.log.path;
    if (!newestOfRun || !newestOfOther || path === undefined || otherPath === undefined) return false;
    if (path === otherPath) return newestOfRun.run.fromLine < newestOfOther.run.fromLine;
    return rotationStem(path) === rotationStem(otherPath) && isNewest(otherPath) && !isNewest(path);
  };
}

async function startsByServer(
  joinedRuns: readonly JoinedRun[],
  servers: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<DatedStart[]> {
  const runs = joinedRuns.map(({ run }) => run);
  if (runs.length === 0) return [];
  if (servers.length === 0)
    return runs.map(() => ({ refusal: t('no nearby server log shows when this JVM started') }));
  const sizeRefusal = whyTooLargeToExtract(servers);
  if (sizeRefusal !== undefined) return runs.map(() => ({ refusal: sizeRefusal }));
  const bytes = servers.reduce((sum, { size }) => sum + size, 0);
  if (bytes > MAX_SERVER_BYTES) {
    const megabytes = Math.round(bytes / 1e6);
    return runs.map(() => ({
      refusal: t(
        "the nearby server logs ({0} MB) are too large to search for the JVM's start time",
        megabytes,
      ),
    }));
  }
  const serverStarts = await serverRuns(servers, clocks);
  const [server] = servers;
  const zone = clocks.get(server?.uri ?? '')?.zone;
  const title = server ? t(server.recognition.format.title) : t('log');
  const names = servers.map(({ path }) => basename(path ?? '')).join(t(', '));
  const logsText =
    servers.length > 1 ? t('the nearby {0}s ({1})', title, names) : t('the nearby {0} ({1})', title, names);
  if (!zone || !serverStarts.some(({ startedAt }) => !Number.isNaN(startedAt))) {
    return runs.map(() => ({ refusal: t('{0} shows no server start', logsText) }));
  }
  const matches = await matchRuns(runs, serverStarts, orderOf(joinedRuns));
  return matches.map((match: Match): DatedStart => {
    if ('fits' in match) return { refusal: refusalOf(match.fits, logsText) };
    const { earliest, latest } = match.bounds;
    const widened = { earliest: earliest - ROUNDING_MS, latest: latest + ROUNDING_MS };
    const how = zone.assumed
      ? t('from the server start in {0}, time zone {1} {2}', logsText, zone.name, zone.reason)
      : t('from the server start in {0}', logsText);
    return startWithin(widened, zone.name, how, true);
  });
}

const datedCache = new WeakMap<LogFile, { key: string; log: LogFile }>();

/**
 * Applies the start times of its runs to a log. Equal starts return the same object, so its time index is built
 * once.
 */
function withStarts(log: LogFile, runs: readonly (readonly [Run, DatedStart | undefined])[]): LogFile {
  const zoneSources: ZoneSource[] = [];
  const sources: string[] = [];
  const starts: RunStart[] = [];
  let refusal = t('no line has an uptime');
  for (const [{ fromLine }, start] of runs) {
    if (start && 'zoneSource' in start) {
      zoneSources.push(start.zoneSource);
      sources.push(start.how);
    } else if (start) refusal = start.refusal;
    starts.push({ fromLine, startedAt: start && 'zoneSource' in start ? start.startedAt : NaN });
  }
  const [first] = zoneSources;
  if (!first) return { ...log, dating: { refusal } };
  const key = JSON.stringify([starts, zoneSources]);
  const cachedEntry = datedCache.get(log);
  if (cachedEntry?.key === key) return cachedEntry.log;
  const plusMinusMs = Math.max(...zoneSources.map((source) => source.plusMinusMs ?? 0));
  const datingText = datedText(sources[0] ?? '', plusMinusMs);
  const reason =
    zoneSources.length < runs.length
      ? t('{0} of {1} JVM runs {2}', zoneSources.length, runs.length, datingText)
      : datingText;
  const dialect = datedDialect(log.dialect, starts);
  let timeIndex: ReturnType<LogFile['timeIndex']> | undefined;
  const datedLog: LogFile = {
    ...log,
    dialect,
    dating: { zone: { ...first, reason, plusMinusMs, assumed: zoneSources.some(({ assumed }) => assumed) } },
    timeIndex: (control) => {
      timeIndex ??= log
        .read((bytes) => buildTimeIndex(bytes, dialect.headerFinder(), {}))
        .catch((error: unknown) => {
          timeIndex = undefined;
          throw error;
        });
      control?.signal?.throwIfAborted();
      return timeIndex;
    },
  };
  datedCache.set(log, { key, log: datedLog });
  return datedLog;
}
