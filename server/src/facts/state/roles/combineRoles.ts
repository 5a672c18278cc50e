import { instant, shift } from '../../../log/instant.ts';
import { SAME_EVENT_MS } from '../../../log/tolerances.ts';
import { isMemberRole } from '../../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { isServing, type Server } from '../../cluster.ts';
import { STATE_TOLERANCE_MS } from '../history/coverage.ts';
import { periodsFrom } from './inferredRoles.ts';
import { type Peer, type PeerObservation } from './peerObservations.ts';
import { loggedUntil } from './periods.ts';

/**
 * Combines the roles in a server's own log with the observations about it. A complete log decides for the time
 * that it proves, and the observations for all other times. `end` is the last record of any complete log.
 */
export function combineRoles(
  server: Server,
  observations: readonly PeerObservation[],
  peers: readonly Peer[],
  end: number,
): Server {
  const own = server.coverage === 'complete' ? server.periods : [];
  const first = own[0];
  const last = own.at(-1);
  const before = periodsFrom(
    observations.filter(({ at }) => !first || beginsAfter(at, server)),
    peers,
    server,
  );
  const { periods, peerReports } = before;
  if (!first || !last) return periods.length > 0 ? { ...server, periods, peerReports } : server;
  const untilStart = periods.at(-1);
  if (untilStart) untilStart.to = first.from;
  const to = instant(loggedUntil(server));
  const later = observationsAfter({ ...last, to }, server, observations, end);
  const isUnknown = last.role === 'unknown' && later.some(({ onlyConfirms }) => !onlyConfirms);
  // A quiet leader still vouches for its role. For other roles, the peers have to.
  const knownUntil = last.role === 'leading' && isServing(last) ? (server.quietUntil ?? to) : to;
  const after = periodsFrom(later, peers, server, isUnknown ? undefined : { ...last, to, knownUntil });
  const role = observedFirstRole(server, observations);
  const logged = role ? own.with(0, { ...first, role, beganBefore: true }) : own;
  return {
    ...server,
    periods: [...periods, ...logged.slice(0, -1), ...after.periods],
    peerReports: new Map([...peerReports, ...after.peerReports]),
  };
}

/**
 * Whether observations can add to a server's roles. `losses` are the first and the last lost connection in any
 * log.
 */
export const hasUnloggedRoles = (
  server: Server,
  losses: { readonly first: number; readonly last: number },
  end: number,
): boolean =>
  server.coverage !== 'complete' ||
  beginsAfter(losses.first, server) ||
  lostUnknownRole(server) ||
  endsEarly(server, losses.last, end);

/**
 * Whether a server's log begins with a process start that is later than `at`. Container logs and
 * zookeeper.out keep nothing of the previous process.
 */
const beginsAfter = (at: number, { periods: [first] }: Server): boolean =>
  first?.role === 'starting' && first.from > at;

/**
 * Whether an event at `at` may show what became of a server after its own log ends. It may have been killed, or
 * its log was collected earlier.
 */
function endsEarly(server: Server, at: number, end: number): boolean {
  const { periods, quietUntil = Infinity } = server;
  const last = periods.at(-1);
  if (!last) return false;
  return isServing(last) || (last.role === 'unknown' && periods.length === 1)
    ? last.to <= at || quietUntil < end
    : last.role !== 'unknown' && last.to < end - STATE_TOLERANCE_MS;
}

/** Whether a server lost a role that its log never showed, as in the rotated log of a quiet server. */
const lostUnknownRole = ({ periods: [first, next] }: Server): boolean =>
  first?.role === 'unknown' &&
  first.note === undefined &&
  (next?.role === 'down' || next?.role === 'looking');

/** The role that a server had when its peers lost it, if its own log shows only the loss. */
function observedFirstRole(
  server: Server,
  observations: readonly PeerObservation[],
): RolePeriod['role'] | undefined {
  const { periods, timeoutMs } = server;
  const [first, second] = periods;
  if (!first || !second || !lostUnknownRole(server)) return undefined;
  const until = second.role === 'down' ? second.to : second.from + timeoutMs;
  const early = observations.filter(({ at, onlyConfirms }) => !onlyConfirms && at <= until);
  // If its process ended and it has not joined since, its log begins in the middle of the next start.
  const lastSeen = early.findLast(({ role, at }) => role !== 'looking' && at < first.from);
  if (second.role === 'looking' && lastSeen?.role === 'down') return undefined;
  // Each process counts its elections from 1, so this one has had no role yet.
  const isFirstVote = ({ at, vote }: PeerObservation): boolean =>
    vote?.kind === 'looking' && vote.round === 1 && second.from <= at && at <= second.to;
  if (second.role === 'looking' && observations.some(isFirstVote)) return undefined;
  return early.some(({ how, at }) => at >= first.from - timeoutMs && how !== undefined && how !== 'looking')
    ? (early.findLast(({ role }) => role === 'leading' || role === 'following')?.role ?? 'following')
    : undefined;
}

/** Selects the observations that continue the last period of a server's own log. */
function observationsAfter(
  last: RolePeriod,
  server: Server,
  observations: readonly PeerObservation[],
  end: number,
): PeerObservation[] {
  const justAfter = shift(last.to, 1);
  // A process may log for a moment after its last ping. If its clock stepped, it went on logging anyway.
  const maxLoggingMs = server.clockSteppedAt === undefined ? 2 * server.pingMs : server.timeoutMs;
  const later = observations
    .map((observation) =>
      observation.how === 'silence' && last.to - observation.at <= maxLoggingMs
        ? { ...observation, at: instant(Math.max(observation.at, justAfter)) }
        : observation,
    )
    .filter(({ at }) => at > last.to && endsEarly(server, at, end));
  // If its log ends in a sync that the leader never gave up on, it joined at some time after that.
  // The later end of its process does not show that the sync failed.
  const [next] = later;
  const hasEnded = later.some(({ how, at }) => how === 'ended' && at - (next?.at ?? at) < SAME_EVENT_MS);
  const isSyncing =
    isMemberRole(last) &&
    !isServing(last) &&
    (next?.at ?? end) - last.to > (hasEnded ? STATE_TOLERANCE_MS : 2 * server.timeoutMs);
  const join = observations.findLast(
    ({ at, vote }) => !vote && last.from - STATE_TOLERANCE_MS <= at && at <= last.to,
  );
  return isSyncing && join && !join.how
    ? [{ ...join, at: justAfter, startBound: 'earliest' }, ...later]
    : later;
}
