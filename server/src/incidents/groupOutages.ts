import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { isNetworkFault } from '../diagnosis/traits.ts';
import { type Cluster, isSameEpoch, isVoter } from '../facts/cluster.ts';
import { linesOf } from '../facts/links/dropouts.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import { isQuorumWithout } from '../facts/quorum.ts';
import { whileMember } from '../facts/state/history/memberOutages.ts';
import { peerReportOf } from '../facts/state/outages/outages.ts';
import { hasLeaderAt } from '../facts/state/roles/leaders.ts';
import { type Instant, instant, type Interval } from '../log/instant.ts';

/** Outages that belong together, in the order in which they began. */
export interface OutageGroup extends Interval {
  readonly outages: readonly DiagnosedOutage[];
  /**
   * The outage of a leader that log excerpts only suggest. It is not among `outages`, because no line shows
   * it.
   */
  readonly suspectedLeader?: DiagnosedOutage;
}

/** The time that other servers need, on top of their timeout, to notice a lost server and react. */
const REACTION_MS = 1_500;

/**
 * Groups outages that have one cause. An outage joins a group if it begins while the other servers are
 * noticing the earlier ones, or while there is no leader. A server that stays down does not pull later
 * outages into its group.
 */
export function groupOutages(outages: readonly DiagnosedOutage[], cluster: Cluster): OutageGroup[] {
  // `noticeDeadline` is the time by which the other servers must have noticed the faults of a group.
  const groups: { outages: DiagnosedOutage[]; from: Instant; to: Instant; noticeDeadline: number }[] = [];
  const sorted = whileMember(outages, cluster).sort((a, b) => a.from - b.from);
  const graceMs = 2 * sorted.reduce((longest, { server }) => Math.max(longest, server.pingMs), 0);
  let recent: typeof groups = [];
  for (const outage of sorted) {
    const to = knownEndOf(outage);
    const noticeDeadline = outage.from + outage.server.timeoutMs + REACTION_MS;
    recent = recent.filter((group) => outage.from <= Math.max(group.to, group.noticeDeadline + graceMs));
    const group = recent.findLast((candidate) => belongsTo(outage, candidate, cluster));
    if (group) {
      group.outages.push(outage);
      group.to = instant(Math.max(group.to, to));
      if (outage.isOwnFault) group.noticeDeadline = Math.max(group.noticeDeadline, noticeDeadline);
    } else {
      const newGroup = { outages: [outage], from: outage.from, to, noticeDeadline };
      groups.push(newGroup);
      recent.push(newGroup);
    }
  }
  return groups;
}

/** The end of an outage, or the last line about it in an excerpt. */
const knownEndOf = ({ to, dropouts = [] }: DiagnosedOutage): Instant =>
  dropouts.flatMap(linesOf).reduce((last, { at }) => (at > last ? at : last), to);

function belongsTo(
  outage: DiagnosedOutage,
  group: {
    readonly outages: readonly DiagnosedOutage[];
    readonly to: Instant;
    readonly noticeDeadline: number;
  },
  cluster: Cluster,
): boolean {
  const { from, isOwnFault, server, lostRole, cause, dropouts } = outage;
  const [first = outage] = group.outages;
  // Role lines do not tell a cause from its effects, so the first outage of each server belongs to the group.
  if (outage.stated ?? first.stated)
    return from <= group.noticeDeadline && group.outages.every((member) => member.server !== server);
  // Outages in an excerpt have no known end, so only those that began together are known to overlap.
  if (dropouts ?? first.dropouts) return dropouts === first.dropouts;
  // A server that missed an election did not cause it.
  if ([outage, first].some((member) => peerReportOf(member)?.how === 'missed')) return false;
  const leader = isOwnFault ? undefined : leaderLinkOf(outage, cluster).leader;
  // A leader may notice that its followers left only after they have a new leader.
  const isAbandonedLeader =
    (!isOwnFault || isNetworkFault(cause)) &&
    lostRole.role === 'leading' &&
    from <= group.noticeDeadline + 2 * server.pingMs;
  if (isAbandonedLeader && group.outages.some((member) => isSameEpoch(member.lostRole, lostRole)))
    return true;
  if (from > group.to) return false;
  if (group.outages.some((member) => member.server === server && member.to <= from) && isOwnFault)
    return false;
  if (isAbandonedLeader || from <= group.noticeDeadline) return true;
  const out = group.outages.filter(({ to }) => to >= from).map((other) => other.server);
  if (!isOwnFault && !isQuorumWithout(out, from, cluster)) return true;
  // The followers of a paused leader may notice only when it resumes.
  if (
    leader &&
    group.outages.some((member) => member.server === leader && member.isOwnFault && member.to >= from)
  )
    return true;
  // An observer takes no part in elections, so it may go back to the deposed leader and lose it again.
  const isLeaderOut = group.outages.some(
    (member) => member.lostRole.role === 'leading' && member.cause.pause && member.to >= from,
  );
  if (!isOwnFault && !isVoter(server) && isLeaderOut) return true;
  return !isOwnFault && !hasLeaderAt(cluster, from, group.outages);
}
