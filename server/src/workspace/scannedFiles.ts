import { basename } from 'node:path';
import { isArchiveName, mayBeLog } from '../files/discover.ts';
import type { LogFile, Unusable } from '../files/logFile.ts';

/** The result of scanning folders, tabs and archives. */
export interface ScannedFiles {
  readonly logs: readonly LogFile[];
  readonly unusable?: readonly Unusable[];
  /** Files that a request is about, but that are of no use to the analysis. */
  readonly unrelated?: readonly Unusable[];
  /** URIs of files that may describe changes that operators made. */
  readonly notes?: readonly string[];
  /** True if the file limit was reached. */
  readonly isCut?: boolean;
  /** A description of what was skipped, or '' if nothing was. */
  readonly skippedNote?: string;
  /** The archives and links that were skipped in whole or in part, each with its reason. */
  readonly leftOut?: readonly LeftOut[];
  /** URIs of the archives, folders and files whose captures and tcpmon data are read in the background. */
  readonly pending?: readonly string[];
}

/** Something that was skipped. `reason` is shown after the name of what was skipped. */
export interface LeftOut {
  readonly uri: string;
  readonly reason: string;
}

/** Whether a file is of no use to the analysis, like source code. Opening it must not cause a new one. */
export const isUnrelated = ({ uri, problem, genericLog, attachment }: Unusable): boolean =>
  problem === 'foreign' && !genericLog && !attachment && !mayBeLog(basename(uri)) && !isArchiveName(uri);

/** Whether a file is or holds a log of a ZooKeeper server. Quotes in notes do not count. */
export const hasServerLog = (file: LogFile): boolean =>
  !file.quoted && (file.parts ?? [file]).some(({ dialect }) => dialect.catalogue);
