import { t } from '#translate';
import { enableGcLog } from '../../../advice/collect.ts';
import { commonValue, type Deployment } from '../../../advice/deployment.ts';
import { growHeap, stopRequestedGc } from '../../../advice/memory.ts';
import { restart } from '../../../advice/restart.ts';
import { heapName } from '../../../advice/settings.ts';
import { type Advice, type AdviceStep, sentences, type Steps } from '../../../advice/step.ts';
import type { Cluster, Server, ServerPause } from '../../../facts/cluster.ts';
import { serverName } from '../../../facts/names.ts';
import {
  type GcProfile,
  gcProfileOf,
  gotAlmostNoCpu,
  gotNoCpu,
  isRequestedGc,
  NEARLY_FULL_SHARE,
} from '../../../facts/pauses/gcProfile.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import { explainHeap, type HeapContents } from '../memory/heapContents.ts';

/** Any collector that gets CPU time is far faster than this, in MB of heap per second. */
const MIN_MB_PER_S = 20;
/** ZGC is ready for production from this JDK on. */
const ZGC_JDK = 15;

/**
 * Chooses the advice for a GC pause by what made it long: a full heap, a lack of CPU, an explicit GC, or a
 * slow collector.
 */
export async function gcFix(pause: ServerPause, cluster: Cluster): Promise<Advice> {
  const profile = await gcProfileOf(pause, pause.server.gcLogs);
  const { server, title = '' } = pause;
  if (server.isAnyJvm) return () => anyJvmSteps(pause, profile);
  const name = serverName(server);
  const servers = [server];
  const { usedMb = 0, capacityMb = Infinity } = profile?.heap ?? {};
  const contents: HeapContents =
    profile?.isFull && usedMb >= NEARLY_FULL_SHARE * capacityMb
      ? await explainHeap(server, pause.from, capacityMb, cluster)
      : {};
  return (deployment) => {
    if (pause.stalledThread !== undefined)
      return [
        t(
          'Give {0} a larger heap ({1}) or more GC threads (-XX:ConcGCThreads), so that ZGC keeps up.',
          name,
          heapName(deployment, servers),
        ),
        restart(deployment, servers),
      ];
    if (!profile)
      return [
        t(
          'Add the GC log of {0}. It shows whether the heap is full, the JVM gets no CPU, or the collector is too slow.',
          name,
        ),
        enableGcLog(deployment, servers),
      ];
    const cpuStep = cpuStarvationStep(profile, server);
    const { heap, isFull } = profile;
    // The GC log has only the committed size, so -Xmx is used if it is larger.
    const maxMb = Math.max(
      heap?.capacityMb ?? 0,
      commonValue(deployment, servers, ({ maxHeapMb }) => maxHeapMb) ?? 0,
    );
    if (isFull && heap && heap.usedMb >= NEARLY_FULL_SHARE * maxMb)
      return [
        cpuStep,
        growHeap(
          deployment,
          servers,
          maxMb,
          contents.filler,
          sentences(
            t('The heap is full: {0} of {1} MB were still in use after the GC.', heap.usedMb, maxMb),
            contents.text,
          ),
        ),
      ];
    if (cpuStep) return [cpuStep, checkPauses()];
    if (isTooLongForHeap(profile, pause)) return [smallHeapStep(server), checkPauses()];
    if (isRequestedGc(title)) return [stopRequestedGc(name), checkPauses()];
    return changeCollector(deployment, server, title);
  };
}

/** Advises on a JVM that may run any program, and so says nothing of how to restart it. */
function anyJvmSteps(pause: ServerPause, profile: GcProfile | undefined): Steps {
  const { server, title = '' } = pause;
  const { usedMb = 0, capacityMb = Infinity } = profile?.heap ?? {};
  const cpuStep = profile && cpuStarvationStep(profile, server);
  if (profile?.isFull && usedMb >= NEARLY_FULL_SHARE * capacityMb)
    return [
      cpuStep,
      {
        text: sentences(
          t('The heap is full: {0} of {1} MB were still in use after the GC.', usedMb, capacityMb),
          t('While it is full, list its largest classes. That pauses the JVM briefly.'),
        ),
        command: 'jmap -histo PID',
      },
      t('Unless that shows a leak, raise -Xmx, as far as the host or container has the memory.'),
      checkPauses(),
    ];
  if (cpuStep) return [cpuStep, checkPauses()];
  if (profile && isTooLongForHeap(profile, pause)) return [smallHeapStep(server), checkPauses()];
  if (isRequestedGc(title)) return [stopRequestedGc(serverName(server)), checkPauses()];
  return [
    t('The collector does not keep up. Try a larger heap (-Xmx), or a collector with shorter pauses.'),
    checkPauses(),
  ];
}

/** Says that the collector is not to blame for a pause, if the GC log shows that. */
export async function cpuStarvationSentence(pause: ServerPause): Promise<string | undefined> {
  const profile = await gcProfileOf(pause, pause.server.gcLogs);
  return profile && gotAlmostNoCpu(profile) ? t('The JVM got almost no CPU time during this GC.') : undefined;
}

/**
 * Whether a pause is too long for the heap size. This is the only sign of CPU starvation if the log has no
 * CPU times.
 */
const isTooLongForHeap = ({ cpu, heap }: GcProfile, { from, to }: ServerPause): boolean =>
  !cpu && heap !== undefined && heap.capacityMb < (MIN_MB_PER_S * (to - from)) / 1000;

const smallHeapStep = (server: Server): AdviceStep => ({
  text: t(
    'The heap is too small to explain so long a GC. Check the host of {0} for CPU throttling and swapping before you change the collector.',
    serverName(server),
  ),
  command: 'vmstat 5 3',
  servers: [server],
});

const checkPauses = (): string => t('It worked if the GC log no longer has pauses of a second or more.');

function cpuStarvationStep(profile: GcProfile, server: Server): AdviceStep | undefined {
  if (!profile.cpu) return undefined;
  const { user, system, real } = profile.cpu;
  const host = { command: 'vmstat 5 3', servers: [server] };
  if (gotNoCpu(profile))
    return {
      ...host,
      text: t(
        'The GC got only {0} of CPU time in {1}, so another collector would not help. Check the host of {2} for CPU throttling, swapping and a slow disk under the GC log.',
        formatDuration(1000 * (user + system)),
        formatDuration(1000 * real),
        serverName(server),
      ),
    };
  return system > user
    ? {
        ...host,
        text: t(
          'The GC spent most of its time in the kernel. Check the host of {0} for swapping and transparent huge pages.',
          serverName(server),
        ),
      }
    : undefined;
}

function changeCollector(deployment: Deployment, server: Server, title: string): Steps {
  const name = serverName(server);
  const servers = [server];
  const jdk = commonValue(deployment, servers, (member) => member.jdk) ?? 0;
  // The advice says "replace", because a JVM refuses to start with two collectors.
  const hasZgc = jdk >= ZGC_JDK;
  const change =
    !hasZgc && title.includes('G1')
      ? t(
          'G1 does not keep up. Give {0} a larger heap ({1}), or change to ZGC on JDK 15 or later.',
          name,
          heapName(deployment, servers),
        )
      : t(
          'The collector is too slow for this heap. Replace the collector options of {0} with {1}.',
          name,
          hasZgc ? '-XX:+UseZGC' : '-XX:+UseG1GC',
        );
  return [change, restart(deployment, servers, checkPauses())];
}
