const ARCHIVE = /\.(?:zip|tgz|txz|tzst|tbz2?|tar(?:\.(?:gz|xz|zst|bz2|lz4))?)$/i;

/** A tar of tcpmon's database, which is decoded as one log. */
const TCPMON_BACKUP = /(?<![^/])tcpmon-(?:dataf-[^/]*|[^/]*\.tar)$/i;

/** Whether a file name is that of an archive that opens in the bundle view when it is clicked. */
export const isArchive = (path: string): boolean => ARCHIVE.test(path) && !TCPMON_BACKUP.test(path);
