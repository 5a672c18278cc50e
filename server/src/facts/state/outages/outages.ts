import { type Instant, type Interval, shift } from '../../../log/instant.ts';
import { only } from '../../../log/lists.ts';
import type { FileLocation, Role } from '../../../log/server.ts';
import { SAME_EVENT_MS } from '../../../log/tolerances.ts';
import { isMemberRole } from '../../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import {
  type Cluster,
  isPartlyLogged,
  isServing,
  type PeerReport,
  type Server,
  type ServerPause,
  troublesBetween,
} from '../../cluster.ts';
import type { Dropout } from '../../links/dropouts.ts';
import type { TroubleMessage } from '../../messages/troubleMessage.ts';
import { isQuorum } from '../../quorum.ts';
import {
  isSeenOnlyByFormerLeader,
  MAX_VOTE_GAP_MS,
  STATE_TOLERANCE_MS,
  unwatchedMs,
} from '../history/coverage.ts';
import { processIn } from '../roles/inferredRoles.ts';
import { leadershipsOf } from '../roles/leaders.ts';
import { isGap, periodBegunBy, periodsInRole } from '../roles/periods.ts';

/** A period in which a server was not available. */
export interface ServerOutage extends Interval {
  readonly server: Server;
  /** The last period before the outage. */
  readonly lostRole: RolePeriod;
  /** The first period of the outage, such as `looking` or `down`. */
  readonly nextRole: RolePeriod;
  /** If `nextRole` is a long time without a leader: when it logged LOOKING. `Infinity` if it never did. */
  readonly electingFrom?: number;
  /** True if the logs end before it is available again. */
  readonly isOpen?: true;
  /** True if `from` is its pod's first failed start, which only Kubernetes' events show. */
  readonly isCrashLoop?: true;
  /**
   * True if the server was restarted during the outage, and this object covers the outage only until one of
   * the earlier processes ended (see runs.ts). The collected zoo.cfg may have been edited since then.
   */
  readonly isEarlierRun?: true;
  /** True if an excerpt does not show when it rejoined: `to` is then not an end. */
  readonly isEndUnknown?: true;
  /** Set if its lines show single moments. The server may have served at any time after this one. */
  readonly knownUntil?: Instant;
  /** True if the server was already unavailable when its logs begin: `from` is then not a start. */
  readonly isStartUnknown?: true;
  /** The pause or freeze with which it began. */
  readonly pause?: ServerPause;
  /** When service stopped, if `from` is only when that was noticed. */
  readonly stoppedAt?: Instant;
  /** Set if it may have been out for long before it noticed. This is the time of its previous record. */
  readonly silentSince?: Instant;
  /** True if it may have been frozen in that silence, so that its role proves nothing meanwhile. */
  readonly isSilenceSuspect?: boolean;
  /** Set if the outage began with this pause or fsync, after which the server still had its role. */
  readonly stall?: { readonly pause?: ServerPause; readonly fsync?: TroubleMessage };
  /**
   * The connections that any learner lost at that time, if no role shows the outage. Outages that began together
   * share this array. Rules read it through `leaderLinkOf`.
   */
  readonly dropouts?: readonly Dropout[];
  /** Set if only the role lines of an excerpt show it. */
  readonly stated?: {
    readonly begin: FileLocation;
    /** True if no line shows that the previous role ended, as after a restart. */
    readonly lacksLoss: boolean;
    /** True if the lines show only a part of it, such as the election without the sync. */
    readonly mayBeLonger: boolean;
    readonly nextRole: Role | undefined;
  };
}

/** How other servers noticed an outage that the server's own log does not show. */
export const peerReportOf = ({ server, nextRole }: ServerOutage): PeerReport | undefined =>
  server.peerReports?.get(nextRole);

/** Whether only its votes show an outage, and for so long that a loss of the quorum would have been logged. */
export function isLongSearch(outage: ServerOutage): boolean {
  const { server, from, nextRole } = outage;
  return (
    peerReportOf(outage)?.how === 'looking' && (nextRole.knownUntil ?? from) - from > 2 * server.timeoutMs
  );
}

/** Whether the server's own complete log shows that it lost its role. */
export const isInOwnLog = (outage: ServerOutage): boolean =>
  !peerReportOf(outage) && !outage.dropouts && !outage.stall && !outage.stated;

/** The periods in which a server was unavailable after it had been available. */
export function outagesOf(server: Server): ServerOutage[] {
  if (isPartlyLogged(server) && !server.peerReports) return [];
  const outages: ServerOutage[] = [];
  let lostRole: RolePeriod | undefined;
  let start: { readonly from: Instant; readonly period: RolePeriod } | undefined;
  for (const [index, period] of server.periods.entries()) {
    if (!isServing(period)) {
      if (isGap(period) && lostRole && start) {
        const outage = { server, from: start.from, to: period.from, lostRole, nextRole: start.period };
        // Nobody quotes the end of a log for an orderly shutdown.
        const isQuoted = server.logs.some(({ log }) => log.quoted);
        if (isQuoted || start.period.role === 'down' || keepsLogging(outage))
          outages.push({ ...outage, isEndUnknown: true });
      }
      // Nothing is known about a range that was not read.
      if (period.role === 'unknown')
        [lostRole, start] = [
          ranUntilDown(period, server.periods[index + 1], server) ? period : undefined,
          undefined,
        ];
      else if (lostRole && !start) start = { from: period.from, period };
      continue;
    }
    const serves = period.servingFrom ?? period.from;
    if (lostRole && (start || serves > period.from))
      outages.push({
        server,
        from: start?.from ?? period.from,
        to: serves,
        lostRole,
        nextRole: start?.period ?? period,
      });
    [lostRole, start] = [period, undefined];
  }
  const last = server.periods.at(-1);
  if (lostRole && start && last)
    outages.push({ server, from: start.from, to: last.to, lostRole, nextRole: start.period, isOpen: true });
  return outages;
}

/**
 * Whether a period with an unknown role ended because the process failed, or exited after running for a while.
 * The role is unknown if the log of a quiet server was rotated after its last election.
 */
const ranUntilDown = (period: RolePeriod, next: RolePeriod | undefined, server: Server): boolean =>
  !isGap(period) &&
  (next?.isFailure ??
    (next?.role === 'down' &&
      (next.startsAtLastRecord ? next : period).to - period.from >= server.timeoutMs));

/**
 * Removes outages that only mark the end of the logs. If all servers stop at once and none comes back, they
 * were shut down or the logs were collected then.
 */
export function withoutFinalShutdown(outages: readonly ServerOutage[], cluster: Cluster): ServerOutage[] {
  return outages.filter(
    (outage) =>
      !outage.isOpen ||
      keepsLogging(outage) ||
      failuresIn(outage.server, { from: shift(outage.from, -COLLECTING_MS), to: outage.to }).length > 0 ||
      othersContinue(outage, cluster) ||
      hasTimedOut(outage, cluster) ||
      cluster.members.some((server) => hasRestartedSince(outage.from - COLLECTING_MS, server)) ||
      isExcerptAroundLoss(outage, cluster),
  );
}

/** Whether a server was started again after a moment. Nobody does that in a shutdown. */
const hasRestartedSince = (at: number, server: Server): boolean =>
  periodsInRole(server, 'down').some(
    (down) =>
      down.to >= at &&
      down !== server.periods.at(-1) &&
      // A server that keeps failing to start may do so during a shutdown too.
      (server.periods.at(-1)?.role !== 'down' || server.periods.findLast(isServing)?.to === down.from),
  );

/** Whether a server's own log shows it running without a role for longer than it takes to stop an ensemble. */
const keepsLogging = ({ server, nextRole, from, to }: ServerOutage): boolean =>
  !server.peerReports?.has(nextRole) && to - from > Math.max(server.timeoutMs, 2 * COLLECTING_MS);

/** The errors in a span that end a process, or its part in the ensemble. */
export const failuresIn = (server: Server, span: Interval): TroubleMessage[] =>
  troublesBetween(server, span).filter(({ category }) =>
    /^(?:failed|disk-failed|disk-full|out-of-memory)$/.test(category),
  );

/** Whether the logs were cut around the loss of a role, and have no sign of a shutdown. */
const isExcerptAroundLoss = ({ server }: ServerOutage, { servers, coverage }: Cluster): boolean =>
  (coverage.isSparse || (only(servers) === server && !coverage.showsStart)) &&
  server.periods.at(-1)?.role !== 'down';

/**
 * Marks the end of an outage as unknown if the logs may have been cut off too soon to show it: within one
 * timeout of the line that shows the dropout.
 */
export function withUnknownEnd<Outage extends ServerOutage>(outage: Outage, cluster: Cluster): Outage {
  const { server, nextRole, isOpen } = outage;
  if (!isOpen) return mayStillBeJoining(outage, cluster) ? { ...outage, isEndUnknown: true } : outage;
  if (mayHaveRejoined(server, cluster) || endsInFirstSync(outage, cluster))
    return { ...outage, isEndUnknown: true };
  if (cluster.coverage.showsStart) return outage;
  const loggedAt = peerReportOf(outage)?.loggedAt ?? nextRole.from;
  const endsSoon = cluster.span !== undefined && cluster.span.to - loggedAt < server.timeoutMs;
  return endsSoon ? { ...outage, isEndUnknown: true } : outage;
}

/** Whether no log would show it if a server that was last seen outside the quorum has rejoined. */
function mayHaveRejoined(server: Server, cluster: Cluster): boolean {
  const last = server.periods.at(-1);
  const end = cluster.span?.to ?? 0;
  if (last?.knownUntil === undefined) return false;
  const { knownUntil } = last;
  const process = processIn(last, server.peerReports?.get(last));
  const others = cluster.servers.filter((other) => other !== server);
  if (isSeenOnlyByFormerLeader({ from: knownUntil, to: end }, others)) return true;
  // Any server that has finished its start would get votes from a new process.
  if (process === 'down')
    return (
      (last.role === 'starting' || server.peerReports?.has(last) === true) &&
      last.knownUntil < end - server.timeoutMs &&
      unwatchedMs(
        { from: end - 1, to: end },
        others,
        (period) => processIn(period, undefined) === 'running',
      ) > 0
    );
  // Only a server in the quorum would have noticed a join.
  if (unwatchedMs({ from: last.knownUntil, to: end }, others, isServing) > server.timeoutMs / 2) return true;
  // It may have joined just before the leader's log begins.
  if (others.some(({ periods: [first] }) => first?.role === 'leading' && first.from > knownUntil))
    return true;
  if (process !== 'running') return false;
  // A follower does not log that another one joins, which may follow any vote.
  const msWithout = (test: (period: RolePeriod) => boolean): number =>
    unwatchedMs({ from: knownUntil, to: end }, others, test);
  const bystandersOnlyMs = msWithout(({ role }) => role === 'leading') - msWithout(isServing);
  if (!last.isFailure && bystandersOnlyMs > STATE_TOLERANCE_MS) return true;
  // A new leader's log shows a server as absent only once that had time to join.
  const ledFrom = leadershipsOf(cluster).at(-1)?.from;
  const hasNewLeader = ledFrom !== undefined && ledFrom > last.from && end - ledFrom < server.timeoutMs;
  return hasNewLeader || end - last.knownUntil > MAX_VOTE_GAP_MS;
}

/** Whether a server's log ends while it syncs after a dropout, and no leader's log covers the time after. */
function endsInFirstSync({ server, from }: ServerOutage, { servers, span }: Cluster): boolean {
  const last = server.periods.at(-1);
  if (!last || !span || !isMemberRole(last) || last.to - from >= server.timeoutMs) return false;
  const after = { from: last.to, to: span.to };
  return unwatchedMs(after, servers, ({ role }) => role === 'leading') > STATE_TOLERANCE_MS;
}

/** Whether only a connection shows a server's return, the logs end soon after it, and earlier attempts had failed. */
function mayStillBeJoining(outage: ServerOutage, { servers, span }: Cluster): boolean {
  const { server, to } = outage;
  const isInferred = periodBegunBy(server, to)?.knownUntil !== undefined;
  if (!isInferred || !span || span.to - to > 2 * server.timeoutMs) return false;
  const drops = servers
    .flatMap((leader) => troublesBetween(leader, outage))
    .filter(({ learnerId }) => learnerId !== undefined && learnerId === server.myid);
  const hasJustFailed = drops.some(({ at }) => at > outage.from && span.to - at < SAME_EVENT_MS);
  return hasJustFailed || drops.filter(({ category }) => category === 'learner-silence').length > 1;
}

/**
 * Whether the ensemble kept running after an outage began. Either another log continues for a while, or a
 * majority was still available (quiet servers log nothing more).
 */
function othersContinue({ server, from }: ServerOutage, cluster: Cluster): boolean {
  const { members, servers } = cluster;
  const others = servers.filter((other) => other !== server);
  if (others.some(({ periods }) => (periods.at(-1)?.to ?? -Infinity) > from + COLLECTING_MS)) return true;
  const joined = members.filter(
    ({ coverage, periods }) => coverage === 'none' && (periods.at(-1)?.from ?? -Infinity) > from,
  );
  const serving = [...others, ...joined].filter(({ periods }) => {
    const last = periods.at(-1);
    // A server whose log shows no role would have logged losing it.
    return last && (isServing(last) || last.role === 'unknown') && last.to >= from - server.pingMs;
  });
  return isQuorum(serving, from, cluster);
}

/**
 * Whether any server timed out waiting for another around an outage. That does not happen in a shutdown of
 * all servers.
 */
function hasTimedOut({ server: { timeoutMs, pingMs }, from }: ServerOutage, { servers }: Cluster): boolean {
  const span = { from: shift(from, -4 * pingMs), to: shift(from, timeoutMs + pingMs) };
  return servers.some((server) =>
    troublesBetween(server, span).some(({ category }) => category.endsWith('-silence')),
  );
}

/** Logs that are collected from one server after another end within this time of each other, in ms. */
const COLLECTING_MS = 5_000;
