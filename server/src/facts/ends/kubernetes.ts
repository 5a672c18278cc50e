import { cached } from '../../log/cached.ts';
import { instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { type Container, eventText, RESTARTED_AT } from '../../zookeeper/kubernetes/output.ts';
import type { PodName } from '../../zookeeper/kubernetes/podNames.ts';
import type { RawLine } from '../attachments/attachments.ts';
import type { Cluster, Server } from '../cluster.ts';
import {
  describedPod,
  isServerPodName,
  podOfLog,
  serverContainerOf,
  serverIn,
  serverPodsOf,
} from '../kubernetes/pods.ts';
import {
  isDated,
  isNotable,
  isWithin,
  nextStartOf,
  type Report,
  reportsByPod,
  reportsOfPod,
} from '../kubernetes/reports.ts';
import type { ClientLog } from '../sessions/clientLogs.ts';
import { type EndReport, endOfExitCode, REPORT_SLACK_MS } from './endReport.ts';

const KILL = /^(?:Stopping container|Container) (\S+)/;
const PROBE_KILL = /failed (?:liveness|startup) probe/;
const PROBE_FAILURE = /(?:Liveness|Startup) probe (?:failed|errored)/;
/** By default, a container has this long to stop. */
const GRACE_MS = 30_000;

/** Finds the ends of the servers' containers. If no server's pod is known, any pod of ZooKeeper counts. */
export const endsInKubernetes = cached((cluster: Cluster): EndReport[] =>
  [...reportsByPod(cluster)].flatMap(([name, reports]) => {
    const own = reports.find(({ concerns }) => concerns === 'server');
    if (!name || (!own && serverPodsOf(cluster).size > 0)) return [];
    const named = { name, namespace: (own ?? reports[0])?.event.namespace };
    const server = serverIn(named, cluster);
    const pod = (server && serverPodsOf(cluster).get(server.node)) ?? named;
    const described = describedPod(pod, cluster);
    const container = serverContainerOf(described, server !== undefined);
    if (described ? !container : !server && !isServerPodName(name)) return [];
    // A server logs its own errors.
    return endsOfContainer(pod, container, server, cluster).filter(({ how }) => how !== 'failed');
  }),
);

/** Finds when a server's container last ended before an instant. Minus infinity if no end is reported. */
export const lastPodEndBefore = (before: number, { node }: Server, cluster: Cluster): number =>
  Math.max(
    ...endsInKubernetes(cluster).flatMap(({ server, at = NaN }) =>
      server?.node === node && at < before ? at : [],
    ),
  );

/** Finds the ends of a client's container. */
export function endsOfClientPod(client: ClientLog, cluster: Cluster): EndReport[] {
  const pod = podOfLog(client, cluster);
  const all = (pod && describedPod(pod, cluster)?.containers.filter(({ isInit }) => !isInit)) ?? [];
  const { stated, uri } = client.log;
  const container =
    only(all) ?? all.find(({ name }) => name === stated?.program || uri.includes(`/${name}.`));
  return pod ? endsOfContainer(pod, container, undefined, cluster) : [];
}

const lineOf = ({ file, event }: Report): RawLine => ({
  uri: file.uri,
  line: event.line,
  text: eventText(event),
});

function endsOfContainer(
  pod: PodName,
  container: Container | undefined,
  server: Server | undefined,
  cluster: Cluster,
): EndReport[] {
  const reports = reportsOfPod(pod, cluster);
  const { restarts, memoryLimit, probeTiming } = container ?? {};
  const offsetMs = server?.logs[0]?.clock.offsetMs ?? 0;
  const endAt = (time: Report, how: EndReport['how'], source = time): EndReport => ({
    how,
    source,
    line: lineOf(source),
    server,
    at: isDated(time) ? instant(time.from - offsetMs) : undefined,
    isInferred: isDated(time) && time.to - time.from > 2 * REPORT_SLACK_MS,
    isAboutZooKeeper: true,
    pod: { name: pod.name, restarts, memoryLimit, probeTiming },
    modified: source.file.modified,
  });
  const leadsTo = (earlier: Report, { from, to }: Report): boolean =>
    earlier.from <= to && earlier.to >= from - GRACE_MS - REPORT_SLACK_MS;
  const failureBefore = (end: Report): Report | undefined =>
    reports.findLast((report) => PROBE_FAILURE.test(report.event.message) && leadsTo(report, end));
  const probeEnd = (time: Report, source: Report): EndReport => {
    const failure = failureBefore(source);
    return { ...endAt(time, 'probe', source), detail: failure && lineOf(failure) };
  };
  const isProbeKill = ({ event }: Report): boolean => PROBE_KILL.test(event.message);
  const kills = reports.filter(({ event: { reason, message } }) => {
    const name = reason === 'Killing' ? KILL.exec(message)?.[1] : undefined;
    return name && (container ? name === container.name : !/export|metric|proxy|sidecar/.test(name));
  });
  const states = reports.filter(({ end, event }) =>
    end
      ? end.container === container?.name
      : event.reason === 'OOMKilled' && event.message.startsWith('READY 0/1,'),
  );
  const ofStates = states.flatMap((state): EndReport | [] => {
    const how = endOfExitCode(state.end?.exitCode ?? 0);
    if (state.event.reason === 'OOMKilled') return endAt(state, 'oom-kill');
    // The kubelet makes up the exit code of a container that it has lost.
    if (state.event.reason.endsWith('Unknown')) return [];
    if (how === 'failed') return endAt(state, how);
    const kill = kills.findLast((other) => leadsTo(other, state) && (isDated(other) || isProbeKill(other)));
    if (kill) return isProbeKill(kill) ? probeEnd(state, kill) : [];
    const failure = only(describedPod(pod, cluster)?.containers) && failureBefore(state);
    // An event of that time is still there, so that of a probe's kill would be too.
    if (failure && !isDated(failure)) return { ...probeEnd(state, failure), isInferred: true };
    return how ? endAt(state, how) : [];
  });
  const ofKills = kills.flatMap((kill): EndReport | [] => {
    if (ofStates.some(({ source }) => source === kill)) return [];
    if (!isDated(kill)) return isProbeKill(kill) && states.length === 0 ? probeEnd(kill, kill) : [];
    const restart = server ? nextStartOf(server, kill.at, cluster) - REPORT_SLACK_MS : Infinity;
    const until = instant(Math.max(kill.to, Math.min(kill.to + GRACE_MS, restart)) - offsetMs);
    return {
      ...(isProbeKill(kill) ? probeEnd(kill, kill) : endAt(kill, 'sigterm', reasonOf(kill, reports))),
      until,
    };
  });
  // An event keeps only its first and last time.
  const inBetween = kills.flatMap((first): EndReport | [] => {
    const last = kills.findLast(({ event }) => event === first.event) ?? first;
    const repeats = isProbeKill(first) && first.event.count > 2 && last !== first && isDated(first);
    return repeats
      ? { ...probeEnd(first, first), until: instant(last.from - offsetMs), isInferred: true }
      : [];
  });
  return [...ofStates, ...ofKills, ...inBetween];
}

/** Finds what else was reported about a pod as it was stopped, such as its eviction. Failures only follow. */
const reasonOf = (kill: Report, reports: readonly Report[]): Report | undefined =>
  reports.find(
    (report) =>
      isNotable(report) &&
      !report.end &&
      report.event.reason !== RESTARTED_AT &&
      !/^(?:Killing|Failed|Recreating)/.test(report.event.reason) &&
      isWithin(report, kill.from - REPORT_SLACK_MS, kill.to + 1),
  );
