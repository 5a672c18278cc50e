import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { isNetworkFault } from '../diagnosis/traits.ts';
import { type Cluster, isSameEpoch, isVoter, type Server } from '../facts/cluster.ts';
import { type Dropout, linesOf } from '../facts/links/dropouts.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import { isAmong, isQuorumWithout, quorumsOf } from '../facts/quorum.ts';
import { hasLeaderAt, nextLeaderAt } from '../facts/roles/leaders.ts';
import { bisect } from '../log/bisect.ts';
import { cached } from '../log/cached.ts';
import { type Instant, instant, type Interval } from '../log/instant.ts';
import { listsBy } from '../log/listsBy.ts';
import { withoutPlanned } from './plannedChanges.ts';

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
  const sorted = withoutPlanned(outages, cluster).sort((a, b) => a.from - b.from);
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
const knownEndOf = ({ to, dropout }: DiagnosedOutage): Instant =>
  dropout ? instant(Math.max(to, lastLineTimeOf(dropout.simultaneous))) : to;

const lastLineTimeOf = cached((dropouts: readonly Dropout[]) =>
  dropouts.flatMap(linesOf).reduce((last, { at }) => Math.max(last, at), -Infinity),
);

function belongsTo(
  outage: DiagnosedOutage,
  group: {
    readonly outages: readonly DiagnosedOutage[];
    readonly to: Instant;
    readonly noticeDeadline: number;
  },
  cluster: Cluster,
): boolean {
  const { from, isOwnFault, server, lostRole, cause, dropout } = outage;
  // Outages in an excerpt have no known end, so only those that began together are known to overlap.
  if (dropout) return group.outages[0]?.dropout?.simultaneous === dropout.simultaneous;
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

/** Returns for how many ms of a span writes were impossible, because there was no leader or no quorum. */
export function timeWithoutWrites(
  span: Interval,
  outages: readonly DiagnosedOutage[],
  cluster: Cluster,
): number {
  const leaderless = outages
    .filter(
      (outage) =>
        outage.lostRole.role === 'leading' &&
        (outage.isOwnFault || !hasLeaderAt(cluster, outage.from, outages)),
    )
    .map((outage) => ({
      from: outage.from,
      to: instant(Math.min(span.to, nextLeaderAt(cluster, outage.from))),
    }));
  const gaps = [...leaderless, ...spansWithoutQuorum(span, outages, cluster)];
  const total = spansWhere(span, gaps, coveredBy(gaps)).reduce((sum, { from, to }) => sum + to - from, 0);
  return Math.round(total);
}

/**
 * Finds the parts of a span in which too few servers were available for a quorum. Excludes the times at which
 * a leader evidently still had one.
 */
function spansWithoutQuorum(
  span: Interval,
  outages: readonly DiagnosedOutage[],
  cluster: Cluster,
): Interval[] {
  const absences = [...listsBy(outages, ({ server }) => server)].map(([server, serverOutages]) => ({
    server,
    isOut: coveredBy(serverOutages),
  }));
  const outAt = (at: number): Server[] =>
    absences.filter(({ isOut }) => isOut(at)).map(({ server }) => server);
  return spansWhere(span, outages, (at) => !isQuorumWithout(outAt(at), at, cluster)).flatMap((noQuorum) => {
    const isOut = isAmong(outAt(noQuorum.from));
    const leaderSpans = quorumsOf(cluster).spansWithQuorum(noQuorum, (peer) => !isOut(peer));
    const isLed = coveredBy(leaderSpans);
    return spansWhere(noQuorum, leaderSpans, (at) => !isLed(at));
  });
}

/**
 * Returns the parts of a span in which `predicate` is true. The span is split at the ends of `boundaries`,
 * each piece is tested at its midpoint, and adjacent pieces are merged.
 */
function spansWhere(
  span: Interval,
  boundaries: readonly Interval[],
  predicate: (at: number) => boolean,
): Interval[] {
  const edges = [...new Set([span, ...boundaries].flatMap(({ from, to }) => [from, to]))]
    .filter((edge) => span.from <= edge && edge <= span.to)
    .sort((a, b) => a - b);
  const parts: { from: Instant; to: Instant }[] = [];
  for (const [index, from] of edges.entries()) {
    const to = edges[index + 1];
    if (to === undefined || !predicate((from + to) / 2)) continue;
    const last = parts.at(-1);
    if (last?.to === from) last.to = to;
    else parts.push({ from, to });
  }
  return parts;
}

/** Returns a test for whether a time is within any of the spans, excluding their ends. */
function coveredBy(
  spans: readonly { readonly from: number; readonly to: number }[],
): (at: number) => boolean {
  const sorted = spans.toSorted((a, b) => a.from - b.from);
  let latest = -Infinity;
  const latestEnds = sorted.map(({ to }) => (latest = Math.max(latest, to)));
  return (at) => {
    const startedCount = bisect(sorted.length, (index) => (sorted[index]?.from ?? Infinity) > at);
    return at < (latestEnds[startedCount - 1] ?? -Infinity);
  };
}
