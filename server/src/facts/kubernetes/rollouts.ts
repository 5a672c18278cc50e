import { cached } from '../../log/cached.ts';
import { isAtMost, isBelow } from '../../log/compareKnown.ts';
import { type Interval, shift } from '../../log/instant.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { ordinalOf } from '../../zookeeper/kubernetes/podNames.ts';
import { type Cluster, isServing, type Server } from '../cluster.ts';
import { REPORT_SLACK_MS } from '../ends/endReport.ts';
import { endsInKubernetes } from '../ends/kubernetes.ts';
import { type ServerOutage, peerReportOf } from '../state/outages/outages.ts';
import { periodsInRole } from '../state/roles/periods.ts';
import { podOf } from './pods.ts';
import { isWithin, nextStartOf, type Report, reportsOfPod } from './reports.ts';

/** A rollout goes on to the next pod within this time. */
export const MAX_STEP_MS = 10 * MINUTE_MS;
/** A healthy pod serves again within this time after its container ended. */
export const POD_START_MS = 2 * MINUTE_MS;

/** Whether a StatefulSet deleted a pod, as it does in a rollout and when it is scaled down. */
export const isDeletion = (report: Report | undefined): boolean =>
  report?.event.reason === 'SuccessfulDelete';

/** Finds the last deletion of a server's running pod in a span. That of a failed pod stops no container. */
export const deletionIn = (server: Server, from: number, to: number, cluster: Cluster): Report | undefined =>
  endsInKubernetes(cluster).findLast(
    ({ server: own, source, at = NaN, until = at }) =>
      own?.node === server.node &&
      isDeletion(source) &&
      at <= to + REPORT_SLACK_MS &&
      until >= from - REPORT_SLACK_MS,
  )?.source;

/** Whether a deleted pod was created again within some time. */
export const isReplaced = (server: Server, { at }: Report, cluster: Cluster, withinMs = MINUTE_MS): boolean =>
  nextStartOf(server, at, cluster) < at + withinMs ||
  reportsOfPod(podOf(server, cluster), cluster).some(
    (report) => /Create$|Schedul/.test(report.event.reason) && isWithin(report, at, at + withinMs),
  );

/** Whether a rollout replaced a server's pod in a span. */
export function wasRolledOut(server: Server, from: number, to: number, cluster: Cluster): boolean {
  const deletion = deletionIn(server, from, to, cluster);
  return deletion !== undefined && isReplaced(server, deletion, cluster);
}

/** The pods that a StatefulSet replaced in turn, from the first deletion until the last one may have joined. */
export interface Rollout extends Interval {
  readonly servers: readonly Server[];
  readonly deletions: readonly Report[];
}

/** Lists the rollouts that events show, in time order. */
export const rolloutsOf = cached((cluster: Cluster): Rollout[] => {
  const steps = endsInKubernetes(cluster).flatMap(({ server, source, at }) =>
    server && source && at && isDeletion(source) && isReplaced(server, source, cluster)
      ? { server, source, at }
      : [],
  );
  const rollouts: Rollout[] = [];
  for (const { server, source, at } of steps.sort((a, b) => a.at - b.at)) {
    const last = rollouts.at(-1);
    const goesOn = last && at - last.to <= MAX_STEP_MS && !last.servers.includes(server);
    const earlier = goesOn ? rollouts.pop() : undefined;
    rollouts.push({
      from: earlier?.from ?? at,
      to: shift(at, POD_START_MS),
      servers: [...(earlier?.servers ?? []), server],
      deletions: [...(earlier?.deletions ?? []), source],
    });
  }
  return rollouts;
});

/** Finds the last rollout that was going on at an instant. */
export const rolloutAt = (at: number, cluster: Cluster): Rollout | undefined =>
  rolloutsOf(cluster).findLast(({ from, to }) => from - REPORT_SLACK_MS <= at && at <= to);

/** Whether a new pod of a rollout has never served, by its roles or by an outage from its start. */
export const hasStuckPod = ({ servers, deletions, to }: Rollout, outage: ServerOutage): boolean =>
  servers.some((server, index) => {
    const last = server.periods.findLast(isServing);
    // A quiet pod may have served for a long time.
    if (!last) return server === outage.server && outage.from <= to;
    return last !== server.periods.at(-1) && isBelow(last.from, deletions[index]?.at);
  });

/** Whether the logs begin as after a rollout: from the last pod to the first, each after the one before joined. */
const beginInTurn = cached((cluster: Cluster): boolean => {
  const starts = cluster.members
    .map((server) => {
      const pod = podOf(server, cluster);
      const isNew = !pod?.described?.containers.some(({ restarts }) => restarts);
      const at = isNew ? periodsInRole(server, 'starting')[0]?.from : undefined;
      const joinedAt = server.periods.find((period) => isAtMost(at, period.from) && isServing(period))?.from;
      return { ordinal: ordinalOf(pod?.name ?? ''), at, joinedAt };
    })
    .sort((a, b) => b.ordinal - a.ordinal);
  return (
    starts.length > 2 &&
    starts.slice(1).every(({ ordinal, at }, index) => {
      const previousJoin = starts[index]?.joinedAt;
      if (at === undefined || previousJoin === undefined) return false;
      const gapMs = at - previousJoin;
      return ordinal >= 0 && gapMs > 0 && gapMs <= MAX_STEP_MS;
    })
  );
});

/** Lists the servers of the rollout that began an outage. Empty if there was none. */
export function serversOfRollout(outage: ServerOutage, cluster: Cluster): readonly Server[] {
  const { server, from } = outage;
  if (wasRolledOut(server, from, from, cluster))
    return cluster.members.filter((other) =>
      wasRolledOut(other, from - MAX_STEP_MS, from + MAX_STEP_MS, cluster),
    );
  const [firstStart] = periodsInRole(server, 'starting');
  const isBeforeLog = peerReportOf(outage) && firstStart !== undefined && from < firstStart.from;
  return isBeforeLog && beginInTurn(cluster) ? cluster.members : [];
}
