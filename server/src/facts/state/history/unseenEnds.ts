import type { Span } from '../../../log/instant.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import type { Cluster } from '../../cluster.ts';
import { leaderLinkOf } from '../../links/leaderLink.ts';
import { type ServerOutage, isInOwnLog } from '../outages/outages.ts';
import { leadershipFollowedIn } from '../roles/leaders.ts';
import { periodBegunBy } from '../roles/periods.ts';
import { STATE_TOLERANCE_MS } from './coverage.ts';

/** The last part of a leader's term, for which only its own log could prove a quorum. */
export interface UnseenEnd extends Span {
  readonly term: RolePeriod;
}

const lastLossIn = (outages: readonly ServerOutage[]): number =>
  outages.reduce((last, { nextRole }) => Math.max(last, nextRole.from), -Infinity);

/**
 * Finds when a leader may have been without a quorum, although its followers kept their roles.
 *
 * A leader that steps down hangs up on all followers, one timeout after it last heard a quorum. If one of them
 * finds no leader and others notice only later, those were probably frozen, and their quiet logs prove nothing.
 * Nor does the log of a follower whose process ended before it could time out.
 */
export function unseenEnds(outages: readonly ServerOutage[], cluster: Cluster): UnseenEnd[] {
  const byTerm = Map.groupBy(
    outages.filter((outage) => outage.lostRole.role === 'following' && isInOwnLog(outage)),
    ({ lostRole }) => leadershipFollowedIn(lostRole, cluster),
  );
  return [...byTerm].flatMap(([term, all]) => {
    // A process that ends also hangs up, but had its quorum until then.
    if (!term || periodBegunBy(term.server, term.to + STATE_TOLERANCE_MS)?.role === 'down') return [];
    const losses = all.filter(({ nextRole }) => nextRole.role === 'looking');
    const to = lastLossIn(losses);
    const lastLeftAt = lastLossIn(all);
    return losses.flatMap((outage) => {
      const { server, nextRole, isOpen } = outage;
      if (
        lastLeftAt - to > STATE_TOLERANCE_MS &&
        lastLeftAt - nextRole.from < server.timeoutMs &&
        nextRole.to > lastLeftAt
      )
        return { from: nextRole.from, to: lastLeftAt, term: term.period };
      if (to - nextRole.from <= STATE_TOLERANCE_MS || (nextRole.to < to && !isOpen)) return [];
      const { lost, leaderKeptLeading } = leaderLinkOf(outage, cluster);
      return lost?.category === 'leader-hung-up' && !leaderKeptLeading
        ? { from: Math.max(term.from, lost.at - server.timeoutMs - server.pingMs), to, term: term.period }
        : [];
    });
  });
}
