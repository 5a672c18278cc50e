// The steps for servers that run in Kubernetes.
import { t } from '@vscode/l10n';
import type { Cluster, Server } from '../facts/cluster.ts';
import { eventsMiss, hasEventList, outlivesEvents } from '../facts/gaps/kubernetesGaps.ts';
import { type KnownPod, serverContainerOf } from '../facts/kubernetes/pods.ts';
import { formatServerList, serverName } from '../facts/names.ts';
import { peerReportOf, type ServerOutage } from '../facts/outages/outages.ts';
import { type Deployment, membersIn } from './deployment.ts';
import { kubectl, nameArg, shell } from './shell.ts';
import type { AdviceStep, Steps } from './step.ts';

/** Commands about a running server, its network or its volumes. Others are for a node, or a stopped server. */
const RUNS_IN_POD =
  /^(?:printf|timeout|curl|ss|getent|ping|ip|keytool|df|du|namei|jstack|jcmd|jmap|zkCli\.sh|zkCleanup\.sh) /;

/** Makes a command run inside a pod. Without a name, it has a placeholder. */
export function inPod(
  command: string,
  { name, namespace, container }: Partial<Record<'name' | 'namespace' | 'container', string | undefined>>,
): string {
  const target = [nameArg(name) ?? 'POD_NAME', shell`-c ${nameArg(container)}`].filter(Boolean).join(' ');
  const inner = /[|;&<>$*]/.test(command) ? `sh -c '${command.replaceAll("'", String.raw`'\''`)}'` : command;
  return `${kubectl(namespace)} exec ${target} -- ${inner}`;
}

/** Returns the command of a step, as it is typed outside the cluster. */
export function commandFromOutside(
  { command, servers = [] }: AdviceStep,
  deployment: Deployment,
): string | undefined {
  const pods = membersIn(deployment, servers).flatMap(({ launcher }) =>
    launcher?.kind === 'pod' ? launcher : [],
  );
  if (!command || !pods[0]) return command;
  const pod = { ...pods[0], ...(servers.length > 1 && { name: undefined }) };
  // Images of ZooKeeper have no tcpdump. A debug container shares the pod's network.
  if (/^tcpdump [^|;&]*$/.test(command))
    return `${kubectl(pod.namespace)} debug -it ${nameArg(pod.name) ?? 'POD_NAME'} --image=IMAGE_WITH_TCPDUMP -- ${command}`;
  return RUNS_IN_POD.test(command) ? inPod(command, pod) : command;
}

/** Whether every described pod has all its data on a PersistentVolumeClaim. */
export function hasClaimedVolumes({ members }: Deployment): boolean {
  const folders = members.flatMap(({ dataDir, dataLogDir }) =>
    dataDir ? [dataDir, dataLogDir ?? dataDir] : [],
  );
  const mounts = members.flatMap(({ launcher }) =>
    launcher?.kind === 'pod' && launcher.claimedPaths ? [launcher.claimedPaths] : [],
  );
  return (
    folders.length > 0 &&
    mounts.length > 0 &&
    mounts.every((paths) =>
      folders.every((folder) => paths.some((path) => `${folder}/`.startsWith(`${path}/`))),
    )
  );
}

/** Asks for what shows why a server's container ended, as far as that is missing and can still exist. */
export function askWhyPodEnded(outage: ServerOutage, pod: KnownPod, cluster: Cluster): Steps {
  const name = serverName(outage.server);
  const container = serverContainerOf(pod.described);
  const lacksLog = peerReportOf(outage) !== undefined && container?.restarts !== 0;
  const hasEvents = hasEventList(cluster);
  const asksForEvents = !hasEvents && !outlivesEvents(cluster, outage);
  const missing = [asksForEvents && 'events', !pod.described && 'pods'].filter(Boolean).join(',');
  const option = container && pod.described?.containers[1] ? ` -c ${container.name}` : '';
  return [
    lacksLog && {
      text: t('Add the log of the previous container of {0}. It is gone if the pod was deleted.', name),
      command: shell`${kubectl(pod.namespace)} logs ${nameArg(pod.name)}${option} --previous > ${pod.name}-previous.log`,
    },
    missing !== '' && {
      text: asksForEvents
        ? t("If this was not planned, add Kubernetes' events now. By default, they are kept for one hour.")
        : t('Add the states of the pods. They show how each container last ended.'),
      command: `${kubectl(pod.namespace)} get ${missing} -o json > ${missing.replace(',', '-')}.json`,
    },
    !asksForEvents && lookBeyondEvents(outage, pod, cluster),
  ];
}

/** Says where else to look, if the events are gone, or if they and the pod's state show nothing. */
function lookBeyondEvents(outage: ServerOutage, pod: KnownPod, cluster: Cluster): string | undefined {
  const name = serverName(outage.server);
  if (!hasEventList(cluster) || eventsMiss(outage, cluster))
    return t(
      "The files have no Kubernetes event from that time. By default, events expire after one hour. If this was not planned, check the kubelet's log and dmesg on the node of {0}.",
      name,
    );
  if (!pod.described) return undefined;
  return t(
    "The collected events do not show what ended {0}. If this was not planned, check the kubelet's log and dmesg on its node.",
    name,
  );
}

/** Advises what to do about pods that were deleted, if no event says why. */
export const findWhoDeleted = (servers: readonly Server[]): Steps => [
  t(
    "If this was not planned, find out who deleted the pod of {0}, or drained its node. The API server's audit log shows that.",
    formatServerList(servers.slice(0, 1)),
  ),
  servers.length > 1 && spreadPods(),
];

export const spreadPods = (): string =>
  t(
    'Check that each server has a node of its own, and that a PodDisruptionBudget has maxUnavailable: 1. A drain then keeps the quorum.',
  );

export const undoRollout = (): string =>
  t(
    'The failure began with a rollout, so undo or correct what that changed. kubectl rollout undo does not restore a ConfigMap or Secret. Delete no pod that still runs: it may fail in the same way.',
  );
