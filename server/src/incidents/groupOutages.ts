import { type Instant, instant, type Interval } from '../log/instant.ts';
import type { ExplainedOutage } from './causes.ts';
import { type Cluster, isSameEpoch, isVoter } from './cluster.ts';
import { leadsAt, nextLeaderAt } from './leaders.ts';

/** Outages that belong together, in the order in which they began. */
export interface OutageGroup extends Interval {
  readonly outages: readonly ExplainedOutage[];
}

/** The time in which the others notice that a server is gone, and react, beside their timeout, in ms. */
const REACTION_MS = 1_500;

/**
 * Groups outages that have one cause: a later one belongs to those before it when it begins while others notice them, or while the
 * cluster has no leader. A server that stays away does not draw in what happens to others later.
 */
export function groupOutages(outages: readonly ExplainedOutage[], cluster: Cluster): OutageGroup[] {
  const groups: { outages: ExplainedOutage[]; from: Instant; to: Instant; noticedBy: number }[] = [];
  const sorted = [...outages].sort((a, b) => a.from - b.from);
  for (const outage of sorted) {
    const noticedBy = outage.from + outage.server.timeoutMs + REACTION_MS;
    const group = groups.findLast((one) => belongsTo(outage, one, cluster));
    if (group) {
      group.outages.push(outage);
      group.to = instant(Math.max(group.to, outage.to));
      if (outage.isOwnFault) group.noticedBy = Math.max(group.noticedBy, noticedBy);
    } else groups.push({ outages: [outage], from: outage.from, to: outage.to, noticedBy });
  }
  return groups;
}

function belongsTo(
  { from, isOwnFault, server, leader, was, cause }: ExplainedOutage,
  group: { readonly outages: readonly ExplainedOutage[]; readonly to: Instant; readonly noticedBy: number },
  cluster: Cluster,
): boolean {
  // A leader may learn that it was left only when its followers have another one.
  const isLeft =
    (!isOwnFault || cause.kind === 'network') &&
    was.role === 'leading' &&
    from <= group.noticedBy + 2 * server.pingMs;
  if (isLeft && group.outages.some((one) => isSameEpoch(one.was, was))) return true;
  if (from > group.to) return false;
  if (group.outages.some((one) => one.server === server && one.to <= from) && isOwnFault) return false;
  if (isLeft || from <= group.noticedBy) return true;
  // Who stays with a leader that stands still notices only when that one wakes.
  if (leader && group.outages.some((one) => one.server === leader && one.isOwnFault && one.to >= from))
    return true;
  // An observer takes no part in elections, so it may go back to the deposed leader and lose it again.
  const isLeaderOut = group.outages.some(
    (one) => one.was.role === 'leading' && one.standstill && one.to >= from,
  );
  if (!isOwnFault && !isVoter(server) && isLeaderOut) return true;
  return !isOwnFault && !leadsAt(cluster, from, group.outages);
}

/** How long nobody could write in a span: a lost leader was not replaced yet, or fewer than a majority served, in ms. */
export function timeWithoutWrites(
  { from, to }: Interval,
  outages: readonly ExplainedOutage[],
  cluster: Cluster,
): number {
  if (outages.every(({ server }) => server.isAtLevelWarn)) return 0;
  const majority = Math.floor(cluster.voters / 2) + 1;
  const leaderless = outages
    .filter(
      (lost) => lost.was.role === 'leading' && (lost.isOwnFault || !leadsAt(cluster, lost.from, outages)),
    )
    .map((lost) => ({ from: lost.from, to: Math.min(to, nextLeaderAt(cluster, lost.from)) }));
  const edges = new Set<number>([from, to, ...leaderless.flatMap((one) => [one.from, one.to])]);
  for (const outage of outages) edges.add(outage.from).add(Math.min(outage.to, to));
  const sorted = [...edges].filter((edge) => edge >= from).sort((a, b) => a - b);
  const ofVoters = outages.filter(({ server }) => isVoter(server));
  let without = 0;
  for (let at = 1; at < sorted.length; at++) {
    const [start, end] = [sorted[at - 1] ?? 0, sorted[at] ?? 0];
    const middle = (start + end) / 2;
    const isIn = (one: { readonly from: number; readonly to: number }): boolean =>
      one.from <= middle && middle < one.to;
    const out = new Set(ofVoters.filter(isIn).map(({ server }) => server));
    if (cluster.voters - out.size < majority || leaderless.some(isIn)) without += end - start;
  }
  return Math.round(without);
}
