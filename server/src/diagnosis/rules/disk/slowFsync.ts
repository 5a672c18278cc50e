import { t } from '#translate';
import { formatTargets } from '../../../advice/deployment.ts';
import { useFasterStorage } from '../../../advice/disk.ts';
import type { Advice } from '../../../advice/step.ts';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { processEndOf } from '../../../facts/ends/processEnd.ts';
import { asEvidence, withRole } from '../../../facts/evidence.ts';
import { leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import { sampledSpans } from '../../../facts/messages/scannedRows.ts';
import type { TroubleMessage } from '../../../facts/messages/troubleMessage.ts';
import { serverName } from '../../../facts/names.ts';
import { findCausingPause } from '../../../facts/pauses/causingPause.ts';
import { noticedAtOnce } from '../../../facts/pauses/serverPauses.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import {
  MIN_SLOW_FSYNCS,
  showsSlowDisk,
  slowFsyncsOf,
  stallDuring,
} from '../../../facts/storage/slowDisk.ts';
import { findCausingSlowFsync, stallAround } from '../../../facts/storage/slowFsync.ts';
import { shift } from '../../../log/instant.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import { serverSentence } from '../../errorRule.ts';
import type { ExcerptRule } from '../../excerptRule.ts';
import {
  type DiagnosedOutage,
  type OutageFinding,
  firstAtFault,
  type Guess,
  type ProblemFinding,
} from '../../rule.ts';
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
      'A pause of the process or its host, which prolongs the fsync that it interrupts. The disk is named only if a line or a GC during an fsync shows that the process ran, or after five slow fsyncs in a log at level INFO.',
    fix: 'Check with `iostat -x` what else uses the disk, and whether the volume is throttled. If it stays slow, [use faster storage](#use-faster-storage) at the same path.',
  },
  async whyDown(outage, cluster) {
    const fsync = findCausingSlowFsync(outage, cluster);
    if (!fsync) return describeUnfinished(outage, cluster);
    // A pause prolongs the fsync that it interrupts.
    if ((await findCausingPause(outage, cluster)) || (await processEndOf(outage, cluster))) return undefined;
    return describeStall(fsync, outage.server, cluster);
  },
  async sharedCause(outages, cluster) {
    const outage = firstAtFault(outages);
    const { server, cause } = outage;
    const first = cause.id === slowFsync.id && findCausingSlowFsync(outage, cluster);
    if (!first) return undefined;
    const stalls = new Map<Server, OutageFinding>();
    for (const other of cluster.servers) {
      const fsync = other !== server && (await stallDuring(first, other));
      if (fsync) stalls.set(other, await describeStall(fsync, other, cluster));
    }
    if (stalls.size === 0) return undefined;
    const servers = [server, ...stalls.keys()];
    const lines = [...stalls.values()].flatMap(({ evidence }) => evidence).slice(0, MAX_OTHER_LINES);
    const evidence = [...cause.evidence, ...lines.map((line) => withRole('cause', line))];
    const joined = new Map<DiagnosedOutage, OutageFinding>();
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
      const first = fsyncs[0];
      const last = fsyncs.at(-1);
      const [longest] = fsyncs.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));
      const ms = longest?.ms ?? 0;
      if (!first || !last || fsyncs.length < minFsyncCount(ms, server.timeoutMs)) continue;

      const name = serverName(server);
      const { length: count } = fsyncs;
      const isSample = sampledSpans(server.logs, 'fsync-slow').length > 0;
      const isLikely = count >= MIN_IF_VERY_SLOW && (await showsSlowDisk(fsyncs, server, cluster));
      const exactCount = isLikely
        ? t('{0} fsyncs took 1 s or more, the longest {1}.', count, formatDuration(ms))
        : t('{0} fsyncs on {1} took 1 s or more, the longest {2}.', count, name, formatDuration(ms));
      problems.push({
        certainty: isLikely ? 'likely' : 'possible',
        guess: await guessAbout(longest ?? first, server),
        servers: [server],
        from: first.at,
        to: last.at,
        count,
        longestStallMs: ms,
        ...(isSample && { atLeast: true }),
        label: t('Slow fsync'),
        sentences: [
          isLikely && t('The disk of {0} is probably slow.', name),
          isSample ? t('At least {0} fsyncs on {1} took 1 s or more.', count, name) : exactCount,
        ],
        hedgedTexts: ['sentences'],
        fix: slowDiskFix,
        evidence: [asEvidence(longest, t('fsync on {0} took {1}', name, formatDuration(ms)), count)],
      });
    }
    return problems;
  },
  async inExcerpt(server, cluster) {
    const fsyncs = await slowFsyncsOf(server);
    const [longest] = fsyncs.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));
    if (!longest) return undefined;
    const name = serverName(server);
    const duration = formatDuration(longest.ms ?? 0);
    const isLikely = await showsSlowDisk(fsyncs, server, cluster);
    return {
      certainty: isLikely ? 'likely' : 'possible',
      guess: await guessAbout(longest, server),
      servers: [server],
      from: fsyncs[0]?.at ?? longest.at,
      to: fsyncs.at(-1)?.at ?? longest.at,
      count: fsyncs.length,
      label: t('Slow fsync'),
      sentences: [
        serverSentence(
          name,
          isLikely
            ? t('stalled for {0} in fsync, probably because its disk is slow', duration)
            : t('stalled for {0} in fsync', duration),
        ),
        t('It acknowledged no write meanwhile.'),
      ],
      hedgedTexts: ['sentences'],
      fix: slowDiskFix,
      evidence: [asEvidence(longest, t('fsync on {0} took {1}', name, duration), fsyncs.length)],
    };
  },
};

async function describeStall(
  fsync: TroubleMessage,
  server: Server,
  cluster: Cluster,
): Promise<OutageFinding> {
  const duration = formatDuration(fsync.ms ?? 0);
  const hasRun = await showsSlowDisk([fsync], server, cluster);
  const observed = t('stalled for {0} in fsync', duration);
  const verbPhrase = hasRun ? t('stalled for {0} in fsync (slow disk)', duration) : observed;
  return {
    certainty: hasRun ? 'proven' : 'possible',
    guess: { ...(await guessAbout(fsync, server)), verbPhrase: observed },
    servers: [server],
    stall: stallAround(fsync, server),
    label: t('Slow fsync'),
    verbPhrase,
    verbPhraseForAll: (findings) =>
      findings.every((other) => other.verbPhrase === verbPhrase)
        ? verbPhrase
        : t('stalled in fsync, {0} for {1}', serverName(server), duration),

    text: t('fsync took {0}', duration),
    fix: slowDiskFix,
    evidence: [troubleEvidence(fsync, cluster)],
  };
}

/** An fsync is logged when it ends, so the log lacks one that still runs. */
async function describeUnfinished(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<OutageFinding | undefined> {
  const { server, from, isOpen } = outage;
  const { leaderTimeout } = leaderLinkOf(outage, cluster);
  if (!isOpen || !leaderTimeout || !noticedAtOnce(server, leaderTimeout)) return undefined;
  const last = (await slowFsyncsOf(server)).at(-1);
  if (!last || (last.ms ?? 0) < server.timeoutMs || Math.abs(from - last.at) > 2 * server.timeoutMs)
    return undefined;
  return {
    certainty: 'likely',
    servers: [server],
    label: t('Slow fsync'),
    verbPhrase: t('stalled in fsync again'),
    detail: t(
      'It kept running but acknowledged no write, just after an fsync of {0}.',
      formatDuration(last.ms ?? 0),
    ),
    fix: slowDiskFix,
    evidence: [troubleEvidence(leaderTimeout, cluster), troubleEvidence(last, cluster)],
  };
}

/** How many fsyncs of other servers are quoted. */
const MAX_OTHER_LINES = 2;

/** The minimum number of slow fsyncs for a problem, if one was very long. A single one may be a freeze. */
const MIN_IF_VERY_SLOW = 3;

const checkDisk: Advice = (deployment, servers) => ({
  text: t(
    'Check what else uses the disk of {0}, and whether the volume is throttled.',
    formatTargets(deployment, servers),
  ),
  command: 'iostat -x 5 3',
  servers,
});

export const slowDiskFix: Advice = (deployment, servers) => [
  checkDisk(deployment, servers),
  useFasterStorage(deployment, servers),
];

/** Whatever keeps a process from running also prolongs its fsync. */
export async function guessAbout({ at, ms = 0 }: TroubleMessage, server: Server): Promise<Guess> {
  const mayBeGc = !(await isGcRuledOut(server, { from: shift(at, -ms), to: at }));
  return {
    suspects: t('a slow disk, or a process or host that was paused, suspended or short of CPU'),
    checks: (deployment, servers) => [
      mayBeGc &&
        t(
          'Check the GC log of {0} for a pause at that time. If it has one, the disk is not the cause.',
          serverName(server),
        ),
      {
        text: t(
          'Check the host of {0} for a suspend, a VM snapshot, swapping or CPU throttling (nr_throttled in cpu.stat).',
          formatTargets(deployment, servers),
        ),
        command: 'vmstat 5 3',
        servers,
      },
      checkDisk(deployment, servers),
    ],
  };
}

/** The longer the stalls, the fewer lines they leave. */
function minFsyncCount(longestMs: number, timeoutMs: number): number {
  if (longestMs < timeoutMs / 2) return MIN_SLOW_FSYNCS;
  return longestMs < timeoutMs ? MIN_IF_VERY_SLOW : 2;
}
