import { t } from '#translate';
import { type Cluster, periodAt, type Server, troublesBetween } from '../../../facts/cluster.ts';
import { processEndOf } from '../../../facts/ends/processEnd.ts';
import { type LeaderLink, leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import { hostIn } from '../../../facts/links/linkLines.ts';
import { isBroken, lacksPackets } from '../../../facts/links/traffic/direction.ts';
import type { LostLink } from '../../../facts/links/traffic/lostLink.ts';
import {
  clearsNetwork,
  type Direction,
  directionEvidence,
  trafficOf,
} from '../../../facts/links/traffic/traffic.ts';
import { timedOutAtBothEnds } from '../../../facts/links/warnLogs.ts';
import { formatServerList } from '../../../facts/names.ts';
import { findCausingPause } from '../../../facts/pauses/causingPause.ts';
import { noticedAtOnce, pauseUntil } from '../../../facts/pauses/serverPauses.ts';
import { isInOwnLog, type ServerOutage } from '../../../facts/state/outages/outages.ts';
import { findCausingSlowFsync } from '../../../facts/storage/slowFsync.ts';
import { type Instant, overlapMs, shift } from '../../../log/instant.ts';
import type { OutageFinding } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

/** Whether the server kept running: only then can the network be the cause. */
export const keptRunning = async (outage: ServerOutage, cluster: Cluster): Promise<boolean> =>
  !(await processEndOf(outage, cluster)) &&
  !(await findCausingPause(outage, cluster)) &&
  !findCausingSlowFsync(outage, cluster);

/** Whether the server kept running, and no measurement speaks against a fault of the network. */
export async function mayBeNetwork(outage: ServerOutage, cluster: Cluster): Promise<boolean> {
  if (!(await keptRunning(outage, cluster))) return false;
  const { directions = [] } = (await trafficOf(outage, cluster)) ?? {};
  return !clearsNetwork(directions) && directions[0]?.outcome !== 'unread';
}

/**
 * Finds the leader that timed out waiting for a running server, and the line on which that server lost it.
 * Undefined if the server noticed the disconnect at once, since packets then got through, or if
 * the traffic shows that they did.
 */
export async function findTimedOutLink(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<{ readonly [Key in 'leader' | 'lost']: NonNullable<LeaderLink[Key]> } | undefined> {
  const { leader, lost, leaderTimeout } = leaderLinkOf(outage, cluster);
  if (!leader || !lost || !leaderTimeout || noticedAtOnce(outage.server, leaderTimeout)) return undefined;
  if (await wasPausedBefore(leaderTimeout.at, leader, cluster)) return undefined;
  // Warnings alone do not show that the server ran, unless it timed out too.
  if (!isInOwnLog(outage) && !(await timedOutAtBothEnds(outage, cluster))) return undefined;
  return (await mayBeNetwork(outage, cluster)) ? { leader, lost } : undefined;
}

/** A server that was paused or frozen for most of a timeout logs that timeout as it resumes, whatever the network did. */
async function wasPausedBefore(timedOutAt: Instant, server: Server, cluster: Cluster): Promise<boolean> {
  const wait = { from: shift(timedOutAt, -server.timeoutMs), to: timedOutAt };
  const pause = await pauseUntil(timedOutAt, server, cluster);
  return pause !== undefined && overlapMs(pause, wait) > server.timeoutMs / 2;
}

/** The measured traffic between a server and the peer that it lost. */
export interface MeasuredLink extends Pick<OutageFinding, 'evidence'> {
  readonly peer: Server;
  /** The more telling direction, and the other one. */
  readonly way: Direction;
  readonly back: Direction;
  /** False if either host may have been down instead. */
  readonly bothRan: boolean;
}

/** Finds the traffic of a lost connection, unless the server ended, paused or waited for its disk. */
export async function findMeasuredLink(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<MeasuredLink | undefined> {
  const traffic = (await keptRunning(outage, cluster)) ? await trafficOf(outage, cluster) : undefined;
  const [way, back] = traffic?.directions ?? [];
  if (!traffic || !way || !back) return undefined;
  const { leader, lost, leaderTimeout, leaderError, leaderKeptLeading } = leaderLinkOf(outage, cluster);
  const role = leader && periodAt(leader, shift(outage.from, leader.timeoutMs));
  const leaderRan =
    (leaderTimeout ?? leaderError) !== undefined || (role?.role === 'leading' && role.from < outage.from);
  const bothSent =
    way.outcome !== 'reset' &&
    (way.sign === 'dropped-by-host' ||
      ((lacksPackets(way) || way.outcome === 'late') && (back.outcome !== 'unknown' || isBroken(back))));
  return {
    peer: way.from === outage.server ? way.to : way.from,
    way,
    back,
    bothRan:
      leaderKeptLeading === true ||
      (lost !== undefined && leaderRan) ||
      bothSent ||
      cameBackAtOnce(traffic.link),
    evidence: [directionEvidence(way), troubleEvidence(lost ?? traffic.link.trouble, cluster)],
  };
}

/** Whether the leader soon timed out on the learner's next connection, for which its host must have been up. */
function cameBackAtOnce({ servers: { leader }, trouble }: LostLink): boolean {
  const learnerOf = ({ learnerId, address }: typeof trouble): unknown =>
    learnerId ?? (address && hostIn(address));
  const next = { from: shift(trouble.at, leader.timeoutMs), to: shift(trouble.at, 2 * leader.timeoutMs) };
  return (
    learnerOf(trouble) !== undefined &&
    troublesBetween(leader, next).some(
      (later) => later.category === 'learner-silence' && learnerOf(later) === learnerOf(trouble),
    )
  );
}

/** The `verbPhraseForAll` that network rules share, so that their servers are named in one sentence. */
export function cutOffFromLeader(findings: readonly OutageFinding[]): string {
  const sides = findings[0]?.sides;
  const isOneSide = findings.every(({ servers }) =>
    servers.every((server) => sides?.cutOff.includes(server)),
  );
  return sides && isOneSide
    ? t('were cut off from {0}', formatServerList(sides.quorum))
    : t('were cut off from the leader');
}

/** The same for guesses, which must not claim a cut link. */
export const lostContactWithLeader = (): string => t('lost contact with the leader');
