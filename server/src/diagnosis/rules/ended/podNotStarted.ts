import { t } from '#translate';
import { spreadPods } from '../../../advice/pods.ts';
import { checkServing } from '../../../advice/restart.ts';
import { kubectl, nameArg, shell } from '../../../advice/shell.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { type KnownPod, podOf } from '../../../facts/kubernetes/pods.ts';
import {
  evidenceOfReport,
  isWithin,
  nextStartOf,
  type Report,
  reportSentence,
  reportsOfPod,
} from '../../../facts/kubernetes/reports.ts';
import { deletionIn, isReplaced } from '../../../facts/kubernetes/rollouts.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { periodBegunBy } from '../../../facts/state/roles/periods.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

/** A new pod often waits for a shorter time, as for its volume. */
const MIN_WAIT_MS = 30_000;

/** Whether a warning is about starting a pod, and not about stopping or running one. */
const isObstacle = ({ event: { reason, isWarning } }: Report): boolean =>
  isWarning &&
  /Failed|^Err[A-Z]|^Unschedulable/.test(reason) &&
  !/Kill|Stop|FailedTo|Recreating/.test(reason);

export const podNotStarted: Rule = {
  id: 'ended/pod-not-started',
  kind: 'ended',
  explainsNoErrors: true,
  doc: {
    title: 'Kubernetes did not start the pod again',
    evidence:
      'While the server is down, its pod has a warning such as `FailedScheduling` or `FailedMount`, and does not start in the next 30 s. Or its StatefulSet deleted the pod, and created no new one.',
    lookalike: 'Events that were saved just before the new pod was created.',
    fix: 'Resolve what the event names. Scale a StatefulSet back up: fewer pods do not make the server list shorter.',
  },
  whyNotJoined(outage, cluster) {
    const { server, from, to, isOpen } = outage;
    const pod = podOf(server, cluster);
    const obstacles = reportsOfPod(pod, cluster).filter(
      (report) =>
        isObstacle(report) &&
        isWithin(report, from, isOpen ? Infinity : to) &&
        periodBegunBy(server, Math.max(from, report.at))?.role === 'down' &&
        nextStartOf(server, report.at, cluster) >= (isOpen ? Infinity : report.at + MIN_WAIT_MS),
    );
    // One reason may come with several messages, of which only the longest has the details.
    const [report] = obstacles
      .filter(({ event }) => event.reason === obstacles.at(-1)?.event.reason)
      .sort((a, b) => b.event.message.length - a.event.message.length);
    if (!report) return pod && findScaleDown(outage, pod, cluster);
    return {
      certainty: 'proven',
      servers: [server],
      label: t('Pod not started'),
      verbPhrase: t('could not be started again ({0})', quoteLog(report.event.reason)),
      detail: reportSentence(report),
      fix: (deployment, servers) =>
        isOpen
          ? [
              t(
                'Resolve what Kubernetes reported. If that changes the StatefulSet, delete the waiting pod afterwards, but keep its PVC.',
              ),
              checkServing(deployment, servers),
            ]
          : [
              t(
                'Kubernetes has started the pod since. If this was not planned, find out what led to its report.',
              ),
              servers.length > 1 && spreadPods(),
            ],
      evidence: [evidenceOfReport(report)],
    };
  },
};

function findScaleDown(
  { server, from, isOpen }: ServerOutage,
  pod: KnownPod,
  cluster: Cluster,
): OutageFinding | undefined {
  const deletion = isOpen && !pod.described && deletionIn(server, from, Infinity, cluster);
  if (!deletion || isReplaced(server, deletion, cluster, Infinity)) return undefined;
  return {
    certainty: 'likely',
    servers: [server],
    label: t('Scaled down'),
    verbPhrase: t('stayed down because the StatefulSet was scaled down'),
    detail: reportSentence(deletion),
    fix: (deployment, servers) => [
      {
        text: t(
          'If the server list still has {0} servers, check that their PVCs still exist, and scale the StatefulSet back up. Fewer pods do not make the quorum smaller.',
          cluster.size,
        ),
        command: shell`${kubectl(pod.namespace)} scale statefulset ${nameArg(deletion.event.name)} --replicas=${cluster.size}`,
        isStart: true,
        servers,
      },
      checkServing(deployment, servers),
    ],
    evidence: [evidenceOfReport(deletion)],
  };
}
