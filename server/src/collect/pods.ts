// Decides which logs a pod has, and which of its fields are saved.
import { withoutCommands } from '../zookeeper/kubernetes/repeatedCommands.ts';

export interface KubernetesList<Item> {
  readonly items: readonly Item[];
}

interface Run {
  readonly startedAt?: string;
}

interface ContainerStatus {
  readonly name: string;
  readonly restartCount?: number;
  readonly state?: { readonly running?: Run; readonly terminated?: Run; readonly waiting?: unknown };
  readonly lastState?: { readonly terminated?: Run };
}

export interface Pod {
  readonly metadata: { readonly name: string };
  readonly status?: {
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

export interface ContainerLog {
  readonly container: string;
  readonly isPrevious: boolean;
  readonly hasEnded: boolean;
  /** When its container started, in ms. NaN if that is unknown. */
  readonly startedAt: number;
}

export const logsOf = ({ status }: Pod): ContainerLog[] =>
  [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].flatMap(logsOfContainer);

/** While a container waits to start, its only log is the previous one. */
function logsOfContainer({
  name: container,
  restartCount,
  state,
  lastState,
}: ContainerStatus): ContainerLog[] {
  const startOf = (run: Run | undefined): number => Date.parse(run?.startedAt ?? '');
  const logs: ContainerLog[] = [];
  if (restartCount || lastState?.terminated)
    logs.push({ container, isPrevious: true, hasEnded: true, startedAt: startOf(lastState?.terminated) });
  if (!state?.waiting)
    logs.push({
      container,
      isPrevious: false,
      hasEnded: !state?.running,
      startedAt: startOf(state?.running ?? state?.terminated),
    });
  return logs;
}

/** The fields of containers, probes and volumes in which people put passwords. */
const SECRET_FIELDS = new Set([
  'env',
  'envFrom',
  'command',
  'args',
  'httpHeaders',
  'volumeAttributes',
  'options',
]);
/** Dates a rollout. Other annotations can hold a copy of the whole manifest. */
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** A replacer for `JSON.stringify`. */
export function withoutSecrets(key: string, value: unknown): unknown {
  if (key === 'message' && typeof value === 'string') return withoutCommands(value);
  if (typeof value !== 'object' || value === null) return value;
  if (key === 'annotations')
    return RESTARTED_AT in value ? { [RESTARTED_AT]: value[RESTARTED_AT] } : undefined;
  return SECRET_FIELDS.has(key) || key === 'managedFields' ? undefined : value;
}
