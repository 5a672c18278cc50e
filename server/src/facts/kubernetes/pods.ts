// Which pod each server and client runs in. Only a whole name counts, because `zk-1-backup` is not `zk-1`.
import type { LogFile } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import { only } from '../../log/lists.ts';
import type { ClientLog } from '../../workspace/clients/clientLog.ts';
import {
  type Container,
  type DescribedPod,
  zooKeeperContainerIn,
} from '../../zookeeper/kubernetes/output.ts';
import { numberingOf, podInFileName, podInHost, type PodName } from '../../zookeeper/kubernetes/podNames.ts';
import { serverNamedIn } from '../attachments/attachments.ts';
import type { Cluster, Server } from '../cluster.ts';
import { isServerUnit } from '../ends/endReport.ts';

export interface KnownPod extends PodName {
  readonly described: DescribedPod | undefined;
}

/** A table of one namespace does not name it. */
export const mayShareNamespace = (a: Pick<PodName, 'namespace'>, b: Pick<PodName, 'namespace'>): boolean =>
  !a.namespace || !b.namespace || a.namespace === b.namespace;

export const isSamePod = (a: PodName | undefined, b: PodName | undefined): boolean =>
  a !== undefined && a.name === b?.name && mayShareNamespace(a, b);

/** All mentions of each pod, by its name. */
const mentionsIn = cached(({ kubernetes = [] }: Cluster) =>
  Map.groupBy(
    kubernetes.flatMap(({ pods, events }) => [...pods, ...events.filter(({ kind }) => kind === 'pod')]),
    ({ name }) => name,
  ),
);

export const describedPod = (pod: PodName, cluster: Cluster): DescribedPod | undefined =>
  mentionsIn(cluster)
    .get(pod.name)
    ?.filter((other) => 'containers' in other)
    .findLast((other) => mayShareNamespace(pod, other));

/** Finds the pod that has one of some names, unless several namespaces have one. */
function podNamed(names: readonly (string | undefined)[], cluster: Cluster): PodName | undefined {
  const mentions = names.map((name) => mentionsIn(cluster).get(name ?? '')).find(Boolean) ?? [];
  const [namespace, other] = new Set(mentions.flatMap((mention) => mention.namespace ?? []));
  return mentions[0] && !other ? { name: mentions[0].name, namespace } : undefined;
}

const namesOfLog = ({ stated, path = '' }: LogFile): (string | undefined)[] => [
  stated?.host,
  ...path.split(/[/\\]/).slice(-2).reverse().map(podInFileName),
];

/** Finds the pod that wrote a log, if Kubernetes' output has it. */
export const podOfLog = (
  { log, host }: { readonly log: LogFile; readonly host?: string | undefined },
  cluster: Cluster,
): PodName | undefined => podNamed([...namesOfLog(log), host], cluster);

export const podOfClient = (client: ClientLog | undefined, cluster: Cluster): PodName | undefined =>
  client && podOfLog(client, cluster);

/** Finds ZooKeeper's container, or else the only one of a server's pod. */
export function serverContainerOf(pod: DescribedPod | undefined, isServer = true): Container | undefined {
  const containers = pod?.containers.filter(({ isInit }) => !isInit) ?? [];
  return (
    zooKeeperContainerIn(pod) ?? (isServer || isServerPodName(pod?.name ?? '') ? only(containers) : undefined)
  );
}

export const isServerPodName = (name: string): boolean => isServerUnit(name) && !name.includes('operator');

function findPod(server: Server, cluster: Cluster): PodName | undefined {
  const { nodes, owners } = cluster.ensemble.roster;
  const {
    facts = [],
    addresses = [],
    aliases = [],
    collected,
  } = nodes.find(({ name }) => name === server.node) ?? {};
  const hosts = [...facts.flatMap(({ trait, value }) => (trait === 'host' ? value : [])), ...addresses];
  const inDns = hosts.map(podInHost).find(Boolean);
  if (inDns?.namespace) return inDns;
  if (collected?.namespace) return { name: collected.host, namespace: collected.namespace };
  if (!cluster.kubernetes?.length) return inDns;
  const names = [inDns?.name, ...hosts, server.node, ...aliases];
  const named = podNamed([...names, ...server.logs.flatMap(({ log }) => namesOfLog(log))], cluster) ?? inDns;
  // Someone described just this pod, and saved that under the server's name.
  const saved = cluster.kubernetes.flatMap(({ uri, pods }) => {
    const pod = only(pods);
    if (!pod || !serverContainerOf(pod, false)) return [];
    return (serverNamedIn(pod.name, cluster)?.node ?? owners.get(uri)?.node?.name) === server.node ? pod : [];
  });
  return named ?? saved[0];
}

/** The pods of the servers, by `node`. One that no line names has the number that the others leave. */
export const serverPodsOf = cached((cluster: Cluster): ReadonlyMap<string, KnownPod> => {
  const found = cluster.members.map((server) => ({ ...server, pod: findPod(server, cluster) }));
  const set = numberingOf(
    found.flatMap(({ pod, myid }) => (pod && myid !== undefined ? { ...pod, myid } : [])),
  );
  return new Map(
    found.flatMap(({ node, myid = NaN, pod: named }) => {
      const name = named?.name ?? (set && myid >= set.offset && `${set.name}-${myid - set.offset}`);
      if (!name) return [];
      const pod = { name, namespace: named?.namespace ?? set?.namespace };
      return [[node, { ...pod, described: describedPod(pod, cluster) }]];
    }),
  );
});

export const podOf = ({ node }: Pick<Server, 'node'>, cluster: Cluster): KnownPod | undefined =>
  serverPodsOf(cluster).get(node);

export const serverIn = (pod: PodName | undefined, cluster: Cluster): Server | undefined =>
  cluster.members.find((server) => isSamePod(pod, podOf(server, cluster)));

/** Whether the ensemble runs in Kubernetes. All findings and advice go by this one decision. */
export const runsInKubernetes = (cluster: Cluster): boolean => serverPodsOf(cluster).size > 0;
