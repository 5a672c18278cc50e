// The steps for servers that run in Kubernetes.
import { t } from '#translate';
import type { Cluster, Server } from '../facts/cluster.ts';
import { eventsMiss, hasEventList, outlivesEvents } from '../facts/gaps/kubernetesGaps.ts';
import { type KnownPod, serverContainerOf } from '../facts/kubernetes/pods.ts';
import { formatServerList, serverName } from '../facts/names.ts';
import type { Launcher } from '../facts/setup/installation.ts';
import { peerReportOf, type ServerOutage } from '../facts/state/outages/outages.ts';
import { type DeployedServer, type Deployment, distributionIn } from './deployment.ts';
import { asOneProgram, kubectl, nameArg, shell } from './shell.ts';
import { type AdviceStep, type Steps } from './step.ts';

type PodLauncher = Extract<Launcher, { kind: 'pod' }>;

/** Makes a command run inside a pod. Without a name, it has a placeholder. */
export function inPod(
  command: string,
  { name, namespace, container }: Partial<Record<'name' | 'namespace' | 'container', string | undefined>>,
): string {
  const target = [nameArg(name) ?? 'POD_NAME', shell`-c ${nameArg(container)}`].filter(Boolean).join(' ');
  return `${kubectl(namespace)} exec ${target} -- ${asOneProgram(command)}`;
}

export const podsAmong = (members: readonly DeployedServer[]): PodLauncher[] =>
  members.flatMap(({ launcher }) => (launcher?.kind === 'pod' ? launcher : []));

/** Lists the PersistentVolumeClaims that hold a server's data. Empty unless they are known to hold all of it. */
export function dataClaimsOf({ launcher }: DeployedServer, deployment: Deployment): string[] {
  const claims = (launcher?.kind === 'pod' && launcher.claims) || [];
  const logged = deployment.members.flatMap(({ dataDir, dataLogDir }) =>
    dataDir ? [dataDir, dataLogDir ?? dataDir] : [],
  );
  const usual = distributionIn(deployment, 'all');
  const folders = logged.length > 0 ? logged : [usual.dataDir, usual.dataLogDir ?? usual.dataDir];
  const isClaimed = folders.every((folder) => claims.some(({ path }) => `${folder}/`.startsWith(`${path}/`)));
  return isClaimed ? [...new Set(claims.map(({ name }) => name))] : [];
}

/** Whether every described pod has all its data on a PersistentVolumeClaim. */
export function hasClaimedVolumes(deployment: Deployment): boolean {
  const described = deployment.members.filter(({ launcher }) => launcher?.kind === 'pod' && launcher.claims);
  return described.length > 0 && described.every((member) => dataClaimsOf(member, deployment).length > 0);
}

/** Whether the pods are described, and none has a PersistentVolumeClaim. */
export const lacksClaims = ({ members }: Deployment): boolean =>
  members.length > 0 &&
  members.every(({ launcher }) => launcher?.kind === 'pod' && launcher.claims?.length === 0);

export const isPodDown = ({ launcher }: DeployedServer): boolean =>
  launcher?.kind === 'pod' && launcher.isDown === true;

/** Builds the step that shows whether the servers' pods run, and whether their Service leads to them. */
export const listPods = ({ members }: Deployment): AdviceStep => ({
  text: t("Check that ZooKeeper's pods are Ready, and that its Service lists them."),
  command: `${kubectl(podsAmong(members)[0]?.namespace)} get pods,endpointslices`,
});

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
