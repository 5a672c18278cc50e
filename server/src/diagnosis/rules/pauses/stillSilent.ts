import { isPartlyLogged } from '../../../facts/cluster.ts';
import { t } from '#translate';
import { takeThreadDump } from '../../../advice/collect.ts';
import { checkKernelLog } from '../../../advice/inspect.ts';
import { asTimeMark, lastLineUpTo } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import { peerReportOf } from '../../../facts/state/outages/outages.ts';
import { didHostLogAfter } from '../../../facts/pauses/hostActivity.ts';
import { lastRecordOf } from '../../../facts/pauses/logSilences.ts';
import { instant } from '../../../log/instant.ts';
import { isSameLine } from '../../../protocol/lineLocation.ts';
import type { Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

export const stillSilent: Rule = {
  id: 'frozen/still-silent',
  kind: 'stood-still',
  lacksRootCause: true,
  stall: 'freeze',
  doc: {
    title: 'A server is still frozen, or its host is down',
    evidence:
      'Its log ends just when the others last heard from it, or earlier while other logs of its host go on. They time out instead of seeing its connections close. A server that is only cut off goes on logging, and a process that ends closes its connections.',
    fix: 'Check whether the host is up. If the process is still there, check its state and take a [thread dump](#collect-evidence) before you restart it.',
  },
  async whyDown(outage, cluster) {
    const { server, nextRole, isOpen } = outage;
    const peerReport = peerReportOf(outage);
    if (
      !isOpen ||
      peerReport?.how !== 'silence' ||
      nextRole !== server.periods.at(-1) ||
      isPartlyLogged(server)
    )
      return undefined;
    const last = lastRecordOf(server, cluster);
    // A log that ends at another time may only have been collected earlier.
    const endsThen = Math.abs(nextRole.from - last) <= 2 * server.pingMs;
    const dueAt = peerReport.loggedAt + 2 * server.pingMs;
    const isOnlyQuiet = last < nextRole.from && (await didHostLogAfter(server, dueAt, cluster));
    if (!endsThen && !isOnlyQuiet) return undefined;
    const name = serverName(server);
    const timeout = peerReport.reporter.troubles.find((trouble) => isSameLine(trouble, peerReport.location));
    return {
      certainty: 'possible',
      servers: [server],
      guess: {
        suspects: isOnlyQuiet ? t('a frozen process') : t('a frozen process, or a host that went down'),
      },
      label: t('Not responding'),
      verbPhrase: t('stopped responding and logging'),
      verbPhraseForAll: () => t('stopped responding and logging'),
      fix: (_, servers) => [
        checkKernelLog(
          t(
            'Check whether the host of {0} is up, and look in dmesg for a hung disk or a lack of memory.',
            name,
          ),
          servers,
        ),
        {
          ...takeThreadDump(
            t('If its process is still there but does not answer, take a thread dump, and then restart it.'),
            servers,
          ),
          isStart: true,
        },
      ],
      evidence: [
        troubleEvidence(timeout, cluster),
        asTimeMark(await lastLineUpTo(instant(last), server), t('last log line of {0}', name)),
      ],
    };
  },
};
