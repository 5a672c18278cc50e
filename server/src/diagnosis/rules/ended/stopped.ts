import { t } from '@vscode/l10n';
import { checkLauncherLog } from '../../../advice/inspect.ts';
import { startUnlessStopIntended } from '../../../advice/restart.ts';
import { serverName } from '../../../facts/names.ts';
import type { Rule } from '../../rule.ts';
import { withEmptyReturn } from './cameBackEmpty.ts';
import { collectedFilesOf, endEvidence, findExitWithoutError, readSyslogStep } from './exitWithoutError.ts';

export const stopped: Rule = {
  id: 'ended/stopped',
  kind: 'ended',
  isOnlyProcessEnd: true,
  mayBePlanned: true,
  explainsNoErrors: true,
  doc: {
    title: 'The server was stopped',
    evidence:
      'The server logs its shutdown, its GC log ends with the heap summary that a JVM prints on a clean exit, systemd stops its unit, or systemd or Kubernetes reports SIGTERM.',
    fix: 'If the stop was not planned, find out who sent SIGTERM: `journalctl`, or the events of the pod.',
  },
  async whyDown(outage, cluster) {
    const end = await findExitWithoutError(outage, cluster);
    if (end?.how !== 'stopped' || end.silentSince !== undefined) return undefined;
    const { syslog } = await collectedFilesOf(outage, cluster);
    return withEmptyReturn(outage, {
      certainty: 'proven',
      servers: [outage.server],
      label: outage.isOpen ? t('Stopped') : t('Restart'),
      verbPhrase: t('was stopped'),
      verbPhraseForAll: () => t('were stopped'),
      text: end.signal?.stop
        ? t('stopped by systemd')
        : end.jvmEnd
          ? t('stopped: the GC log shows a clean JVM shutdown')
          : end.signal
            ? t('stopped with SIGTERM')
            : t('stopped: the server logged its shutdown'),
      fix: (deployment, servers) => [
        syslog !== undefined
          ? readSyslogStep(syslog, outage)
          : {
              ...checkLauncherLog(
                deployment,
                servers,
                t(
                  'If this was not planned, find out who stopped {0}. Check journalctl on its host, or the events of its pod.',
                  serverName(outage.server),
                ),
              ),
              asksWhatRan: true,
            },
        startUnlessStopIntended(deployment, servers),
      ],
      plannedRestart: 'yes',
      // The preceding lines are from a second process that failed to start, so only the GC log shows when
      // this one ended.
      ...(outage.lostRole.hasSecondStart && end.jvmEnd && { since: end.jvmEnd.at }),
      ...(await endEvidence(outage, end, cluster)),
    });
  },
};
