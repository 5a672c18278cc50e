// A server that is cut off notices that only after a timeout. Its service stopped that much earlier.
import { firstIndexWhere } from '../../../log/bisect.ts';
import { type Instant, instant, shift } from '../../../log/instant.ts';
import { PAUSE_TOLERANCE_MS } from '../../../log/tolerances.ts';
import { type Cluster, isVoter, timeoutAt, troublesBetween } from '../../cluster.ts';
import { leaderLinkOf, silentSince } from '../../links/leaderLink.ts';
import { lacksQuorumWithout } from '../../quorum.ts';
import { isInOwnLog, peerReportOf, type ServerOutage } from '../outages/outages.ts';
import type { Fault } from './faults.ts';

interface FaultyOutage {
  readonly outage: ServerOutage;
  readonly fault: Fault;
}

/** Adds to each outage when its server stopped serving. */
export function withServiceStops(
  outages: readonly FaultyOutage[],
  cluster: Cluster,
): (FaultyOutage & { readonly stoppedAt: Instant })[] {
  const undated = outages
    .flatMap(({ outage, fault }) => (fault.isDated ? [] : outage))
    .sort((a, b) => a.from - b.from);
  const ownStops = outages.map(({ outage, fault }) =>
    fault.isDated ? fault.from : cutOffAt(outage, undated, cluster),
  );
  const faultTimes = ownStops.filter((at) => at !== undefined).sort((a, b) => a - b);
  return outages.map((entry, index) => ({
    ...entry,
    stoppedAt: ownStops[index] ?? lastContactOf(entry.outage, faultTimes, cluster),
  }));
}

/** Finds when a leader was cut off, if so many followers timed out that the others were no quorum. */
function cutOffAt(
  leader: ServerOutage,
  outages: readonly ServerOutage[],
  cluster: Cluster,
): Instant | undefined {
  const { server, lostRole, from } = leader;
  if (lostRole.role !== 'leading' || !isInOwnLog(leader)) return undefined;
  const reachMs = 2 * server.timeoutMs;
  const near = outages.slice(
    firstIndexWhere(outages, (other) => other.from >= from - reachMs),
    firstIndexWhere(outages, (other) => other.from > from + reachMs),
  );
  const silences = near
    .filter((follower) => isVoter(follower.server))
    .flatMap((follower) => {
      const at = lastHeardFrom(leader, follower, cluster);
      return at !== undefined && at < from ? [{ follower: follower.server, at }] : [];
    })
    .sort((a, b) => a.at - b.at);
  const deciding = silences.find(({ at }, index) => {
    const lost = silences.slice(0, index + 1).map(({ follower }) => follower);
    return lacksQuorumWithout(lost, at, cluster);
  });
  // Followers that are cut off together had their last pings at different times.
  return deciding && silences.find(({ at }) => at >= deciding.at - 2 * server.pingMs)?.at;
}

/** Finds when a follower last had contact with a leader, if a timeout ended their connection. */
function lastHeardFrom(term: ServerOutage, follower: ServerOutage, cluster: Cluster): Instant | undefined {
  const report = peerReportOf(follower);
  if (report) return report.how === 'silence' && report.reporter === term.server ? follower.from : undefined;
  const { leader, lost } = leaderLinkOf(follower, cluster);
  const since = silentSince(follower, cluster);
  if (leader !== term.server || since === undefined || follower.from < term.lostRole.from) return undefined;
  // Otherwise it was the leader that timed out.
  const hasTimedOut = lost?.category === 'leader-silence';
  return hasTimedOut ? shift(follower.from, -timeoutAt(follower.server, follower.from)) : instant(since);
}

/**
 * Dates an outage by the timeout that noticed it. The last ping precedes the fault of another server by up to one
 * interval, so such a fault is the better time.
 */
function lastContactOf(outage: ServerOutage, faultTimes: readonly Instant[], cluster: Cluster): Instant {
  const { from, server } = outage;
  const since = silentSince(outage, cluster) ?? lastHeardFromQuorum(outage);
  if (since === undefined) return from;
  const faultAt = faultTimes[firstIndexWhere(faultTimes, (at) => at >= since - server.timeoutMs)] ?? Infinity;
  const isSameFault = faultAt <= since + 2 * server.pingMs + PAUSE_TOLERANCE_MS;
  return instant(Math.min(from, isSameFault ? Math.max(since, faultAt) : since));
}

/**
 * Returns when a leader last heard from a quorum, if it stepped down only because of timeouts. A closed
 * connection gives no such time, because it may have worked until it closed.
 */
function lastHeardFromQuorum({ server, lostRole, nextRole }: ServerOutage): number | undefined {
  if (lostRole.role !== 'leading' || nextRole.role !== 'looking') return undefined;
  const { timeoutMs, pingMs } = server;
  const losses = troublesBetween(server, {
    from: shift(nextRole.from, -timeoutMs - 2 * pingMs),
    to: nextRole.from,
  }).filter(({ category }) => category === 'learner-silence' || category === 'learner-hung-up');
  const last = losses.at(-1);
  if (
    !last ||
    nextRole.from - last.at > 2 * pingMs ||
    losses.some(({ category }) => category === 'learner-hung-up')
  )
    return undefined;
  return Math.max(last.at - timeoutAt(server, last.at), lostRole.servingFrom ?? lostRole.from);
}
