import { readFileSync } from 'node:fs';

/** File systems that wait for another machine or program, possibly forever. */
const REMOTE = /^(?:nfs4?|cifs|smb\w*|9p|ceph|afs|lustre|davfs|fuse(?:\..*)?)$/;
/** The path prefixes of network shares on Windows and macOS. */
const SHARES = ['\\\\', '/Volumes/'];
/** How long the list of mounts is kept, in ms. */
const CACHE_MS = 10_000;

/** The folders of remote file systems in Linux's table of mounts, each with a slash at its end. */
const remoteMountsIn = (table: string): string[] =>
  table.split('\n').flatMap((line) => {
    const [, folder = '', type = ''] = line.split(' ');
    return REMOTE.test(type) ? folder.replaceAll('\\040', ' ').replace(/\/?$/, '/') : [];
  });

let cache = { folders: SHARES, until: -Infinity };

/** Whether a path is on a remote file system. It never accesses the path, so it follows no links. */
export function isRemote(path: string): boolean {
  const now = performance.now();
  if (now > cache.until)
    cache = { folders: [...SHARES, ...remoteMountsIn(readMountTable())], until: now + CACHE_MS };
  return cache.folders.some((folder) => `${path}/`.startsWith(folder));
}

function readMountTable(): string {
  try {
    return readFileSync('/proc/self/mounts', 'utf8');
  } catch {
    return '';
  }
}
