const ARCHIVE = /\.(?:zip|tgz|txz|tzst|tbz2?|tar(?:\.(?:gz|xz|zst|bz2|lz4))?)$/i;

/** A tar of tcpmon's database, which is decoded as one log. */
const TCPMON_BACKUP = /(?<![^/])tcpmon-(?:dataf-[^/]*|[^/]*\.tar)$/i;

/** Whether a file name is that of an archive that opens in the bundle view when it is clicked. */
export const isArchive = (path: string): boolean => ARCHIVE.test(path) && !TCPMON_BACKUP.test(path);

const COMPRESSED_LOG = /(?<![^/])([^/]+)\.(?:gz|zst|xz|bz2|lz4)$/i;
const LOG_NAME = /.\.(?:log|out)(?:$|[-_.])/i;

/** Returns the name of the text log in a compressed file, such as `zookeeper.log.1` in `zookeeper.log.1.gz`. */
export function compressedLogName(path: string): string | undefined {
  const name = COMPRESSED_LOG.exec(path)?.[1];
  return name !== undefined && LOG_NAME.test(name) && !isArchive(path) ? name : undefined;
}
