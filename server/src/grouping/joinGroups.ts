import { addTo } from '../log/lists.ts';
import { areDisjoint, ranConcurrently } from './activity.ts';
import { activitiesOf, addGroup, type Group, idOf, ownHosts, valuesOf } from './groups.ts';
import { CERTAIN_HOST, hostWords, seriesOf } from './hostWords.ts';

/**
 * Merges the groups that belong to one server. Groups with the same id are merged unless their hosts or
 * addresses conflict. Groups without an id are then matched by host name.
 */
export function joinGroups(groups: readonly Group[]): Group[] {
  const servers = new ServerIndex();
  const withoutId: Group[] = [];
  for (const group of groups) {
    const id = idOf(group);
    if (id === undefined) withoutId.push(group);
    else servers.add(group, id, servers.withId(id).find(canMergeWith(group)));
  }
  for (const group of withoutId) {
    const hosts = valuesOf(group.ownFacts, 'host');
    const byHost = hosts.length > 1 ? undefined : servers.named([...hosts, ...group.names]);
    servers.add(group, byHost?.id, byHost);
  }
  return servers.groups;
}

/**
 * A group that others are merged into. It caches its addresses and hosts, because computing them gets slower
 * with every log that is added.
 */
interface ServerGroup {
  readonly group: Group;
  readonly id: number | undefined;
  readonly addresses: Set<string>;
  readonly hosts: Set<string>;
  isOnDisk: boolean;
}

/** The servers found so far, indexed by id and name. */
class ServerIndex {
  readonly groups: Group[] = [];
  readonly #byId = new Map<number, ServerGroup[]>();
  /** By folder and host name. */
  readonly #byName = new Map<string, Set<ServerGroup>>();

  withId(id: number): readonly ServerGroup[] {
    return this.#byId.get(id) ?? [];
  }

  /** Returns the only server with any of these names. Undefined if there are none or several. */
  named(names: readonly string[]): ServerGroup | undefined {
    let found: ServerGroup | undefined;
    for (const name of names) {
      for (const server of this.#byName.get(name) ?? []) {
        if (found && found !== server) return undefined;
        found = server;
      }
    }
    return found;
  }

  /** Adds a group to a server, or creates a new server for it. */
  add(group: Group, id: number | undefined, into: ServerGroup | undefined): void {
    const server = into ?? this.#create(group, id);
    if (into) join(into, group);
    const hosts = valuesOf(group.ownFacts, 'host');
    for (const host of hosts) server.hosts.add(host);
    for (const address of ownHosts(group)) server.addresses.add(address);
    for (const name of [...group.names, ...hosts])
      this.#byName.set(name, (this.#byName.get(name) ?? new Set()).add(server));
  }

  #create(group: Group, id: number | undefined): ServerGroup {
    const server = {
      group,
      id,
      addresses: new Set<string>(),
      hosts: new Set<string>(),
      isOnDisk: isOnDisk(group),
    };
    this.groups.push(group);
    if (id !== undefined) addTo(this.#byId, id, server);
    return server;
  }
}

function join(server: ServerGroup, group: Group): void {
  const into = server.group;
  // Prefer the name of a folder on disk, which the user sees. An archive may be a copy of it.
  const prefersItsNames =
    isOnDisk(group) === server.isOnDisk ? group.logs.length > into.logs.length : !server.isOnDisk;
  into.names = [
    ...new Set(prefersItsNames ? [...group.names, ...into.names] : [...into.names, ...group.names]),
  ];
  addGroup(into, group);
  server.isOnDisk ||= isOnDisk(group);
}

const isOnDisk = ({ logs }: Group): boolean => logs.some(({ uri }) => uri.startsWith('file:'));

/** Whether two groups are in the folders of different hosts of one series, such as `zk-1` and `zk-2`. */
function areFiledApart(a: Group, b: Group): boolean {
  const hostsOf = ({ names }: Group): string[] =>
    names.flatMap(hostWords).filter((word) => CERTAIN_HOST.test(word));
  return (
    areDisjoint(hostsOf(a), hostsOf(b)) && !areDisjoint(hostsOf(a).map(seriesOf), hostsOf(b).map(seriesOf))
  );
}

/**
 * Returns a test of whether a server with the same id can be merged with a group. They must not have run at
 * the same time, and must share a host or address if both name any.
 */
function canMergeWith(group: Group): (server: ServerGroup) => boolean {
  const identity = { addresses: [...ownHosts(group)], hosts: valuesOf(group.ownFacts, 'host') };
  const activities = activitiesOf(group);
  return ({ addresses, hosts, group: existing }) => {
    const pairs = [[identity.addresses, addresses] as const, [identity.hosts, hosts] as const].filter(
      ([values, other]) => values.length > 0 && other.size > 0,
    );
    if (pairs.length > 0 && !pairs.some(([values, other]) => values.some((value) => other.has(value))))
      return false;
    if (pairs.length === 0 && areFiledApart(group, existing)) return false;
    return !activitiesOf(existing).some((a) => activities.some((b) => ranConcurrently(a, b)));
  };
}
