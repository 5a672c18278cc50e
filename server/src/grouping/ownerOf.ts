import { only } from '../log/lists.ts';
import { type CollectedFile, type Group, type Reason, valuesOf } from './groups.ts';
import { hostRootOfData } from './hostFolders.ts';
import { type ServerLookup, shortHost } from './serverLookup.ts';

/** The server of a file, and why. */
export interface Decision {
  /** A server with logs, or the myid or host name of one without. Undefined if the server is unknown. */
  readonly owner: Group | number | string | undefined;
  readonly reason: Reason;
}

/** Decides whose file it is. The first clue wins, unless that server's log rules the file out. */
export function ownerOf(file: CollectedFile, servers: ServerLookup): Decision {
  if (file.assignedTo !== undefined)
    return { owner: serverCalled(file.assignedTo, servers), reason: { by: 'user' } };
  let reason: Reason = { by: 'nothing' };
  // A server log gets here only if it did not fit the other server logs in its folder.
  if (file.kind === 'server-log') return { owner: undefined, reason };
  for (const [owner, by, value] of cluesOf(file, servers)) {
    if (owner === undefined || isOnOtherHost(file, owner, by)) continue;
    const objection = typeof owner === 'object' && objectionTo(file, owner);
    if (!objection) return { owner, reason: { by, value } };
    reason = objection;
  }
  return { owner: undefined, reason };
}

/** Whether a guess gives a file to a server that is known to run on another host. */
function isOnOtherHost({ host, folder }: CollectedFile, owner: Decision['owner'], by: Reason['by']): boolean {
  if (!host || typeof owner !== 'object' || !['name', 'folder', 'same-file'].includes(by)) return false;
  // A server in a container calls its host by another name than the syslog in its folder does.
  const stated = owner.logs.flatMap((log) =>
    log.isHostCertain && by === 'folder' && log.folder === folder ? [] : (log.host ?? []),
  );
  return stated.length > 0 && !stated.map(shortHost).includes(shortHost(host));
}

/** Says why a server's log rules out that a GC log is its own. Undefined if it does not. */
export const objectionTo = ({ jvm }: CollectedFile, { logs }: Group): Reason | undefined =>
  jvm?.ruledOut.find(({ value }) => logs.some(({ uri }) => uri === value));

/** Resolves a myid or name that the user gave. */
function serverCalled(name: string, servers: ServerLookup): Group | number | string {
  const myid = /^(?:server )?(\d{1,19})$/.exec(name)?.[1];
  if (myid !== undefined) return Number(myid);
  return (
    servers.find('name', name) ??
    servers.onHost(name) ??
    servers.namedIn(name) ??
    servers.numberedIn(name) ??
    name
  );
}

type Clue = readonly [owner: Decision['owner'], by: Reason['by'], value?: string | undefined];

/** Yields the clues to a file's server, the strongest first. */
function* cluesOf(file: CollectedFile, servers: ServerLookup): Generator<Clue> {
  const { path, fileName, folder, name, facts, jvm } = file;
  yield [servers.find('file', path), 'same-file'];
  const [host = file.host, otherHost] = valuesOf(facts, 'host');
  // An export of several hosts belongs to none of them.
  if (otherHost !== undefined) return;
  yield [host && servers.find('name', host), 'host', host];
  const addresses = valuesOf(facts, 'seen').filter((address) => servers.onHost(address) !== undefined);
  const atAddress = only([...new Set(addresses.map((address) => servers.onHost(address)))]);
  const inFolder = servers.find('name', name) ?? servers.find('folder', folder);
  // The server in the folder may be the one that others know only by its myid.
  const mayBeInFolder = (owner: Decision['owner']): Decision['owner'] =>
    typeof owner === 'number' && inFolder && valuesOf(inFolder.ownFacts, 'myid').length === 0
      ? inFolder
      : owner;
  yield [host && mayBeInFolder(servers.onHost(host)), 'host', host];
  yield [mayBeInFolder(atAddress), 'address', addresses[0]];
  if (file.isHostCertain) return;
  // In a host's own folder, a log may be named after the peer that it is about.
  if (file.kind === 'log' && servers.hasFolderPerHost(name)) yield [inFolder, 'folder'];
  const isApart = !inFolder && servers.isApart(file);
  yield [servers.namedIn(fileName), 'name'];
  yield [isApart ? undefined : servers.otherHostIn(fileName), 'name'];
  yield [inFolder ?? (name && servers.onHost(name)), 'folder'];
  yield [servers.find('id', valuesOf(facts, 'myid')[0]), 'myid'];
  yield [host && servers.namedIn(host), 'host', host];
  yield [servers.numberedIn(fileName, file.isFromClient && host === undefined), 'name'];
  if (jvm?.match) yield [servers.find('file', jvm.match.path), jvm.match.by, jvm.match.value];
  if (file.kind === 'other' && !file.facts.some(({ serverId }) => serverId))
    yield [servers.below(folder), 'folder'];
  yield [servers.below(hostRootOfData(path, name)), 'folder'];
  if (isApart && name !== undefined && !file.isInProgramFolder)
    yield [servers.namedIn(name) ?? name, 'folder'];
}
