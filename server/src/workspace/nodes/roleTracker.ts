import { t } from '#translate';
import { type Instant, shift } from '../../log/instant.ts';
import type { FileLocation, Role, RoleChange } from '../../log/server.ts';
import { EXITING_MS } from '../../log/tolerances.ts';
import { type DatedRoleChange, HAS_EPOCH, type LogRoleHistory, type RolePeriod } from './roles.ts';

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

type ChangeOf<Kind extends RoleChange['kind']> = Extract<RoleChange, { readonly kind: Kind }>;

/** When and where a change was logged. */
type ChangeLine = Omit<Required<DatedRoleChange>, 'change'>;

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

const isOfFailedStart = ({ role, from, to, startsAtLastRecord }: RolePeriod): boolean =>
  role === 'starting' ||
  (role === 'down' && !startsAtLastRecord) ||
  (role === 'unknown' && to - from < MAX_REREAD_MS);

class RoleTracker {
  readonly periods: MutablePeriod[] = [];
  /** The line on which a newly started process logged that it is rereading its configuration. */
  #reread: ChangeLine | undefined;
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
    const maxLogGapMs = followsLast ? Infinity : MAX_LOG_GAP_MS;
    const maxGapMs = isExcerpt ? MAX_EXCERPT_GAP_MS : maxLogGapMs;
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
    const line = { at, after, began, location };
    switch (change.kind) {
      case 'start':
        if (!this.#takeReread(at) && !this.#isOfCurrentStartup(at)) this.#start(began, after, location);
        break;
      case 'reads-again':
        this.#reread = line;
        break;
      case 'mode':
        this.#ensureStart(began, after, location);
        break;
      case 'end':
        this.#endProcess(change, line);
        break;
      case 'has-admin-port':
        this.#hadAdminPort = true;
        break;
      case 'role':
        this.#takeRole(change.role, line);
        break;
      case 'has-role':
        if (this.#current?.role !== change.role) this.#begin(change.role, at, location);
        if (change.isTerse) this.#roleWithoutServingLine = this.#current;
        break;
      case 'syncs':
        this.#noteSync(change, at);
        break;
      case 'has-served':
        this.#notePastService();
        break;
      case 'lost':
        this.#loseRole(change, line);
        break;
      case 'fails':
        if (this.#isEndedByDeadThread(at)) this.#failure ??= { at, location };
        break;
      case 'shows':
        this.#revealFirstProcess(at);
        this.#inferRole(change.role, location);
        break;
      case 'serves':
        this.#noteService(at);
        break;
      case 'epoch':
        this.#noteEpoch(change, at);
        break;
      case 'reconfigured':
        break;
    }
  }

  /** Forgets the last reread of the configuration, and returns it if it came just before `at`. */
  #takeReread(at: Instant): ChangeLine | undefined {
    const reread = this.#reread;
    this.#reread = undefined;
    return reread && at - reread.at <= MAX_REREAD_MS ? reread : undefined;
  }

  /** Whether a start is dated just before the current role. Its line is then out of order, as in a paste. */
  #isOfCurrentStartup(at: Instant): boolean {
    const earlierMs = (this.#current?.from ?? at) - at;
    return this.#current?.role === 'standalone' && earlierMs > 0 && earlierMs <= MAX_REREAD_MS;
  }

  #endProcess(change: ChangeOf<'end'>, { at, location }: ChangeLine): void {
    const reread = this.#takeReread(at);
    if (change.isFromStartup) {
      // A process with wrong arguments reads no configuration, so only this line shows its start.
      if (reread) this.#ensureStart(reread.began, reread.after, reread.location);
      // A standalone server logs its role before it opens its data and its port.
      if (this.#current?.role === 'standalone' && this.periods.at(-2)?.role === 'starting')
        this.periods.pop();
    }
    if (this.#current?.role !== 'down') this.#begin('down', at, location, t('the server logged its exit'));
    const isPortTaken = change.isPortTaken ?? (change.isAdminPortTaken && this.#hadAdminPort);
    if (this.#current && isPortTaken) this.#current.isPortTaken = true;
  }

  #takeRole(role: Role, { at, after, began, location }: ChangeLine): void {
    this.#reread = undefined;
    if (role === 'looking' && this.#current?.role === 'looking') return;
    // A server that another program starts, such as HBase, reads no configuration first.
    if (role === 'standalone') this.#ensureStart(began, after, location);
    this.#begin(role, at, location);
  }

  /**
   * Serving starts with the sync if the version does not log it. An observer's lines do not show its version,
   * so assume the same.
   */
  #noteSync({ isTruncated }: ChangeOf<'syncs'>, at: Instant): void {
    const current = this.#current;
    if (!current) return;
    if (isTruncated) current.isTruncated = true;
    if (current === this.#roleWithoutServingLine || current.role === 'observing') current.servingFrom ??= at;
  }

  /** The learner did serve in the role that it has just lost. */
  #notePastService(): void {
    const lostRole = this.periods.at(-2);
    if (!lostRole || lostRole !== this.#roleWithoutServingLine) return;
    if (this.#syncStartedAt !== undefined) lostRole.servingFrom ??= this.#syncStartedAt;
  }

  #noteService(at: Instant): void {
    const current = this.#current;
    if (current && HAS_EPOCH.has(current.role) && current !== this.#loggedServing) current.servingFrom = at;
    this.#loggedServing = current;
  }

  #noteEpoch({ epoch, hasQuorum }: ChangeOf<'epoch'>, at: Instant): void {
    const current = this.#current;
    if (!current || !HAS_EPOCH.has(current.role)) return;
    current.epoch ??= epoch;
    if (current.role === 'leading' && hasQuorum) current.servingFrom ??= at;
  }

  #loseRole(change: ChangeOf<'lost'>, { at, location }: ChangeLine): void {
    const { role, hasNotServed, hasTimedOut, shutdownMs } = change;
    const current = this.#current;
    if (current) this.#doubtSync(current, at);
    if (current?.role === 'unknown' && role) {
      current.role = role;
      current.beganBefore = true;
      current.note = t('inferred from the line that ends this role; its start is not in this log');
    }
    if (hasTimedOut && current && current.role === role) current.endsInTimeout = true;
    // A role that began before the log would count as serving.
    if (hasNotServed) delete current?.beganBefore;
    if (this.#failure && current?.role !== 'unknown') this.#fail(at, location);
    else if (current?.role !== 'looking') this.#begin('looking', at, location);
    const next = this.#current;
    if (next && next !== current && shutdownMs !== undefined) next.electsFrom = shift(at, shutdownMs);
    if (this.#isAtLevelWarn) this.#begin('unknown', at);
  }

  /**
   * A learner that loses its role may never have finished its sync. Count it as serving only if a proposal
   * arrived, the role outlasted any sync, or a `has-served` record follows.
   */
  #doubtSync(period: MutablePeriod, lostAt: Instant): void {
    if (period !== this.#roleWithoutServingLine || period === this.#loggedServing) return;
    this.#syncStartedAt = period.servingFrom;
    if (period.epoch === undefined && lostAt - period.from < MAX_SYNC_MS) delete period.servingFrom;
  }

  /** Whether the death of a critical thread at `at` concerns the current role. */
  #isEndedByDeadThread(at: Instant): boolean {
    const current = this.#current;
    if (!current) return false;
    if (current.beganBefore || current.role === 'standalone') return true;
    if (current.role === 'unknown' && current === this.periods[0]) return true;
    // Threads of the previous role may still die while the next one begins.
    return current.servingFrom !== undefined && at - current.servingFrom > DEAD_THREAD_TO_ROLE_END_MS;
  }

  #inferRole(role: Role, location: FileLocation): void {
    const current = this.#current;
    if (current?.role !== 'unknown' || current.note !== undefined) return;
    current.role = role;
    current.beganBefore = true;
    current.location = location;
    current.note = t(
      'inferred from a line that only a server in this role logs; the start of the role is not in this log',
    );
  }

  /** Replaces the failed starts with which a log begins, if the process that had the port writes on at `at`. */
  #revealFirstProcess(at: Instant): void {
    const [first] = this.periods;
    const last = this.#current;
    if (!first || !last?.isPortTaken || at - last.from <= EXITING_MS) return;
    if (!this.periods.every(isOfFailedStart)) return;
    this.periods.splice(0, Infinity, {
      from: first.from,
      to: last.to,
      role: 'unknown',
      hasSecondStart: true,
    });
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
