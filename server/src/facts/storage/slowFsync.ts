import { type Instant, type Interval, shift } from '../../log/instant.ts';
import { type Cluster, type Server, troublesBetween } from '../cluster.ts';
import { leaderLinkOf } from '../links/leaderLink.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { NEAR_MS } from '../state/outages/failures.ts';
import { isInOwnLog, peerReportOf, type ServerOutage } from '../state/outages/outages.ts';
import { witnessBefore } from '../state/roles/witnesses.ts';

/** How far ahead to search for a running fsync, in ms. It is logged only when it ends. */
const MAX_FSYNC_MS = 600_000;
/** The share of a timeout that a disk must have spent in slow fsyncs to explain it. */
const MIN_SHARE = 0.75;

export const spanOfFsync = ({ at, ms = 0 }: TroubleMessage): Interval => ({ from: shift(at, -ms), to: at });

/** Finds the longest slow fsync in the timeout before `at`, if slow fsyncs filled most of that time. */
export function slowFsyncBefore(at: Instant, server: Server): TroubleMessage | undefined {
  const from = shift(at, -server.timeoutMs);
  const lengthOf = ({ ms = 0 }: TroubleMessage): number => ms;
  const overlapMs = (fsync: TroubleMessage): number =>
    Math.min(fsync.at, at) - Math.max(fsync.at - lengthOf(fsync), from);
  const fsyncs = troublesBetween(server, { from, to: shift(at, MAX_FSYNC_MS) }).filter(
    (trouble) => trouble.category === 'disk-slow' && overlapMs(trouble) > 0,
  );
  if (fsyncs.reduce((sum, fsync) => sum + overlapMs(fsync), 0) < MIN_SHARE * server.timeoutMs)
    return undefined;
  return fsyncs.reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a));
}

/** Slow fsyncs that follow each other within this time are one stall, in ms. */
const MAX_GAP_MS = 1_000;

/** Extends a slow fsync by those directly before and after it. */
export function stallAround(fsync: TroubleMessage, server: Server): Interval {
  const near = troublesBetween(server, {
    from: shift(fsync.at, -MAX_FSYNC_MS),
    to: shift(fsync.at, server.timeoutMs),
  });
  const spans = near.filter(({ category }) => category === 'disk-slow').map(spanOfFsync);
  let { from, to } = spanOfFsync(fsync);
  for (const span of spans.toReversed())
    if (span.from < from && from - span.to <= MAX_GAP_MS) from = span.from;
  for (const span of spans) if (span.to > to && span.from - to <= MAX_GAP_MS) to = span.to;
  return { from, to };
}

/**
 * Finds the fsync that stalled a server until the others timed out on it. A disk that hangs permanently is
 * never logged.
 */
export function findCausingSlowFsync(outage: ServerOutage, cluster: Cluster): TroubleMessage | undefined {
  const { server, from, lostRole, stall } = outage;
  if (stall) return stall.fsync;
  const { leader, leaderTimeout, isOneOfSeveral } = leaderLinkOf(outage, cluster);
  // Whoever quotes a stall beside a dropout leaves out the lines that would confirm the timeout.
  if (cluster.coverage.isSparse && !peerReportOf(outage)) return slowFsyncBefore(from, server);
  // Whatever stops several servers at once also prolongs a running fsync.
  if (isOneOfSeveral || peerReportOf(outage)) return undefined;
  const peerTimeoutAt = witnessBefore(shift(from, NEAR_MS), server, cluster)?.trouble.at ?? -Infinity;
  const mayHaveTimedOut =
    !isInOwnLog(outage) ||
    leaderTimeout !== undefined ||
    peerTimeoutAt >= from - server.timeoutMs ||
    (lostRole.role === 'following' && !leader);
  return mayHaveTimedOut ? slowFsyncBefore(from, server) : undefined;
}
