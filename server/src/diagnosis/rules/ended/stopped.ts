import { t } from '#translate';
import { checkLauncherLog } from '../../../advice/inspect.ts';
import { askWhyPodEnded, findWhoDeleted } from '../../../advice/pods.ts';
import { startUnlessStopIntended, checkServing } from '../../../advice/restart.ts';
import type { Advice } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { podOf } from '../../../facts/kubernetes/pods.ts';
import { type Report, reportSentence } from '../../../facts/kubernetes/reports.ts';
import { isDeletion, wasRolledOut } from '../../../facts/kubernetes/rollouts.ts';
import { serverName } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { withEmptyReturn } from './cameBackEmpty.ts';
import {
  collectedFilesOf,
  endEvidence,
  type ExitWithoutError,
  findExitWithoutError,
  readSyslogStep,
} from './exitWithoutError.ts';

/** A server that is away for longer was left stopped, and not just restarted. */
const MAX_RESTART_MS = 120_000;

export const stopped: Rule = {
  id: 'ended/stopped',
  kind: 'ended',
  isOnlyProcessEnd: true,
  mayBePlanned: true,
  explainsNoErrors: true,
  doc: {
    title: 'The server was stopped',
    evidence:
      'The server logs its shutdown, its GC log ends with the heap summary that a JVM prints on a clean exit, systemd stops its unit, Kubernetes stops its container, or one of these or Docker reports SIGTERM, which is the exit code 143. The reason that Kubernetes gives, such as `Evicted`, is quoted.',
    lookalike: 'Another stop of the same pod, if the report of Kubernetes has no exact time.',
    fix: 'If the stop was not planned, find out who sent SIGTERM: `journalctl`, or the events of the pod.',
  },
  async whyDown(outage, cluster) {
    const end = await findExitWithoutError(outage, cluster);
    if (end?.how !== 'stopped' || end.silentSince !== undefined) return undefined;
    const evidence = await endEvidence(outage, end, cluster);
    if (end.signal?.source && !end.signal.source.end)
      return withEmptyReturn(outage, {
        ...stopOfPod(outage, end.signal.source, cluster),
        ...evidence,
        certainty: end.signal.isInferred ? 'likely' : 'proven',
      });
    const pod = podOf(outage.server, cluster);
    const { syslog } = await collectedFilesOf(outage, cluster);
    const askWhoStopped: Advice = (deployment, servers) => {
      if (pod) return askWhyPodEnded(outage, pod, cluster);
      if (syslog !== undefined) return readSyslogStep(syslog, outage);
      const text = t(
        'If this was not planned, find out who stopped {0}. Check journalctl on its host, or the events of its pod.',
        serverName(outage.server),
      );
      return { ...checkLauncherLog(deployment, servers, text), asksWhatRan: true };
    };
    return withEmptyReturn(outage, {
      certainty: 'proven',
      servers: [outage.server],
      label: outage.isOpen || outage.to - outage.from > MAX_RESTART_MS ? t('Stopped') : t('Restart'),
      verbPhrase: t('was stopped'),
      verbPhraseForAll: () => t('were stopped'),
      text: howStopped(end),
      fix: (deployment, servers) => [
        askWhoStopped(deployment, servers),
        startUnlessStopIntended(deployment, servers),
      ],
      plannedRestart: 'yes',
      ...evidence,
    });
  },
};

/** Describes a stop by the kubelet. `report` is its reason, or else only the stop itself. */
function stopOfPod(
  { server, from }: ServerOutage,
  report: Report,
  cluster: Cluster,
): Omit<OutageFinding, 'certainty' | 'evidence'> {
  const hasReason = report.event.reason !== 'Killing';
  const check = wasRolledOut(server, from, from, cluster)
    ? t('If the rollout was not planned, find out who changed the StatefulSet.')
    : t('If this was not planned, find out what led to that report.');
  return {
    servers: [server],
    label: t('Pod stopped'),
    verbPhrase: t('was stopped by Kubernetes'),
    verbPhraseForAll: () => t('were stopped by Kubernetes'),
    ...(hasReason && { detail: reportSentence(report) }),
    fix: (deployment, servers) => [
      hasReason ? check : findWhoDeleted(servers),
      checkServing(deployment, servers),
    ],
    plannedRestart: hasReason && !isDeletion(report) ? 'no' : 'yes',
  };
}

function howStopped({ signal, jvmEnd }: ExitWithoutError): string {
  if (signal?.stop) return t('stopped by systemd');
  if (jvmEnd) return t('stopped: the GC log shows a clean JVM shutdown');
  return signal ? t('stopped with SIGTERM') : t('stopped: the server logged its shutdown');
}
