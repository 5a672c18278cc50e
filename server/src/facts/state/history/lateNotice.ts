// A server that resumes after a pause logs what happened meanwhile as if it happened then.
import { instant, shift } from '../../../log/instant.ts';
import { NETWORK_FAILURES } from '../../../zookeeper/exceptions/networkFailures.ts';
import { type Cluster, isVoter, MAX_UNLOGGED_MS } from '../../cluster.ts';
import { linesOf } from '../../links/dropouts.ts';
import { leaderLinkOf } from '../../links/leaderLink.ts';
import { failedWith } from '../../messages/stackTrace.ts';
import { silencesOf } from '../../pauses/serverPauses.ts';
import { troublesAtStart } from '../outages/failures.ts';
import { peerReportOf, type ServerOutage } from '../outages/outages.ts';
import { leadershipFollowedIn } from '../roles/leaders.ts';
import { periodBegunBy, periodsEndingAfter } from '../roles/periods.ts';
import { STATE_TOLERANCE_MS } from './coverage.ts';

/** After a pause, a server logs the connections that it lost within this time, in ms. */
const LATE_LOSSES_MS = 3_000;

/** Finds the silence in which a server may have lost its leader, or its followers, long before it noticed. */
export async function findLateNotice(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<Pick<ServerOutage, 'silentSince' | 'isSilenceSuspect'> | undefined> {
  const { server, from, pause, lostRole, nextRole } = outage;
  const { lost, leaderKeptLeading } = leaderLinkOf(outage, cluster);
  const term = leadershipFollowedIn(lostRole, cluster);
  const isLeaderLongGone = from > (term?.period.to ?? from) + LATE_LOSSES_MS;
  const ownFailures = troublesAtStart(outage, 'zxids-used-up', 'out-of-memory', 'disk-full', 'disk-failed');
  const { closed, reset, brokenPipe, closedLocally } = NETWORK_FAILURES;
  // Any other exception is about what the connection delivered, so the server was reading it.
  const isOnlyClosed = !lost?.exceptions.length || failedWith(lost, closed, reset, brokenPipe, closedLocally);
  const isUnexplained = !pause && nextRole.role !== 'down' && ownFailures.length === 0 && isOnlyClosed;
  const mayBeLate =
    lost?.category === 'leader-hung-up'
      ? isLeaderLongGone || !isSeenByLeader(outage, cluster)
      : lost?.category === 'learner-hung-up' && !isSeenByFollower(outage, lost.at, cluster);
  if (!(isUnexplained && mayBeLate) && !pause?.isLowerBound) return undefined;
  const before = shift(instant(Math.min(from, lost?.at ?? from)), -server.pingMs);
  const [silence] = await silencesOf(server, { from: before, to: before }, {});
  if (!silence || silence.to - silence.from < server.timeoutMs - server.pingMs) return undefined;
  // A leader that gave up may have done so for lack of this learner. A long silence is ordinary in a quiet log.
  const hasEnded = term && periodBegunBy(term.server, term.to + STATE_TOLERANCE_MS)?.role === 'down';
  const isSilenceSuspect = !hasEnded && silence.to - silence.from <= MAX_UNLOGGED_MS;
  const wasDropped = leaderKeptLeading === true || pause !== undefined;
  return isSilenceSuspect || wasDropped || leaderKeptLeading === undefined || isLeaderLongGone
    ? { silentSince: silence.from, isSilenceSuspect: isSilenceSuspect || wasDropped }
    : undefined;
}

/** Whether the leader's own log covers the moment at which a learner lost it. */
function isSeenByLeader(outage: ServerOutage, cluster: Cluster): boolean {
  const { leader } = leaderLinkOf(outage, cluster);
  const next = leader && periodBegunBy(leader, outage.from + STATE_TOLERANCE_MS);
  const isReported = next?.role === 'looking' && leader?.peerReports?.has(next);
  const seenUntil = leader?.clockSteppedAt ?? leader?.quietUntil;
  return !isReported && seenUntil !== undefined && outage.from <= seenUntil + STATE_TOLERANCE_MS;
}

/** Whether a follower's process ended, or its own log shows the loss, just as the leader saw a connection close. */
const isSeenByFollower = ({ server }: ServerOutage, at: number, { members }: Cluster): boolean =>
  members.some(
    (other) =>
      other !== server &&
      isVoter(other) &&
      periodsEndingAfter(other, at - STATE_TOLERANCE_MS, at + STATE_TOLERANCE_MS).some(
        (period) =>
          (period.startsAtLastRecord ?? period.from >= at - STATE_TOLERANCE_MS) &&
          (period.role === 'down' || (period.role === 'looking' && !other.peerReports?.has(period))),
      ),
  );

/** Whether the only evidence of an outage is the closed sockets and old votes that a server read as it resumed. */
export function wasReadOnResume(outage: ServerOutage, allPaused: readonly ServerOutage[]): boolean {
  const { dropouts, nextRole, isOpen, to } = outage;
  const report = peerReportOf(outage);
  const lines = report ? [{ at: report.loggedAt, node: report.reporter.node }] : dropouts?.flatMap(linesOf);
  if (!lines) return false;
  const mayRepeat = (paused: ServerOutage): boolean | undefined => {
    if (report) return isOpen ? paused.isOpen : to <= paused.to + LATE_LOSSES_MS;
    return paused.dropouts !== dropouts && paused.nextRole.from < nextRole.from;
  };
  const wasReadBy = ({ server, pause }: ServerOutage): boolean =>
    lines.every(
      ({ at, node }) =>
        node === server.node && pause !== undefined && Math.abs(at - pause.to) <= LATE_LOSSES_MS,
    );
  return allPaused.some((paused) => mayRepeat(paused) && wasReadBy(paused));
}
