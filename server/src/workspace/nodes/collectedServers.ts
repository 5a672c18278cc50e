// Finds the servers that files other than server logs show: pods, start scripts, and the zoo.cfg of collected hosts.
import { basename, dirname } from 'node:path';
import type { Attachment } from '../../files/attachment.ts';
import { linesOfAttachment } from '../../files/attachmentLines.ts';
import { readKubernetesOutput } from '../../files/kubernetes/readOutput.ts';
import type { LogFile, Unusable } from '../../files/logFile.ts';
import { type CollectedServer, valuesOf } from '../../grouping/groups.ts';
import { shortHost } from '../../grouping/serverLookup.ts';
import { only } from '../../log/lists.ts';
import type { Stated } from '../../log/wrapping.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { asName, isZooKeeperContainerName, zooKeeperContainerIn } from '../../zookeeper/kubernetes/output.ts';
import {
  ordinalOf,
  podInFileName,
  podInHost,
  type PodName,
  workloadOf,
} from '../../zookeeper/kubernetes/podNames.ts';
import { collectionFinder, collectionsAmong } from '../collections.ts';
import type { ClusterFile } from './clusterFiles.ts';
import { statedAmong, type StatingFile } from './stated.ts';

/** A server, and the file that shows it. */
type Mention = CollectedServer & { readonly uri: string };
type StatedOf = (file: StatingFile) => Stated | undefined;

interface Sources {
  readonly attachments: readonly Attachment[];
  readonly files: readonly ClusterFile[];
  readonly nonLogFiles: readonly Unusable[];
  readonly logs: readonly LogFile[];
}

/** A larger list is that of a whole cluster, and reading it here would delay every first answer. */
const MAX_LIST_BYTES = 16 << 20;
const MAX_OUTPUTS = 100;
/** How Bitnami's start script lists the servers. */
const LISTED_SERVER = /Adding server: ([\w.-]{1,253}):\S{1,40} with id: (\d{1,9})/;

/** Lists the servers by the URI of the file that shows them. An unreadable file is reported elsewhere. */
export async function findCollectedServers({
  attachments,
  files,
  nonLogFiles,
  logs,
}: Sources): Promise<ReadonlyMap<string, readonly CollectedServer[]>> {
  const statedOf = statedAmong(logs);
  const lists = attachments.filter(({ kind }) => kind === 'kubernetes');
  const outputs = attachments.filter(({ kind }) => kind === 'output').slice(0, MAX_OUTPUTS);
  const described = (
    await mapConcurrently(lists, 1, (file) => describedServers(file).catch(() => []))
  ).flat();
  const started = await mapConcurrently(outputs, 1, (file) =>
    startedServer(file, statedOf(file)).catch(() => []),
  );
  const pods = [...described, ...started.flat()];
  return Map.groupBy(
    [...pods, ...podsOfLogs(logs, pods, statedOf), ...configuredHosts(files, nonLogFiles)],
    ({ uri }) => uri,
  );
}

const inPod = ({ name, namespace }: PodName, uri: string): Mention => ({
  uri,
  host: name,
  namespace,
  set: `${namespace}/${workloadOf(name)}`,
});

/** The pods of a Deployment succeed each other under new names, so they count only if there is one. */
async function describedServers(file: Attachment): Promise<Mention[]> {
  if (await file.read(({ size }) => Promise.resolve(size > MAX_LIST_BYTES))) return [];
  const pods = (await readKubernetesOutput(file)).pods.filter(zooKeeperContainerIn);
  return pods
    .filter(({ name }) => ordinalOf(name) >= 0 || pods.length === 1)
    .map((pod) => inPod(pod, file.uri));
}

/** Finds the pod of a StatefulSet that a file's collector, name or folder states. */
function podNameOf({ path = '' }: StatingFile, stated: Stated | undefined): string | undefined {
  const names = stated?.host ? [stated.host] : [basename(path), basename(dirname(path))].map(podInFileName);
  return names.find((name) => asName(name) && ordinalOf(name) >= 0);
}

/** Finds the pod that a start script lists as its own server. */
async function startedServer(file: Attachment, stated: Stated | undefined): Promise<Mention[]> {
  const name = podNameOf(file, stated);
  if (name === undefined) return [];
  const { lines } = await linesOfAttachment(file);
  for (const { text } of lines) {
    const [, host = '', myid] = LISTED_SERVER.exec(text) ?? [];
    const pod = podInHost(host);
    if (pod?.name === name) return [{ ...inPod(pod, file.uri), myid: Number(myid) }];
  }
  return [];
}

/** Finds the pods whose container is named after ZooKeeper, and the logging siblings of `known` pods. */
function podsOfLogs(logs: readonly LogFile[], known: readonly Mention[], statedOf: StatedOf): Mention[] {
  const byWorkload = new Map(known.map((pod) => [workloadOf(pod.host), pod]));
  return logs.flatMap((log) => {
    const stated = statedOf(log);
    const isServerContainer = !stated?.isHostname && isZooKeeperContainerName(stated?.program ?? '');
    const mayBeSibling = known.length > 0 && log.dialect.catalogue !== undefined;
    const name = isServerContainer || mayBeSibling ? podNameOf(log, stated) : undefined;
    if (name === undefined) return [];
    const sibling = byWorkload.get(workloadOf(name));
    return isServerContainer || sibling ? inPod({ name, namespace: sibling?.namespace }, log.uri) : [];
  });
}

/** A client's host may have a zoo.cfg too. So if that lists servers, the host or its myid must be among them. */
function configuredHosts(files: readonly ClusterFile[], nonLogFiles: readonly Unusable[]): Mention[] {
  const collectionOf = collectionFinder(collectionsAmong(nonLogFiles));
  return [...Map.groupBy(files, ({ path }) => collectionOf(path)?.host)].flatMap(([host, own]) => {
    const file = own.find(({ config }) => config?.servers.length) ?? own.find(({ config }) => config);
    if (!host || !file?.config) return [];
    const {
      uri,
      config: { servers },
    } = file;
    if (servers.length === 0) return { uri, host, set: host };
    const [myid] = valuesOf(
      own.flatMap(({ facts }) => facts),
      'myid',
    );
    const entry =
      only(servers.filter((server) => shortHost(server.host) === shortHost(host))) ??
      servers.find(({ id }) => String(id) === myid);
    return entry ? { uri, host, myid: entry.id, set: servers.map(({ id }) => id).join() } : [];
  });
}
