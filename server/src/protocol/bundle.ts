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
