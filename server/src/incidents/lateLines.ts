// A server that resumes after a pause logs what happened meanwhile as if it happened then.
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';
import { TOLERANCE_MS } from '../facts/history/coverage.ts';
import { linesOf } from '../facts/links/dropouts.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import { peerReportOf } from '../facts/outages/outages.ts';
import { silencesOf } from '../facts/pauses/serverPauses.ts';
import { leadershipFollowedIn } from '../facts/roles/leaders.ts';
import { shift } from '../log/instant.ts';
import type { GroupedIncident } from './classify.ts';
import type { OutageGroup } from './groupOutages.ts';

/** After a pause, a server logs the connections that it lost within this time, in ms. */
const RESUME_MS = 3_000;

/** Drops the outages whose only evidence is the closed sockets and old votes that a server read as it resumed. */
export function withoutStaleReports(
  groups: readonly OutageGroup[],
  earlier: readonly GroupedIncident[],
): OutageGroup[] {
  const paused = [
    ...earlier.map(({ primary }) => primary),
    ...groups.flatMap(({ outages, suspectedLeader }) => (suspectedLeader ? [suspectedLeader] : outages)),
  ].filter(({ cause }) => cause.pause);
  const isStale = (outage: DiagnosedOutage): boolean => {
    const { cause, dropout, nextRole, isOpen, to } = outage;
    const report = peerReportOf(outage);
    const lines = report
      ? [{ at: report.loggedAt, node: report.reporter.node }]
      : dropout?.simultaneous.flatMap(linesOf);
    if (!lines || (!cause.isSymptom && !cause.pause)) return false;
    return paused.some(
      (other) =>
        (report
          ? isOpen
            ? other.isOpen
            : to <= other.to + RESUME_MS
          : other.nextRole.from < nextRole.from) &&
        lines.every(
          ({ at, node }) =>
            node === other.server.node && Math.abs(at - (other.cause.pause?.to ?? NaN)) <= RESUME_MS,
        ),
    );
  };
  return groups.flatMap((group) => {
    const outages = group.outages.filter((outage) => !isStale(outage));
    return outages.length > 0 ? { ...group, outages } : [];
  });
}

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
