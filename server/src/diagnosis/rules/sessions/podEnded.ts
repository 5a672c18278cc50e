import { t } from '@vscode/l10n';
import { findWhoDeleted } from '../../../advice/pods.ts';
import { isServing } from '../../../facts/cluster.ts';
import { REPORT_SLACK_MS } from '../../../facts/ends/endReport.ts';
import { endsInKubernetes } from '../../../facts/ends/kubernetes.ts';
import { evidenceOfReport, reportSentence } from '../../../facts/kubernetes/reports.ts';
import { wasRolledOut } from '../../../facts/kubernetes/rollouts.ts';
import { formatServerList } from '../../../facts/names.ts';
import { isQuorumWithout } from '../../../facts/quorum.ts';
import { lossEvidence } from '../../../facts/sessions/disruption.ts';
import { CLOCK_TOLERANCE_MS } from '../../../log/tolerances.ts';
import type { Rule } from '../../rule.ts';
import { findDataLoss } from '../data/lostWrites.ts';

/** After a longer time without a log, other pods may have come and gone. */
const MAX_DOWN_MS = 600_000;

export const podEnded: Rule = {
  id: 'quorum-lost/pod-ended',
  kind: 'unknown',
  isOrdinaryForClients: true,
  doc: {
    title: "A server's container ended, and its log is gone",
    evidence:
      "The client's connection closes as Kubernetes reports the end of a server's container, before that server's log begins. That explains a lost session only if the other servers were no quorum.",
    lookalike: 'A proxy that closed the connection at the same moment.',
    fix: 'A rollout needs nothing. Otherwise find out why the container ended.',
  },
  async whyDisrupted(disruption, cluster) {
    const [loss] = disruption.events;
    if (!loss) return undefined;
    const ends = endsInKubernetes(cluster).flatMap(({ server, source, at = NaN, until = at }) => {
      const backAt = server?.periods.find(isServing)?.from ?? NaN;
      const isDown = at - CLOCK_TOLERANCE_MS <= loss.at && loss.at < backAt && backAt - at <= MAX_DOWN_MS;
      return server && source && isDown ? { server, source, at, until } : [];
    });
    const hasQuorum =
      cluster.voters > 1 &&
      isQuorumWithout(
        ends.map(({ server }) => server),
        loss.at,
        cluster,
      );
    const isMove = loss.kind === 'connection-closed' && disruption.outcome === 'survived';
    const causes = ends.filter(({ until }) => !hasQuorum || (isMove && loss.at <= until + REPORT_SLACK_MS));
    if (!causes[0]) return undefined;
    const { server, source, at } = causes[0];
    const servers = [...new Set(causes.map((end) => end.server))];
    const isRollout = hasQuorum && wasRolledOut(server, at, at, cluster);
    const lost = hasQuorum ? undefined : await findDataLoss(cluster);
    const dataLoss = lost && lost.from > at && lost.from - at <= MAX_DOWN_MS ? lost : undefined;
    const names = formatServerList(servers);
    return {
      certainty: 'likely',
      isEffect: true,
      servers,
      // A move in a rollout, or the wait for a new session, is no problem of its own.
      ...((isRollout || (dataLoss && !loss.wasConnected)) && { isRemark: true }),
      label: isRollout ? t('Rolling restart') : t('Server unavailable'),
      text: isRollout
        ? t('a rollout replaced the pod of {0}', names)
        : dataLoss
          ? t('{0} went down, and came back without data', names)
          : t('{0} went down', names),
      detail: reportSentence(source),
      fix:
        dataLoss?.fix ??
        (() =>
          isRollout
            ? t('If the rollout was planned, there is nothing to do.')
            : source.event.message.startsWith('Stopping')
              ? findWhoDeleted(servers)
              : t('If this was not planned, find out what led to that report.')),
      evidence: [evidenceOfReport(source), dataLoss?.evidence[0], lossEvidence(disruption)],
    };
  },
};
