import type { Stated } from '../log/wrapping.ts';

/** A folder or archive whose name may be that of a host or a program. */
export interface Folder {
  readonly path: string;
  readonly name: string;
  /** Whether the log is in its `var/log`. */
  readonly hasVarLog: boolean;
}

/** What a log's path and lines say about its host. */
export interface PlacedLog {
  /** Outermost first, without generic ones such as `logs`. */
  readonly folders: readonly Folder[];
  /** Without its rotation suffix. */
  readonly fileName: string;
  /** That name without its extension. */
  readonly stem: string;
  readonly isServerLog: boolean;
  /** The name of the server on its host, if that is known. */
  readonly server: string | undefined;
  /** The host on all of its lines. */
  readonly statedHost: string | undefined;
  readonly stated?: Stated | undefined;
}

/** Whether a name looks like one of a series: `db1`, `pg-a`, `web-02.example.com`, but not `kafka-3.7`. */
export const isNumbered = (name: string): boolean =>
  /^(?:[^.]*(?:\d|-[a-z])(?:$|\.[a-z])|\d+\.\d+\.\d+\.\d+$)/i.test(name);

/**
 * Returns the root of a host, with a separator, if a path leads to ZooKeeper's data in its `var/lib`. The folders in
 * between may have any `name`, but a numbered one tells several servers apart.
 */
export const hostRootOfData = (path = '', name = ''): string | undefined =>
  /version-2|myid$/.test(path) && !isNumbered(name)
    ? /^.*[\\/](?=var[\\/]lib[\\/])/.exec(path)?.[0]
    : undefined;

/** Counts the folders that hold all logs. */
export const countCommonFolders = (logs: readonly PlacedLog[]): number =>
  (logs[0]?.folders ?? []).filter(({ path }, at) => logs.every(({ folders }) => folders[at]?.path === path))
    .length;

/**
 * Finds the folder of each log's host. `marksHost` says which logs show that their folder is a host's. A folder
 * that holds all logs counts only if the lines name it, or if it has a `var/log`.
 */
export function findHostFolders<Log extends PlacedLog>(
  logs: readonly Log[],
  marksHost: (log: Log) => boolean,
): Map<Log, Folder> {
  const commonDepth = countCommonFolders(logs);
  const stated = new Set(logs.map(({ statedHost }) => statedHost));
  const namesByPattern = new Map<string, Set<string>>();
  for (const log of logs)
    for (const folder of log.folders.slice(commonDepth)) {
      const pattern = patternOf(log, folder);
      namesByPattern.set(pattern, (namesByPattern.get(pattern) ?? new Set()).add(folder.name));
    }
  const hostNames = new Set<string>();
  const syslogFolders = new Set<string>();
  const hostParents = new Set<string>();
  const folderOf = (log: Log): Folder | undefined => {
    const own = log.folders.slice(commonDepth);
    const numbered = own.filter(({ name }) => isNumbered(name));
    const candidates = numbered.length > 0 ? numbered : own;
    // A log server keeps the folders of other hosts in its own `var/log`.
    const certain = log.folders.slice(numbered.length > 0 ? commonDepth : Math.max(0, commonDepth - 1));
    return (
      certain.findLast(({ name, hasVarLog }) => hasVarLog || stated.has(name)) ??
      candidates.findLast(({ name }) => hostNames.has(name)) ??
      own.findLast(({ path }) => syslogFolders.has(path) && !hostParents.has(path)) ??
      candidates.findLast((folder) => (namesByPattern.get(patternOf(log, folder))?.size ?? 0) > 1) ??
      candidates.findLast((folder) => hostParents.has(parentOf(log, folder))) ??
      (marksHost(log) ? candidates : numbered).at(-1)
    );
  };
  const foldersOf = (some: readonly Log[]): (readonly [Log, Folder])[] =>
    some.flatMap((log) => {
      const folder = folderOf(log);
      return folder ? [[log, folder] as const] : [];
    });
  const marked = foldersOf(logs.filter(marksHost));
  for (const [log, folder] of marked) {
    hostNames.add(folder.name);
    if (!log.isServerLog) syslogFolders.add(folder.path);
    hostParents.add(parentOf(log, folder));
  }
  return new Map([...marked, ...foldersOf(logs.filter((log) => !marksHost(log)))]);
}

const parentOf = ({ folders }: PlacedLog, folder: Folder): string =>
  folders[folders.indexOf(folder) - 1]?.path ?? '';

/** Returns a log's path without one folder's name. Paths that only this folder tells apart give the same. */
function patternOf(log: PlacedLog, folder: Folder): string {
  const below = log.folders.slice(log.folders.indexOf(folder) + 1).map(({ name }) => name);
  return [parentOf(log, folder), isNumbered(folder.name), ...below, log.stem].join('/');
}
