import { t } from '#translate';
import { recordNextTime } from '../../../advice/collect.ts';
import { askHowContainersEnded } from '../../../advice/containers.ts';
import { checkKernelLog } from '../../../advice/inspect.ts';
import { askForLogs } from '../../../advice/step.ts';
import { askForFiles, isLogUncollected } from '../../../facts/attachments/missingFiles.ts';
import {
  isAnonymous,
  isServing,
  type PeerReport,
  periodAt,
  type Server,
  timeoutAt,
} from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import { peerReportOf } from '../../../facts/state/outages/outages.ts';
import type { Instant } from '../../../log/instant.ts';
import { isSameLine } from '../../../protocol/lineLocation.ts';
import { formatSpan } from '../../../protocol/spans.ts';
import type { Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

export const missingLog: Rule = {
  id: 'unknown/missing-log',
  kind: 'unknown',
  doc: {
    title: 'Only other servers show that a server dropped out',
    evidence: 'Its own log is missing, has ended, or goes on without a role change.',
    fix: 'Add the server log and the GC log of that server. Check `zookeeper.out` and `dmesg` there. [Collect evidence](#collect-evidence) for the next time.',
  },
  whyDown(outage, cluster) {
    const { server, from, lostRole } = outage;
    const peerReport = peerReportOf(outage);
    if (!peerReport) return undefined;
    const name = serverName(server);
    // If the reporting server soon lost its role too, this follower only lost its leader, and is not at
    // fault.
    const isEffect =
      peerReport.how === 'looking' && lostRole.role !== 'leading' && !keepsServing(peerReport.reporter, from);
    const verbPhrase = isEffect ? t('lost the connection to the leader') : describePeerReport(peerReport);
    const trouble = peerReport.reporter.troubles.find((other) => isSameLine(other, peerReport.location));
    return {
      certainty: 'possible',
      isSymptom: true,
      servers: [server],
      label: lostRole.role === 'leading' ? t('Leader lost') : t('Dropped out'),
      verbPhrase,
      ...(isEffect ? { isEffect } : { text: withLogState(verbPhrase, server) }),
      fix: (deployment) => [
        askForLogs(askForFiles([server], 'gc', { outage, cluster })),
        (outage.isOpen === true || !isLogUncollected([server], outage, cluster)) &&
          (askHowContainersEnded(deployment, [server]) ??
            checkKernelLog(
              t('Check zookeeper.out and dmesg on {0} for a crash, a kill or a hung disk.', name),
              [server],
            )),
        recordNextTime(deployment, [server, peerReport.reporter]),
      ],
      evidence: [
        troubleEvidence(trouble, cluster) ??
          asEvidence(peerReport.location, t('{server} {did}', { server: name, did: verbPhrase })),
      ],
    };
  },
};

const withLogState = (verbPhrase: string, { coverage }: Server): string =>
  coverage !== 'none'
    ? t('{0}; its own log does not show why', verbPhrase)
    : t('{0}; its own log is missing', verbPhrase);

function describePeerReport({ how, reporter, loggedAt }: PeerReport): string {
  const witness = how === 'silence' && isAnonymous(reporter) ? t('the leader') : serverName(reporter);
  switch (how) {
    case 'silence':
      if (reporter.isTimeoutAssumed) return t('stopped responding to {0}, which timed out', witness);
      return t(
        'stopped responding to {0}, which timed out after {1}',
        witness,
        formatSpan(timeoutAt(reporter, loggedAt)),
      );
    case 'looking':
      return t('dropped out at an unknown time and started looking for the leader');
    case 'missed':
      return t('was absent when a new leader was elected');
    default:
      return t('lost the connection to {0}', witness);
  }
}

/**
 * Whether a server stays available after `at` for longer than a leader needs to notice that all followers
 * have left.
 */
function keepsServing(server: Server, at: Instant): boolean {
  const period = periodAt(server, at);
  return period !== undefined && isServing(period) && period.to - at > 2 * server.pingMs + 1_000;
}
