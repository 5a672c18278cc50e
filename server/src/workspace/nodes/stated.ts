// What a log's lines or its collector's folders state about its host and program. That wins over any guess from a name.
import { sep } from 'node:path';
import { ownerOf } from '../../files/archives/bundleName.ts';
import { folderOwnerOf, serverFolderOf } from '../../files/genericFolder.ts';
import type { LogFile } from '../../files/logFile.ts';
import { isNumbered } from '../../grouping/hostFolders.ts';
import { withoutDomain } from '../../grouping/hostWords.ts';
import { cachedByArguments, cachedByText } from '../../log/cached.ts';
import type { Stated } from '../../log/wrapping.ts';
import { BUNDLE_EXTENSION } from '../../protocol/documentUris.ts';
import { collectionFinder } from '../collections.ts';

export type StatingFile = Pick<LogFile, 'path' | 'stated' | 'sharedFile' | 'collection'>;
type StatingLog = StatingFile & Pick<LogFile, 'dialect'>;

/** Returns the path of the file that holds a log. Logs that only their place in a file tells apart keep their own. */
export const filePathOf = ({ path, stated, sharedFile }: StatingFile): string | undefined =>
  stated && sharedFile ? sharedFile().path : path;

/** The kubelet's `NAMESPACE_POD_UID/CONTAINER/0.log`, and its link `POD_NAMESPACE_CONTAINER-ID.log`. */
const POD_FOLDER = /\/[a-z\d-]{1,63}_([a-z\d.-]{1,253})_[\da-f-]{32,36}\/([a-z\d-]{1,63})\/\d/;
const POD_LINK = /\/([a-z\d.-]{1,253})_[a-z\d-]{1,63}_([a-z\d-]{1,63})-[\da-f]{64}\.log/;
/** A file that is named after the pod of a Deployment, whose two suffixes have no vowels. */
const POD_FILE =
  /\/([a-z\d-]{1,240}-[b-df4-9]{8,10}-[b-df-hj-np-tv-xz24-9]{5})(?:[.-]previous)?\.(?:log|txt)$/;
const DOCKER_FILE = /(\/docker)?(?:\/containers)?(?:\/[\da-f]{64})?\/([\da-f]{12})[\da-f]{52}-json\.log/;
/** The start of a path in an archive that was made from the root of a host. */
const FROM_ROOT = /!\/(?=(?:var|etc|opt|srv|mnt|usr|home|root|export|data\d{0,2}|u\d\d)\/)/g;

/** Returns the pod that a folder of the kubelet is named after. */
export const podOfFolder = (name: string): string | undefined => POD_FOLDER.exec(`/${name}/container/0`)?.[1];

const withSlashes = (path: string): string => path.replaceAll(sep, '/');

/** Returns the node whose folder has the kubelet's log of a pod: `worker-1` for `worker-1/var/log/pods/…`. */
export function nodeOfPodLog(path = ''): string | undefined {
  const slashed = withSlashes(path);
  const match = POD_FOLDER.exec(slashed) ?? POD_LINK.exec(slashed);
  if (!match) return undefined;
  const folder = path.slice(0, match.index);
  const isKubeletFolder = /[/\\](?:pods|containers)$/.test(folder);
  return folderOwnerOf(isKubeletFolder ? folder : folder + sep + 'pods') || undefined;
}

const inContainerPath = cachedByText((path): Stated => {
  const slashed = withSlashes(path);
  const [, pod, container] = POD_FOLDER.exec(slashed) ?? POD_LINK.exec(slashed) ?? [];
  if (pod) return { host: pod, program: container };
  const named = POD_FILE.exec(slashed)?.[1];
  if (named) return { host: named, program: named };
  const docker = DOCKER_FILE.exec(slashed);
  if (!docker) return {};
  return {
    host: docker[1] && folderOwnerOf(path.slice(0, docker.index + docker[1].length)),
    program: docker[2],
  };
});

function inArchive(path = ''): Stated | undefined {
  const end = path.includes('!') ? [...withSlashes(path).matchAll(FROM_ROOT)].at(-1)?.index : undefined;
  if (end === undefined || !BUNDLE_EXTENSION.test(path.slice(0, end))) return undefined;
  const host = ownerOf(path.slice(0, end + 1));
  return host ? { host, file: withSlashes(path.slice(end + 2)) } : undefined;
}

/** Several servers on one host are told apart by their folders instead. */
const inCollection = (path: string, collection: LogFile['collection']): Stated | undefined =>
  collection?.host && collection.servers <= 1
    ? { host: collection.host, file: withSlashes(path.slice(collection.folder.length + 1)) }
    : undefined;

/** Whether there are several hosts' archives, none with more than one server. */
function areArchivesOfHosts(servers: readonly StatingFile[]): boolean {
  const byHost = Map.groupBy(servers, (log) => inArchive(filePathOf(log))?.host);
  byHost.delete(undefined);
  const isOneServer = (logs: readonly StatingFile[]): boolean =>
    new Set(logs.flatMap(({ path = '', stated }) => (stated?.isHostname ? [] : serverFolderOf(path)))).size <=
    1;
  return byHost.size > 1 && [...byHost.values()].every(isOneServer);
}

/** Returns a function that says what is stated about any file that was collected with these logs. */
export const statedAmong = cachedByArguments((logs: readonly StatingLog[]) => {
  const hasHostArchives = areArchivesOfHosts(logs.filter(({ dialect }) => dialect.catalogue));
  const collectionOf = collectionFinder(logs.flatMap(({ collection }) => collection ?? []));
  return (file: StatingFile): Stated | undefined => {
    const [{ stated }, path = ''] = [file, filePathOf(file)];
    if (stated?.host) return stated.isHostname ? { ...stated, host: withoutDomain(stated.host) } : stated;
    const container = inContainerPath(path);
    const program = stated?.program ?? container.program;
    if (container.program) return { host: container.host || program, program };
    const archive =
      inCollection(path, file.collection ?? collectionOf(path)) ??
      (hasHostArchives ? inArchive(path) : undefined);
    return archive ? { ...archive, ...(program && { program }) } : stated;
  };
});

/**
 * Names logs after their stated hosts. Servers that share a host get the names of their programs. A host that has a
 * folder to itself keeps the user's name for it, if that is numbered or tells clones apart.
 */
export function statedNames<Log extends StatingLog>(logs: readonly Log[]): Map<Log, string> {
  const statedOf = statedAmong(logs);
  const all = logs.flatMap((log) => {
    const [stated, path = sep] = [statedOf(log), filePathOf(log)];
    return stated ? { log, ...stated, folder: serverFolderOf(path) } : [];
  });
  type Entry = (typeof all)[number];
  const variety = (
    entries: readonly Entry[],
    key: 'host' | 'folder',
    of: 'host' | 'folder' | 'program',
  ): Map<unknown, number> =>
    new Map(
      Array.from(
        Map.groupBy(entries, (entry) => entry[key]),
        ([value, same]) => [value, new Set(same.map((entry) => entry[of])).size],
      ),
    );
  const servers = all.filter(({ log, program }) => log.dialect.catalogue && (program ?? log.stated));
  const hostsIn = variety(all, 'folder', 'host');
  const foldersOf = variety(all, 'host', 'folder');
  const serversOn = variety(servers, 'host', 'program');
  const hostsOf = Map.groupBy(servers, ({ program }) => program);
  const nameOf = ({ log, host, program, folder, isHostname }: Entry): string => {
    const isOneOfSeveral = log.dialect.catalogue && (serversOn.get(host) ?? 0) > 1;
    if (isOneOfSeveral && program)
      return hostsOf.get(program)?.every((other) => other.host === host) ? program : `${host} ${program}`;
    const isOwnFolder = log.stated?.host !== undefined && hostsIn.get(folder) === 1;
    const keepsFolder =
      isOwnFolder && (isNumbered(ownerOf(folder)) || (isHostname && foldersOf.get(host) !== 1));
    return keepsFolder ? ownerOf(folder) : host || (isHostname ? ownerOf(folder) : (program ?? ''));
  };
  return new Map(all.map((entry) => [entry.log, nameOf(entry)]));
}
