import type { Span } from '../../log/instant.ts';
import type { ContainerEnd, KubernetesEvent } from '../../zookeeper/kubernetes/output.ts';
import type { KubernetesFile } from './files.ts';

/** One occurrence of an event. It lies within its span, which is infinite if nothing dates it. */
export interface Report extends Span {
  readonly event: KubernetesEvent;
  readonly file: KubernetesFile;
  /** Its time if `isExact`. Otherwise it only keeps the order, and is never shown. */
  readonly at: number;
  readonly isExact: boolean;
  readonly age: string | undefined;
  /** The `platform` is the nodes of servers and clients, and the cluster's DNS. */
  readonly concerns: 'server' | 'client' | 'platform' | 'other';
  readonly end: (ContainerEnd & { readonly container: string }) | undefined;
}
