import { only } from '../../log/lists.ts';

export interface PodName {
  readonly name: string;
  readonly namespace: string | undefined;
}

/** Reads a pod's name in the cluster's DNS: `zk-0.zk-hs.prod.svc.cluster.local`, or `zk-0.zk-hs`. */
export function podInHost(host: string): PodName | undefined {
  const [name = '', service = '', namespace, suffix] = host.split('.');
  const isShort = suffix === undefined && ordinalOf(name) >= 0 && /-(?:hs|headless)$/.test(service);
  return suffix === 'svc' || isShort ? { name, namespace } : undefined;
}

/** Returns the pod that a file may be named after: `zk-0` for `zk-0-previous.log`. */
export const podInFileName = (fileName: string): string =>
  (fileName.split('.', 1)[0] ?? '').replace(/[-_](?:previous|prev|current|logs?)$/, '');

/** The number of a StatefulSet's pod, or NaN. */
export const ordinalOf = (pod: string): number => Number(/-(\d{1,3})$/.exec(pod)?.[1]);

/** Generated suffixes have no vowels. */
const SUFFIX = /(?:-[b-df-hj-np-tv-xz\d]{6,10})?-[b-df-hj-np-tv-xz24-9]{5}$|-[b-df\d]{8,10}$|-\d{1,3}$/;

/** Returns the StatefulSet, Deployment or Job that a pod or a ReplicaSet is named after. */
export const workloadOf = (name: string): string => name.replace(SUFFIX, '');

/** Finds what a StatefulSet adds to a pod's number to get its myid, if all known servers agree. */
export function numberingOf(
  known: readonly (PodName & { readonly myid: number })[],
): (PodName & { readonly offset: number }) | undefined {
  const name = only([...new Set(known.map((pod) => workloadOf(pod.name)))]);
  const offset = only([...new Set(known.map((pod) => pod.myid - ordinalOf(pod.name)))]);
  if (name === undefined || offset === undefined) return undefined;
  return offset >= 0 ? { name, namespace: known[0]?.namespace, offset } : undefined;
}
