import { t } from '#translate';
import { growHeap, raiseThreadLimit } from '../../../advice/memory.ts';
import { restart, restartIfStillOut } from '../../../advice/restart.ts';
import { sentences } from '../../../advice/step.ts';
import { type Cluster, periodAt, type Server } from '../../../facts/cluster.ts';
import type { EndReport } from '../../../facts/ends/endReport.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { type Message, messagesWith } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import { findFullHeap, fullHeapsOf, maxHeapMb } from '../../../facts/pauses/fullHeap.ts';
import { latestEnd } from '../../../facts/pauses/heapUse.ts';
import { isRunning } from '../../../facts/peers/peers.ts';
import { onsetOf } from '../../../facts/state/outages/failures.ts';
import { isInOwnLog, type ServerOutage } from '../../../facts/state/outages/outages.ts';
import { nextPeriod } from '../../../facts/state/roles/periods.ts';
import { type Instant, instant, type Interval } from '../../../log/instant.ts';
import { describeError, serverSentence } from '../../errorRule.ts';
import { collectMessages, problemFields, messageGroupOf } from '../../repeats.ts';
import { type EndTexts, fromEndReports } from '../../reportedExits.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { searchForError } from '../exceptions/texts.ts';
import { explainHeap, type HeapContents } from './heapContents.ts';
import { heapEvidence } from './heapEvidence.ts';
import { repairByLargerHeap } from './heapRaised.ts';

const fromConsole = fromEndReports('java-memory', ({ line, server, at }: EndReport, name, cluster) =>
  describe(/OutOfMemory(?:Error| encountered).*/.exec(line.text)?.[0] ?? '', name, server, at, cluster, true),
);

export const outOfMemory: Rule = {
  id: 'memory/out-of-memory',
  kind: 'crashed',
  doc: {
    title: 'The JVM ran out of memory',
    evidence:
      "A thread ends with `OutOfMemoryError`, and the server is out even if its process keeps running. A leader that cannot create threads lets no other server join. `zkServer.sh` kills the JVM at once, so that the error may be only in `zookeeper.out` or at the end of the container's log.",
    lookalike:
      'The same error on a follower, which keeps no other server out. A failed join is blamed only on the server that was leading.',
    fix: 'For `Java heap space`, raise `-Xmx` and [find out](#inspect-a-server) whether znodes or watches fill the heap. For `native thread`, raise the limit of threads. For `direct buffer memory`, raise `-XX:MaxDirectMemorySize`. Then [restart](#restart) the server.',
  },
  async whyDown(outage, cluster) {
    const { server, from, to, stall } = outage;
    const heap = await findFullHeap(outage);
    const onset = onsetOf(outage);
    // The search may extend past the start of the outage: peers time out on a JVM that is busy with GCs
    // before it logs the error.
    const start = nextPeriod(server, 'starting', from);
    const mayBeLoggedLate = heap !== undefined || !isInOwnLog(outage);
    const until = mayBeLoggedLate ? Math.min(to, start?.from ?? to, from + 3 * server.timeoutMs) : onset.to;
    const logged = stall
      ? undefined
      : await findLoggedError({ ...onset, to: instant(Math.max(until, onset.to)) }, outage, cluster);
    const finding = logged ?? (await fromConsole.whyDown(outage, cluster));
    return finding && { ...finding, evidence: [...finding.evidence, heapEvidence(heap, serverName(server))] };
  },
  whyNotJoined: async (outage, cluster) =>
    (await findLoggedError(outage, outage, cluster)) ?? leaderOutOfThreads(outage, cluster),
  async problems(cluster) {
    const problems = await fromConsole.problems(cluster);
    const repeats = await collectMessages(
      cluster,
      (server) => messagesWith(server, 'MemoryError'),
      isOutOfMemory,
    );
    for (const server of repeats?.servers ?? []) {
      const serverRepeats = messageGroupOf(
        repeats?.all.filter((message) => message.server === server) ?? [],
        repeats?.isSample === true,
      );
      if (!serverRepeats) continue;
      const name = serverName(server);
      const {
        verbPhrase,
        detail,
        evidence = [],
        ...texts
      } = await describe(errorOf(serverRepeats.first) ?? '', name, server, serverRepeats.last.at, cluster);
      const title = t('{server} {did}', { server: name, did: verbPhrase });
      const fields = problemFields(serverRepeats, title);
      problems.push({
        ...fields,
        evidence: [...fields.evidence, ...evidence],
        certainty: 'proven',
        ...texts,
        sentences: [serverSentence(name, verbPhrase), detail],
      });
    }
    return problems;
  },
};

function errorOf({ exceptions }: Message): string | undefined {
  const error = exceptions.find(({ type }) => /^OutOf(?:Direct)?MemoryError$/.test(type));
  return error && [error.type, error.message].filter(Boolean).join(': ');
}

const isOutOfMemory = (message: Message): boolean => errorOf(message) !== undefined;

async function findLoggedError(
  span: Interval,
  { server }: ServerOutage,
  cluster: Cluster,
): Promise<OutageFinding | undefined> {
  const errors = (await messagesWith(server, 'MemoryError', span)).filter(isOutOfMemory);
  const [first] = errors;
  if (!first) return undefined;
  const name = serverName(server);
  const texts = await describe(errorOf(first) ?? '', name, server, first.at, cluster);
  const title = t('{server} {did}', { server: name, did: texts.verbPhrase });
  return {
    ...texts,
    certainty: 'proven',
    servers: [server],
    evidence: [asEvidence(first, title, errors.length), ...(texts.evidence ?? [])],
  };
}

/**
 * Finds a leader that cannot create threads. It keeps leading, but no server can join, because each needs new
 * threads.
 */
async function leaderOutOfThreads(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<OutageFinding | undefined> {
  const { server, to } = outage;
  for (const leader of cluster.servers.filter((other) => other !== server)) {
    const errors = (await messagesWith(leader, 'MemoryError', outage)).filter(
      (error) =>
        errorOf(error)?.includes('native thread') &&
        periodAt(leader, error.at)?.role === 'leading' &&
        isRunning(server, error.at),
    );
    const [first] = errors;
    if (!first || to - first.at < server.timeoutMs) continue;
    const name = serverName(leader);
    return {
      certainty: 'likely',
      servers: [leader],
      label: t('Leader out of threads'),
      verbPhrase: t('could not join, probably because {0} (leader) could not create a thread', name),
      hedgedTexts: ['verbPhrase'],
      detail: describeError(errorOf(first) ?? ''),
      fix: raiseThreadLimit,
      evidence: [
        asEvidence(
          first,
          t('{server} {did}', { server: name, did: t('could not create a thread') }),
          errors.length,
        ),
      ],
    };
  }
  return undefined;
}

async function describe(
  error: string,
  name: string,
  server: Server | undefined,
  at: Instant | undefined,
  cluster: Cluster,
  isUndated = false,
): Promise<EndTexts> {
  const detail = describeError(error);
  if (error.includes('native thread'))
    return {
      label: t('Out of threads'),
      verbPhrase: t('could not create a thread'),
      detail,
      fix: raiseThreadLimit,
    };
  const option = optionOfLimit(error);
  // A larger heap does not help against any other limit, such as that of an array's size.
  if (option === undefined && /^[^:]+: (?!Java heap|GC overhead)/.test(error))
    return {
      label: t('Out of memory'),
      verbPhrase: t('ran out of memory'),
      detail,
      fix: (deployment, servers) => [searchForError(), restartIfStillOut(deployment, servers)],
    };
  const heapMb = server && (await maxHeapMb(server, at));
  const isHeap = option === undefined && server !== undefined && at !== undefined;
  const contents: HeapContents = isHeap
    ? await explainHeap(
        server,
        isUndated ? await latestEnd(server, at, cluster) : at,
        heapMb ?? (await fullHeapsOf(server, at))[0]?.capacityMb,
        cluster,
      )
    : {};
  return {
    label: t('Out of memory'),
    verbPhrase: t('ran out of memory'),
    detail: sentences(detail, contents.text),
    evidence: [contents.evidence],
    ...(isHeap && (await repairByLargerHeap(at, server, contents.filler))),
    fix: (deployment, servers) =>
      option === undefined
        ? growHeap(deployment, servers, heapMb, contents.filler)
        : [
            t('Raise {1} on {0}. This memory is outside the heap.', name, option),
            restart(deployment, servers),
          ],
  };
}

/** Returns the JVM option that sets the limit of an error, if that is not the heap's. */
function optionOfLimit(error: string): string | undefined {
  if (/direct/i.test(error)) return '-XX:MaxDirectMemorySize';
  return error.includes('Metaspace') ? '-XX:MaxMetaspaceSize' : undefined;
}
