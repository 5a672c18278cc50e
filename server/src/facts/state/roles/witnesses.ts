import { firstIndexWhere } from '../../../log/bisect.ts';
import { cached } from '../../../log/cached.ts';
import { type Instant, shift } from '../../../log/instant.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import {
  type Cluster,
  isSameEpoch,
  isServing,
  periodAt,
  type Server,
  troublesBetween,
  timeoutAt,
} from '../../cluster.ts';
import type { TroubleMessage } from '../../messages/troubleMessage.ts';
import { lastPeriod } from './periods.ts';

/** A peer that timed out waiting for a server, and the line on which it logged that. */
export interface Witness {
  readonly peer: Server;
  readonly trouble: TroubleMessage;
}

/**
 * Finds all peers that timed out waiting for a server, in time order. Cached, since each gap in its log needs
 * them.
 */
const witnessesOf = cached((server: Server, cluster: Cluster): readonly Witness[] => {
  const witnessesIn = (peer: Server): Witness[] =>
    peer.troubles
      .filter((trouble) => peer !== server && isTimeoutOn(peer, trouble, server))
      .map((trouble) => ({ peer, trouble }));
  return cluster.servers.flatMap(witnessesIn).sort((a, b) => a.trouble.at - b.trouble.at);
});

/** Whether a message reports a timeout waiting for a server. */
export function isTimeoutOn(
  reporter: Server,
  { category, learnerId, at }: TroubleMessage,
  server: Server,
): boolean {
  if (category === 'learner-silence') return learnerId !== undefined && learnerId === server.myid;
  if (category !== 'leader-silence') return false;
  // A log of warnings shows no epoch, but nobody waits for a server that has long been a follower itself.
  const awaited = periodAt(server, shift(at, -timeoutAt(reporter, at)));
  if (awaited?.role === 'following' && isServing(awaited) && awaited.to > at) return false;
  const leadership = lastBefore(server, 'leading', at);
  const followed = lastBefore(reporter, 'following', at);
  if (!leadership || !followed || (leadership.to < followed.from && !isSameEpoch(leadership, followed)))
    return false;
  return (
    followed.epoch === undefined || leadership.epoch === undefined || followed.epoch === leadership.epoch
  );
}

/** Returns a server's last period in a role that began before `at`, or that began before its log did. */
function lastBefore(server: Server, role: RolePeriod['role'], at: Instant): RolePeriod | undefined {
  const [first] = server.periods;
  return lastPeriod(server, role, at - 1) ?? (first?.beganBefore && first.role === role ? first : undefined);
}

/**
 * The minimum delay from a server's last record to a peer's timeout, in ms. A peer that times out sooner was
 * already waiting before that record.
 */
const MIN_WAIT_MS = 500;

/** Finds the first peer that timed out waiting for a server after that server wrote a record. */
export function witnessAfter(recordAt: Instant, server: Server, cluster: Cluster): Witness | undefined {
  const all = witnessesOf(server, cluster);
  return all[countBefore(all, recordAt + MIN_WAIT_MS)];
}

const countBefore = (all: readonly Witness[], at: number): number =>
  firstIndexWhere(all, (each) => each.trouble.at >= at);

/**
 * Estimates when a witness last heard from a server: its message's time, minus the timeout, plus half a ping
 * interval.
 */
export const lastHeardByWitness = ({ peer, trouble }: Witness): Instant =>
  shift(trouble.at, peer.pingMs / 2 - timeoutAt(peer, trouble.at));

/** Finds the last peer that timed out waiting for a server before a moment. */
export function witnessBefore(at: Instant, server: Server, cluster: Cluster): Witness | undefined {
  const all = witnessesOf(server, cluster);
  return all[countBefore(all, at) - 1];
}

/** The periods in which a server followed just before it became the leader. */
const followedBeforeLeading = cached(({ periods }: Server) =>
  periods.filter(({ role }, index) => role === 'following' && periods[index + 2]?.role === 'leading'),
);

/**
 * Finds the line on which the next leader, while still a follower, lost its leader in the epoch of
 * `followed`.
 */
export function lossSeenByNextLeader(followed: RolePeriod, { servers }: Cluster): TroubleMessage | undefined {
  for (const server of servers) {
    const { to } = followedBeforeLeading(server).find((period) => isSameEpoch(period, followed)) ?? {};
    if (to !== undefined)
      return troublesBetween(server, { from: shift(to, -MIN_WAIT_MS), to }).find(({ category }) =>
        category.startsWith('leader-'),
      );
  }
  return undefined;
}
