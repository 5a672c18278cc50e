import { groupServerLogs, nameWithoutId } from './groupServerLogs.ts';
import {
  addFile,
  type CollectedFile,
  configuredHosts,
  type Group,
  idOf,
  newGroup,
  type Reason,
  valuesOf,
} from './groups.ts';
import { joinGroups } from './joinGroups.ts';
import { type Decision, ownerOf } from './ownerOf.ts';
import { addQuietServers } from './quietServers.ts';
import { ServerLookup } from './serverLookup.ts';
import { settleUnidentified } from './unidentified.ts';
import { correctWrongIds } from './wrongIds.ts';

/** All collected files, as plain data that can be sent to a thread. */
export type GroupingInput = readonly CollectedFile[];

export interface GroupingResult {
  /** One for each server with logs, and for each that a configuration names. */
  readonly groups: readonly Group[];
  /** The server of each file and the reason, by URI. */
  readonly owners: ReadonlyMap<string, { readonly group: Group | undefined; readonly reason: Reason }>;
}

/** Finds the servers from their server logs, and then gives every other file to its server. */
export function groupByServer(all: GroupingInput): GroupingResult {
  const uris = new Set<string | undefined>(all.map(({ uri }) => uri));
  // A log that overlaps another goes wherever that one goes.
  const overlapping = Map.groupBy(all, ({ original }) => (uris.has(original) ? original : undefined));
  const files = overlapping.get(undefined) ?? [];
  const reasons = new Map<string, Reason>();
  const addOverlapping = (group: Group, { uri }: CollectedFile): void => {
    for (const file of overlapping.get(uri) ?? []) {
      addFile(group, file);
      reasons.set(file.uri, { by: 'overlap', value: uri });
    }
  };
  const hosts = configuredHosts(all.flatMap(({ facts }) => facts));
  const ofKind = (kind: CollectedFile['kind']): CollectedFile[] => files.filter((file) => file.kind === kind);
  const parts = groupServerLogs(ofKind('server-log').filter(({ assignedTo }) => assignedTo === undefined));
  for (const group of parts) for (const log of group.logs) addOverlapping(group, log);
  const beforeJoining = new ServerLookup(parts, hosts);
  // A configuration may provide the myid by which two folders are joined.
  for (const file of ofKind('other').filter(({ facts }) => facts.length > 0)) {
    const { owner, reason } = ownerOf(file, beforeJoining);
    if (typeof owner !== 'object') continue;
    addFile(owner, file);
    reasons.set(file.uri, reason);
  }
  correctWrongIds(parts);
  const joined = settleUnidentified(joinGroups(parts), hosts, reasons);
  const isAnonymous = (group: Group): boolean => group.names.length === 0 && idOf(group) === undefined;
  for (const group of joined.filter(isAnonymous)) group.names = [nameWithoutId(group, joined) ?? []].flat();
  const groups = joined.filter((group) => !isAnonymous(group) || joined.length === 1);
  for (const { logs } of groups)
    for (const log of logs) reasons.set(log.uri, reasons.get(log.uri) ?? reasonOfServerLog(log));
  addQuietServers(
    groups,
    all.flatMap((file) => file.servers ?? []),
    hosts,
  );
  const servers = new ServerLookup(groups, hosts);
  const myidFiles = ofKind('other').filter(
    ({ uri, facts }) => !reasons.has(uri) && valuesOf(facts, 'myid')[0],
  );

  /** Returns the group of an owner. A server without one gets it from its first log. */
  const groupOf = ({ owner, reason }: Decision, file: CollectedFile): Group | undefined => {
    if (typeof owner !== 'string' && typeof owner !== 'number') return owner;
    const myidFile = myidFiles.find(({ name }) => name === owner);
    const id = typeof owner === 'number' ? owner : myidFile && Number(valuesOf(myidFile.facts, 'myid')[0]);
    const existing =
      servers.find('name', typeof owner === 'string' ? owner : undefined) ?? servers.all('id', id)[0];
    if (existing) return existing;
    const isConfigured = id !== undefined && hosts.has(id);
    if (file.kind === 'other' && !isConfigured) return undefined;
    const name = nameOfNewServer(owner, file, servers);
    const group = newGroup(name === undefined ? [] : [name]);
    if (id !== undefined) group[reason.by === 'user' ? 'realId' : 'inferredId'] = id;
    groups.push(group);
    servers.add(group);
    return group;
  };
  // Logs that name their host come first, because they may identify the server of their folder.
  const logs = ofKind('log').sort(
    (a, b) => valuesOf(b.facts, 'host').length - valuesOf(a.facts, 'host').length,
  );
  const logsByName = Map.groupBy(logs, ({ name }) => name);
  for (const file of [...ofKind('server-log'), ...logs, ...ofKind('other')]) {
    if (reasons.has(file.uri)) continue;
    const decision = ownerOf(file, servers);
    const group = groupOf(decision, file);
    reasons.set(file.uri, group || decision.owner === undefined ? decision.reason : { by: 'nothing' });
    if (!group) continue;
    addFile(group, file);
    addOverlapping(group, file);
    const { name, kind } = file;
    const isNewFolder =
      kind !== 'other' &&
      name !== undefined &&
      servers.all('name', name).length === 0 &&
      servers.isApart(file);
    const isAlias = isNewFolder && (decision.reason.by === 'folder' || logsByName.get(name)?.length === 1);
    if (isAlias) group.names.push(name);
    if (isAlias || kind === 'server-log') servers.add(group);
  }
  const presentIds = new Set(groups.map(idOf));
  for (const id of hosts.keys()) if (!presentIds.has(id)) groups.push({ ...newGroup(), inferredId: id });
  const groupByUri = new Map(
    groups.flatMap((group) => [...group.logs, ...group.otherFiles].map(({ uri }) => [uri, group])),
  );
  return {
    groups,
    owners: new Map([...reasons].map(([uri, reason]) => [uri, { group: groupByUri.get(uri), reason }])),
  };
}

/** Only a log names a new server: after its owner, or else after a folder of its own. */
function nameOfNewServer(
  owner: string | number,
  file: CollectedFile,
  servers: ServerLookup,
): string | undefined {
  if (file.kind === 'other') return undefined;
  if (typeof owner === 'string') return owner;
  const hasOwnFolder = servers.isApart(file) && !servers.find('name', file.name);
  return hasOwnFolder ? file.name : undefined;
}

function reasonOfServerLog({ facts, name }: CollectedFile): Reason {
  if (valuesOf(facts, 'myid').length > 0) return { by: 'myid' };
  const [host] = valuesOf(facts, 'host');
  return host === undefined ? { by: name === undefined ? 'name' : 'folder' } : { by: 'host', value: host };
}
