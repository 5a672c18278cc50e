import { t } from '#translate';
import { isNamedAfter } from '../../zookeeper/zkList.ts';
import { isContainerId } from '../../zookeeper/docker/statements.ts';
import type { LogFile } from '../../files/logFile.ts';
import { type CollectedServer, type Group, hostOf, idOf, ownHosts, valuesOf } from '../../grouping/groups.ts';
import { only } from '../../log/lists.ts';
import type { FileLocation, LocatedFact } from '../../log/server.ts';
import type { ClusterFile } from './clusterFiles.ts';
import { type Conflict, conflictsOf } from './rosterConflicts.ts';

/** One server of the cluster, as described by logs and files. */
export interface RosterNode {
  /** The name derived from the folders of its logs, or else its host, or else `server 8`. */
  readonly name: string;
  /** Other names from its folders. */
  readonly aliases: readonly string[];
  readonly myid: number | undefined;
  /** Host names and IP addresses, without ports. Those from its own logs come first. */
  readonly addresses: readonly string[];
  readonly logs: readonly LogFile[];
  /** All facts about it, each with its location. */
  readonly facts: readonly LocatedFact[];
  readonly conflicts: readonly Conflict[];
  /** Set if the collection has its pod or host, with or without a server log. */
  readonly collected?: CollectedServer;
}

/** Indexes the facts of all logs and files, so that building one server costs time only for its own facts. */
export class FactIndex {
  readonly #groups: ReadonlyMap<number | undefined, readonly Group[]>;
  readonly #facts: ReadonlyMap<number | undefined, readonly LocatedFact[]>;
  readonly #sightingsByHost: ReadonlyMap<string, readonly LocatedFact[]>;
  readonly #logs: ReadonlyMap<string, LogFile>;
  readonly files: readonly ClusterFile[];

  constructor(
    groups: readonly Group[],
    facts: readonly LocatedFact[],
    files: readonly ClusterFile[],
    logs: readonly LogFile[],
  ) {
    const peerFacts = facts.filter(({ serverId }) => serverId !== undefined);
    this.#groups = Map.groupBy(groups, idOf);
    this.#facts = Map.groupBy(peerFacts, ({ serverId }) => serverId);
    const sightings = peerFacts.filter(({ trait }) => trait === 'seen');
    this.#sightingsByHost = Map.groupBy(sightings, ({ value }) => value);
    this.#logs = new Map(logs.map((log) => [log.uri, log]));
    this.files = files;
  }

  logsOf({ logs }: Group): LogFile[] {
    return logs.flatMap(({ uri }) => this.#logs.get(uri) ?? []);
  }

  /** Returns the groups of logs with this id. There are several if their addresses conflict. */
  groupsOf(myid: number): readonly Group[] {
    return this.#groups.get(myid) ?? [];
  }

  /** Returns what other logs and files state about a server. */
  factsOf(myid: number): readonly LocatedFact[] {
    return this.#facts.get(myid) ?? [];
  }

  /**
   * Whether other servers were also seen at a learner's address, because they share an address or a machine.
   */
  isSharedHost(host: string, myid: number | undefined): boolean {
    return this.#sightingsByHost.get(host)?.some(({ serverId }) => serverId !== myid) ?? false;
  }
}

/** Builds a server from what logs and files state about it. */
export function nodeOf(group: Group, index: FactIndex): RosterNode {
  const myid = idOf(group);
  // The first host is from the server's own startup banner, if there is one.
  const host = group.ownFacts.find(({ trait }) => trait === 'host')?.value;
  const peerFacts = myid === undefined ? [] : index.factsOf(myid);
  const addresses = new Set([...currentHost(group), ...ownHosts(group)]);
  for (const { trait, value } of peerFacts) {
    const peerHost = trait === 'seen' || trait === 'mode' ? undefined : hostOf(value);
    if (peerHost !== undefined) addresses.add(peerHost);
  }
  for (const { trait, value } of peerFacts)
    if (trait === 'seen' && !index.isSharedHost(value, myid)) addresses.add(value);
  // The logs of a leader may show neither its myid nor its address.
  const matchingRows = index.files
    .flatMap((file) => file.listed)
    .filter((row) => addresses.size === 0 && group.names.some((name) => isNamedAfter(name, row)));
  const listedHost = only([...new Set(matchingRows.map(({ clientHost }) => clientHost))]);
  if (listedHost !== undefined) addresses.add(listedHost);
  if (addresses.size === 0) for (const local of valuesOf(group.ownFacts, 'seen')) addresses.add(local);
  const listedFacts = index.files.flatMap((file) =>
    file.listed.flatMap((row): LocatedFact[] => {
      if (!addresses.has(row.clientHost)) return [];
      addresses.add(row.management);
      const location: FileLocation = { uri: file.uri, line: row.line, byteOffset: 0 };
      return [
        { trait: 'seen', value: row.management, at: location, count: 1 },
        { trait: 'mode', value: row.mode, at: location, count: 1 },
      ];
    }),
  );
  const logs = index.logsOf(group);
  const quotedMyid = logs.find((log) => log.quotedMyid)?.quotedMyid;
  // The made-up folder of such a log is no name for the user.
  const hosts = group.names.filter((other) => other !== `myid-${quotedMyid}`);
  const [name = quotedMyid && `server ${quotedMyid}`, ...aliases] = hosts;
  const label = logs.find(({ stated }) => stated?.isLabel)?.stated?.host;
  const hostName = host === undefined || isContainerId(host) ? (label ?? host) : host;
  const fallback = hostName ?? (myid === undefined ? t('the server') : `server ${myid}`);
  return {
    name: name ?? fallback,
    aliases,
    myid,
    addresses: [...addresses],
    logs,
    facts: [...group.ownFacts, ...peerFacts, ...listedFacts],
    conflicts: conflictsOf(group, myid === undefined ? [] : index.groupsOf(myid), peerFacts, myid),
    ...(group.collected && { collected: group.collected }),
  };
}

/** The host on which a server last listened, if its logs show any. A pod gets a new address with each start. */
function currentHost({ ownFacts }: Group): string[] {
  const listeners = ownFacts.filter(
    ({ trait, serverId, value }) =>
      serverId === undefined && /^(?:client|election|quorum)$/.test(trait) && hostOf(value),
  );
  const last = listeners.findLast(({ trait }) => trait === listeners[0]?.trait);
  return [(last && hostOf(last.value)) ?? []].flat();
}
