import { t } from '#translate';
import { checkKernelLog } from '../../../advice/inspect.ts';
import { formatAnswerTime } from '../../../facts/clocks/answerZone.ts';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { asEvidence, type Evidence, withRole } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import { findSilencingGc } from '../../../facts/pauses/ongoingGc.ts';
import type { UnfinishedGc } from '../../../facts/pauses/unfinishedGc.ts';
import { peerReportOf } from '../../../facts/state/outages/outages.ts';
import { isSameLine } from '../../../protocol/lineLocation.ts';
import type { Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

export const unfinishedGc: Rule = {
  id: 'jvm-pause/unfinished',
  kind: 'jvm-pause',
  stall: 'jvm-pause',
  doc: {
    title: 'A GC pause has begun and not ended',
    evidence:
      "The server's GC log ends in a pause that began just when the server stopped responding. A peer timed out waiting for it, and it has logged nothing since. From JDK 9, the start of a pause is logged with `-Xlog:gc*`, but not with `-Xlog:gc`. G1 on JDK 8 writes a young GC only when it ends.",
    lookalike:
      'A GC log that was copied during a short GC. The server then goes on logging, or answering its peers. A short GC at the very start of the silence cannot be told apart.',
    fix: 'Check the host for swapping and a lack of CPU. Read the GC log again: the end of the pause shows why it was long. If the process is gone, check `dmesg`.',
  },
  async whyDown(outage, cluster) {
    const { server } = outage;
    const report = peerReportOf(outage);
    const silencing = await findSilencingGc(outage, cluster);
    if (!report || !silencing) return undefined;
    const { reporter, location } = report;
    const gc = describeOngoingGc(silencing, server, cluster);
    const name = serverName(server);
    const timeout = reporter.troubles.find((trouble) => isSameLine(trouble, location));
    return {
      certainty: 'likely',
      // These state only what the log shows.
      hedgedTexts: ['label', 'verbPhrase', 'verbPhraseForAll'],
      servers: [server],
      label: t('{0}, unfinished', gc.name),
      verbPhrase: gc.verbPhrase,
      verbPhraseForAll: () => t('began a GC pause whose end is not in the logs'),
      detail: t('That pause is probably why it stopped responding.'),
      fix: (_, servers) => [
        {
          text: t('Check the host of {0} for swapping and a lack of CPU.', name),
          command: 'vmstat 5 3',
          servers,
        },
        t('Read its GC log again later. The end of the pause shows whether the heap is full.'),
        checkKernelLog(t('If its process is gone, look in dmesg for a kill.'), servers),
      ],
      evidence: [gc.evidence, withRole('effect', troubleEvidence(timeout, cluster))],
    };
  },
};

/** Describes the pause in which the GC log of a server ends. */
export function describeOngoingGc(
  gc: UnfinishedGc,
  server: Server,
  cluster: Cluster,
): UnfinishedGc & { verbPhrase: string; evidence: Evidence | undefined } {
  const timeOfDay = formatAnswerTime(gc.at, cluster).replaceAll(/^\S+ |\.\d+/g, '');
  const verbPhrase = t('began a {0} at {1}, and its GC log shows no end', gc.name, timeOfDay);
  return { ...gc, verbPhrase, evidence: asEvidence(gc, t('{0} began a {1}', serverName(server), gc.name)) };
}
