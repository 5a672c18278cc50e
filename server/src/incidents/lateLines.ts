// A server that resumes after a pause logs what happened meanwhile as if it happened then.
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { type Cluster, isVoter, MAX_UNLOGGED_MS } from '../facts/cluster.ts';
import { STATE_TOLERANCE_MS } from '../facts/history/coverage.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import { troublesAtStart } from '../facts/outages/failures.ts';
import { silencesOf } from '../facts/pauses/serverPauses.ts';
import { leadershipFollowedIn } from '../facts/roles/leaders.ts';
import { periodBegunBy, periodsEndingAfter } from '../facts/roles/periods.ts';
import { instant, shift } from '../log/instant.ts';

/** After a pause, a server logs the connections that it lost within this time, in ms. */
export const LATE_LOSSES_MS = 3_000;

/** Marks a server that may have lost its leader, or its followers, long before it noticed. */
export async function withLateNotice(outage: DiagnosedOutage, cluster: Cluster): Promise<DiagnosedOutage> {
  const { server, from, cause, lostRole } = outage;
  const { lost, leaderKeptLeading } = leaderLinkOf(outage, cluster);
  const term = leadershipFollowedIn(lostRole, cluster);
  const isLeaderLongGone = from > (term?.period.to ?? from) + LATE_LOSSES_MS;
  // A freeze also prolongs the fsync that it interrupts.
  const isUnexplained =
    cause.isSymptom ?? (cause.since === undefined && troublesAtStart(outage, 'disk-slow').length > 0);
  const mayBeLate =
    lost?.category === 'leader-hung-up'
      ? isLeaderLongGone || !isSeenByLeader(outage, cluster)
      : lost?.category === 'learner-hung-up' && !isSeenByFollower(outage, lost.at, cluster);
  if (!(isUnexplained && mayBeLate) && !cause.pause?.isLowerBound) return outage;
  const before = shift(instant(Math.min(from, lost?.at ?? from)), -server.pingMs);
  const [silence] = await silencesOf(server, { from: before, to: before }, {});
  if (!silence || silence.to - silence.from < server.timeoutMs - server.pingMs) return outage;
  // A leader that gave up may have done so for lack of this learner. A long silence is ordinary in a quiet log.
  const hasEnded = term && periodBegunBy(term.server, term.to + STATE_TOLERANCE_MS)?.role === 'down';
  const isSilenceSuspect = !hasEnded && silence.to - silence.from <= MAX_UNLOGGED_MS;
  return isSilenceSuspect || leaderKeptLeading !== false || isLeaderLongGone || cause.pause?.isLowerBound
    ? { ...outage, silentSince: silence.from, isSilenceSuspect }
    : outage;
}

/** Whether the leader's own log covers the moment at which a learner lost it. */
function isSeenByLeader(outage: DiagnosedOutage, cluster: Cluster): boolean {
  const { leader } = leaderLinkOf(outage, cluster);
  const next = leader && periodBegunBy(leader, outage.from + STATE_TOLERANCE_MS);
  const isReported = next?.role === 'looking' && leader?.peerReports?.has(next);
  const seenUntil = leader?.clockSteppedAt ?? leader?.quietUntil;
  return !isReported && seenUntil !== undefined && outage.from <= seenUntil + STATE_TOLERANCE_MS;
}

/** Whether a follower's process ended, or its own log shows the loss, just as the leader saw a connection close. */
const isSeenByFollower = ({ server }: DiagnosedOutage, at: number, { members }: Cluster): boolean =>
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
