// A server that resumes after a pause logs what happened meanwhile as if it happened then.
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { type Cluster, MAX_UNLOGGED_MS } from '../facts/cluster.ts';
import { TOLERANCE_MS } from '../facts/history/coverage.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import { silencesOf } from '../facts/pauses/serverPauses.ts';
import { leadershipFollowedIn } from '../facts/roles/leaders.ts';
import { periodBegunBy } from '../facts/roles/periods.ts';
import { shift } from '../log/instant.ts';

/** After a pause, a server logs the connections that it lost within this time, in ms. */
export const RESUME_MS = 3_000;

/** Marks a server that may have lost its leader long before it noticed. */
export async function withLateNotice(outage: DiagnosedOutage, cluster: Cluster): Promise<DiagnosedOutage> {
  const { server, from, cause, lostRole } = outage;
  const { leader, lost, leaderKeptLeading } = leaderLinkOf(outage, cluster);
  const term = leadershipFollowedIn(lostRole, cluster);
  const isUnexplained = cause.isSymptom && lost?.category === 'leader-hung-up';
  const isLeaderUnseen = from > (leader?.quietUntil ?? -Infinity) + TOLERANCE_MS;
  const isLeaderLongGone = from > (term?.period.to ?? from) + RESUME_MS;
  if (!(isUnexplained && (isLeaderUnseen || isLeaderLongGone)) && !cause.pause?.isLowerBound) return outage;
  const before = shift(from, -server.pingMs);
  const [silence] = await silencesOf(server, { from: before, to: before }, {});
  if (!silence || silence.to - silence.from < server.timeoutMs - server.pingMs) return outage;
  // A leader that gave up may have done so for lack of this learner. A long silence is ordinary in a quiet log.
  const hasEnded = term && periodBegunBy(term.server, term.to + TOLERANCE_MS)?.role === 'down';
  const isSilenceSuspect = !hasEnded && silence.to - silence.from <= MAX_UNLOGGED_MS;
  return isSilenceSuspect || leaderKeptLeading !== false || isLeaderLongGone || cause.pause?.isLowerBound
    ? { ...outage, silentSince: silence.from, isSilenceSuspect }
    : outage;
}
