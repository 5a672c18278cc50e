import { isWildcard } from '../zookeeper/zooCfg.ts';
import type { LocatedFact, Trait } from '../log/server.ts';
import type { Activity } from './activity.ts';

/** A file, with all that may show whose it is. */
export interface CollectedFile {
  readonly uri: string;
  /** `other` is any file that is not analysed as a server's log: a configuration, a thread dump, a syslog. */
  readonly kind: 'server-log' | 'log' | 'other';
  readonly path: string | undefined;
  readonly fileName: string;
  /** Its path without a rotation suffix. */
  readonly stem: string;
  /** The path of its nearest folder that may be named after a host, with a separator at the end. */
  readonly folder: string | undefined;
  /** The server name that its folders suggest. */
  readonly name: string | undefined;
  /** Set if that name is a program's, and so no server's. */
  readonly isInProgramFolder?: boolean;
  readonly facts: readonly LocatedFact[];
  /** The myid or name of the server that the user assigned it to. */
  readonly assignedTo?: string | undefined;
  /** Set if `stem` is that of a copy of it. That does not show that one server wrote the other rotated files. */
  readonly hasAdoptedStem?: boolean;
  /** The URI of a log that has some of its records. */
  readonly original?: string | undefined;
  /** Set for a server log with timestamps. */
  readonly activity?: Activity | undefined;
  /** The host that its lines or its collector state. */
  readonly host?: string | undefined;
  /** Set if a server on that host would have the same name, as in a pod. A syslog may know its machine by another. */
  readonly isHostCertain?: boolean;
  readonly isFromClient?: boolean;
  /** The servers that it shows to exist, as a list of pods does. */
  readonly servers?: readonly CollectedServer[] | undefined;
  readonly jvm?: JvmEvidence | undefined;
}

/** A server that the collection shows, whether or not it logged a record. */
export interface CollectedServer {
  /** Its pod or host. */
  readonly host: string;
  readonly namespace?: string | undefined;
  readonly myid?: number | undefined;
  /** The same for all servers of one ensemble: their StatefulSet, or their server list. */
  readonly set: string;
}

/** The result of comparing a GC log with the server logs. */
export interface JvmEvidence {
  /** Why it cannot be a server's, for each such server. The value is the URI of one of that server's logs. */
  readonly ruledOut: readonly Reason[];
  readonly match?: JvmMatch;
}

/** Why a GC log fits only the server that has a log at `path`. */
export interface JvmMatch extends Reason {
  readonly path: string | undefined;
}

/** Why a file belongs to its server. `contradiction`, `other-process` and `nothing` say why it has none. */
export interface Reason {
  readonly by:
    | 'user'
    | 'myid'
    | 'host'
    | 'address'
    | 'same-file'
    | 'overlap'
    | 'config'
    | 'name'
    | 'folder'
    | 'pause'
    | 'start'
    | 'silence'
    | 'contradiction'
    | 'other-process'
    | 'nothing';
  /** The host, address, duration or URI that the reason refers to. */
  readonly value?: string | undefined;
}

/** The logs that are known to belong to one server. */
export interface Group {
  /** Its names, taken from folders. The first is the name that most of its logs have. */
  names: string[];
  readonly logs: CollectedFile[];
  readonly otherFiles: CollectedFile[];
  /** The facts that these logs and the files next to them state about their own server. */
  readonly ownFacts: LocatedFact[];
  /** A myid that was inferred from something other than the group's own logs and files. */
  inferredId?: number;
  /** The group's actual myid. Set by the user, or if the id that it states most often is another server's. */
  realId?: number;
  collected?: CollectedServer;
}

export const newGroup = (names: string[] = []): Group => ({ names, logs: [], otherFiles: [], ownFacts: [] });

/**
 * Lists the values that a server states for one of its own traits, such as `myid`, the most frequent first.
 */
export function valuesOf(facts: readonly LocatedFact[], trait: Trait): string[] {
  const counts = new Map<string, number>();
  for (const fact of facts)
    if (fact.trait === trait && fact.serverId === undefined)
      counts.set(fact.value, (counts.get(fact.value) ?? 0) + fact.count);
  return [...counts].sort(([, a], [, b]) => b - a).map(([value]) => value);
}

/** Finds the id that a group's logs and files state most often. Undefined if they state none. */
export function idOf({ ownFacts, inferredId, realId }: Group): number | undefined {
  if (realId !== undefined) return realId;
  const [stated] = valuesOf(ownFacts, 'myid');
  return stated === undefined ? inferredId : Number(stated);
}

/** How many of a group's logs are compared with another group's. A server may have thousands. */
const MAX_COMPARED_LOGS = 8;

export const activitiesOf = ({ logs }: Group): Activity[] =>
  logs.slice(0, MAX_COMPARED_LOGS).flatMap(({ activity }) => activity ?? []);

/**
 * Returns the host of an endpoint, without brackets: `10.255.0.141` for `10.255.0.141:2181`. Undefined for a
 * wildcard.
 */
export function hostOf(endpoint: string): string | undefined {
  const host = endpoint.replace(/:\d{1,5}$/, '').replace(/^\[|\]$/g, '');
  return host === '' || isWildcard(host) ? undefined : host;
}

/** Returns the hosts on which a group says that it listens. */
export function ownHosts({ ownFacts }: Group): Set<string> {
  const hosts = new Set<string>();
  for (const { trait, value, serverId } of ownFacts) {
    if (serverId !== undefined || (trait !== 'client' && trait !== 'election' && trait !== 'quorum'))
      continue;
    const host = hostOf(value);
    if (host !== undefined) hosts.add(host);
  }
  return hosts;
}

/** Returns the hosts that collectors state for a group's logs. */
export const statedHostsOf = ({ logs }: Group): string[] => [
  ...new Set(logs.flatMap(({ host }) => host || [])),
];

/** Adds a group's files and facts to another. */
export function addGroup(into: Group, { logs, otherFiles }: Group): void {
  for (const file of [...logs, ...otherFiles]) addFile(into, file);
}

export function addFile(group: Group, file: CollectedFile): void {
  (file.kind === 'other' ? group.otherFiles : group.logs).push(file);
  for (const fact of file.facts)
    if (fact.serverId === undefined && fact.trait !== 'leader') group.ownFacts.push(fact);
}

/** Finds the hosts of each configured server, by id, in all files and logs. */
export function configuredHosts(facts: readonly LocatedFact[]): Map<number, Set<string>> {
  const hosts = new Map<number, Set<string>>();
  for (const { serverId, trait, value } of facts) {
    if (serverId === undefined || trait === 'seen' || trait === 'mode') continue;
    const host = hostOf(value);
    if (host !== undefined) hosts.set(serverId, (hosts.get(serverId) ?? new Set()).add(host));
  }
  return hosts;
}
