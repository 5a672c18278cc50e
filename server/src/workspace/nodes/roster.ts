import { t } from '#translate';
import { basename, dirname, join, sep } from 'node:path';
import type { Bundles } from '../../files/archives/bundles.ts';
import type { Attachment } from '../../files/attachment.ts';
import { recordingOf } from '../../files/captures/dataFilesAround.ts';
import { withoutLargeCaptures } from '../../files/captures/largeCaptures.ts';
import { folderOwnerOf, serverFolderOf } from '../../files/genericFolder.ts';
import { isPlaceholder, type LogFile, readingProblem, type Unusable } from '../../files/logFile.ts';
import type { LogReader } from '../../files/logReader.ts';
import { groupByServer, type GroupingInput, type GroupingResult } from '../../grouping/groupByServer.ts';
import { type CollectedFile, type Group, idOf, type Reason } from '../../grouping/groups.ts';
import { only } from '../../log/lists.ts';
import type { LocatedFact, Trait } from '../../log/server.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { type ApplicationFiles, clientUrisOf } from '../clients/findApplications.ts';
import { addsNothing, alsoForCopies, type Copies, distinctFiles } from '../copies/distinctLogs.ts';
import { assignmentOf, hostPathOf, type NamedFile, type Settings } from '../settings.ts';
import { type ClusterFile, clusterFilesAmong, listsInNotes } from './clusterFiles.ts';
import { findCollectedServers } from './collectedServers.ts';
import { type Assumption, contradictedAssignments, guessedJoins } from './doubts.ts';
import { findJvmEvidence } from './jvmEvidence.ts';
import { activityIn, type LogFacts, factsAtEnds, factsInWholeLog, writersOf } from './logFacts.ts';
import { nodeNames, otherProgramsIn, programNames, rotationStem } from './nodeNames.ts';
import { howToAssign, reasonText } from './ownerTexts.ts';
import { quorumAddressesInSockets } from './quorumSockets.ts';
import { nodeOf, type RosterNode, FactIndex } from './rosterNode.ts';
import { filePathOf, statedAmong, type StatingFile } from './stated.ts';
import { syslogHostsOf } from './syslogHost.ts';

export type { RosterNode };

/** A host's name is shown without the marks of log text, so it must not be able to hold a sentence. */
const HOST_NAME = /^[\p{L}\p{N}_.:%()[\]-]+$/u;

/** The list of servers, with the logs, files and facts that belong to each. */
export interface Roster {
  /** In order of their ids; those without one last. */
  readonly nodes: readonly RosterNode[];
  /** Logs whose server is unknown. */
  readonly unassignedLogs: readonly LogFile[];
  /** The server of each log, configuration and attachment, by URI. Nothing else decides whose a file is. */
  readonly owners: ReadonlyMap<string, { readonly node: RosterNode | undefined; readonly reason: Reason }>;
  /** The hosts on the lines of each syslog, by URI. */
  readonly statedHosts: ReadonlyMap<string, readonly string[]>;
  /** The logs that repeat others. One that adds nothing has an owner, but is not among its `logs`. */
  readonly copies: Copies;
  /** Guessed joins and contradicted assignments. */
  readonly assumptions: readonly Assumption[];
  /** The sentence of such an assumption, by the URI of each file in it. */
  readonly doubts: ReadonlyMap<string, string>;
  /** The facts of each log, by uri; without logs that cannot be read. */
  readonly factsByLog: ReadonlyMap<string, LogFacts>;
  /** Configurations and other files that are not logs. */
  readonly files: readonly ClusterFile[];
  /** Files that are not logs but provide evidence, such as thread dumps. */
  readonly attachments: readonly Attachment[];
  /** Sentences that say what is unknown, and why. */
  readonly notes: readonly string[];
  /** Those of `notes` that name the logs without a server, and say how to assign them. */
  readonly assignmentNotes: readonly string[];
}

/** The logs and files from which a roster is built. */
export interface RosterSources {
  readonly logs: readonly LogFile[];
  readonly copies?: Copies;
  /** Client applications, whose logs belong to no server. */
  readonly applications?: readonly ApplicationFiles[] | undefined;
  /** Files that are not logs. They are searched for configurations. */
  readonly nonLogFiles: readonly Unusable[];
  /** Logs of other programs, which belong to a server's host. */
  readonly otherLogs?: readonly LogFile[];
  readonly settings: Settings;
  readonly bundles: Bundles;
  /** Groups many logs in a thread. */
  readonly reader?: LogReader | undefined;
  /** Returns a file's display name, for the sentences in {@link Roster.notes}. */
  readonly nameOf: (uri: string) => string;
}

/**
 * The size up to which a log is read in full. Of a larger one, only the start and end are read, unless
 * `readAll` is set.
 */
export const MAX_FULL_READ_BYTES = 64 << 20;
/** If all logs together exceed this size, {@link REDUCED_FULL_READ_BYTES} applies instead. */
const MAX_TOTAL_BYTES = 2 ** 30;
const REDUCED_FULL_READ_BYTES = 4 << 20;
const CONCURRENCY = 2;

/**
 * Identifies the servers and assigns each log to one. With `readAll`, logs of any size are searched in full
 * for role changes. Rejects with the signal's reason.
 */
export async function rosterOf(
  sources: RosterSources,
  { readAll = false, ...control }: TaskControl & { readonly readAll?: boolean } = {},
): Promise<Roster> {
  const { logs: all, otherLogs = [], copies = new Map() as Copies } = sources;
  const { applications, nonLogFiles, settings, bundles, reader, nameOf } = sources;
  const clientUris = clientUrisOf(applications);
  const logs = all.filter(({ uri }) => !clientUris.has(uri) && !addsNothing(uri, copies));
  const factsByLog = new Map<string, LogFacts>();
  const notes: string[] = [];
  // Transaction logs say nothing about servers, and their files are far larger than their content.
  const relevantLogs = withoutLargeCaptures(logs).filter(
    ({ dialect }) => !dialect.describesState && !dialect.sessions?.isTransactionLog,
  );
  const total = relevantLogs.reduce((sum, { size }) => sum + size, 0);
  const usualWholeBytes = total > MAX_TOTAL_BYTES ? REDUCED_FULL_READ_BYTES : MAX_FULL_READ_BYTES;
  const maxWholeBytes = readAll ? Infinity : usualWholeBytes;
  // The data files of one tcpmon recording describe the same host, so only the largest is read.
  await mapConcurrently(
    [...Map.groupBy(relevantLogs, recordingOf).values()],
    CONCURRENCY,
    async (recording) => {
      const log = recording.reduce((a, b) => (b.size > a.size ? b : a));
      control.signal?.throwIfAborted();
      try {
        const isLarge = log.size > maxWholeBytes;
        if (isLarge && log.compressed?.isUnpacked() === false) {
          notes.push(
            t(
              '{0} is a large compressed log and was not decompressed, so its server is unknown.',
              nameOf(log.uri),
            ),
          );
          return;
        }
        const facts = await (isLarge ? factsAtEnds(log, control) : factsInWholeLog(log, control));
        for (const { uri } of recording) factsByLog.set(uri, facts);
      } catch (error) {
        control.signal?.throwIfAborted();
        notes.push(t('{0}: cannot be read: {1}.', nameOf(log.uri), readingProblem(error)));
      }
    },
  );
  const files = [...(await clusterFilesAmong(nonLogFiles, bundles, control.signal)), ...listsInNotes(logs)];
  // Thousands of logs give a hundred thousand facts, so yield between the steps.
  const yielder = new Yielder(control);
  const quorumAddresses = quorumAddressesInSockets(factsByLog);
  const names = nodeNames(logs.filter(({ uri }) => !copies.has(uri)));
  const programs = programNames(all);
  const isOtherJvm = ({ dialect, path = '' }: LogFile): boolean =>
    dialect.hasPauses === true && otherProgramsIn(basename(path)).length > 0;
  const factsOf = ({ uri, fromNeighbours }: LogFile): readonly LocatedFact[] => {
    const stated = (factsByLog.get(uri)?.facts ?? []).filter(({ trait }) => trait !== 'socket');
    const facts = stated.concat(quorumAddresses.get(uri) ?? []);
    const myid = fromNeighbours?.myid;
    return myid && writersOf(facts).length === 0 ? [...facts, myid] : facts;
  };
  const attachments = [
    ...nonLogFiles.flatMap(({ attachment }) => attachment ?? []),
    ...new Set([...all, ...otherLogs].flatMap(({ outputs = [] }) => outputs)),
  ];
  const others = new Map<string, StatingFile & { uri: string; facts?: readonly LocatedFact[] }>(
    [
      ...otherLogs,
      ...attachments.filter((file) => !file.fitsSeveral),
      ...files.filter(({ kind }) => kind !== 'list'),
    ].map((file) => [file.uri, file]),
  );
  const hosts = new Map(
    await mapConcurrently(
      otherLogs,
      CONCURRENCY,
      async (log) => [log.uri, (await syslogHostsOf(log)).filter((host) => HOST_NAME.test(host))] as const,
    ),
  );
  const statedOf = statedAmong(all);
  const serversByFile = await findCollectedServers({
    attachments,
    files,
    nonLogFiles,
    logs: [...logs, ...otherLogs],
  });
  const stems = adoptedStems(all, copies);
  const collected: GroupingInput = [
    ...logs.map((log): CollectedFile => ({
      ...placeOf(log, names.get(log.path ?? ''), settings),
      stem: stems.get(log.uri) ?? stemOf(log),
      ...(log.stated?.isHostname && { folder: join(serverFolderOf(filePathOf(log) ?? sep), sep) }),
      hasAdoptedStem: stems.has(log.uri) && stems.get(log.uri) !== stemOf(log),
      kind: log.dialect.catalogue ? 'server-log' : 'log',
      isInProgramFolder:
        programs.has(names.get(log.path ?? '')) ||
        (isOtherJvm(log) && otherProgramsIn(names.get(log.path ?? '') ?? '').length > 0),
      host: log.dialect.catalogue && statedOf(log)?.host,
      isHostCertain: log.dialect.catalogue !== undefined && !log.stated?.isHostname,
      original: copies.get(log.uri)?.original,
      activity: activityIn(log, factsByLog),
      facts: factsOf(log),
      servers: serversByFile.get(log.uri),
    })),
    ...[...others.values()].map((file): CollectedFile => {
      const stated = statedOf(file);
      const path = filePathOf(file);
      const onLines = hosts.get(file.uri) ?? [];
      return {
        ...placeOf({ ...file, path }, folderOwnerOf(path ?? sep) || undefined, settings),
        assignedTo: assignmentOf(file, folderOwnerOf(file.path ?? sep) || undefined, settings),
        kind: 'other',
        host: onLines.length > 0 ? only(onLines) : stated?.host,
        isHostCertain: onLines.length === 0 && stated?.host !== undefined,
        isFromClient: clientUris.has(file.uri),
        servers: serversByFile.get(file.uri),
        facts: file.facts ?? [],
      };
    }),
  ];
  const grouped = async (input: GroupingInput): Promise<GroupingResult> => {
    await yielder.yieldIfDue();
    return reader ? reader.group(input, control) : groupByServer(input);
  };
  const byNames = await grouped(collected);
  const jvms = await findJvmEvidence(collected, byNames, { logs, factsByLog, settings });
  const grouping =
    jvms.size === 0
      ? byNames
      : await grouped(collected.map((file) => ({ ...file, jvm: jvms.get(file.uri) })));
  const { groups } = grouping;
  const owners = alsoForCopies(grouping.owners, copies);
  const originals = distinctFiles(logs, copies);
  await yielder.yieldIfDue();
  const index = new FactIndex(
    groups,
    [...files.flatMap((file) => file.facts), ...originals.flatMap(factsOf)],
    files,
    originals,
  );
  const configuredTimings = files.flatMap(({ uri, facts }) =>
    owners.get(uri)?.group ? [] : facts.filter(({ serverId }) => serverId === undefined),
  );
  const nodes = new Map<Group | undefined, RosterNode>();
  for (const group of groups) {
    await yielder.yieldIfDue();
    if (!isAnonymousExcerpt(group, index))
      nodes.set(group, withTimings(nodeOf(group, index), configuredTimings));
  }
  // Servers on one host must differ in their names, by which logs and states are matched to them.
  const byName = Map.groupBy([...nodes.values()], ({ name }) => name);
  for (const [group, node] of nodes)
    if (
      group?.names.length === 0 &&
      node.myid !== undefined &&
      byName.get(node.name)?.some(({ myid }) => myid !== node.myid)
    )
      nodes.set(group, { ...node, name: `server ${node.myid}` });
  const contradicted = contradictedAssignments(groups, nameOf);
  const assumptions = [...contradicted, ...guessedJoins(groups, nameOf)];
  const unassignedLogs = originals.filter(
    (log) => !nodes.has(owners.get(log.uri)?.group) && !isOtherJvm(log),
  );
  const looseLogs = nodes.size === 0 ? [] : unassignedLogs.filter(({ quoted, path }) => !quoted && path);
  const assignmentNotes = unassignedNotes(looseLogs, owners, nameOf);
  return {
    nodes: [...nodes.values()].sort(byId),
    unassignedLogs,
    owners: new Map([...owners].map(([uri, { group, reason }]) => [uri, { node: nodes.get(group), reason }])),
    statedHosts: hosts,
    copies,
    assumptions,
    doubts: new Map(assumptions.flatMap(({ sides, text }) => sides.flat().map((uri) => [uri, text]))),
    factsByLog,
    attachments,
    files,
    notes: [...notes, ...contradicted.map(({ text }) => text), ...assignmentNotes],
    assignmentNotes,
  };
}

const stemOf = ({ uri, path }: Pick<LogFile, 'uri' | 'path'>): string =>
  path === undefined ? uri : join(dirname(path), rotationStem(basename(path)));

/** Lets a log, such as the console's, take the place of the rotated files that it holds. By URI. */
function adoptedStems(logs: readonly LogFile[], copies: Copies): Map<string, string> {
  const originals = new Map(logs.flatMap((log) => (copies.has(log.uri) ? [] : [[log.uri, stemOf(log)]])));
  const series = Map.groupBy([...originals.values()], (stem) => stem);
  return new Map(
    logs.flatMap((log) => {
      const { original = '' } = copies.get(log.uri) ?? {};
      const isSingle = only(series.get(originals.get(original) ?? '')) !== undefined;
      return isSingle && series.has(stemOf(log)) ? [[original, stemOf(log)]] : [];
    }),
  );
}

/** Describes where a file lies, and whose the user says it is. */
export function placeOf(
  file: NamedFile,
  name: string | undefined,
  settings: Settings,
): Omit<CollectedFile, 'kind' | 'facts'> {
  const { uri, path } = file;
  const fileName = basename(path ?? '');
  return {
    uri,
    path,
    name,
    fileName,
    stem: stemOf({ uri, path }),
    folder: path && join(serverFolderOf(path), sep),
    assignedTo:
      assignmentOf({ uri, path }, name, settings) ??
      assignmentOf({ uri, path: hostPathOf(file) }, name, settings),
  };
}

/** Whether these are excerpts in notes that show no server, such as GC lines, which any JVM writes. */
function isAnonymousExcerpt(group: Group, index: FactIndex): boolean {
  const logs = index.logsOf(group);
  if (logs.length === 0 || !logs.every(({ quoted }) => quoted)) return false;
  return (
    idOf(group) === undefined &&
    !logs.some(({ dialect }) => dialect.catalogue) &&
    (group.names.every((name) => isPlaceholder(name, logs)) || logs.every(({ dialect }) => dialect.hasPauses))
  );
}

/** How many files a note names. */
const MAX_NAMED = 5;

/** Names the logs whose server is unknown, in one note for each reason. */
function unassignedNotes(
  logs: readonly LogFile[],
  owners: GroupingResult['owners'],
  nameOf: (uri: string) => string,
): string[] {
  const byReason = Map.groupBy(logs, ({ uri }) => reasonText(owners.get(uri)?.reason, nameOf));
  return [...byReason].map(([reason, same]) => {
    const names = same
      .slice(0, MAX_NAMED)
      .map(({ uri }) => nameOf(uri))
      .join(t(', '));
    const files = same.length > MAX_NAMED ? t('{0} and {1} more', names, same.length - MAX_NAMED) : names;
    return t('{0} {1}', t('{0}: server unknown, because {1}.', files, reason), howToAssign());
  });
}

const byId = (a: RosterNode, b: RosterNode): number =>
  (a.myid ?? Infinity) - (b.myid ?? Infinity) || (a.name < b.name ? -1 : 1);

const TIMING_TRAITS: ReadonlySet<Trait> = new Set<Trait>(['tickTime', 'initLimit', 'syncLimit']);

/** Gives a server the timings that it lacks, from a configuration that belongs to no particular server. */
function withTimings(node: RosterNode, configured: readonly LocatedFact[]): RosterNode {
  const missing = configured.filter(
    ({ trait }) =>
      TIMING_TRAITS.has(trait) &&
      !node.facts.some((fact) => fact.trait === trait && fact.serverId === undefined),
  );
  return missing.length === 0 ? node : { ...node, facts: [...node.facts, ...missing] };
}
