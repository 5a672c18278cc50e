// A learner that hardly runs may read the end of its sync from its socket long after the leader has closed it.
import { type Instant, shift } from '../../../log/instant.ts';
import { SAME_EVENT_MS } from '../../../log/tolerances.ts';
import { mapConcurrently } from '../../../reading/promises.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { periodAt, type Server, timeoutAt, troublesBetween } from '../../cluster.ts';
import { messagesOf } from '../../messages/messages.ts';
import { STATE_TOLERANCE_MS } from '../history/coverage.ts';

/** Takes back the service of each follower that logged it on a connection which its leader no longer had. */
export const withoutStaleSyncs = (servers: readonly Server[]): Promise<Server[]> =>
  mapConcurrently(servers, 1, async (server) => {
    const stale = new Set<RolePeriod>();
    for (const [index, period] of server.periods.entries()) {
      const isLost = server.periods[index + 1]?.role === 'looking';
      if (isLost && (await isStaleSync(period, server, servers))) stale.add(period);
    }
    if (stale.size === 0) return server;
    const periods = server.periods.map((period) => (stale.has(period) ? withoutService(period) : period));
    return { ...server, periods };
  });

const withoutService = ({ servingFrom: _servingFrom, ...period }: RolePeriod): RolePeriod => period;

/** A follower that was last heard within this share of a ping interval has answered no ping. */
const MAX_HEARD_SHARE = 0.2;

/** Whether a leader timed out on a follower that it had last heard at the end of its sync. */
const wasNeverHeard = (servingFrom: Instant, { myid }: Server, servers: readonly Server[]): boolean =>
  servers.some((leader) => {
    const dueAt = shift(servingFrom, timeoutAt(leader, servingFrom));
    const marginMs = MAX_HEARD_SHARE * leader.pingMs;
    const around = { from: shift(dueAt, -marginMs), to: shift(dueAt, marginMs) };
    return troublesBetween(leader, around).some(
      ({ category, learnerId }) => category === 'learner-silence' && myid !== undefined && learnerId === myid,
    );
  });

async function isStaleSync(period: RolePeriod, server: Server, servers: readonly Server[]): Promise<boolean> {
  const { role, from, servingFrom, to } = period;
  if (role !== 'following' || servingFrom === undefined) return false;
  if (wasNeverHeard(servingFrom, server, servers)) return true;
  const wasSlow = servingFrom - from > STATE_TOLERANCE_MS;
  if (!wasSlow || to - servingFrom > 2 * server.timeoutMs) return false;
  // Only the next ping would show that the connection still worked.
  if (to - servingFrom < server.pingMs) return true;
  const sync = { from: shift(from, -SAME_EVENT_MS), to: servingFrom };
  for (const leader of servers.filter((other) => periodAt(other, from)?.role === 'leading')) {
    const lines = await messagesOf(leader, ['learner-connected', 'learner-goodbye'], sync);
    const connection = lines.findLast(({ fields }) => fields['peerMyid'] === server.myid);
    const address = connection?.fields['address'];
    const goodbye = lines.findLast(
      ({ kind, fields }) => kind === 'learner-goodbye' && fields['address'] === address,
    );
    if (goodbye && goodbye.at < servingFrom - SAME_EVENT_MS) return true;
  }
  return false;
}
