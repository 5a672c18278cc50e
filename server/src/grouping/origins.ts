import { only } from '../log/lists.ts';
import {
  countCommonFolders,
  type Folder,
  findHostFolders,
  isNumbered,
  type PlacedLog,
} from './hostFolders.ts';

/** Where a log was written. Both names are untrusted text. */
export interface Origin {
  /** The same for all logs of one machine. Empty if neither the lines nor the path show it. */
  readonly host: string;
  /** The host on its lines, if `host` only repeats a server's id. */
  readonly statedHost?: string;
  /** Absent for a log of the whole host, such as a syslog. */
  readonly program?: string;
  /** Set if a collector states the host, so that no folder names the log. */
  readonly isStated?: true;
  /** Set for a syslog whose lines name several hosts. */
  readonly isCentral?: true;
  /** Set if all logs have this host, whose name may then be only that of the collection. */
  readonly isOnlyHost?: true;
}

/** Returns the id of an origin: `db1 postgresql`, or `postgresql` if there is no other host. */
export const originId = ({ host, program, isOnlyHost }: Origin): string =>
  isOnlyHost || program === host ? (program ?? host) : [host, program].filter(Boolean).join(' ');

/** Logs that all programs of a host write to. */
const HOST_LOG = /^(?:syslog|messages|journal(?:ctl|d)?|auth|secure|kern(?:el)?|dmesg|daemon)$/i;
/** File names that any program may use. */
const ANY_PROGRAM =
  /^(?:app(?:lication)?|server|client|main|error|access|console|std(?:out|err)|gc|log|\d*)(?:\.(?:log|out|txt))?$/i;
/** Folders that hold several hosts or programs, or older files, and name none. */
const COLLECTION =
  /^(?:(?:app|application|client|service|server|host|node|pod|container|other)s|remote|old|rotated|[\d_T:-]+)$/i;

/** Whether a name from a file, such as `app` or `server.log`, identifies no program. */
export const isGenericProgram = (name: string): boolean => ANY_PROGRAM.test(name);

/** Finds the host and program of each log. */
export function findOrigins<Log extends PlacedLog>(all: readonly Log[]): Map<Log, Origin> {
  const isStated = ({ stated }: Log): boolean => Boolean(stated?.host) && !stated?.isHostname;
  const logs = all.map((log) => ({
    ...log,
    original: log,
    folders: log.folders.filter(({ name }) => !COLLECTION.test(name) || /^\d{1,3}$/.test(name)),
  }));
  const folders = findHostFolders(logs, ({ isServerLog, stem }) => isServerLog || HOST_LOG.test(stem));
  for (const log of logs) if (isStated(log)) folders.delete(log);
  const commonDepth = countCommonFolders(logs);
  const hosts = nameHostFolders(folders);
  const hostInName = hostsInNames(logs, [...hosts.values()]);
  const serverFolders = new Set(
    logs.flatMap((log) => (log.isServerLog ? log.folders.map(({ path }) => path) : [])),
  );
  /** Finds the program in the path of a log. `hasHostInName` says that its file name gave its host. */
  const programInPath = (
    log: PlacedLog,
    folder: Folder | undefined,
    stem: string,
    hasHostInName: boolean,
  ): string => {
    const at = folder ? log.folders.indexOf(folder) : commonDepth - 1;
    const below = log.folders.slice(at + 1).at(-1);
    if (below) return below.name;
    if (!isGenericProgram(stem)) return stem;
    const above = folder && log.folders[hasHostInName ? at : at - 1];
    // A broker that was called `zk1 server` would read like the ZooKeeper server.
    if (above && serverFolders.size > 0 && !serverFolders.has(above.path)) return above.name;
    return stem && log.fileName;
  };
  const originOf = (log: (typeof logs)[number]): Origin => {
    if (isStated(log)) return { ...statedOrigin(log), isStated: true };
    const folder = folders.get(log);
    const ofFolder = folder && hosts.get(folder.path);
    // In a host's own folder, a log may be named after the peer that it is about.
    const isOwnFolder = folder && ofFolder && (isNumbered(ofFolder) || serverFolders.has(folder.path));
    const named = isOwnFolder ? undefined : hostInName(log);
    const guessedHost = ofFolder ? (named ?? ofFolder) : (log.statedHost ?? named ?? folder?.name);
    const host = log.server ?? guessedHost ?? '';
    if (log.stated?.program) return { host, program: log.stated.program };
    const stem = withoutName(log.stem, named ?? log.statedHost ?? host);
    const program = programInPath(log, folder, stem, named !== undefined);
    const isOfHost = HOST_LOG.test(program) || HOST_LOG.test(stem) || program === '';
    return isOfHost ? { host } : { host, program };
  };
  return new Map(logs.map((log) => [log.original, originOf(log)]));
}

/** A container outside a pod is both host and program. A path on the host suggests the program. */
function statedOrigin({ stated = {}, server, folders, stem, fileName }: PlacedLog): Origin {
  const host = server ?? stated.host ?? '';
  if (stated.program === 'syslog') return { host };
  if (stated.file === undefined || stated.program) return { host, program: stated.program ?? host };
  const names = folders.map(({ name }) => name).filter((name) => `/${stated.file}`.includes(`/${name}/`));
  const program =
    names.findLast((name) => stem.startsWith(name)) ??
    names.at(-1) ??
    (isGenericProgram(stem) ? fileName : stem);
  return HOST_LOG.test(stem) ? { host } : { host, program };
}

/** Names each host's folder after its server, its lines or itself. Leaves out folders of several hosts. */
function nameHostFolders(folders: ReadonlyMap<PlacedLog, Folder>): Map<string, string> {
  const candidates = [...Map.groupBy([...folders], ([, { path }]) => path)].flatMap(([path, entries]) => {
    const servers = [...new Set(entries.flatMap(([{ server }]) => server ?? []))];
    const stated = [...new Set(entries.flatMap(([{ statedHost }]) => statedHost ?? []))];
    const isShared = servers.length > 1 || stated.length > 1;
    return isShared ? [] : { path, name: entries[0]?.[1].name ?? '', server: servers[0], stated: stated[0] };
  });
  // Cloned machines may all log the same host name.
  const byStated = Map.groupBy(candidates, ({ stated }) => stated);
  return new Map(
    candidates.map(({ path, name, server, stated }) => [
      path,
      server ?? only(byStated.get(stated))?.stated ?? name,
    ]),
  );
}

/** A word with its number: `db1`, `web-02`. */
const NUMBERED_WORD = /(?<![a-z\d])[a-z]{1,40}-?\d{1,3}(?![a-z\d])/gi;

/**
 * Returns a function that finds the host in a file's name: a known one, or else the numbered word that tells
 * otherwise equal names apart, as in `db1-postgresql.log`.
 */
function hostsInNames(
  logs: readonly PlacedLog[],
  hosts: readonly string[],
): (log: PlacedLog) => string | undefined {
  const known = new Set([...hosts, ...logs.flatMap(({ server, statedHost }) => [server, statedHost])]);
  const seriesOf = (stem: string, word: string): string => stem.replace(word, word.replace(/\d{1,3}$/, '/'));
  const series = Map.groupBy(
    [...new Set(logs.map(({ stem }) => stem))].flatMap((stem) =>
      (stem.match(NUMBERED_WORD) ?? []).map((word) => seriesOf(stem, word)),
    ),
    (key) => key,
  );
  return ({ stem }) => {
    const words = stem.match(NUMBERED_WORD) ?? [];
    // `app-1.log` and `app-2.log` may be rotated files.
    const isHost = (word: string): boolean =>
      !/-\d+$/.test(stem.endsWith(word) ? word : '') && !only(series.get(seriesOf(stem, word)));
    return only(words.filter((word) => known.has(word))) ?? only(words.filter(isHost));
  };
}

/** Removes a host's name from either end of a file's name. */
function withoutName(stem: string, host: string): string {
  if (stem === host) return '';
  for (const separator of '-_.') {
    if (stem.startsWith(host + separator)) return stem.slice(host.length + 1);
    if (stem.endsWith(separator + host)) return stem.slice(0, -host.length - 1);
  }
  return stem;
}
