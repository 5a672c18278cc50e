import type { Instant } from '../../log/instant.ts';
import type { FileLocation, Role, RoleChange } from '../../log/server.ts';
import { STOPPING_MS } from '../../log/tolerances.ts';

/**
 * A period in which a server had one role. The role is `unknown` if the logs that were read do not show it.
 */
export interface RolePeriod {
  readonly from: Instant;
  readonly to: Instant;
  readonly role: Role | 'unknown';
  readonly epoch?: number;
  /** When it began to serve clients in this role. */
  readonly servingFrom?: Instant;
  /**
   * The record that began the role. For `down`, the start that ended it. For a role that began before the
   * log, a record that shows it.
   */
  readonly location?: FileLocation;
  /** Set if the role began before the log. `from` is then the start of the log. */
  readonly beganBefore?: true;
  /** An explanation for the user. */
  readonly note?: string;
  /** For `down`: set if no server logged the end. `from` is then when the process was last seen alive. */
  readonly startsAtLastRecord?: true;
  /** For such a `down`: when the process was first seen dead. Without it, that is the next start. */
  readonly downBy?: Instant;
  /** For such a `down` that is dated by the last record of another server: the time of its own. */
  readonly lastRecordAt?: Instant;
  /** For a `down` whose start comes from other logs: the time of its own last record. */
  readonly silentSince?: Instant;
  /** For `down`: set if a process could not start because another one held its port. */
  readonly isPortTaken?: true;
  /** For `looking`: when the election began, if the server first needed long to shut its last role down. */
  readonly electsFrom?: Instant;
  /** For a learner: set if it truncated its log, because it had transactions that its new leader lacked. */
  readonly isTruncated?: true;
  /** For a learner: set if it timed out waiting for its leader. */
  readonly endsInTimeout?: true;
  /** Set if other processes failed to start while this one ran. */
  readonly hasSecondStart?: true;
  /** Set if it follows the death of a critical thread. The server may never have begun an election. */
  readonly isFailure?: true;
  /**
   * For `standalone`: set if the server belongs to an ensemble, so that this does not count as a recovery.
   */
  readonly isSplitBrain?: true;
  /** Set if the server's own log does not cover the whole period. The role is proven only until this time. */
  readonly knownUntil?: number;
  /** Set if `servingFrom` is only the earliest or the latest time at which it can have begun to serve. */
  readonly startBound?: 'earliest' | 'latest' | undefined;
}

/** Returns when a voter began to serve in a working cluster. Undefined if it never did in this role. */
export function servingSince({
  role,
  servingFrom,
  beganBefore,
  epoch,
  from,
}: RolePeriod): Instant | undefined {
  if (role !== 'leading' && role !== 'following') return undefined;
  // Leaders before 3.6 log only their epoch, not when they begin to serve.
  return servingFrom ?? (beganBefore || (role === 'leading' && epoch !== undefined) ? from : undefined);
}

/** A role change, with its timestamp converted to an instant. */
export interface DatedRoleChange {
  readonly change: RoleChange;
  readonly at: Instant;
  /** The time of the previous record, if there is one. */
  readonly after: Instant | undefined;
  /** At a process start: the time of its first line, if that is an earlier one. */
  readonly began?: Instant;
  readonly location: FileLocation;
}

/** The role changes in one log, and the time it covers. */
export interface LogRoleHistory {
  readonly from: Instant;
  readonly to: Instant;
  readonly roleChanges: readonly DatedRoleChange[];
  /** True if the log is at level WARN, so that it does not show what follows the loss of a role. */
  readonly isAtLevelWarn?: boolean;
  /** True if no file is missing between the previous log and this one, however long the time between them. */
  readonly followsLast?: boolean | undefined;
  /** True for an excerpt in notes. Anything may have happened between two of them. */
  readonly isExcerpt?: boolean;
  /** A period that was not read. */
  readonly unread?: { readonly from: Instant; readonly to: Instant; readonly note: string };
}

export const HAS_EPOCH: ReadonlySet<RolePeriod['role']> = new Set(['following', 'leading', 'observing']);

/** A server's role when its logs end. */
export interface FinalRole {
  readonly period: RolePeriod;
  /** The role before, if `period` is `down` or a brief election. */
  readonly previous: RolePeriod | undefined;
}

/** Finds a server's role when its logs end. */
export function lastRole(periods: readonly RolePeriod[]): FinalRole | undefined {
  const index = periods.findLastIndex(({ role }) => role !== 'unknown');
  const period = periods[index];
  // A log at level WARN does not show what followed a loss.
  if (!period || (period.role === 'looking' && period.from === period.to && index < periods.length - 1))
    return undefined;
  const beforeExit = period.role === 'down' ? periods[index - 1] : undefined;
  const beforeElection = periods[beforeExit ? index - 2 : index - 1];
  // While an ensemble is being stopped, its last servers begin an election.
  const hasJustLeft =
    isBriefElection(beforeExit ?? period) && HAS_EPOCH.has(beforeElection?.role ?? 'unknown');
  return { period, previous: hasJustLeft ? beforeElection : beforeExit };
}

const isBriefElection = ({ role, from, to }: RolePeriod): boolean =>
  role === 'looking' && to - from <= STOPPING_MS;
