import { t } from '@vscode/l10n';
import { formatTargets } from '../../../advice/deployment.ts';
import { useFasterStorage } from '../../../advice/disk.ts';
import type { Advice } from '../../../advice/step.ts';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { processEndOf } from '../../../facts/ends/processEnd.ts';
import { asEvidence, withRole } from '../../../facts/evidence.ts';
import { sampledSpans } from '../../../facts/messages/scannedRows.ts';
import type { TroubleMessage } from '../../../facts/messages/troubleMessage.ts';
import { capitalised, serverName } from '../../../facts/names.ts';
import { findCausingPause } from '../../../facts/pauses/causingPause.ts';
import { mayBeHiddenFreezes, slowFsyncsOf, stallDuring } from '../../../facts/storage/slowDisk.ts';
import { findCausingSlowFsync } from '../../../facts/storage/slowFsync.ts';
import { shift } from '../../../log/instant.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { ExcerptRule } from '../../excerptRule.ts';
import { type DiagnosedOutage, type Finding, firstAtFault, type ProblemFinding } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';
import { isGcRuledOut } from '../pauses/stallStep.ts';

export const slowFsync: ExcerptRule = {
  id: 'disk/slow-fsync',
  kind: 'disk',
  doc: {
    title: 'The disk stalls',
    evidence:
      '`fsync-ing the write ahead log` took most of tickTime × syncLimit, and the process was not paused meanwhile. Without an outage, five fsyncs of 1 s or more, three if one took half that timeout, or two if one took all of it, are a problem. In a short excerpt, one is enough.',
    lookalike:
      'A pause of the process, which prolongs the fsync that it interrupts. The GC log or the pause monitor shows it, and one or two lines alone cannot. Level WARN hides the monitor’s reports below 10 s, and a single slow fsync looks like a freeze if the logs of peers are missing. In both cases the cause is only possible, unless a line or a GC during an fsync shows that the process ran.',
    fix: 'Check with `iostat -x` what else uses the disk, and whether the volume is throttled. If it stays slow, [use faster storage](#use-faster-storage) at the same path.',
  },
  async whyDown(outage, cluster) {
    const fsync = findCausingSlowFsync(outage, cluster);
    // A pause prolongs the fsync that it interrupts.
    if (!fsync || (await findCausingPause(outage, cluster)) || (await processEndOf(outage, cluster)))
      return undefined;
    return describeStall(fsync, outage.server, cluster);
  },
  async sharedCause(outages, cluster) {
    const outage = firstAtFault(outages);
    const { server, cause } = outage;
    const first = cause.id === slowFsync.id && findCausingSlowFsync(outage, cluster);
    if (!first) return undefined;
    const stalls = new Map<Server, Finding>();
    for (const other of cluster.servers) {
      const fsync = other !== server && (await stallDuring(first, other));
      if (fsync) stalls.set(other, await describeStall(fsync, other, cluster));
    }
    if (stalls.size === 0) return undefined;
    const servers = [server, ...stalls.keys()];
    const lines = [...stalls.values()].flatMap(({ evidence }) => evidence).slice(0, MAX_OTHER_LINES);
    const evidence = [...cause.evidence, ...lines.map((line) => withRole('cause', line))];
    const joined = new Map<DiagnosedOutage, Finding>();
    for (const [other, stall] of stalls) {
      const own = outages.find((each) => each.server === other);
      if (own && (!own.isOwnFault || own.cause.id === cause.id || own.cause.isSymptom))
        joined.set(own, {
          ...stall,
          servers,
          evidence: [...stall.evidence, ...evidence.map((line) => withRole('cause', line))],
        });
    }
    return { ...(await describeStall(first, server, cluster)), outage, servers, evidence, joined };
  },
  async problems(cluster) {
    const problems: ProblemFinding[] = [];
    for (const server of cluster.servers) {
      const fsyncs = await slowFsyncsOf(server);
      const [first, last] = [fsyncs[0], fsyncs.at(-1)];
      const [longest] = fsyncs.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));
      const ms = longest?.ms ?? 0;
      // The longer the stalls, the fewer lines they leave.
      const minCount =
        ms < server.timeoutMs / 2 ? MIN_SLOW_FSYNCS : ms < server.timeoutMs ? MIN_IF_VERY_SLOW : 2;
      if (!first || !last || fsyncs.length < minCount) continue;
      const isFew = fsyncs.length < MIN_IF_VERY_SLOW;
      const name = serverName(server);
      const { length: count } = fsyncs;
      const isSample = sampledSpans(server.logs, 'fsync-slow').length > 0;
      const isDoubtful = isFew || (await mayBeHiddenFreezes(fsyncs, server, cluster));
      problems.push({
        // A host that gets no CPU time also prolongs an fsync.
        certainty: isDoubtful ? 'possible' : 'likely',
        servers: [server],
        from: first.at,
        to: last.at,
        count,
        longestStallMs: ms,
        ...(isSample && { atLeast: true }),
        label: t('Slow fsync'),
        sentences: isFew
          ? [
              t(
                'Two fsyncs on {0} took up to {1}, possibly because its disk stalled.',
                name,
                formatDuration(ms),
              ),
            ]
          : isDoubtful
            ? [
                t(
                  'At least {0} fsyncs on {1} took 1 s or more, possibly because its disk is slow.',
                  count,
                  name,
                ),
                t('A process that gets too little CPU looks the same at level WARN.'),
              ]
            : isSample
              ? [
                  t('The disk of {0} is probably slow.', name),
                  t('At least {0} fsyncs took 1 s or more.', count),
                ]
              : [
                  t('The disk of {0} is probably slow.', name),
                  t('{0} fsyncs took 1 s or more, the longest {1}.', count, formatDuration(ms)),
                ],
        hedgedTexts: ['sentences'],
        fix: isDoubtful ? diskOrCpuFix : slowDiskFix,
        evidence: [asEvidence(longest, t('fsync on {0} took {1}', name, formatDuration(ms)), count)],
      });
    }
    return problems;
  },
  async inExcerpt(server, cluster) {
    const fsyncs = await slowFsyncsOf(server);
    const [longest] = fsyncs.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));
    if (!longest) return undefined;
    const [name, duration] = [serverName(server), formatDuration(longest.ms ?? 0)];
    const isLikely =
      fsyncs.length >= MIN_IF_VERY_SLOW && !(await mayBeHiddenFreezes(fsyncs, server, cluster));
    const stall = { from: shift(longest.at, -(longest.ms ?? 0)), to: longest.at };
    const mayBeGc = !isLikely && !(await isGcRuledOut(server, stall));
    return {
      certainty: isLikely ? 'likely' : 'possible',
      servers: [server],
      from: fsyncs[0]?.at ?? longest.at,
      to: fsyncs.at(-1)?.at ?? longest.at,
      count: fsyncs.length,
      label: t('Slow fsync'),
      sentences: [
        t(
          '{0} stalled for {1} in fsync, {2} because its disk is slow.',
          capitalised(name),
          duration,
          isLikely ? t('probably') : t('possibly'),
        ),
        t('It acknowledged no write meanwhile.'),
        t('A pause of the process would look the same.'),
      ],
      hedgedTexts: ['sentences'],
      fix: (deployment, servers) => [
        mayBeGc &&
          t(
            'Check the GC log of {0} for a pause at that time. If it has one, the disk is not the cause.',
            name,
          ),
        slowDiskFix(deployment, servers),
      ],
      evidence: [asEvidence(longest, t('fsync on {0} took {1}', name, duration), fsyncs.length)],
    };
  },
};

async function describeStall(fsync: TroubleMessage, server: Server, cluster: Cluster): Promise<Finding> {
  const duration = formatDuration(fsync.ms ?? 0);
  const isDoubtful = await mayBeHiddenFreezes([fsync], server, cluster);
  const verbPhrase = isDoubtful
    ? t('stalled for {0} in fsync, possibly because its disk is slow', duration)
    : t('stalled for {0} in fsync (slow disk)', duration);
  return {
    certainty: isDoubtful ? 'possible' : 'proven',
    servers: [server],
    label: t('Slow fsync'),
    verbPhrase,
    verbPhraseForAll: (findings) =>
      findings.every((other) => other.verbPhrase === verbPhrase)
        ? verbPhrase
        : isDoubtful
          ? t('stalled in fsync, possibly because their disks are slow')
          : t('stalled in fsync, {0} for {1}', serverName(server), duration),
    hedgedTexts: ['verbPhrase', 'verbPhraseForAll'],
    text: t('fsync took {0}', duration),
    fix: slowDiskFix,
    evidence: [troubleEvidence(fsync, cluster)],
  };
}

/** How many fsyncs of other servers are quoted. */
const MAX_OTHER_LINES = 2;

/** The minimum number of slow fsyncs for a problem. Any busy host has a few. */
const MIN_SLOW_FSYNCS = 5;
/** The minimum if one of them was very long. A single long fsync may be a freeze of the whole process. */
const MIN_IF_VERY_SLOW = 3;

const slowDiskFix: Advice = (deployment, servers) => [
  {
    text: t(
      'Check what else uses the disk of {0}, and whether the volume is throttled.',
      formatTargets(deployment, servers),
    ),
    command: 'iostat -x 5 3',
    servers,
  },
  useFasterStorage(deployment, servers),
];

const diskOrCpuFix: Advice = (site, servers) => [
  {
    text: t(
      'Check nr_throttled in cpu.stat of {0}, and steal time and swapping in vmstat. If they are high, give it more CPU or memory, and leave the disk as it is.',
      formatTargets(site, servers),
    ),
    command: 'vmstat 5 3',
    servers,
  },
  slowDiskFix(site, servers),
];
