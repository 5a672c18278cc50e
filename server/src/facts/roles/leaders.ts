import { bisect } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import type { Interval } from '../../log/instant.ts';
import { type Cluster, isServing, type Server } from '../cluster.ts';

/** All servers, including those without logs. */
export const allServers = ({ servers, serversWithoutLogs }: Cluster): readonly Server[] => [
  ...servers,
  ...serversWithoutLogs,
];

/** A period in which a server was the active leader. */
interface Leadership extends Interval {
  readonly server: Server;
}

/** All leaderships in order of their start. Cached, since each outage needs them. */
export const leadershipsOf = cached((cluster: Cluster): readonly Leadership[] =>
  allServers(cluster)
    .flatMap((server) =>
      server.periods
        .filter((period) => period.role === 'leading' && isServing(period))
        .map(({ servingFrom, from, to }) => ({ server, from: servingFrom ?? from, to })),
    )
    .sort((a, b) => a.from - b.from),
);

/** Whether there was an active leader at a moment, as far as is known. */
export const hasLeaderAt = (
  cluster: Cluster,
  at: number,
  outages: readonly ({ readonly server: Server } & Interval)[],
): boolean =>
  leadershipsOf(cluster).some(
    ({ server, from, to }) =>
      from <= at &&
      at <= to &&
      !outages.some((outage) => outage.server === server && outage.from <= at && at < outage.to),
  );

/** When the next leader became active; Infinity if none did. */
export function nextLeaderAt(cluster: Cluster, after: number): number {
  const all = leadershipsOf(cluster);
  return all[bisect(all.length, (index) => (all[index]?.from ?? Infinity) > after)]?.from ?? Infinity;
}

/**
 * How long each leadership overlaps a span, in ms. A leader is assumed to keep leading after its log ends.
 */
export const leadershipOverlaps = (
  { from, to }: Interval,
  cluster: Cluster,
): { leader: Server; ms: number }[] =>
  leadershipsOf(cluster).map((leadership) => ({
    leader: leadership.server,
    ms: Math.max(0, Math.min(to, endOfLeadership(leadership)) - Math.max(from, leadership.from)),
  }));

/** The first server that led for longer than `minMs` in a span. */
export const leaderDuring = (span: Interval, minMs: number, cluster: Cluster): Server | undefined =>
  leadershipOverlaps(span, cluster).find(({ ms }) => ms > minMs)?.leader;

/** When a leadership ended. Infinity if it lasts until the end of the server's log. */
export const endOfLeadership = ({ server, to }: Leadership): number =>
  to === server.periods.at(-1)?.to ? Infinity : to;
