// Kubernetes keeps only the log of a container's last attempts. Its events show since when they fail.
import { instant, type Instant } from '../../log/instant.ts';
import { MINUTE_MS, SECOND_MS } from '../../protocol/units.ts';
import { type Cluster, isServing, type Server } from '../cluster.ts';
import { podOf, serverContainerOf } from './pods.ts';
import { isDated, reportsOfPod } from './reports.ts';

/** The kubelet doubles its wait before each restart. */
const BACK_OFF = { firstMs: 10 * SECOND_MS, maxMs: 5 * MINUTE_MS };
/** A container that ran for longer did not fail to start. */
const MAX_ATTEMPT_MS = MINUTE_MS;
/** From this many restarts on, the wait is at its maximum. */
const DOUBLINGS = 5;

/** Bounds the time that some failed attempts take, with the waits after them. */
function maxLoopMs(attempts: number): number {
  const doubled = Math.min(attempts, DOUBLINGS);
  const waitMs = BACK_OFF.firstMs * (2 ** doubled - 1) + BACK_OFF.maxMs * (attempts - doubled);
  return waitMs + attempts * MAX_ATTEMPT_MS;
}

/** Finds the first failed start of a server's pod, if its restarts leave no time in which it could have served. */
export function crashLoopStartOf(server: Server, cluster: Cluster): Instant | undefined {
  const pod = podOf(server, cluster);
  const { restarts, startedAt } = serverContainerOf(pod?.described) ?? {};
  if (!restarts || startedAt === undefined) return undefined;
  const reports = reportsOfPod(pod, cluster).filter(isDated);
  // An event that repeats has its first and last time, and a new pod has new events.
  const firstOfLast = (reason: string): number | undefined => {
    const last = reports.findLast(({ event }) => event.reason === reason);
    return reports.find(({ event }) => event === last?.event)?.at;
  };
  const backOff = firstOfLast('BackOff');
  const start = firstOfLast('Started') ?? backOff;
  if (start === undefined) return undefined;
  // The kubelet first backs off after the second failure.
  const from = backOff === undefined || backOff - start <= maxLoopMs(2) ? start : backOff;
  const hasServed = server.periods.some((period) => isServing(period) && period.to > from);
  return hasServed || startedAt - from > maxLoopMs(restarts) ? undefined : instant(from);
}
