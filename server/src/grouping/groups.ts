import { isWildcard } from '../cluster/zooCfg.ts';
import { listsBy } from '../log/listsBy.ts';
import type { LocatedFact, Trait } from '../log/server.ts';
import type { Activity } from './activity.ts';

/** The location of a log. */
interface LogLocation {
  readonly uri: string;
  readonly path: string | undefined;
  /** Set for a server log with timestamps. */
  readonly activity?: Activity | undefined;
}

/** The logs that are known to belong to one server. */
export interface Group {
  /** Its names, taken from folders. The first is the name that most of its logs have. */
  names: string[];
  readonly logs: LogLocation[];
  /** The facts that these logs and the files next to them state about their own server. */
  readonly ownFacts: LocatedFact[];
  /** A myid that was inferred from something other than the group's own logs and files, with the reason. */
  inferred?: { readonly id: number; readonly why: string };
  /** The group's actual myid. Set only if the id that it states most often belongs to another server. */
  realId?: number;
  /** The name of the group's folder, if that folder holds the logs of several servers. */
  sharedName?: string;
}

/** A log with its facts, and the server name from its folders. */
export interface LogWithFacts {
  readonly log: LogLocation;
  readonly facts: readonly LocatedFact[];
  readonly name: string | undefined;
}

const newGroup = (names: string[] = []): Group => ({ names, logs: [], ownFacts: [] });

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
export function idOf({ ownFacts, inferred, realId }: Group): number | undefined {
  if (realId !== undefined) return realId;
  const [stated] = valuesOf(ownFacts, 'myid');
  return stated === undefined ? inferred?.id : Number(stated);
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

/**
 * Groups logs by folder name. A folder whose logs name several servers gets one group per server, and each
 * unidentified log gets its own.
 */
export function groupLogs(logs: readonly LogWithFacts[]): Group[] {
  const groups: Group[] = [];
  const byName = listsBy(logs, ({ name }) => name);
  for (const entry of byName.get(undefined) ?? []) groups.push(withLogs(newGroup(), [entry]));
  for (const [name, namedLogs] of byName) {
    if (name === undefined) continue;
    const byId = listsBy(namedLogs, ({ facts }) => valuesOf(facts, 'myid')[0]);
    const rest = byId.get(undefined) ?? [];
    byId.delete(undefined);
    if (byId.size <= 1) {
      groups.push(withLogs(newGroup([name]), namedLogs));
      continue;
    }
    for (const sameServer of [...byId.values(), ...rest.map((entry) => [entry])])
      groups.push({ ...withLogs(newGroup(), sameServer), sharedName: name });
  }
  return mergeBySharedFile(groups);
}

/** Merges the groups of logs that share a file, such as those of a server and its JVM. */
function mergeBySharedFile(groups: readonly Group[]): Group[] {
  const byPath = new Map<string, Group>();
  return groups.filter((group) => {
    const paths = group.logs.flatMap(({ path }) => path ?? []);
    const existing = paths.map((path) => byPath.get(path)).find((candidate) => candidate !== undefined);
    if (existing) {
      addGroup(existing, group);
      return false;
    }
    for (const path of paths) byPath.set(path, group);
    return true;
  });
}

/**
 * Adds a group's logs and facts to another. Uses loops, because there may be too many to spread as arguments.
 */
export function addGroup(into: Group, { logs, ownFacts }: Pick<Group, 'logs' | 'ownFacts'>): void {
  for (const log of logs) into.logs.push(log);
  for (const fact of ownFacts) into.ownFacts.push(fact);
}

function withLogs(group: Group, logs: readonly LogWithFacts[]): Group {
  for (const { log, facts } of logs) {
    group.logs.push(log);
    group.ownFacts.push(...facts.filter(({ serverId }) => serverId === undefined));
  }
  return group;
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
