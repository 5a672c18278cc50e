// A server that resumes after a pause logs what happened meanwhile as if it happened then.
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';
import { TOLERANCE_MS } from '../facts/history/coverage.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import { silencesOf } from '../facts/pauses/serverPauses.ts';
import { leadershipFollowedIn } from '../facts/roles/leaders.ts';
import { shift } from '../log/instant.ts';

/** After a pause, a server logs the connections that it lost within this time, in ms. */
export const RESUME_MS = 3_000;

/** Marks a server that may have lost its leader long before it noticed. */
export async function withLateNotice(outage: DiagnosedOutage, cluster: Cluster): Promise<DiagnosedOutage> {
  const { server, from, cause, lostRole } = outage;
  const { leader, lost, leaderKeptLeading } = leaderLinkOf(outage, cluster);
  const mayBeDropped = leaderKeptLeading !== false && from > (leader?.quietUntil ?? -Infinity) + TOLERANCE_MS;
  const isLeaderLongGone = from > (leadershipFollowedIn(lostRole, cluster)?.period.to ?? from) + RESUME_MS;
  const isUnexplained =
    cause.isSymptom && lost?.category === 'leader-hung-up' && (mayBeDropped || isLeaderLongGone);
  if (!isUnexplained && !cause.pause?.isLowerBound) return outage;
  const before = shift(from, -server.pingMs);
  const [silence] = await silencesOf(server, { from: before, to: before }, {});
  return silence && silence.to - silence.from >= server.timeoutMs - server.pingMs
    ? { ...outage, silentSince: silence.from }
    : outage;
}
