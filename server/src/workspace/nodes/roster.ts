import { t } from '@vscode/l10n';
import { basename } from 'node:path';
import type { Bundles } from '../../files/archives/bundles.ts';
import type { Attachment } from '../../files/attachment.ts';
import { isExcerptName } from '../../files/excerpts/excerptName.ts';
import { folderOwnerOf } from '../../files/genericFolder.ts';
import { type LogFile, readingProblem, type Unusable } from '../../files/logFile.ts';
import type { LogReader } from '../../files/logReader.ts';
import { groupByServer, type GroupingInput } from '../../grouping/groupByServer.ts';
import { type Group, idOf, valuesOf } from '../../grouping/groups.ts';
import type { LocatedFact, Trait } from '../../log/server.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { type ApplicationFiles, clientUrisOf } from '../clients/findApplications.ts';
import { type ClusterFile, clusterFilesAmong, listsInNotes } from './clusterFiles.ts';
import { activityIn, type LogFacts, factsAtEnds, factsInWholeLog, writersOf } from './logFacts.ts';
import { nodeNames } from './nodeNames.ts';
import { nodeOf, type RosterNode, FactIndex } from './rosterNode.ts';

export type { RosterNode };

/** The list of servers, with the logs, files and facts that belong to each. */
export interface Roster {
  /** In order of their ids; those without one last. */
  readonly nodes: readonly RosterNode[];
  /** Logs whose server is unknown. */
  readonly unassignedLogs: readonly LogFile[];
  /** The facts of each log, by uri; without logs that cannot be read. */
  readonly factsByLog: ReadonlyMap<string, LogFacts>;
  /** Configurations and other files that are not logs. */
  readonly files: readonly ClusterFile[];
  /** Files that are not logs but provide evidence, such as thread dumps. */
  readonly attachments: readonly Attachment[];
  /** Sentences that say what is unknown, and why. */
  readonly notes: readonly string[];
}

/** The logs and files from which a roster is built. */
export interface RosterSources {
  readonly logs: readonly LogFile[];
  /** Client applications, whose logs belong to no server. */
  readonly applications?: readonly ApplicationFiles[] | undefined;
  /** Files that are not logs. They are searched for configurations. */
  readonly nonLogFiles: readonly Unusable[];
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
  { logs: all, applications, nonLogFiles, bundles, reader, nameOf }: RosterSources,
  { readAll = false, ...control }: TaskControl & { readonly readAll?: boolean } = {},
): Promise<Roster> {
  const clientUris = clientUrisOf(applications);
  const logs = clientUris.size > 0 ? all.filter(({ uri }) => !clientUris.has(uri)) : all;
  const factsByLog = new Map<string, LogFacts>();
  const notes: string[] = [];
  // Transaction logs say nothing about servers, and their files are far larger than their content.
  const relevantLogs = logs.filter(
    ({ dialect }) => !dialect.describesState && !dialect.sessions?.isTransactionLog,
  );
  const total = relevantLogs.reduce((sum, { size }) => sum + size, 0);
  const maxWholeBytes = readAll
    ? Infinity
    : total > MAX_TOTAL_BYTES
      ? REDUCED_FULL_READ_BYTES
      : MAX_FULL_READ_BYTES;
  await mapConcurrently(relevantLogs, CONCURRENCY, async (log) => {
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
      factsByLog.set(log.uri, await (isLarge ? factsAtEnds(log, control) : factsInWholeLog(log, control)));
    } catch (error) {
      control.signal?.throwIfAborted();
      notes.push(t('{0}: cannot be read: {1}.', nameOf(log.uri), readingProblem(error)));
    }
  });
  const files = [
    ...(await clusterFilesAmong(nonLogFiles, bundles, control.signal)),
    ...(await listsInNotes(logs)),
  ];
  // Thousands of logs give a hundred thousand facts, so yield between the steps.
  const yielder = new Yielder(control);
  const names = nodeNames(logs);
  const factsOf = ({ uri, fromNeighbours }: LogFile): readonly LocatedFact[] => {
    const facts = factsByLog.get(uri)?.facts ?? [];
    const myid = fromNeighbours?.myid;
    return myid && writersOf(facts).length === 0 ? [...facts, myid] : facts;
  };
  const ungrouped: GroupingInput = {
    logs: logs.map((log) => ({
      log: { uri: log.uri, path: log.path, activity: activityIn(log, factsByLog) },
      facts: factsOf(log),
      name: names.get(log.path ?? ''),
    })),
    files: files
      .filter(({ kind }) => kind !== 'list')
      .map(({ path, facts }) => ({ name: basename(path), folder: folderOwnerOf(path), facts })),
  };
  await yielder.yieldIfDue();
  const { groups, configured, unowned } = reader
    ? await reader.group(ungrouped, control)
    : groupByServer(ungrouped);
  await yielder.yieldIfDue();
  const index = new FactIndex(
    groups,
    [...files.flatMap((file) => file.facts), ...logs.flatMap(factsOf)],
    files,
    logs,
  );
  const unidentified: Group[] = [];
  const nodes: RosterNode[] = [];
  for (const group of groups) {
    await yielder.yieldIfDue();
    const isUnknown =
      idOf(group) === undefined &&
      isUnidentified(group) &&
      !(groups.length === 1 && isServerText(group, index));
    if (isUnknown || isAnonymousExcerpt(group, index)) unidentified.push(group);
    else nodes.push(nodeOf(group, index));
  }
  const presentIds = new Set(nodes.map(({ myid }) => myid));
  for (const id of configured)
    if (!presentIds.has(id)) nodes.push(nodeOf({ ...EMPTY, inferred: { id, why: 'configured' } }, index));
  const configuredTimings = unowned.flatMap((file) =>
    file.facts.filter(({ serverId }) => serverId === undefined),
  );
  return {
    nodes: nodes.map((node) => withTimings(node, configuredTimings)).sort(byId),
    unassignedLogs: unidentified.flatMap((group) => index.logsOf(group)),
    factsByLog,
    attachments: nonLogFiles.flatMap(({ attachment }) => attachment ?? []),
    files,
    notes: [...notes, ...unidentified.flatMap((group) => sharedNotes(group, nameOf))],
  };
}

const EMPTY: Group = { names: [], logs: [], ownFacts: [] };

/** Whether the server of these logs is unknown: they have no name, or several hosts in one export. */
const isUnidentified = ({ names, ownFacts }: Group): boolean =>
  names.length === 0 || valuesOf(ownFacts, 'host').length > 1;

/** Whether a group holds one server's log from a source without a file name, such as standard input. */
const isServerText = (group: Group, index: FactIndex): boolean =>
  valuesOf(group.ownFacts, 'host').length <= 1 &&
  index.logsOf(group).every(({ path, dialect }) => path === undefined && dialect.catalogue);

/**
 * Whether these are excerpts in notes that identify no server: they name no host, or are only GC lines, which
 * any JVM writes.
 */
function isAnonymousExcerpt(group: Group, index: FactIndex): boolean {
  const logs = index.logsOf(group);
  if (logs.length === 0 || !logs.every(({ quoted }) => quoted)) return false;
  return (
    group.names.every(isExcerptName) ||
    (idOf(group) === undefined && logs.every(({ dialect }) => dialect.hasPauses))
  );
}

function sharedNotes({ sharedName, logs }: Group, nameOf: (uri: string) => string): string[] {
  if (sharedName === undefined) return [];
  return logs.map(({ uri }) =>
    t(
      '{0}: server unknown. The logs in {1} come from several servers, and this one does not identify its own.',
      nameOf(uri),
      sharedName,
    ),
  );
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
