// A table has only rounded ages, and does not say when it was printed. The starts of containers bound that.
import type { Span } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../protocol/units.ts';
import type { KubernetesEvent } from '../../zookeeper/kubernetes/output.ts';
import type { Cluster } from '../cluster.ts';
import { STARTUP_MS } from '../ends/processEnd.ts';
import { periodsInRole } from '../state/roles/periods.ts';
import type { KubernetesFile } from './files.ts';
import { describedPod, serverIn } from './pods.ts';

const UNITS: Readonly<Record<string, number>> = {
  s: SECOND_MS,
  m: MINUTE_MS,
  h: HOUR_MS,
  d: DAY_MS,
  y: 365 * DAY_MS,
};
/** An event follows its container's start within this time, and `describe` takes a moment for each pod. */
const SLACK_MS = 2 * SECOND_MS;
const MAX_COMPARED = 50;

/** Bounds an age. kubectl rounds down: to seconds below 10 minutes, to minutes below 8 hours, and so on. */
export function boundsOfAge(age: string): Span {
  const parts = age.match(/\d{1,9}[a-z]/g) ?? [];
  const ms = parts.reduce((sum, part) => sum + parseInt(part, 10) * (UNITS[part.slice(-1)] ?? 0), 0);
  return { from: ms, to: ms + resolutionOf(ms) };
}

function resolutionOf(ageMs: number): number {
  if (ageMs < 10 * MINUTE_MS) return SECOND_MS;
  if (ageMs < 8 * HOUR_MS) return MINUTE_MS;
  return ageMs < 8 * DAY_MS ? HOUR_MS : DAY_MS;
}

function lastStartOf(event: KubernetesEvent, cluster: Cluster): Span | undefined {
  const containers = describedPod(event, cluster)?.containers ?? [];
  const at = (containers.find(({ name }) => event.message.endsWith(` ${name}`)) ?? only(containers))
    ?.startedAt;
  if (at !== undefined) return { from: at, to: at };
  const server = serverIn(event, cluster);
  const logged = server && periodsInRole(server, 'starting').at(-1)?.from;
  return logged && { from: logged - STARTUP_MS, to: logged };
}

/** Bounds when a table was printed, if most of its pods agree. Some may have started again since. */
export function whenPrinted({ events }: KubernetesFile, cluster: Cluster): Span | undefined {
  const starts = events
    .flatMap((event) => {
      const age = event.times.at(-1);
      return event.reason === 'Started' && typeof age === 'string' ? { event, age: boundsOfAge(age) } : [];
    })
    .sort((a, b) => a.age.from - b.age.from);
  const spans = [...Map.groupBy(starts, ({ event }) => `${event.namespace} ${event.name}`).values()]
    .flatMap(([last]) => {
      const start = last && lastStartOf(last.event, cluster);
      return start
        ? { from: start.from + last.age.from - SLACK_MS, to: start.to + last.age.to + SLACK_MS }
        : [];
    })
    .slice(0, MAX_COMPARED);
  const [agreeing = []] = spans
    .map(({ from: at }) => spans.filter(({ from, to }) => from <= at && at <= to))
    .sort((a, b) => b.length - a.length);
  if (2 * agreeing.length <= spans.length) return undefined;
  return {
    from: Math.max(...agreeing.map(({ from }) => from)),
    to: Math.min(...agreeing.map(({ to }) => to)),
  };
}
