import { t } from '#translate';
import { basename, dirname } from 'node:path';
import { usualZoneOfNotes } from '../../files/excerpts/notesZone.ts';
import { foldersFrom } from '../../files/genericFolder.ts';
import { isFromOtherProgram, type LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { withoutCopyMark } from '../../grouping/hostWords.ts';
import { cached, cachedByArguments } from '../../log/cached.ts';
import { type Clock, localClock, utcClock, type ZoneSource } from '../../log/clock.ts';
import { addTo } from '../../log/lists.ts';
import { systemZone } from '../../log/zone.ts';
import { Yielder } from '../../reading/yielder.ts';
import { collectedZone } from '../collections.ts';
import { isGeneric, nodeNames, rotationStem } from '../nodes/nodeNames.ts';
import { type Settings, settingOfLog } from '../settings.ts';
import { checkBorrowedZones } from './checkZones.ts';
import { HostZones } from './hostZones.ts';
import { findOwnGcLogs, preferServerProcess } from './ownJvms.ts';
import { rotationKey } from './sampledStamps.ts';
import { clockOfUnfolded } from './unfold.ts';
import { type Offsets, readOffsets, type WrittenZone, writtenZone } from './writtenOffsets.ts';

/** Maps each log's URI to a key for its server. Logs with equal keys belong to one server. */
export type ServerOfLog = ReadonlyMap<string, string>;

/**
 * Finds a clock for each log, by URI. The time zone comes from the first of these that applies:
 *
 * 1. The log's own timestamps.
 * 2. The setting for the server or file, or else a message that shows UTC.
 * 3. Another log of the same server that has a UTC offset, preferably one that the server process wrote. The
 * folders or `nodes` identify the server. Without one, the time zone in `collected.txt`.
 * 4. The offset in another program's log on its host, among `logs` or `otherLogs`.
 * 5. The offset that the other servers' logs agree on, or else the other hosts' logs.
 * 6. This machine's time zone.
 *
 * The last three are marked as assumed, and so is a host's time zone for a JVM. A borrowed offset gives way to UTC if the log lines up only then.
 */
export const clocksOf: (
  logs: readonly LogFile[],
  settings: Settings,
  nodes?: ServerOfLog,
  otherLogs?: readonly LogFile[],
) => Promise<ReadonlyMap<string, Clock>> = cachedByArguments(findClocks);

async function findClocks(
  logs: readonly LogFile[],
  settings: Settings,
  nodes: ServerOfLog = new Map(),
  otherLogs: readonly LogFile[] = [],
): Promise<ReadonlyMap<string, Clock>> {
  const yielder = new Yielder();
  const names = nodeNames(logs);
  await yielder.yieldIfDue();
  const offsets = await readOffsets([...logs, ...otherLogs]);
  const evidence = new ZoneEvidence(logs, nodes, offsets, await findOwnGcLogs(logs, offsets));
  const clocks = new Map<string, Clock>();
  const borrowed = new Map<LogFile, Clock>();
  for (const log of logs) {
    const clock = clockOf(log, evidence, names.get(log.path ?? ''), settings);
    clocks.set(log.uri, clock);
    if (isBorrowed(log, clock)) borrowed.set(log, clock);
    await yielder.yieldIfDue();
  }
  for (const [uri, clock] of await checkBorrowedZones(borrowed, offsets)) clocks.set(uri, clock);
  return clocks;
}

/** Whether a log's time zone is that of another log or of its host, and can be checked. ZooKeeper uses that of its own JVM. */
function isBorrowed(log: LogFile, { zone, zoneSpan, isFromHost }: Clock): boolean {
  const { dialect, quoted, folds } = log;
  const hasLender = zoneSpan !== undefined || (isFromHost && zone.assumed);
  if (!hasLender || quoted || folds || dialect.timeBase !== 'local') return false;
  const isPlain = !(dialect.isYearless || dialect.dayOrders || dialect.zoneAbbreviation);
  return isPlain && (isFromOtherProgram(log) || log.isOwn !== undefined || zone.assumed);
}

function clockOf(log: LogFile, evidence: ZoneEvidence, node: string | undefined, settings: Settings): Clock {
  const offsetMs = settingOfLog(settings.offsets, log, node)?.value ?? 0;
  const { brief, zoneSpan, isFromHost, ...zone } = zoneOf(log, evidence, node, settings);
  const hasAssumedYear = log.dialect.isYearless && !isFromOtherProgram(log);
  const reason = [zone.reason, ...(hasAssumedYear ? [t('its dates have no year, so one is assumed')] : [])];
  const clock = clockOfUnfolded(
    log,
    (log.dialect.timeBase === 'local' ? localClock : utcClock)(
      { ...zone, reason: reason.join(t('; ')) },
      offsetMs,
    ),
  );
  const undated = log.dating && 'refusal' in log.dating ? log.dating.refusal : undefined;
  return {
    ...clock,
    ...(zoneSpan && { zoneSpan }),
    ...(isFromHost && { isFromHost }),
    ...(brief ? { brief } : {}),
    ...(undated === undefined ? {} : { undated }),
  };
}

/** A time zone with a brief version of its reason, if there is one. */
type FoundZone = ZoneSource & Pick<Clock, 'brief' | 'zoneSpan' | 'isFromHost'>;

function zoneOf(
  log: LogFile,
  evidence: ZoneEvidence,
  node: string | undefined,
  settings: Settings,
): FoundZone {
  const { timeBase, writtenOffset } = log.dialect;
  if (log.dating && 'zone' in log.dating) return log.dating.zone;
  if (timeBase === 'utc' && writtenOffset) {
    return {
      name: evidence.ownZone(log) ?? writtenOffset,
      reason: t("from the log's timestamps"),
      assumed: false,
      brief: t('from timestamps'),
    };
  }
  const setting = settingOfLog(settings.zones, log, node);
  if (setting) {
    const reason = t('set by you for "{0}"', setting.pattern);
    return { name: setting.value, reason, assumed: false, brief: t('set by you') };
  }
  if (log.dialect.hasOffsets) {
    const reason = t("because each timestamp has its own offset, which may not be the host's");
    return { name: 'UTC', reason, assumed: false, brief: t('from timestamps') };
  }
  if (timeBase === 'utc') {
    const reason = t('because the timestamps are Unix time');
    return { name: 'UTC', reason, assumed: false, brief: t('Unix time') };
  }
  const nearby = evidence.nearby(log);
  return (
    evidence.stated(log) ??
    (log.quoted ? undefined : evidence.inFile(log)) ??
    log.fromNeighbours?.zone ??
    // A syslog has the time zone of its host, whatever a JVM there uses.
    (log.dialect.isYearless && isFromOtherProgram(log) ? collectedZone(log) : undefined) ??
    evidence.fromSameServer(log) ??
    (nearby?.assumed ? undefined : nearby) ??
    collectedZone(log) ??
    nearby ??
    evidence.hosts.onHost(log) ??
    evidence.commonOffset ??
    evidence.hosts.onSite(log) ??
    evidence.inNotes(log) ??
    evidence.systemZone
  );
}

/** The time zone evidence in the logs under one folder. */
interface FolderSummary {
  /** The servers whose server logs it contains, once they are known. */
  readonly servers: ReadonlySet<string>;
  /** The folders that contain its local-time logs. */
  readonly localFolders: ReadonlySet<string>;
  /** The names of its local-time logs, without rotation suffixes. */
  readonly stems: ReadonlySet<string>;
  /** Words that appear in the names of all its local-time logs, and so identify no server. */
  readonly commonWords: ReadonlySet<string>;
  /** Its logs that have a UTC offset, and the same logs indexed by the words in their names. */
  readonly withOffset: readonly LogFile[];
  readonly withOffsetByWord: ReadonlyMap<string, readonly LogFile[]>;
  /**
   * Caches the results of {@link logsOfSameServer} by the words that identify a server, so that its logs
   * share one list.
   */
  readonly logsByNode: Map<string, readonly LogFile[]>;
}

/**
 * Infers the time zones of logs without a UTC offset from those that have one. Each folder is examined once.
 */
class ZoneEvidence {
  /** All logs below each folder, grouped by their own folder. */
  readonly #logsBelow = new Map<string, (readonly LogFile[])[]>();
  readonly #folders = new Map<string, FolderSummary>();
  /** The logs of each file that holds several. */
  readonly #inFile: ReadonlyMap<string, readonly LogFile[]>;
  /** The offset that all logs with an offset agree on. */
  readonly commonOffset: FoundZone | undefined;
  /** This machine's time zone, the last resort. */
  readonly systemZone = assumedSystemZone();
  readonly hosts: HostZones;
  readonly #offsetLogsByNode = new Map<string, LogFile[]>();
  readonly #seriesInUtc: ReadonlySet<string>;
  readonly #nodes: ServerOfLog;
  readonly #offsets: Offsets;
  readonly #ownGcLogs: ReadonlySet<LogFile>;
  /** Finds the time zone that logs agree on, preferring those of the server's own process. */
  readonly #zoneIn = cached((offsetLogs: readonly LogFile[]): SourcedZone | undefined => {
    const best = preferServerProcess(offsetLogs);
    for (const logs of [best, best.filter((log) => this.#ownGcLogs.has(log))]) {
      const owners = new Set(logs.map((log) => this.#nodes.get(log.uri) ?? rotationKey(log)));
      const periods = logs.map((log) => this.#offsets.get(log) ?? []);
      const zone = writtenZone(periods, owners.size === 1);
      if (zone) return { ...zone, source: logs[0] };
    }
    return undefined;
  });

  constructor(
    all: readonly LogFile[],
    nodes: ServerOfLog,
    offsets: Offsets,
    ownGcLogs: ReadonlySet<LogFile>,
  ) {
    this.#ownGcLogs = ownGcLogs;
    const logs = all.filter(({ recognition }) => !recognition.format.isGeneric);
    this.#seriesInUtc = new Set(all.filter(({ recognition }) => recognition.statesUtc).map(rotationKey));
    this.#offsets = offsets;
    this.hosts = new HostZones(offsets);
    this.#inFile = Map.groupBy(
      logs.filter(({ uri }) => uri.includes('#')),
      ({ uri }) => fileOf(uri),
    );
    this.#nodes = nodes;
    for (const [logFolder, folderLogs] of Map.groupBy(logs, ({ path }) => path && dirname(path)))
      for (const folder of foldersFrom(logFolder)) addTo(this.#logsBelow, folder, folderLogs);
    for (const log of logs) {
      const node = nodes.get(log.uri);
      if (node === undefined || !hasOffset(log)) continue;
      addTo(this.#offsetLogsByNode, node, log);
    }
    this.commonOffset = zoneAssumedFromOthers(logs.filter(hasOffset), offsets);
  }

  /** Returns the time zone that a log's own timestamps show. */
  ownZone(log: LogFile): string | undefined {
    return writtenZone([this.#offsets.get(log) ?? []], true)?.name;
  }

  /** Returns UTC if a message in one of the log's rotated files shows it. */
  stated(log: LogFile): FoundZone | undefined {
    return this.#seriesInUtc.size > 0 && this.#seriesInUtc.has(rotationKey(log))
      ? { name: 'UTC', reason: t('from the start time that the log states'), assumed: false }
      : undefined;
  }

  /** Returns the time zone of another log of the same host in the same file. */
  inFile({ uri, stated }: LogFile): FoundZone | undefined {
    const all = uri.includes('#') ? this.#inFile.get(fileOf(uri)) : undefined;
    return (
      all &&
      zoneFromNearby(
        this.#zoneIn(
          all.filter(
            (other) =>
              other.uri !== uri && hasOffset(other) && (!stated || other.stated?.host === stated.host),
          ),
        ),
      )
    );
  }

  /** The time zone that the other excerpts of the same notes suggest. */
  inNotes({ uri, quoted }: LogFile): FoundZone | undefined {
    return quoted && usualZoneOfNotes(this.#inFile.get(fileOf(uri)) ?? []);
  }

  /** Returns the time zone of the same server's other logs, if the roster knows the server. */
  fromSameServer(log: LogFile): FoundZone | undefined {
    const nodeLogs = this.#offsetLogsByNode.get(this.#nodes.get(log.uri) ?? '') ?? [];
    const zone = this.#zoneIn(nodeLogs);
    if (!zone) return undefined;
    const { name, zoneSpan, source } = zone;
    const nearby = this.nearby(log);
    if (nearby?.name === name && !nearby.assumed) return nearby;
    return {
      name,
      zoneSpan,
      reason: t("from the same server's {0} ({1})", titleOf(source), basename(source?.path ?? '')),
      assumed: false,
    };
  }

  /**
   * Returns the time zone of a nearby log with a UTC offset. It searches from the log's folder up to its
   * server's folder, as long as the folders hold only this server's logs.
   */
  nearby(log: LogFile): FoundZone | undefined {
    if (log.path === undefined) return undefined;
    const logFolder = dirname(log.path);
    for (let folder = logFolder; ; folder = dirname(folder)) {
      const summary = this.#folder(folder);
      const hasOtherFolders = [...summary.localFolders].some((other) => other !== logFolder);
      if (hasOtherFolders && folder !== logFolder) return undefined;
      if (summary.withOffset.length > 0) return this.#borrow(log, logsOfSameServer(log, summary), summary);
      if (!isGeneric(folder) || dirname(folder) === folder) return undefined;
    }
  }

  /** Takes the time zone of `offsetLogs`. Among several servers, that is an assumption unless one is its own. */
  #borrow(log: LogFile, offsetLogs: readonly LogFile[], folder: FolderSummary): FoundZone | undefined {
    const zone = this.#zoneIn(offsetLogs);
    const node = this.#nodes.get(log.uri);
    const owner = this.#nodes.get(zone?.source?.uri ?? '');
    if (!zone || !log.dialect.messages || folder.servers.size < 2 || node === owner)
      return zoneFromNearby(zone);
    const reason = t('assumed from {0}, which may belong to another host', basename(zone.source?.path ?? ''));
    return { name: zone.name, zoneSpan: zone.zoneSpan, reason, assumed: true };
  }

  #folder(path: string): FolderSummary {
    const cachedResult = this.#folders.get(path);
    if (cachedResult) return cachedResult;
    const folder = examineFolder((this.#logsBelow.get(path) ?? []).flat(), this.#nodes);
    this.#folders.set(path, folder);
    return folder;
  }
}

const hasOffset = (log: LogFile): boolean => log.dialect.writtenOffset !== undefined;

function examineFolder(logs: readonly LogFile[], nodes: ServerOfLog): FolderSummary {
  const localLogs = logs.filter((log) => log.dialect.timeBase === 'local');
  const wordSets = localLogs.map((log) => new Set(wordsInName(log)));
  const offsetLogs = logs.filter(hasOffset);
  const withOffsetByWord = new Map<string, LogFile[]>();
  for (const log of offsetLogs) {
    for (const word of new Set(wordsInName(log))) addTo(withOffsetByWord, word, log);
  }
  return {
    servers: new Set(logs.flatMap(({ uri, dialect }) => (dialect.messages && nodes.get(uri)) ?? [])),
    localFolders: new Set(localLogs.map((log) => dirname(log.path ?? ''))),
    stems: new Set(localLogs.map((log) => rotationStem(basename(log.path ?? '')))),
    commonWords: new Set(
      [...(wordSets[0] ?? [])].filter((word) => wordSets.every((names) => names.has(word))),
    ),
    withOffset: offsetLogs,
    withOffsetByWord,
    logsByNode: new Map(),
  };
}

/**
 * In a folder with several servers' logs, finds the logs whose names share this log's distinguishing words.
 */
function logsOfSameServer(
  log: LogFile,
  { stems, commonWords, withOffset, withOffsetByWord, logsByNode }: FolderSummary,
): readonly LogFile[] {
  if (stems.size <= 1) return withOffset;
  const distinctiveWords = wordsInName(log).filter((word) => !commonWords.has(word));
  const cachedResult = logsByNode.get(distinctiveWords.join(' '));
  if (cachedResult) return cachedResult;
  const related = distinctiveWords.flatMap((word) => withOffsetByWord.get(word) ?? []);
  const result = related.length > 0 ? related : withOffset;
  logsByNode.set(distinctiveWords.join(' '), result);
  return result;
}

const wordsInName = (log: LogFile): string[] =>
  rotationStem(withoutCopyMark(basename(log.path ?? ''))).split(/[._\s]|-(?=\D)|(?<=\D)-/);

const titleOf = (log: LogFile | undefined): string => (log ? t(log.recognition.format.title) : t('log'));

/** A time zone, and a log that shows it. */
type SourcedZone = WrittenZone & { readonly source: LogFile | undefined };

function zoneFromNearby(zone: SourcedZone | undefined): FoundZone | undefined {
  if (!zone) return undefined;
  const { name, zoneSpan, source } = zone;
  const title = titleOf(source);
  const shortTitle = source?.recognition.format.shortTitle;
  return {
    name,
    zoneSpan,
    reason: t('from the nearby {0} ({1})', title, basename(source?.path ?? '')),
    assumed: false,
    brief: t('from {0}', shortTitle ? t(shortTitle) : title),
  };
}

function zoneAssumedFromOthers(offsetLogs: readonly LogFile[], offsets: Offsets): FoundZone | undefined {
  const zone = writtenZone(
    offsetLogs.map((log) => offsets.get(log) ?? []),
    false,
  );
  if (!zone) return undefined;
  const { name } = zone;
  const reason =
    offsetLogs.length === 1
      ? t('assumed, because this log has no time zone and the only log with a UTC offset uses {0}', name)
      : t(
          'assumed, because this log has no time zone and all {0} logs with a UTC offset use {1}',
          offsetLogs.length,
          name,
        );
  return { ...zone, reason, assumed: true };
}

function assumedSystemZone(): ZoneSource {
  return {
    name: systemZone(),
    reason: t("assumed (this machine's time zone), because none was found for this log"),
    assumed: true,
  };
}
