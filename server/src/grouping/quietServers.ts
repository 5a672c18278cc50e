// A healthy server at level ERROR writes no record, so only the rest of the collection shows it.
import { only } from '../log/lists.ts';
import { numberingOf, ordinalOf, podInFileName } from '../zookeeper/kubernetes/podNames.ts';
import { type CollectedServer, type Group, idOf, newGroup } from './groups.ts';
import { ServerLookup, shortHost } from './serverLookup.ts';

type Configured = ReadonlyMap<number, ReadonlySet<string>>;

/**
 * Matches the collected servers to the groups of server logs, and adds a group for each of the others. It adds none
 * that may be a known server under another name.
 */
export function addQuietServers(
  groups: Group[],
  all: readonly CollectedServer[],
  configured: Configured,
): void {
  if (all.length === 0) return;
  const lookup = new ServerLookup(groups, configured);
  const groupOf = ({ host }: CollectedServer): Group | undefined =>
    lookup.find('name', host) ??
    lookup.find('host', shortHost(host)) ??
    only(groups.filter(({ logs }) => logs.some(({ fileName }) => podInFileName(fileName) === host)));
  const sets = [...Map.groupBy(all, ({ set }) => set).values()].map(onePerHost);
  const own = only(
    sets.filter((set) => groups.every((group) => set.some((server) => groupOf(server) === group))),
  );
  if (!own) return;
  const knownIdOf = (server: CollectedServer): number | undefined => {
    const owner = groupOf(server) ?? lookup.onHost(server.host);
    return (typeof owner === 'object' ? idOf(owner) : owner) ?? server.myid;
  };
  const servers = withNumberedPods(own.map((server) => ({ ...server, myid: knownIdOf(server) })));
  const hasUnmatchedId = [...configured.keys()].some((id) => !servers.some(({ myid }) => myid === id));
  for (const server of servers) {
    const { host, myid } = server;
    const logged = groupOf(server);
    const mayBeKnown = myid === undefined ? hasUnmatchedId : groups.some((other) => idOf(other) === myid);
    if (!logged && mayBeKnown) continue;
    const group = logged ?? newGroup();
    group.collected = server;
    if (group.names.length === 0 && idOf(group) === undefined) group.names.push(host);
    if (myid !== undefined && !mayBeKnown) group.inferredId ??= myid;
    if (!logged) groups.push(group);
  }
}

/** Of several mentions of a host, keeps one that has its myid. */
const onePerHost = (servers: readonly CollectedServer[]): CollectedServer[] =>
  [...Map.groupBy(servers, ({ host }) => host).values()].flatMap(
    (same) => same.find(({ myid }) => myid !== undefined) ?? same.slice(0, 1),
  );

/** Gives a pod without a myid the one that the numbers of the other pods leave. */
function withNumberedPods(servers: readonly CollectedServer[]): readonly CollectedServer[] {
  const numbering = numberingOf(
    servers.flatMap(({ host, namespace, myid }) =>
      namespace && myid !== undefined ? { name: host, namespace, myid } : [],
    ),
  );
  if (!numbering) return servers;
  return servers.map((server) => ({
    ...server,
    myid: server.myid ?? ordinalOf(server.host) + numbering.offset,
  }));
}
