import { basename, dirname } from 'node:path';
import { ownerOf } from './archives/bundleName.ts';

/** Folder names that describe the content but identify no server. */
const GENERIC = new Set(
  (
    'log logs zookeeper zk conf config data datalog gc jvm tcpmon db var etc opt srv tmp version-2 collected incident output ' +
    'current archive bin lib datadir datalogdir txnlog txnlogs snapshots capture captures pcap tcpdump'
  ).split(' '),
);

/** Whether a folder or archive has a name that identifies no server, such as `var/log`. */
export function isGeneric(folder: string): boolean {
  const owner = ownerOf(folder);
  return GENERIC.has(owner.toLowerCase()) || (owner === '' && basename(folder) !== '');
}

/** Returns the folder of a file's server: `/c/node2` for `/c/node2/var/log/zookeeper.log`. */
export function serverFolderOf(path: string): string {
  let folder = dirname(path);
  while (isGeneric(folder) && dirname(folder) !== folder) folder = dirname(folder);
  return folder;
}

/**
 * Returns the server name in a file's path: `node2` for `node2/var/log/zookeeper.log`. '' if there is none.
 */
export const folderOwnerOf = (path: string): string => ownerOf(serverFolderOf(path));

/** Returns a folder and all its ancestors. */
export function foldersFrom(folder: string | undefined): string[] {
  const folders: string[] = [];
  for (let at = folder; at !== undefined && at !== folders.at(-1); at = dirname(at)) folders.push(at);
  return folders;
}
