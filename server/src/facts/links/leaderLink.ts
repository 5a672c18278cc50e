import { cached } from '../../log/cached.ts';
import { type Instant, instant, shift } from '../../log/instant.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { type Cluster, type Server, troublesBetween, timeoutAt } from '../cluster.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { NEAR_MS, troublesAtStart } from '../state/outages/failures.ts';
import { isInOwnLog, type ServerOutage } from '../state/outages/outages.ts';
import type { Dropout } from './dropouts.ts';
import type { LinkLine } from './linkLines.ts';

/** The lines about the connection between a server and its leader at the start of an outage. */
export interface LeaderLink {
  /** The server that it followed or observed, if that one has a log. */
  readonly leader?: Server | undefined;
  /** The message in which the server logged that it lost its leader or, as the leader, a learner. */
  readonly lost?: TroubleMessage | undefined;
  /** The message in which the leader timed out waiting for it. */
  readonly leaderTimeout?: TroubleMessage | undefined;
  /** The leader's first error about it, at about the time of `lost`. */
  readonly leaderError?: TroubleMessage | undefined;
  /** True if other learners lost the leader at the same time, and no role shows whose fault that was. */
  readonly isOneOfSeveral?: boolean;
  /** True if the votes in the server's log show that its leader kept leading. */
  readonly leaderKeptLeading?: boolean | undefined;
}

export const leaderLinkOf = cached((outage: ServerOutage, cluster: Cluster): LeaderLink => {
  if (outage.dropouts) return linkWithoutRoles(outage, outage.dropouts, cluster);
  const leaderKeptLeading = cluster.followedLeaders.get(outage.lostRole)?.keptLeading;
  if (!isInOwnLog(outage)) return { leaderKeptLeading };
  // Diagnosis may have moved the outage's start back to the fault. Search from the logged role change
  // instead.
  const loggedOutage = { ...outage, from: instant(Math.max(outage.from, outage.nextRole.from)) };
  const leader = leaderOf(loggedOutage, cluster);
  const losses = troublesAtStart(
    loggedOutage,
    'leader-silence',
    'leader-hung-up',
    'learner-silence',
    'learner-hung-up',
  );
  const disconnect = losses.find(({ category }) => category !== 'learner-hung-up');
  const leaderTimeout = disconnect && leader && findLeaderTimeout(leader, outage, disconnect);
  const lost = leaderTimeout ? disconnect : losses[0];
  const leaderError =
    leader &&
    lost &&
    troublesBetween(leader, { from: shift(lost.at, -NEAR_MS), to: shift(lost.at, NEAR_MS) }).find(
      ({ learnerId }) => learnerId !== undefined && learnerId === outage.server.myid,
    );
  return { leader, lost, leaderTimeout, leaderError, leaderKeptLeading };
});

/**
 * Reads a link from the lines of both ends, if they lost it at about the same time. Both logs must have all
 * warnings, because rules also conclude from the errors that are missing.
 */
function linkWithoutRoles(
  { server, lostRole }: ServerOutage,
  connections: readonly Dropout[],
  { servers, coverage }: Cluster,
): LeaderLink {
  if (lostRole.role === 'leading') return {};
  if (connections.some(({ learner = server }) => learner !== server)) return { isOneOfSeveral: true };
  const writerOf = (line: LinkLine | undefined): Server | undefined =>
    line && coverage.of(line.uri) === 'warnings' ? servers.find(({ node }) => node === line.node) : undefined;
  const errorOn = (line: LinkLine | undefined): TroubleMessage | undefined => {
    const writer = writerOf(line);
    return (
      line &&
      writer &&
      troublesBetween(writer, { from: line.at, to: line.at }).find((trouble) => isSameLine(trouble, line))
    );
  };
  const [{ leaderLines, learnerLines }] = connections as [Dropout];
  const leader = writerOf(leaderLines[0]);
  const lost = errorOn(learnerLines[0]);
  const leaderError = errorOn(leaderLines[0]);
  if (!lost || !leaderError || Math.abs(lost.at - leaderError.at) > Math.max(NEAR_MS, 2 * server.pingMs))
    return {};
  return {
    leader,
    lost,
    leaderError,
    ...(leaderError.category === 'learner-silence' && { leaderTimeout: leaderError }),
  };
}

/**
 * Returns when a learner and its leader stopped hearing each other. Undefined unless a timeout on either side
 * ended their connection.
 */
export function silentSince(outage: ServerOutage, cluster: Cluster): Instant | undefined {
  const { server, lostRole } = outage;
  const { leader, lost, leaderTimeout } = leaderLinkOf(outage, cluster);
  const servedFrom = lostRole.beganBefore ? -Infinity : (lostRole.servingFrom ?? lostRole.from);
  // A timeout that is shorter than the leader's ping interval expires on a healthy link.
  const hasMissedPings =
    lost?.category === 'leader-silence' && timeoutAt(server, lost.at) > (leader ?? server).pingMs;
  const starts = [
    ...(hasMissedPings ? [lost.at - timeoutAt(server, lost.at)] : []),
    ...(leader && leaderTimeout ? [leaderTimeout.at - timeoutAt(leader, leaderTimeout.at)] : []),
    // A silence that began before it joined belongs to an earlier connection, or the actual timeout differed.
  ].filter((start) => start >= servedFrom - server.pingMs);
  return starts.length === 0 ? undefined : instant(Math.max(Math.min(...starts), servedFrom));
}

/** How much later than its followers a leader may log its new role, in ms. */
const JOINING_MS = 2_000;

function leaderOf({ lostRole, from, server }: ServerOutage, { servers }: Cluster): Server | undefined {
  if (lostRole.role !== 'following' && lostRole.role !== 'observing') return undefined;
  return servers.find(
    (other) =>
      other !== server &&
      other.periods.some(
        (period) =>
          period.role === 'leading' &&
          period.from <= (lostRole.servingFrom ?? lostRole.from) + JOINING_MS &&
          (period.from <= from || period.beganBefore === true) &&
          period.to >= from - other.timeoutMs &&
          (period.epoch === undefined || lostRole.epoch === undefined || period.epoch === lostRole.epoch),
      ),
  );
}

/** How long the packets of a closed connection may go on arriving, in ms. */
const MAX_QUEUED_MS = 60_000;

/**
 * Finds the leader's timeout on a learner that is nearest to the learner's own loss. Timeouts from before the learner last
 * joined are ignored, because they concern an earlier connection.
 */
function findLeaderTimeout(
  leader: Server,
  { server: { myid }, lostRole }: ServerOutage,
  { at, category }: TroubleMessage,
): TroubleMessage | undefined {
  const nearMs = 2 * leader.timeoutMs;
  // On a slow link, the leader's last packets keep a learner from timing out.
  const mayBeLate = category === 'leader-silence' && !lostRole.beganBefore;
  const earlierMs = mayBeLate ? Math.max(nearMs, MAX_QUEUED_MS) : nearMs;
  return troublesBetween(leader, { from: shift(at, -earlierMs), to: shift(at, nearMs) })
    .filter((trouble) => trouble.category === 'learner-silence' && trouble.learnerId === myid)
    .filter((trouble) => lostRole.beganBefore ?? trouble.at >= lostRole.from)
    .filter((trouble) => trouble.at >= at - nearMs || trouble.replacedAt === undefined)
    .sort((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at))[0];
}
