import { t } from '#translate';
import { runsInContainers } from '../../../advice/containers.ts';
import { checkKernelLog } from '../../../advice/inspect.ts';
import { ifKilledForMemory } from '../../../advice/memory.ts';
import { askWhyPodEnded } from '../../../advice/pods.ts';
import { restartIfStillOut, startUnlessStopIntended } from '../../../advice/restart.ts';
import { type Advice, askWhatRan } from '../../../advice/step.ts';
import { podOf } from '../../../facts/kubernetes/pods.ts';
import { formatNameList, serverName } from '../../../facts/names.ts';
import { containerDetail, fromEndReports, isOnlyInDocker } from '../../reportedExits.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { collectedFilesOf, endEvidence, findExitWithoutError } from './exitWithoutError.ts';

const killedTexts = (): Pick<OutageFinding, 'label' | 'verbPhrase' | 'verbPhraseForAll'> => ({
  label: t('Killed'),
  verbPhrase: t('was killed with SIGKILL'),
  verbPhraseForAll: () => t('were killed with SIGKILL'),
});

export const killed: Rule = {
  id: 'ended/killed',
  kind: 'crashed',
  isOnlyProcessEnd: true,
  explainsNoErrors: true,
  doc: {
    title: 'The server was killed, or its JVM crashed',
    evidence:
      'The GC log lacks the heap summary that this JVM prints on a clean exit, or systemd, Kubernetes, Docker or Compose reports SIGKILL, which is the exit code 137.',
    lookalike: 'A clean stop whose GC log was cut off. Only a report of SIGKILL proves this cause.',
    fix: 'Look for the OOM killer in `dmesg`, for `OOMKilled` in `kubectl describe pod` or `docker inspect`, and for `zookeeper.out` and `hs_err_pid*.log`.',
  },
  problems: fromEndReports(
    'sigkill',
    (report) => ({
      ...killedTexts(),
      ...containerDetail(report),
      fix: (deployment, servers) => [
        ifKilledForMemory(deployment, servers),
        restartIfStillOut(deployment, servers),
      ],
    }),
    isOnlyInDocker,
  ).problems,
  async whyDown(outage, cluster) {
    const end = await findExitWithoutError(outage, cluster);
    if (end?.how !== 'killed' || end.silentSince !== undefined) return undefined;
    const name = serverName(outage.server);
    const { hasConsole, hasKernelLog } = await collectedFilesOf(outage, cluster);
    const pod = podOf(outage.server, cluster);
    const missing = [
      !hasConsole && 'zookeeper.out',
      !end.signal && 'hs_err_pid*.log',
      !hasKernelLog && (pod ? 'kubectl describe pod' : 'dmesg'),
    ].filter((file) => file !== false);
    const text =
      missing.length > 0 &&
      t(
        'Collect {0} from {1}, to see whether it ran out of memory.',
        formatNameList(missing, missing.length),
        name,
      );
    const isSlowStop = end.signal?.stop === 'timed-out';
    const findOutWhy: Advice = (deployment, servers) => {
      if (isSlowStop)
        return t(
          'If {0} is slow to stop again, take a thread dump with jstack while systemd waits for it.',
          name,
        );
      if (runsInContainers(deployment, servers)) return ifKilledForMemory(deployment, servers);
      return [
        end.signal && askWhatRan(t('Find out who killed {0}.', name)),
        pod
          ? askWhyPodEnded(outage, pod, cluster)
          : text && (hasKernelLog ? text : checkKernelLog(text, servers)),
      ];
    };
    const finding: OutageFinding = {
      // A missing line proves nothing: the GC log may be cut off, or come from a JVM that words it differently.
      certainty: end.signal && !end.signal.isInferred ? 'proven' : 'likely',
      servers: [outage.server],
      label: t('Killed or crashed'),
      verbPhrase: t('was killed or crashed'),
      verbPhraseForAll: () => t('were killed or crashed'),
      text: t('killed or crashed: the GC log shows no JVM shutdown'),
      fix: (deployment, servers) => [
        findOutWhy(deployment, servers),
        (isSlowStop ? startUnlessStopIntended : restartIfStillOut)(deployment, servers),
      ],
      plannedRestart: 'no',
      ...(await endEvidence(outage, end, cluster)),
    };
    if (!end.signal) return finding;
    return {
      ...finding,
      ...killedTexts(),
      text: t('killed with SIGKILL'),
      ...(isSlowStop && { detail: t('systemd was stopping it, and that took longer than TimeoutStopSec.') }),
    };
  },
};
