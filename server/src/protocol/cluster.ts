import type { ServerName } from './incidents.ts';
import type { RecordLocation } from './recordLocation.ts';

/** The leaders of the cluster over time, according to all logs. */
export interface ClusterHistory {
  /** How many servers vote when the logs end. */
  voters: number;
  /** The time zone that most servers use. */
  zone: string;
  /** The periods, in time order and without gaps. Empty if no log shows a cluster. */
  stretches: ClusterHistoryEntry[];
}

/** A period in which the state of the cluster did not change. Instants are in ms since the Unix epoch. */
export interface ClusterHistoryEntry {
  from: number;
  to: number;
  /**
   * `led` means that there was a leader, and only then are writes possible. In `no-leader`, enough servers
   * were up to elect one. In `no-quorum`, too few were.
   */
  state: 'led' | 'no-leader' | 'no-quorum' | 'unknown';
  /** For `led`. Absent if only followers have logs. */
  leader?: ServerName;
  epoch?: number;
  /**
   * For `led`: the lowest and highest number of voters that were available together for at least a second.
   * `untold` is the number of voters whose state is unknown.
   */
  served?: { fewest: number; most: number; untold: number };
  /**
   * For `led`, how it ended: the leader's process ended, it stepped down, or its followers left. Absent if it
   * continues.
   */
  ended?: 'down' | 'gave-up' | 'left';
  /** Without a leader: the voters that were unavailable at some point in this period. */
  out: ServerName[];
  /** The label to display, such as `Leader: server 7` or `No quorum`. */
  title: string;
  /** The text after the label: `epoch 1 · 3 to 5 of 5 available · until it lost its followers`. */
  details: string;
  /** The record that best shows how the period began. */
  at?: RecordLocation;
  /** The UTC offset of the time zone at `from`, in minutes. */
  zoneOffsetMinutes: number;
}
