// What Kubernetes reported, when, and whom it concerns. Reasons are quoted, and not interpreted.
import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import { instant } from '../../log/instant.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import { endEvents, eventText, type KubernetesEvent } from '../../zookeeper/kubernetes/output.ts';
import { type PodName, workloadOf } from '../../zookeeper/kubernetes/podNames.ts';
import type { Cluster, Server } from '../cluster.ts';
import type { Evidence } from '../evidence.ts';
import { periodsInRole } from '../state/roles/periods.ts';
import { boundsOfAge, whenPrinted } from './ages.ts';
import { describedPod, mayShareNamespace, podOf, podOfLog, serverPodsOf } from './pods.ts';
import type { Report } from './report.ts';

export type { Report };

/** Two files show the same occurrence if their times differ by less than this. */
const SAME_REPORT_MS = 3 * SECOND_MS;
/** A report with a longer span is tied to no moment. */
const MAX_SPAN_MS = 150 * SECOND_MS;

export const isDated = ({ from, to }: Report): boolean => to - from <= MAX_SPAN_MS;

export const isWithin = (report: Report, from: number, to: number): boolean =>
  isDated(report) && report.from <= to && report.to >= from;

/** Whether a report only carries out another one, or says that a job went well. */
export const isEcho = ({ event: { kind, reason, isWarning }, concerns, end }: Report): boolean =>
  (/^(?:Scheduled|Pulling|Pulled|Created|Started|Completed)$/.test(reason) &&
    !(end && concerns === 'server')) ||
  (!isWarning && /^(?:replicaset|cronjob)$/.test(kind));

/** Whether a report is worth a row beside a fault. Probes fail now and then, and new pods wait for a moment. */
export const isNotable = (report: Report): boolean =>
  !isEcho(report) &&
  !/^(?:Unhealthy|ProbeWarning|BackOff|FailedScheduling|Successful(?:Create|Attach\w+))$/.test(
    report.event.reason,
  );

/** Returns the pod that an event is about. A StatefulSet names it in its message. */
export function podNameIn({ kind, name, message }: KubernetesEvent): string | undefined {
  if (kind === 'pod') return name;
  return kind === 'statefulset' ? /\bPod (\S+) in /.exec(message)?.[1] : undefined;
}

export const workloadIn = ({ kind, name }: KubernetesEvent): string =>
  kind === 'pod' || kind === 'replicaset' ? workloadOf(name) : name;

function concernsIn(cluster: Cluster): (event: KubernetesEvent) => Report['concerns'] {
  const servers = [...serverPodsOf(cluster).values()];
  const clients = (cluster.ensemble.clients ?? []).flatMap((client) => podOfLog(client, cluster) ?? []);
  const nodes = new Set([...servers, ...clients].map((pod) => describedPod(pod, cluster)?.node));
  const byWorkload = Map.groupBy<string, PodName>([...servers, ...clients], ({ name }) => workloadOf(name));
  return (event) => {
    if (event.kind === 'node') return nodes.has(event.name) || nodes.has(undefined) ? 'platform' : 'other';
    const candidates =
      event.kind === 'persistentvolumeclaim'
        ? servers.filter(({ name }) => event.name.endsWith(`-${name}`))
        : byWorkload.get(workloadIn(event));
    const pod = candidates?.find((other) => mayShareNamespace(other, event));
    if (pod) return clients.includes(pod) ? 'client' : 'server';
    return /^(?:coredns|kube-dns|node-local-dns|dns-default)\b/.test(event.name) ? 'platform' : 'other';
  };
}

/** Lists all reports in time order. Of one that several files have, the best dated is kept. */
export const reportsOf = cached((cluster: Cluster): Report[] => {
  if (!cluster.kubernetes?.length) return [];
  const concernOf = concernsIn(cluster);
  const all = cluster.kubernetes.flatMap((file) => {
    const printed = whenPrinted(file, cluster);
    const latest = printed ? (printed.from + printed.to) / 2 : (cluster.span?.to ?? file.modified);
    const occurrencesOf = (event: KubernetesEvent, end?: Report['end']): Report[] =>
      (event.times.length > 0 ? event.times : [undefined]).map((time) => {
        const concerns = concernOf(event);
        if (typeof time === 'number')
          return {
            event,
            file,
            concerns,
            end,
            from: time,
            to: time + SECOND_MS,
            at: time,
            isExact: true,
            age: undefined,
          };
        const age = boundsOfAge(time ?? '');
        const [from, to] =
          printed && time
            ? [printed.from - age.to, printed.to - age.from + SECOND_MS]
            : [-Infinity, Infinity];
        return {
          event,
          file,
          concerns,
          end,
          from,
          to,
          at: Math.round(latest - age.from),
          isExact: false,
          age: time,
        };
      });
    const ends = file.pods.flatMap((pod) =>
      pod.containers.flatMap((container) =>
        container.ends
          .filter(({ exitCode }) => exitCode !== 0 || !container.isInit)
          .flatMap((end) =>
            endEvents(pod, container, end).flatMap((event) =>
              occurrencesOf(event, { ...end, container: container.name }),
            ),
          ),
      ),
    );
    // A description says more than a row of `get pods`.
    const isBareRow = (event: KubernetesEvent): boolean =>
      event.message.startsWith('READY ') && describedPod(event, cluster) !== undefined;
    return [...file.events.flatMap((event) => (isBareRow(event) ? [] : occurrencesOf(event))), ...ends];
  });
  return [...Map.groupBy(all, ({ event }) => event.name).values()]
    .flatMap(withoutCopies)
    .sort((a, b) => a.at - b.at);
});

function withoutCopies(ofObject: readonly Report[]): readonly Report[] {
  if (ofObject.every(({ file }) => file === ofObject[0]?.file)) return ofObject;
  const bestFirst = ofObject.toSorted((a, b) => a.to - a.from - (b.to - b.from) || 0);
  return [...Map.groupBy(bestFirst, ({ event }) => eventText(event)).values()].flatMap((same) =>
    same.filter(
      (report) =>
        same.find(
          (other) =>
            mayShareNamespace(other.event, report.event) &&
            other.from <= report.to + SAME_REPORT_MS &&
            other.to >= report.from - SAME_REPORT_MS,
        )?.file === report.file,
    ),
  );
}

export const reportsByPod = cached((cluster: Cluster) =>
  Map.groupBy(reportsOf(cluster), ({ event }) => podNameIn(event)),
);

/** Lists the reports about a pod, and about the earlier pods of that name. */
export const reportsOfPod = (pod: PodName | undefined, cluster: Cluster): Report[] =>
  (pod &&
    reportsByPod(cluster)
      .get(pod.name)
      ?.filter(({ event }) => mayShareNamespace(pod, event))) ??
  [];

/** Finds when a server's container next started, by its log or by an event. Infinite if nothing shows that. */
export const nextStartOf = (server: Server, after: number, cluster: Cluster): number =>
  Math.min(
    periodsInRole(server, 'starting').find(({ from }) => from > after)?.from ?? Infinity,
    reportsOfPod(podOf(server, cluster), cluster).find(
      (report) => report.event.reason === 'Started' && isDated(report) && report.at >= after,
    )?.at ?? Infinity,
  );

/** Whether the last that Kubernetes reported of a pod's container by an instant is its stop. */
export const isStoppedAt = (pod: PodName | undefined, at: number, cluster: Cluster): boolean =>
  reportsOfPod(pod, cluster).findLast(
    (report) => /^(?:Killing|Started)$/.test(report.event.reason) && isWithin(report, -Infinity, at),
  )?.event.reason === 'Killing';

/** Names the object of a report as kubectl does: `pod/zk-0`. */
export const objectOf = ({ event }: Report): string => `${event.kind}/${event.name}`;

export const reportSentence = (report: Report): string =>
  t('Kubernetes reported {0} for {1}.', quoteLog(eventText(report.event)), objectOf(report));

export const evidenceOfReport = (report: Report): Evidence => ({
  uri: report.file.uri,
  line: report.event.line,
  title: t('reported by Kubernetes'),
  quote: {
    text: eventText(report.event),
    node: objectOf(report),
    ...(report.isExact && { instant: instant(report.at) }),
  },
  ...(report.age && isDated(report) && { estimate: { age: report.age, instant: report.at } }),
});
