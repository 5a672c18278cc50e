import { only } from '../log/lists.ts';
import {
  type Activity,
  areConcurrent,
  areDisjoint,
  areOnDifferentHosts,
  ranConcurrently,
} from './activity.ts';
import {
  activitiesOf,
  addFile,
  addGroup,
  type CollectedFile,
  type Group,
  idOf,
  newGroup,
  valuesOf,
} from './groups.ts';
import { hasNumber, hostWords, withoutCopyMark } from './hostWords.ts';
import { areUnrelated, type Identity, identityOf } from './identity.ts';

/** How many logs of one folder are compared pairwise. It may hold thousands. */
const MAX_COMPARED = 32;

/** Groups the server logs of each folder by server. Most folders hold those of only one. */
export function groupServerLogs(logs: readonly CollectedFile[]): Group[] {
  return [...Map.groupBy(logs, ({ name, folder, uri }) => name ?? folder ?? uri).values()].flatMap(
    (inFolder) => {
      const name = inFolder[0]?.name;
      // `zookeeper.log.1` may continue `zookeeper (2).log` just as well as `zookeeper.log`.
      const hasDownloads = inFolder.some(({ fileName }) => withoutCopyMark(fileName) !== fileName);
      const series = [...Map.groupBy(inFolder, ({ stem, uri }) => (hasDownloads ? uri : stem)).values()]
        .flatMap((files) => (isOneLog(files) ? [files] : files.map((file) => [file])))
        .map(groupOf);
      const servers = joinWithinFolder(series, name === undefined);
      return servers.length === 1 && name !== undefined ? { ...groupOf(inFolder), names: [name] } : servers;
    },
  );
}

function groupOf(logs: readonly CollectedFile[]): Group {
  const group = newGroup();
  for (const log of logs) addFile(group, log);
  return group;
}

/** Whether files that are named like a rotated log are one. `wget` numbers its downloads in the same way. */
function isOneLog(files: readonly CollectedFile[]): boolean {
  const sorted = files.toSorted((a, b) => (a.activity?.from ?? 0) - (b.activity?.from ?? 0));
  return sorted.slice(1).every(({ activity, facts }, at) => {
    const before = sorted[at];
    const ids = valuesOf(facts, 'myid');
    const idsBefore = valuesOf(before?.facts ?? [], 'myid');
    const hasOtherId = ids.length > 0 && idsBefore.length > 0 && !ids.some((id) => idsBefore.includes(id));
    if (!activity || !before?.activity) return !hasOtherId;
    if (areConcurrent(activity, before.activity)) return false;
    if (
      areOnDifferentHosts(activity, before.activity) &&
      areUnrelated(identityOf(facts), identityOf(before.facts))
    )
      return false;
    // Only a restart changes a myid.
    const hasRestart = Number.isFinite(Math.max(activity.lastStart, before.activity.lastStart));
    return !hasOtherId || (hasRestart && !areOnDifferentHosts(activity, before.activity));
  });
}

const anyPair = (a: Group, b: Group, test: (a: Activity, b: Activity) => boolean): boolean =>
  activitiesOf(a).some((first) => activitiesOf(b).some((second) => test(first, second)));

/** Whether one server may have written the logs of both groups. */
function mayBeOneServer(a: Group, b: Group): boolean {
  const identity = ({ logs }: Group): Identity =>
    identityOf(logs.slice(-MAX_COMPARED).flatMap(({ facts }) => facts));
  return (
    !anyPair(a, b, ranConcurrently) &&
    !(anyPair(a, b, areOnDifferentHosts) && areUnrelated(identity(a), identity(b)))
  );
}

/** Returns the words in the names of a group's logs that may identify its host. */
const labelOf = ({ logs }: Group): string => hostWords(logs[0]?.fileName ?? '').join('-');

/** Joins the logs in a folder that have the same myid. One without a myid joins the only server that it fits. */
function joinWithinFolder(series: readonly Group[], namesDiffer: boolean): Group[] {
  const byId = Map.groupBy(series, idOf);
  const withoutId = byId.get(undefined) ?? [];
  byId.delete(undefined);
  const servers = [...byId.values()].flatMap((sameId) =>
    joinInto([], sameId, (group, others) => others.find((other) => mayBeOneServer(group, other))),
  );
  return joinInto(servers, withoutId, (group, others) => {
    const label = labelOf(group);
    const hostsOf = ({ ownFacts }: Group): string[] =>
      [ownFacts.find(({ trait }) => trait === 'host')?.value ?? []].flat();
    const possible = others.filter((other) => mayBeOneServer(group, other));
    const isOtherHost = (other: Group): boolean =>
      areDisjoint(hostsOf(group), hostsOf(other)) || (labelOf(other) !== '' && hasNumber(label));
    return (
      only(possible.filter((other) => label !== '' && labelOf(other) === label)) ??
      (others.length === 1 && !namesDiffer ? only(possible) : undefined) ??
      only(
        possible.filter(
          (other) =>
            !isOtherHost(other) &&
            !anyPair(group, other, areConcurrent) &&
            (!namesDiffer || label === '' || labelOf(other) === ''),
        ),
      )
    );
  });
}

function joinInto(
  servers: Group[],
  groups: readonly Group[],
  serverOf: (group: Group, servers: readonly Group[]) => Group | undefined,
): Group[] {
  for (const group of groups) {
    const server = serverOf(group, servers.slice(-MAX_COMPARED));
    if (server) addGroup(server, group);
    else servers.push(group);
  }
  return servers;
}

/**
 * Names a server that has neither a myid nor a folder of its own. Undefined if its logs may as well be a part
 * of another server's.
 */
export function nameWithoutId(group: Group, all: readonly Group[]): string | undefined {
  const [host] = valuesOf(group.ownFacts, 'host');
  const [log] = group.logs;
  if (log?.path === undefined || activitiesOf(group).length === 0) return host;
  if (hasNumber(labelOf(group)) && labelOf(group).includes('-')) return labelOf(group);
  const others = all.slice(0, MAX_COMPARED).filter((other) => other !== group);
  return others.every((other) => anyPair(group, other, areConcurrent)) ? (host ?? log.fileName) : host;
}
