import { type AttachedFile, attachmentsOf, type RawLine, serverNamedIn } from '../attachments/attachments.ts';
import type { Cluster } from '../cluster.ts';
import { type EndReport, type Pod, ZOOKEEPER_NAME } from './endReport.ts';
import { parseLineTime } from './parseLineTime.ts';

const PROBE_KILL = /failed (?:liveness|startup) probe/;
const PROBE_FAILURE = /(?:Liveness|Startup) probe (?:failed|errored)/;

/**
 * Finds the process ends in the output of `kubectl describe pod`, `kubectl get events` and `kubectl events`.
 */
export async function endsInKubernetes(cluster: Cluster): Promise<EndReport[]> {
  return (await attachmentsOf(cluster, 'kubernetes')).flatMap((file) => {
    const pods = sections(file.lines, /^Name: /);
    return [
      ...pods.flatMap((lines) =>
        endsOfPod(lines, pods.length > 1 ? { ...file, server: undefined } : file, cluster),
      ),
      ...endsInEvents(file, cluster),
    ];
  });
}

/** Splits lines into sections that each begin with a heading. Lines before the first heading are dropped. */
function sections(lines: readonly RawLine[], heading: RegExp): RawLine[][] {
  const result: RawLine[][] = [];
  for (const line of lines) {
    if (heading.test(line.text)) result.push([]);
    result.at(-1)?.push(line);
  }
  return result;
}

const lineWith = (lines: readonly RawLine[], pattern: RegExp): RawLine | undefined =>
  lines.find(({ text }) => pattern.test(text));

const valueOf = (lines: readonly RawLine[], pattern: RegExp): string | undefined =>
  pattern.exec(lineWith(lines, pattern)?.text ?? '')?.[1];

function endsOfPod(lines: readonly RawLine[], file: AttachedFile, cluster: Cluster): EndReport[] {
  const name = valueOf(lines, /^Name: +([\w.-]{1,253})$/) ?? '';
  const namedServer = serverNamedIn(name, cluster);
  const containersSection = sections(lines, /^\S/).find(([heading]) => heading?.text === 'Containers:') ?? [];
  const containers = sections(containersSection, /^ {2}\S/);
  // A sidecar may be named after ZooKeeper, but does not have its port.
  const container =
    containers.find((candidate) => lineWith(candidate, /^ {4}Ports?: .*\b2(?:181|888)\//)) ??
    containers.find(([heading]) => /^ {2}(?:.*zookeeper|zk):$/.test(heading?.text ?? '')) ??
    (containers.length === 1 && (namedServer ?? ZOOKEEPER_NAME.test(name)) ? containers[0] : undefined);
  if (!container) return [];
  const restarts = valueOf(container, /^ {4}Restart Count: +(\d{1,9})$/);
  const limits = sections(container, /^ {4}\S/).find(([heading]) => heading?.text.endsWith('Limits:')) ?? [];
  const pod: Pod = {
    name,
    restarts: restarts === undefined ? undefined : Number(restarts),
    memoryLimit: valueOf(limits, /^ {6}memory: +(\d{1,15}[A-Za-z]{0,2})$/),
    probeTiming: valueOf(container, /^ {4}Liveness: .* (delay=\w{1,9} timeout=\w{1,9} period=\w{1,9})/),
  };
  const server = namedServer ?? file.server;
  const base = { server, pod, isAboutZooKeeper: true, modified: file.modified };
  const containerName = container[0]?.text.trim().slice(0, -1) ?? '';
  const kill = lines.find(
    ({ text }) =>
      PROBE_KILL.test(text) && (containers.length === 1 || text.includes(`${containerName} failed`)),
  );
  const failure = lines.findLast(({ text }) => PROBE_FAILURE.test(text));
  const ends = sections(container, /^ {4}\S/).flatMap((state): EndReport[] => {
    const exit = lineWith(state, /^ {6}Exit Code: +(?:0|137|143)$/);
    const oom = lineWith(state, /^ {6}Reason: +OOMKilled$/);
    const at = parseLineTime(lineWith(state, /^ {6}Finished: /), { server }, cluster);
    if (oom) return [{ ...base, at, how: 'oom-kill', line: oom }];
    if (!exit) return [];
    const probe = kill ?? (containers.length === 1 ? failure : undefined);
    if (probe) return [{ ...base, at, how: 'probe', line: probe, detail: failure, isInferred: !kill }];
    return exit.text.endsWith(' 0')
      ? []
      : [{ ...base, at, how: exit.text.endsWith('137') ? 'sigkill' : 'sigterm', line: exit }];
  });
  return kill && !lineWith(container, /^ {6}Exit Code: /)
    ? [{ ...base, at: undefined, how: 'probe', line: kill, detail: failure }]
    : ends;
}

/** Finds probe kills in a list of events. They get no time, because the list shows only ages. */
function endsInEvents({ lines, modified }: AttachedFile, cluster: Cluster): EndReport[] {
  const podOf = ({ text }: RawLine): string | undefined => / [Pp]od\/([\w.-]{1,253}) /.exec(text)?.[1];
  return lines.flatMap((line): EndReport[] => {
    const name = PROBE_KILL.test(line.text) ? podOf(line) : undefined;
    const server = serverNamedIn(name ?? '', cluster);
    if (name === undefined || !(server ?? ZOOKEEPER_NAME.test(name))) return [];
    const detail = lines.findLast((other) => PROBE_FAILURE.test(other.text) && podOf(other) === name);
    const pod = { name, restarts: undefined, memoryLimit: undefined, probeTiming: undefined };
    return [{ how: 'probe', line, detail, server, at: undefined, isAboutZooKeeper: true, pod, modified }];
  });
}
