import { t } from '#translate';
import type { Cluster, Server, ServerPause } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import { findCausingPause } from '../../../facts/pauses/causingPause.ts';
import { findOngoingGc } from '../../../facts/pauses/ongoingGc.ts';
import { gcPausesOf } from '../../../facts/pauses/serverPauses.ts';
import { instant } from '../../../log/instant.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import { formatSpan } from '../../../protocol/spans.ts';
import { longestPause, pauseName, upperBoundOfPauses } from '../../pauseTexts.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { gcFix, cpuStarvationSentence } from './gcFix.ts';
import { describeOngoingGc } from './unfinishedGc.ts';

/** For how long after the first pause an outage is searched for a longer one, in ms. */
const MAX_SEARCH_MS = 60_000;

export const gcPause: Rule = {
  id: 'jvm-pause/gc',
  kind: 'jvm-pause',
  stall: 'jvm-pause',
  doc: {
    title: 'A long GC pause',
    evidence:
      "The server's GC log or its pause monitor shows a GC pause that lasted until the server dropped out. With ZGC, that includes an allocation stall of a thread that answers pings or commits. A young GC that got almost no CPU time was held up by something else, so it is only a possible cause.",
    fix: 'It depends on the GC log. If the heap stays full after a full GC, raise `-Xmx`. If real time far exceeds CPU time, or the heap is too small for so long a GC, the JVM got no CPU: check the host for throttling and swapping. Otherwise the collector is too slow: change to G1 or ZGC. A new option needs a [restart](#restart).',
  },
  async whyDown(outage, cluster) {
    const pause = await findCausingPause(outage, cluster);
    if (pause?.cause !== 'gc') return undefined;
    const first = await describeGcPause(pause, outage.server, cluster);
    const ongoing = outage.isOpen && (await findOngoingGc(outage.server, cluster));
    const next = ongoing && describeOngoingGc(ongoing, outage.server, cluster);
    const { timeoutMs, pingMs } = outage.server;
    // A GC that began just before all logs end may be a short one.
    if (next && Math.abs(next.at - pause.to) <= timeoutMs && (cluster.span?.to ?? 0) - next.at > pingMs)
      return {
        ...first,
        verbPhrase: t('{0}, and then {1}', first.verbPhrase, next.verbPhrase),
        evidence: [...first.evidence, next.evidence],
      };
    const rest = { from: pause.to, to: instant(Math.min(outage.to, pause.to + MAX_SEARCH_MS)) };
    if (rest.to - rest.from <= pause.to - pause.from) return first;
    const longerPause = (await gcPausesOf(outage.server, rest))
      .filter(({ from }) => rest.from <= from && from < rest.to)
      .reduce((a, b) => (b.to - b.from > a.to - a.from ? b : a), pause);
    if (longerPause === pause) return first;
    const longer = await describeGcPause(longerPause, outage.server, cluster);
    return {
      ...longer,
      verbPhrase: t('{0}, and then {1}', first.verbPhrase, longer.verbPhrase),
      evidence: [...first.evidence, ...longer.evidence],
      pause,
      longerPause,
    };
  },
};

export async function describeGcPause(
  pause: ServerPause,
  server: Server,
  cluster: Cluster,
): Promise<OutageFinding> {
  const name = pauseName(pause);
  const thread = pause.stalledThread;
  const verbPhrase =
    thread === undefined
      ? t('paused for {0} ({1})', longestPause([{ pause }]), name)
      : t(
          'paused for {0} (ZGC allocation stall of the thread {1})',
          longestPause([{ pause }]),
          quoteLog(thread),
        );
  const detail = await cpuStarvationSentence(pause);
  return {
    certainty: 'proven',
    servers: [server],
    label: /^[\w-]+ GC$/.test(name) ? name : t('JVM pause'),
    verbPhrase,
    verbPhraseForAll: (findings) => t('paused for up to {0} (GC)', upperBoundOfPauses(findings)),
    text: t('{pause} lasting {span}', {
      pause: thread === undefined ? (pause.title ?? t('GC pause')) : name,
      span: formatSpan(pause.to - pause.from),
    }),
    ...(detail !== undefined && { detail }),
    fix: await gcFix(pause, cluster),
    evidence: [
      asEvidence(pause.location, t('{server} {did}', { server: serverName(server), did: verbPhrase })),
    ],
    since: pause.from,
    pause,
  };
}
