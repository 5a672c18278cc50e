import { t } from '@vscode/l10n';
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

/** After a longer gap between two logs, a file may be missing, in ms. */
const MAX_LOG_GAP_MS = 3_600_000;
/** Excerpts that are closer than this describe one event, in ms. */
const MAX_EXCERPT_GAP_MS = 60_000;
/** The longest that a leader is assumed to wait for a learner to sync, in ms. */
const MAX_SYNC_MS = 300_000;

/** A process that has just started rereads its configuration within this time, in ms. */
const MAX_REREAD_MS = 10_000;

/** A server usually gives up its role this soon after a critical thread died, in ms. */
const DEAD_THREAD_TO_ROLE_END_MS = 1_000;

const HAS_EPOCH: ReadonlySet<RolePeriod['role']> = new Set(['following', 'leading', 'observing']);

type MutablePeriod = { -readonly [Key in keyof RolePeriod]: RolePeriod[Key] };

/**
 * Derives a server's roles from its logs, which must be in time order and not overlap. A process that is
 * killed or stopped logs nothing, so `down` then lasts from its last record to the next start.
 */
export function rolePeriods(roleHistories: readonly LogRoleHistory[]): RolePeriod[] {
  const tracker = new RoleTracker();
  for (const roleHistory of roleHistories) {
    tracker.open(roleHistory);
    let { unread } = roleHistory;
    for (const change of roleHistory.roleChanges) {
      if (unread && change.at >= unread.to) {
        tracker.skip(unread);
        unread = undefined;
      }
      tracker.applyChange(change);
    }
    tracker.settleFailure(Infinity);
    if (unread) tracker.skip(unread);
    tracker.close(roleHistory.to);
  }
  return tracker.periods.filter(
    ({ from, to, role }, at, all) =>
      to > from || role !== 'unknown' || (all[at + 1]?.startsAtLastRecord ?? all[at + 1]?.isFailure),
  );
}

class RoleTracker {
  readonly periods: MutablePeriod[] = [];
  /** The line on which a newly started process logged that it is rereading its configuration. */
  #reread: Omit<Required<DatedRoleChange>, 'change'> | undefined;
  /** The end of the previous log, if this one continues it. */
  #previousEnd: Instant | undefined;
  /** The current role of a learner whose version does not log when it begins to serve. */
  #roleWithoutServingLine: MutablePeriod | undefined;
  /** When that learner began to sync. Set once it has lost the role. */
  #syncStartedAt: Instant | undefined;
  /** The last period in which the server logged that it was serving. */
  #loggedServing: MutablePeriod | undefined;
  /** The death of a critical thread, until the server gives up its role. */
  #failure: Pick<DatedRoleChange, 'at' | 'location'> | undefined;

  #hadAdminPort = false;
  #isAtLevelWarn = false;

  get #current(): MutablePeriod | undefined {
    return this.periods.at(-1);
  }

  /** Begins a log. The last role continues unless a file may be missing before it. */
  open({ from: at, isAtLevelWarn = false, followsLast = false, isExcerpt }: LogRoleHistory): void {
    this.#isAtLevelWarn = isAtLevelWarn;
    const current = this.#current;
    const maxGapMs = isExcerpt ? MAX_EXCERPT_GAP_MS : followsLast ? Infinity : MAX_LOG_GAP_MS;
    const continues = current !== undefined && at - current.to <= maxGapMs;
    this.#previousEnd = continues ? current.to : undefined;
    if (continues) {
      this.close(at);
      return;
    }
    if (current) this.#begin('unknown', current.to, undefined, t('no log covers this time'));
    this.#begin('unknown', at);
  }

  close(at: Instant): void {
    const current = this.#current;
    if (current && at > current.to) current.to = at;
  }

  skip({ from, to, note }: NonNullable<LogRoleHistory['unread']>): void {
    this.#begin('unknown', from, undefined, note);
    this.#begin('unknown', to);
  }

  /** Ends the role at the death of a critical thread, if the server has not given it up by `until`. */
  settleFailure(until: number): void {
    const failure = this.#failure;
    if (!failure || until - failure.at <= DEAD_THREAD_TO_ROLE_END_MS) return;
    this.#fail(failure.at, failure.location);
    if (this.#isAtLevelWarn) this.#begin('unknown', failure.at);
  }

  #fail(at: Instant, location: FileLocation): void {
    const role = this.#current?.role === 'standalone' ? 'down' : 'looking';
    this.#begin(role, at, location, t('a critical thread died, so the server stopped serving'));
    if (this.#current) this.#current.isFailure = true;
  }

  applyChange({ change, at, after, began = at, location }: DatedRoleChange): void {
    this.settleFailure(at);
    const current = this.#current;
    const reread = at - (this.#reread?.at ?? -Infinity) <= MAX_REREAD_MS ? this.#reread : undefined;
    switch (change.kind) {
      case 'start':
        if (!reread) this.#start(began, after, location);
        this.#reread = undefined;
        break;
      case 'reconfigured':
        break;
      case 'reads-again':
        this.#reread = { at, after, began, location };
        break;
      case 'mode':
        this.#ensureStart(began, after, location);
        break;
      case 'end':
        // A process with wrong arguments reads no configuration, so only this line shows its start.
        if (change.isFromStartup && reread) this.#ensureStart(reread.began, reread.after, reread.location);
        this.#reread = undefined;
        // A standalone server logs its role before it opens its data and its port.
        if (
          change.isFromStartup &&
          this.#current?.role === 'standalone' &&
          this.periods.at(-2)?.role === 'starting'
        )
          this.periods.pop();
        if (this.#current?.role !== 'down')
          this.#begin('down', at, location, t('the server logged its exit'));
        if (this.#current && (change.isPortTaken ?? (change.isAdminPortTaken && this.#hadAdminPort)))
          this.#current.isPortTaken = true;
        break;
      case 'has-admin-port':
        this.#hadAdminPort = true;
        break;
      case 'role':
        this.#reread = undefined;
        // A server that another program starts, such as HBase, reads no configuration first.
        if (change.role === 'standalone') this.#ensureStart(began, after, location);
        if (current?.role !== change.role || change.role !== 'looking')
          this.#begin(change.role, at, location);
        break;
      case 'has-role':
        if (current?.role !== change.role) this.#begin(change.role, at, location);
        if (change.isTerse) this.#roleWithoutServingLine = this.#current;
        break;
      case 'syncs':
        // Serving starts with the sync if the version does not log it. An observer's lines do not show its
        // version, so assume the same.
        if (current && (current === this.#roleWithoutServingLine || current.role === 'observing'))
          current.servingFrom ??= at;
        break;
      case 'has-served':
        if (
          this.#roleWithoutServingLine &&
          this.#roleWithoutServingLine === this.periods.at(-2) &&
          this.#syncStartedAt !== undefined
        )
          this.#roleWithoutServingLine.servingFrom ??= this.#syncStartedAt;
        break;
      case 'lost':
        // The learner may never have finished its sync. Count it as serving only if a proposal arrived, the
        // role outlasted any sync, or a `has-served` record follows.
        if (current && current === this.#roleWithoutServingLine && current !== this.#loggedServing) {
          this.#syncStartedAt = current.servingFrom;
          if (current.epoch === undefined && at - current.from < MAX_SYNC_MS) delete current.servingFrom;
        }
        if (current?.role === 'unknown' && change.role) {
          current.role = change.role;
          current.beganBefore = true;
          current.note = t('inferred from the line that ends this role; its start is not in this log');
        }
        // A role that began before the log would count as serving.
        if (change.hasNotServed) delete current?.beganBefore;
        if (this.#failure && current?.role !== 'unknown') this.#fail(at, location);
        else if (current?.role !== 'looking') this.#begin('looking', at, location);
        if (this.#isAtLevelWarn) this.#begin('unknown', at);
        break;
      case 'fails': {
        // Threads of the previous role may still die while the next one begins.
        const wasServing =
          current?.beganBefore ?? at - (current?.servingFrom ?? at) > DEAD_THREAD_TO_ROLE_END_MS;
        if (
          wasServing ||
          current?.role === 'standalone' ||
          (current?.role === 'unknown' && current === this.periods[0])
        )
          this.#failure ??= { at, location };
        break;
      }
      case 'shows':
        if (current?.role === 'unknown' && current.note === undefined) {
          current.role = change.role;
          current.beganBefore = true;
          current.location = location;
          current.note = t(
            'inferred from a line that only a server in this role logs; the start of the role is not in this log',
          );
        }
        break;
      case 'serves':
        if (current && HAS_EPOCH.has(current.role) && current !== this.#loggedServing)
          current.servingFrom = at;
        this.#loggedServing = current;
        break;
      case 'epoch':
        if (current && HAS_EPOCH.has(current.role)) current.epoch ??= change.epoch;
        if (current?.role === 'leading' && change.hasQuorum) current.servingFrom ??= at;
        break;
    }
  }

  /** Begins a run at a later line of a startup, unless its first line has done so. */
  #ensureStart(at: Instant, after: Instant | undefined, location: FileLocation): void {
    const current = this.#current;
    // A truncated log may begin in the middle of a startup.
    if (current?.role === 'unknown' && at - current.from <= MAX_REREAD_MS)
      this.#begin('starting', at, location);
    else if (current?.role !== 'starting') this.#start(at, after, location);
  }

  #start(at: Instant, after: Instant | undefined, location: FileLocation): void {
    const current = this.#current;
    const lastRecordAt = after ?? this.#previousEnd;
    if (
      lastRecordAt !== undefined &&
      current &&
      current.role !== 'down' &&
      lastRecordAt >= current.from &&
      lastRecordAt <= at
    )
      this.#begin(
        'down',
        lastRecordAt,
        location,
        t('killed, stopped or crashed (nothing logged until the next start)'),
        true,
      );
    this.#begin('starting', at, location);
  }

  #begin(
    role: RolePeriod['role'],
    at: Instant,
    location?: FileLocation,
    note?: string,
    startsAtLastRecord?: true,
  ): void {
    const current = this.#current;
    const from = current && at < current.from ? current.from : at;
    if (current) current.to = from;
    this.#failure = undefined;
    this.periods.push({
      from,
      to: from,
      role,
      ...(location === undefined ? {} : { location }),
      ...(note === undefined ? {} : { note }),
      ...(startsAtLastRecord ? { startsAtLastRecord } : {}),
    });
  }
}

/** A server's role when its logs end. */
export interface FinalRole {
  readonly period: RolePeriod;
  /** Set if its process ended and did not restart. */
  readonly downSince?: Instant;
  /** Whether the server left the role of `period` because it was stopped. */
  readonly isStopped: boolean;
}

/**
 * Finds a server's role when its logs end. The brief election while all servers are being stopped is ignored.
 */
export function lastRole(periods: readonly RolePeriod[]): FinalRole | undefined {
  let index = periods.findLastIndex(({ role }) => role !== 'unknown');
  const last = periods[index];
  // A log at level WARN does not show what followed a loss.
  if (!last || (last.role === 'looking' && last.from === last.to && index < periods.length - 1))
    return undefined;
  const before = periods[index - 1];
  if (last.role === 'down' && before) index--;
  const looking = periods[index];
  const lastServing = periods[index - 1];
  const isStopping = looking?.role === 'looking' && looking.to - looking.from <= STOPPING_MS;
  if (isStopping && lastServing && HAS_EPOCH.has(lastServing.role)) index--;
  const period = periods[index] ?? last;
  return {
    period,
    isStopped: period !== last,
    ...(last.role === 'down' && { downSince: last.from }),
  };
}
