import { t } from '@vscode/l10n';
import { basename, dirname } from 'node:path';
import type { LogFile } from '../../files/logFile.ts';
import { whyTooLargeToExtract } from '../../files/packed/packedLog.ts';
import { areSame } from '../../log/cached.ts';
import type { Clock, ZoneSource } from '../../log/clock.ts';
import { listsBy } from '../../log/listsBy.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { buildTimeIndex } from '../../reading/indexing/timeIndex.ts';
import { clocksOf } from '../clocks/zones.ts';
import { nodeNames, rotationStem } from '../nodes/nodeNames.ts';
import type { Settings } from '../settings.ts';
import { datedDialect, type RunStart } from './datedDialect.ts';
import { type JoinedRun, joinRuns } from './joinRuns.ts';
import { type Match, matchRuns } from './matchRuns.ts';
import { startFromOwnFiles, type PlacedRun } from './ownStart.ts';
import { couldNotBeRead, type Run, runsOrNone } from './runs.ts';
import { serverRuns } from './serverRuns.ts';
import { ROUNDING_MS } from './startFits.ts';

/** A less exact start time is useless, because the window of a correlation is not much wider. */
const MAX_PLUS_MINUS_MS = 10_000;

/** The maximum size of the server logs that are searched for starts, since every line is examined. */
const MAX_SERVER_BYTES = 256e6;

/**
 * Dates the logs that have only JVM uptimes, and returns all logs in their original order.
 *
 * The JVM's start time comes from the log's own lines, its rotation set, or the starts in the server's
 * ZooKeeper log. A log that cannot be dated records the reason. Unreadable logs provide no evidence. Rejects
 * with the signal's reason.
 */
export async function dateLogs(
  logs: readonly LogFile[],
  settings: Settings,
  signal?: AbortSignal,
): Promise<LogFile[]> {
  const undated = logs.filter((log) => log.dialect.timeBase === 'uptime');
  if (undated.length === 0) return [...logs];
  // A log that is too large to decompress for dating becomes usable once something else has decompressed it.
  const state = [[...logs], settings, logs.map(({ compressed: sizeRefusal }) => sizeRefusal?.isUnpacked())];
  const known = recentResults.find((entry) => areSame(entry.state, state));
  if (known) return [...known.dated];
  const dated = await dateAll(logs, undated, settings, signal);
  if (logs.some(couldNotBeRead)) return dated;
  recentResults.unshift({ state, dated });
  recentResults.length = Math.min(recentResults.length, MAX_KEPT);
  return [...dated];
}

/** The most recent results, with all the inputs that they depend on. */
const recentResults: { readonly state: readonly unknown[]; readonly dated: readonly LogFile[] }[] = [];
const MAX_KEPT = 4;

async function dateAll(
  logs: readonly LogFile[],
  undated: readonly LogFile[],
  settings: Settings,
  signal: AbortSignal | undefined,
): Promise<LogFile[]> {
  const clocks = await clocksOf(logs, settings);
  const names = nodeNames(logs);
  const dated = new Map<string, LogFile>();
  const nodeOf = ({ path }: LogFile): string | undefined => names.get(path ?? '');
  const serverLogs = listsBy(
    logs.filter((log) => log.dialect.stepAt && isDated(log)),
    nodeOf,
  );
  for (const group of groupsOf(undated, names)) {
    const [first] = group;
    if (!first) continue;
    const node = nodeOf(first);
    // A folder with several servers' logs has no server name, so its logs cannot be used to date each other.
    const servers = node === undefined ? [] : (serverLogs.get(node) ?? []);
    for (const log of await dateGroup(group, servers, clocks)) dated.set(log.uri, log);
    signal?.throwIfAborted();
  }
  return logs.map((log) => dated.get(log.uri) ?? log);
}

const isDated = ({ dialect }: LogFile): boolean => dialect.timeBase === 'local' || dialect.timeBase === 'utc';

/** Returns a log's server name, or else its folder. Undefined for text that is not on disk. */
function homeOf({ path }: LogFile, names: ReadonlyMap<string, string>): string | undefined {
  return path === undefined ? undefined : (names.get(path) ?? dirname(path));
}

function groupsOf(logs: readonly LogFile[], names: ReadonlyMap<string, string>): LogFile[][] {
  return [...listsBy(logs, (log) => homeOf(log, names) ?? log.uri).values()];
}

/** When a run started and how that is known, or why it is unknown. */
type DatedStart =
  | {
      readonly startedAt: number;
      readonly reading: ZoneSource;
      /** The source of the start time, such as `from other timestamped lines in the same file`. */
      readonly how: string;
    }
  | { readonly refusal: string };

async function dateGroup(
  group: readonly LogFile[],
  servers: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<LogFile[]> {
  const placed: PlacedRun[] = [];
  for (const log of group) {
    const zone = clocks.get(log.uri)?.zone.name ?? 'UTC';
    for (const run of await runsOrNone(log)) placed.push({ log, run, zone });
  }
  const starts = new Map<Run, DatedStart>();
  for (const placedRun of placed) {
    const start = startWritten(placedRun, placed, clocks);
    if (start) starts.set(placedRun.run, start);
  }
  const joined = joinRuns(placed.filter(({ run }) => !starts.has(run)));
  const found = await startsByServer(joined, servers, clocks);
  for (const [index, start] of found.entries()) {
    for (const piece of joined[index]?.pieces ?? []) starts.set(piece, start);
  }
  return group.map((log) =>
    withStarts(
      log,
      placed.filter((placedRun) => placedRun.log === log).map(({ run }) => [run, starts.get(run)] as const),
    ),
  );
}

function startWritten(
  placed: PlacedRun,
  all: readonly PlacedRun[],
  clocks: ReadonlyMap<string, Clock>,
): DatedStart | undefined {
  const stem = (path = ''): string => rotationStem(path);
  const others = all.filter(({ log }) => log !== placed.log && stem(log.path) === stem(placed.log.path));
  const found = startFromOwnFiles(placed, others);
  const zone = clocks.get(placed.log.uri)?.zone;
  if (!found || !zone || found.latest - found.earliest > 2 * MAX_PLUS_MINUS_MS) return undefined;
  const how = {
    dates: t('from lines that have both a date and an uptime'),
    collector: t('from the timestamps that a log collector added'),
    neighbours: t('from other timestamped lines in the same file'),
    headings: t('from the log rotation messages (time zone {0} {1})', zone.name, zone.reason),
  }[found.by];
  const assumed = found.by === 'headings';
  return startWithin(found, zone.name, how, assumed);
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
    reading: {
      name: zone,
      reason: datedText(how, plusMinusMs),
      assumed,
      plusMinusMs,
    },
  };
}

function refusalOf(fits: number, which: string): string {
  if (fits === 0) return t('no server start in {0} matches this JVM run', which);
  return fits === 1
    ? t('could not confirm that the server start in {0} belongs to this JVM run', which)
    : t('{0} server starts in {1} match this JVM run equally well', fits, which);
}

/**
 * Returns a test of whether one run precedes another. Within a file, runs are in order. In a rotation set,
 * the file with the bare name or `.current` is the newest.
 */
function orderOf(joined: readonly JoinedRun[]): (run: Run, other: Run) => boolean {
  const newest = new Map(joined.map((joinedRun) => [joinedRun.run, joinedRun.newest]));
  const isNewest = (path: string): boolean => path === rotationStem(path) || path.endsWith('.current');
  return (run, other) => {
    const [newestOfRun, others] = [newest.get(run), newest.get(other)];
    const [path, otherPath] = [newestOfRun?.log.path, others?.log.path];
    if (!newestOfRun || !others || path === undefined || otherPath === undefined) return false;
    if (path === otherPath) return newestOfRun.run.fromLine < others.run.fromLine;
    return rotationStem(path) === rotationStem(otherPath) && isNewest(otherPath) && !isNewest(path);
  };
}

async function startsByServer(
  joined: readonly JoinedRun[],
  servers: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<DatedStart[]> {
  const runs = joined.map(({ run }) => run);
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
  const which =
    servers.length > 1 ? t('the nearby {0}s ({1})', title, names) : t('the nearby {0} ({1})', title, names);
  if (!zone || !serverStarts.some(({ startedAt }) => !Number.isNaN(startedAt))) {
    return runs.map(() => ({ refusal: t('{0} shows no server start', which) }));
  }
  const matches = await matchRuns(runs, serverStarts, orderOf(joined));
  return matches.map((match: Match): DatedStart => {
    if ('fits' in match) return { refusal: refusalOf(match.fits, which) };
    const { earliest, latest } = match.bounds;
    const widened = { earliest: earliest - ROUNDING_MS, latest: latest + ROUNDING_MS };
    const how = zone.assumed
      ? t('from the server start in {0}, time zone {1} {2}', which, zone.name, zone.reason)
      : t('from the server start in {0}', which);
    return startWithin(widened, zone.name, how, true);
  });
}

const datedBefore = new WeakMap<LogFile, { key: string; log: LogFile }>();

/**
 * Applies the start times of its runs to a log. Equal starts return the same object, so its time index is built
 * once.
 */
function withStarts(log: LogFile, runs: readonly (readonly [Run, DatedStart | undefined])[]): LogFile {
  const known: ZoneSource[] = [];
  const ways: string[] = [];
  const starts: RunStart[] = [];
  let refusal = t('no line has an uptime');
  for (const [{ fromLine }, start] of runs) {
    if (start && 'reading' in start) {
      known.push(start.reading);
      ways.push(start.how);
    } else if (start) refusal = start.refusal;
    starts.push({ fromLine, startedAt: start && 'reading' in start ? start.startedAt : NaN });
  }
  const [first] = known;
  if (!first) return { ...log, dating: { refusal } };
  const key = JSON.stringify([starts, known]);
  const before = datedBefore.get(log);
  if (before?.key === key) return before.log;
  const plusMinusMs = Math.max(...known.map((source) => source.plusMinusMs ?? 0));
  const all = datedText(ways[0] ?? '', plusMinusMs);
  const reason =
    known.length < runs.length ? t('{0} of {1} JVM runs {2}', known.length, runs.length, all) : all;
  const dialect = datedDialect(log.dialect, starts);
  let timeIndex: ReturnType<LogFile['timeIndex']> | undefined;
  const dated: LogFile = {
    ...log,
    dialect,
    dating: { zone: { ...first, reason, plusMinusMs, assumed: known.some(({ assumed }) => assumed) } },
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
  datedBefore.set(log, { key, log: dated });
  return dated;
}
