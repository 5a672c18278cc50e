import type { Bundles } from '../files/archives/bundles.ts';
import type { LogReader } from '../files/logReader.ts';
import type { ClockErrors } from './clocks/datedLogs.ts';
import type { ServerOfLog } from './clocks/zones.ts';
import type { EnsembleLimits } from './nodes/ensemble.ts';
import type { Settings } from './settings.ts';

/** What is known about the servers so far. */
export interface KnownServers {
  serverOfLog: ServerOfLog | undefined;
  clockErrors?: ClockErrors;
}

/** The inputs from which the logs were dated. */
export interface DatingBasis {
  readonly servers: ServerOfLog | undefined;
  readonly readAll: boolean;
  readonly unread: number;
}

/** What a snapshot needs in addition to its files. */
export interface ContextOf<Snapshot> {
  readonly settings: Settings;
  readonly bundles: Bundles;
  /** Provides threads when there are many logs. */
  readonly reader?: LogReader | undefined;
  /** Returns the display name of a file. */
  readonly nameOf: (uri: string) => string;
  /** Limits on how much is read to identify the servers. */
  readonly limits?: EnsembleLimits;
  /**
   * The server of each log according to earlier snapshots. It provides time zones until the servers are
   * identified again.
   */
  readonly servers?: KnownServers;
  /** Set for a partial snapshot: resolves to the snapshot of all files. */
  readonly complete?: Promise<Snapshot> | undefined;
  /** Set for one ensemble among several: its name, and the snapshot of all files. */
  readonly partOf?: { readonly name: string; readonly parent: Snapshot } | undefined;
  /** The ZooKeeper version in the notes, in a form that can be compared. */
  readonly notedVersion?: string | undefined;
}
