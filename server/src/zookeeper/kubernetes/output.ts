// What is kept of kubectl's output. It has no field for a pod's environment or command, which may hold secrets.
import { withoutColourCodes } from '../../log/copiedText.ts';
import { parseVersion, type Version } from '../version.ts';
import { withoutCommands } from './repeatedCommands.ts';

/** An event, or a status of a pod. All texts are untrusted, times are in ms, and lines count from 0. */
export interface KubernetesEvent {
  readonly line: number;
  readonly namespace: string | undefined;
  /** In lower case: `pod`, `statefulset`. */
  readonly kind: string;
  readonly name: string;
  readonly reason: string;
  readonly message: string;
  readonly isWarning: boolean;
  readonly count: number;
  /** Its first and last time. A table has rounded ages instead: `3m4s`. Empty if unknown. */
  readonly times: readonly (number | string)[];
  readonly isStatus?: true;
}

export interface ContainerEnd {
  readonly line: number;
  readonly reason: string;
  readonly exitCode: number | undefined;
  readonly at: number | undefined;
}

/** A PersistentVolumeClaim, and where a container mounts it. */
export interface MountedClaim {
  readonly name: string;
  readonly path: string;
}

export interface Container {
  readonly name: string;
  readonly ports: readonly number[];
  /** The port that is named `client`, or else ZooKeeper's usual one. */
  readonly clientPort: number | undefined;
  readonly restarts: number | undefined;
  readonly isRunning: boolean;
  /** When its latest process started. */
  readonly startedAt: number | undefined;
  readonly ends: readonly ContainerEnd[];
  readonly memoryLimit: string | undefined;
  readonly cpuLimit: string | undefined;
  /** Of the liveness probe: `delay=10s timeout=5s period=10s`. */
  readonly probeTiming: string | undefined;
  readonly claims: readonly MountedClaim[];
  /** The release of ZooKeeper that the tag of its image states. */
  readonly version: Version | undefined;
  readonly isInit: boolean;
}

export interface DescribedPod {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly node: string | undefined;
  readonly containers: readonly Container[];
  readonly helmRelease: string | undefined;
}

export interface KubernetesOutput {
  readonly events: KubernetesEvent[];
  readonly pods: DescribedPod[];
}

/** Reads one form of output, line by line. */
export interface OutputReader {
  take(text: string, line: number): void;
  /** Returns the first line of what could not be read, if there is any. */
  finish(): number | undefined;
}

/** The annotation with which `kubectl rollout restart` replaces pods. */
export const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

export const usualClientPortIn = (ports: readonly number[]): number | undefined =>
  ports.find((port) => port === 2181);

const MAX_MESSAGE_LENGTH = 400;

export const asMessage = (text = ''): string =>
  withoutCommands(withoutColourCodes(text).slice(0, MAX_MESSAGE_LENGTH)).replaceAll(/\s+/g, ' ').trim();

/** Names are shown without the marks of log text, so they must not be able to hold a sentence. */
export const asName = (text = ''): string | undefined => /^\w[\w.-]{0,252}$/.exec(text)?.[0];

export const asQuantity = (text = ''): string | undefined => /^[\d.]{1,15}[a-z]{0,2}$/i.exec(text)?.[0];

/** Kubernetes writes the year 1 or 1970 for an unknown time. */
export const asTime = (text = ''): number | undefined =>
  /\b2\d{3}\b/.test(text) ? Date.parse(text) || undefined : undefined;

/** Other images, such as `cp-zookeeper`, have their vendor's numbers. */
export const versionOfImage = (image = ''): Version | undefined =>
  parseVersion(/(?:^|\/)zookeeper:(3\.[\d.]{3,5})/.exec(image)?.[1] ?? '');

/** Reads the name of a Helm release from a pod's labels. Older charts have `heritage` and `release`. */
export function helmReleaseIn(labelOf: (key: string) => string | undefined): string | undefined {
  if (labelOf('app.kubernetes.io/managed-by') === 'Helm')
    return asName(labelOf('app.kubernetes.io/instance'));
  return labelOf('heritage') === 'Helm' ? asName(labelOf('release')) : undefined;
}

export const isZooKeeperContainerName = (name: string): boolean => /zookeeper$|^zk$/.test(name);

/** Finds ZooKeeper's container. A sidecar may be named after it, but does not have its port. */
export function zooKeeperContainerIn(pod: DescribedPod | undefined): Container | undefined {
  const containers = pod?.containers.filter(({ isInit }) => !isInit) ?? [];
  return (
    containers.find(({ ports }) => ports.includes(2181) || ports.includes(2888)) ??
    containers.find(({ name }) => isZooKeeperContainerName(name))
  );
}

/** Presents a status of a pod as an event. Empty without a reason. */
export const statusEvents = (
  { name, namespace }: Pick<DescribedPod, 'name' | 'namespace'>,
  line: number,
  reason: string | undefined,
  message: string | undefined,
  at?: number,
): KubernetesEvent[] =>
  reason && (reason === RESTARTED_AT || /^[\w:/]{1,80}$/.test(reason))
    ? [
        {
          line,
          namespace,
          kind: 'pod',
          name,
          reason,
          message: asMessage(message),
          isWarning: reason !== RESTARTED_AT,
          count: 1,
          times: at === undefined ? [] : [at],
          isStatus: true,
        },
      ]
    : [];

/** Presents the end of a container as an event, with Kubernetes' names for its fields. */
export const endEvents = (pod: DescribedPod, container: Container, end: ContainerEnd): KubernetesEvent[] =>
  statusEvents(
    pod,
    end.line,
    end.reason,
    [
      `container ${container.name}`,
      end.exitCode !== undefined && `exitCode ${end.exitCode}`,
      end.reason === 'OOMKilled' && container.memoryLimit && `limits.memory ${container.memoryLimit}`,
    ]
      .filter(Boolean)
      .join(', '),
    end.at,
  );

export const eventText = ({ reason, message }: KubernetesEvent): string =>
  message === '' ? reason : `${reason}: ${message}`;
