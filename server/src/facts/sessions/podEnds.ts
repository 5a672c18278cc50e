// Ties a client's lost connection to the ends of servers' containers that only Kubernetes reports.
import { cached } from '../../log/cached.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { type Cluster, isServing, type Server } from '../cluster.ts';
import { REPORT_SLACK_MS } from '../ends/endReport.ts';
import { endsInKubernetes } from '../ends/kubernetes.ts';
import { nextStartOf, type Report } from '../kubernetes/reports.ts';
import { POD_START_MS, type Rollout, rolloutsOf } from '../kubernetes/rollouts.ts';
import { isQuorumWithout } from '../quorum.ts';
import { failedAttempts } from './attempts.ts';
import type { Disruption } from './disruption.ts';

/** The end of a server's container. It happened between `at` and `until`. */
export interface PodEnd {
  readonly server: Server;
  readonly source: Report;
  readonly at: number;
  readonly until: number;
}

/** After a longer time without a log, other pods may have come and gone. */
const MAX_DOWN_MS = 10 * MINUTE_MS;

/** Lists the ends that no log of their server covers, with the time until which it may have been down. */
const unloggedEndsOf = cached((cluster: Cluster): (PodEnd & { readonly backAt: number })[] =>
  endsInKubernetes(cluster)
    .flatMap(({ server, source, at = NaN, until = at }) => {
      if (!server || !source) return [];
      const backAt =
        server.periods.find(isServing)?.from ?? Math.min(nextStartOf(server, at, cluster), at + POD_START_MS);
      return at <= backAt && backAt - at <= MAX_DOWN_MS ? { server, source, at, until, backAt } : [];
    })
    .sort((a, b) => a.at - b.at),
);

/** Finds the ends that explain a disruption. `hasQuorum` says whether the other servers could have served. */
export const findPodEnds = cached(
  (disruption: Disruption, cluster: Cluster): { ends: PodEnd[]; hasQuorum: boolean } | undefined => {
    const [loss] = disruption.events;
    if (!loss) return undefined;
    const all = unloggedEndsOf(cluster);
    const atLoss = all.filter(({ at, backAt }) => at - CLOCK_TOLERANCE_MS <= loss.at && loss.at < backAt);
    if (atLoss.length === 0) return undefined;
    const lastFailure = failedAttempts(disruption).at(-1)?.at ?? loss.at;
    const later = all.filter(
      (end) =>
        !atLoss.includes(end) && loss.at < end.at && end.at <= Math.min(lastFailure, loss.at + MINUTE_MS),
    );
    const hasQuorum =
      cluster.voters > 1 &&
      isQuorumWithout(
        atLoss.map(({ server }) => server),
        loss.at,
        cluster,
      );
    if (!hasQuorum) return { ends: [...atLoss, ...later], hasQuorum };
    const closing = atLoss.filter(
      ({ until }) => loss.kind === 'connection-closed' && loss.at <= until + REPORT_SLACK_MS,
    );
    const isExplained = disruption.outcome === 'survived' || mayHaveLackedServers(disruption, cluster);
    return closing.length > 0 && isExplained ? { ends: [...closing, ...later], hasQuorum } : undefined;
  },
);

/** Whether a client was turned away as by servers without a leader, and no log shows one that served throughout. */
function mayHaveLackedServers(disruption: Disruption, { members }: Cluster): boolean {
  const attempts = failedAttempts(disruption);
  const turnedAway = attempts.filter(({ how }) => how === 'closed' || how === 'refused');
  const [first] = turnedAway;
  if (!first || 2 * turnedAway.length < attempts.length) return false;
  const middle = (first.at + disruption.to) / 2;
  return !members.some(({ periods }) =>
    periods.some((period) => isServing(period) && period.from <= first.at && middle <= period.to),
  );
}

/** Finds the rollout that cost a client its connection while no server log covers it. */
export function findRolloutBehind(disruption: Disruption, cluster: Cluster): Rollout | undefined {
  const [end] = findPodEnds(disruption, cluster)?.ends ?? [];
  return end && rolloutsOf(cluster).find(({ deletions }) => deletions.includes(end.source));
}
