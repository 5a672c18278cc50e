import type { PauseStatistics } from './pauseStatistics.ts';
import type { ClusterHistory } from './cluster.ts';
import type { LogTimeZone } from './correlation.ts';
import type { RecordLocation } from './recordLocation.ts';
import type { ServerLoad } from './serverLoad.ts';
import type { UnreadFile } from './unread.ts';

/** Asks which servers there are. */
export interface NodesParams {
  /** A log that may be outside the workspace folders. The logs next to it are then included. */
  uri?: string;
}

export interface NodesAnswer {
  /** The leaders over time. With several ensembles, those of the first. */
  cluster: ClusterHistory;
  /** Present only if the logs are of several ensembles. */
  ensembles?: { name: string; cluster: ClusterHistory }[];
  nodes: Node[];
  /** URIs of logs whose server is unknown. */
  others: string[];
  /** Sentences that say what is unknown, and why. */
  notes: string[];
  /** Those of `notes` that say how to assign `others`. Not part of the terminal's JSON. */
  assignmentNotes?: string[];
  /** Files that look like logs, archives or supported data but were not read. */
  unread: UnreadFile[];
  /**
   * URIs of logs of which only the start and end were read. `logLens/settled` signals when they have been
   * read in full.
   */
  pending: string[];
}

/** One ensemble of an answer. It has a name only if there are several. */
export interface EnsembleNodes {
  name: string | undefined;
  cluster: ClusterHistory;
  nodes: Node[];
}

/** Splits an answer into its ensembles. */
export const byEnsemble = ({ cluster, ensembles, nodes }: NodesAnswer): EnsembleNodes[] =>
  ensembles?.map((entry) => ({
    ...entry,
    nodes: nodes.filter(({ ensemble }) => ensemble === entry.name),
  })) ?? [{ name: undefined, cluster, nodes }];

/** A server of the cluster, as described by the logs and the files next to them. */
export interface Node {
  name: string;
  /** The name of its ensemble, if there are several. */
  ensemble?: string;
  /** Other names for it, from the folders of its logs. */
  aliases: string[];
  myid?: number;
  /** Hosts and addresses, without ports, its own first. */
  addresses: string[];
  /** The addresses on which it listens. */
  client?: string;
  quorum?: string;
  election?: string;
  /** URIs. Empty for a server that appears only in a configuration. */
  logs: string[];
  /** The format of each log, in the same order. */
  formats: string[];
  /** Why each log belongs to this server, in the same order: `its file name matches`. */
  reasons: string[];
  /** The time zone of its first server log, if it has one. */
  zone?: LogTimeZone;
  /** In order of first appearance. An upgraded server has two. */
  versions: { zookeeper: string[]; jdk: string[] };
  /** Milliseconds. */
  tickTime?: number;
  /** In ticks. */
  initLimit?: number;
  syncLimit?: number;
  /** Of all pauses in its GC logs. Only the terminal's answer has it. */
  gcPauses?: PauseStatistics;
  /** Absent if no answer to `srvr` or `mntr` was collected. */
  load?: ServerLoad;
  roles: NodeRole[];
  /** Its role when its logs end. Absent if unknown. */
  last?: LastRole;
  conflicts: NodeConflict[];
  evidence: NodeEvidence[];
}

/**
 * The last meaningful role of a server. The brief election while all servers are being stopped is ignored.
 */
export interface LastRole {
  /** As {@link NodeRole.role}. */
  role: string;
  /** Present if it kept failing to sync with its leader in that role. */
  unsynced?: true;
  /** The end of that role. */
  to: number;
  /** When its process ended, if it did not restart. */
  downSince?: number;
  /** A short description: `leader at the end of its log`. */
  words: string;
}

/**
 * A period with one role. A server's periods are in time order, and instants are in ms since the Unix epoch.
 */
export interface NodeRole {
  from: number;
  to: number;
  /**
   * `starting`, `looking`, `following`, `leading`, `observing`, `standalone`, `read-only`, `down` or
   * `unknown`.
   */
  role: string;
  epoch?: number;
  /** When it began to serve clients in this role. */
  serves?: number;
  /**
   * The record that began the role. For `down`, the process start that ended it. For a role that began before
   * the log, a record that reveals it.
   */
  at?: RecordLocation;
  /** True if the role began before the log. `from` is then the start of the log. */
  beganBefore?: true;
  /** For `unknown`, or a short `down`: true if the process was last seen alive at `from`, and ended later. */
  isSilence?: true;
  /** True if the logs show this role for only one instant, as excerpts do. `to` then equals `from`. */
  durationUnknown?: true;
  /** An explanation for the user. */
  note?: string;
  /** The UTC offset of the server's time zone at `from`, in minutes. */
  zoneOffsetMinutes?: number;
}

/** A contradiction between the facts about a server, with the lines that show it. */
export interface NodeConflict {
  words: string;
  at: RecordLocation[];
}

/** One fact about a server, with its first occurrence and how often it appears in what was read. */
export interface NodeEvidence {
  /**
   * The property: `myid`, `client`, `quorum`, `election`, `seen`, `host`, `ZooKeeper`, `JDK`, `mode`,
   * `tickTime`, `initLimit` or `syncLimit`. `seen` is a host from which it connected to another server.
   */
  what: string;
  value: string;
  count: number;
  at: RecordLocation;
}
