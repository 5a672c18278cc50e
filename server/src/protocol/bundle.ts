/**
 * Custom requests about archives (bundles), from client to server. `read` takes {@link BundleReadParams}, and
 * the others {@link BundleParams}.
 */
export const bundleRequests = {
  /** Opens an archive, and includes its logs in later answers. */
  open: 'logLens/bundle/open',
  /** Says whether `log-lens collect` wrote an archive, without opening it. */
  isCollected: 'logLens/bundle/isCollected',
  /** Returns the URI of a log that has been read from an archive or a compressed file, or else null. */
  readLog: 'logLens/bundle/readLog',
  /** Excludes its logs again. */
  close: 'logLens/bundle/close',
  /** Lists a folder in an archive. */
  list: 'logLens/bundle/list',
  /** Returns the type and size of an entry. */
  stat: 'logLens/bundle/stat',
  /** Reads bytes of a file in an archive. */
  read: 'logLens/bundle/read',
} as const;

export interface BundleParams {
  /** URI of an archive, or of an entry in one. */
  uri: string;
}

export interface OpenedBundle {
  /** URI of the archive's root folder. */
  uri: string;
  /** The display name. */
  name: string;
  files: number;
  /** How many of those files are recognised logs. */
  logs: number;
  /** URI of the current file of a server's log, if it has any. */
  serverLog?: string;
  /** Present while its captures and tcpmon data are not listed. `logLens/settled` signals when they are. */
  isUnfinished?: true;
  /** Sentences that say what was skipped, and why. */
  notes: string[];
}

export interface BundleEntry {
  uri: string;
  name: string;
  /** `bundle` is a nested archive. `uri` is then its root folder. */
  kind: 'file' | 'folder' | 'bundle';
  /** The size of a file, or 0 for other kinds. */
  bytes: number;
}

export interface BundleStat {
  kind: 'file' | 'folder';
  /** The size of a file, or 0 for a folder. */
  bytes: number;
  /** When the archive on disk was last changed. */
  changedMs: number;
}

/** The data of an error response: the system's error code, such as `ENOENT`. */
export interface SystemProblem {
  code: string;
}

export interface BundleReadParams extends BundleParams {
  from: number;
  /** The maximum to read. A response holds no more than 4 MiB. */
  bytes: number;
}

export interface BundleBytes {
  base64: string;
}
