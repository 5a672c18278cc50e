import type { Instant } from '../../../log/instant.ts';
import type { FileLocation } from '../../../log/server.ts';
import type { Server } from '../../cluster.ts';

/**
 * The state of the cluster as a whole:
 * - `led`: a quorum followed a leader.
 * - `no-leader`: enough servers were up to elect one.
 * - `no-quorum`: too few were up or took part.
 * - `unknown`: too many have no log for that time.
 */
export type ClusterState = 'led' | 'no-leader' | 'no-quorum' | 'unknown';

/**
 * How a leadership ended:
 * - `down`: the leader's process ended.
 * - `gave-up`: the leader logged that it stepped down.
 * - `left`: its followers left, whatever its own log says. It was frozen or cut off.
 */
export type LeadershipEnd = 'down' | 'gave-up' | 'left';

/** A period in which the state of the cluster did not change. */
export interface ClusterPeriod {
  readonly from: Instant;
  readonly to: Instant;
  /** Writes are possible only in `led`. */
  readonly state: ClusterState;
  /** The number of voting members. */
  readonly voters: number;
  /** For `led`: set if a reconfiguration ends it. */
  readonly isReconfigured?: true;
  /** For `led`: undefined if only followers have logs. */
  readonly leader?: Server;
  /** For `led`. */
  readonly epoch?: number;
  /**
   * For `led`: how many voters were serving clients. `fewest` ignores dips shorter than a second, and
   * `untold` counts the voters whose state is unknown.
   */
  readonly served?: { readonly fewest: number; readonly most: number; readonly untold: number };
  /** For `led`: absent if it continues when the logs end. */
  readonly ended?: LeadershipEnd;
  /** For `no-leader` and `no-quorum`: the voters that at some point could not take part in an election. */
  readonly absentVoters: readonly Server[];
  /** The record that best shows how the period began. */
  readonly location?: FileLocation;
}
