import { firstIndexWhere } from '../../../log/bisect.ts';
import { cached } from '../../../log/cached.ts';
import type { Interval } from '../../../log/instant.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { type Cluster, isServing, type Server } from '../../cluster.ts';
import { STATE_TOLERANCE_MS } from '../history/coverage.ts';
import { differ } from './inferredRoles.ts';
import { provenUntil } from './periods.ts';

/** A period in which a server was the active leader. */
interface Leadership extends Interval {
  readonly server: Server;
  readonly period: RolePeriod;
}

/** All leaderships in order of their start. Cached, since each outage needs them. */
export const leadershipsOf = cached((cluster: Cluster): readonly Leadership[] =>
  cluster.members
    .flatMap((server) =>
      server.periods
        .filter((period) => period.role === 'leading' && isServing(period))
        .map((period) => ({ server, period, from: period.servingFrom ?? period.from, to: period.to })),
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

/** Finds the leadership under which a learner began to serve. */
export const leadershipFollowedIn = (learner: RolePeriod, cluster: Cluster): Leadership | undefined => {
  const all = leadershipsOf(cluster);
  const since = learner.servingFrom ?? learner.from;
  const count = firstIndexWhere(
    all,
    (each) => each.period.from > Math.min(since + STATE_TOLERANCE_MS, learner.to),
  );
  const leadership = all[count - 1];
  return leadership && leadership.to > since && !differ(leadership.period.epoch, learner.epoch)
    ? leadership
    : undefined;
};

/** For how long each leadership is proven within a span, in ms. */
export const leadershipOverlaps = (
  { from, to }: Interval,
  cluster: Cluster,
): { leader: Server; ms: number }[] =>
  leadershipsOf(cluster).map((leadership) => ({
    leader: leadership.server,
    ms: Math.max(
      0,
      Math.min(to, provenUntil(leadership.server, leadership.period)) - Math.max(from, leadership.from),
    ),
  }));

/** The first server that led for longer than `minMs` in a span. */
export const leaderDuring = (span: Interval, minMs: number, cluster: Cluster): Server | undefined =>
  leadershipOverlaps(span, cluster).find(({ ms }) => ms > minMs)?.leader;
