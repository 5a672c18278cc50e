import { only } from '../log/lists.ts';
import {
  numberingOf,
  ordinalOf,
  podInFileName,
  podInHost,
  workloadOf,
} from '../zookeeper/kubernetes/podNames.ts';
import { areConcurrent } from './activity.ts';
import { activitiesOf, addGroup, type Group, idOf, type Reason, valuesOf } from './groups.ts';
import { isNumbered } from './hostFolders.ts';
import { withoutDomain } from './hostWords.ts';

/**
 * Decides about the groups whose logs state no myid, as when their start has been rotated away or failed. Returns
 * the groups that remain servers. `configured` has the hosts of each myid. `reasons` gets those of joined logs.
 */
export function settleUnidentified(
  groups: readonly Group[],
  configured: ReadonlyMap<number, ReadonlySet<string>>,
  reasons: Map<string, Reason>,
): Group[] {
  const byId = Map.groupBy(groups, idOf);
  const withoutId = byId.get(undefined) ?? [];
  if (withoutId.length === 0) return [...groups];
  const shortName = (host: string): string => withoutDomain(host).toLowerCase();
  const idsByHost = Map.groupBy(
    [...configured].flatMap(([id, hosts]) =>
      [...new Set([...hosts].map(shortName))].map((host) => ({ id, host })),
    ),
    ({ host }) => host,
  );
  const identified = groups.filter((group) => idOf(group) !== undefined);
  const configOf = ({ ownFacts }: Group): string | undefined => valuesOf(ownFacts, 'config')[0];
  const byConfig = Map.groupBy(identified, configOf);
  byConfig.delete(undefined);
  const areAllKnown = configured.size > 2 && [...configured.keys()].every((id) => byId.has(id));
  const set = numberingOf(
    identified.flatMap((group) => {
      const pod = podInHost(valuesOf(group.ownFacts, 'host')[0] ?? '');
      const myid = idOf(group);
      return pod && myid !== undefined ? { ...pod, myid } : [];
    }),
  );
  const idOfHost = (host: string): number | undefined =>
    only(idsByHost.get(shortName(host)))?.id ??
    (workloadOf(host) === set?.name && ordinalOf(host) >= 0 ? ordinalOf(host) + set.offset : undefined);
  const dropped = new Set<Group>();
  for (const group of withoutId) {
    const [name] = group.names;
    const pod = set && podInFileName(group.logs[0]?.fileName ?? '');
    const id = idOfHost(name ?? '') ?? idOfHost(pod ?? '');
    if (id !== undefined && !byId.has(id)) {
      group.inferredId = id;
      byId.set(id, [group]);
    }
    if (id !== undefined || name === undefined || isNumbered(name) || valuesOf(group.ownFacts, 'host')[0])
      continue;
    // A path identifies a server only if the servers' paths differ.
    const server = byConfig.size > 1 ? only(byConfig.get(configOf(group))) : undefined;
    const isSame =
      server && !activitiesOf(server).some((a) => activitiesOf(group).some((b) => areConcurrent(a, b)));
    if (isSame) {
      addGroup(server, group);
      for (const { uri } of group.logs) reasons.set(uri, { by: 'config', value: configOf(group) });
      if (server.names.length > 0) server.names.push(name);
    }
    if (isSame || areAllKnown) dropped.add(group);
  }
  return groups.filter((group) => !dropped.has(group));
}
