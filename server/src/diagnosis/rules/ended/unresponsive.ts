import { t } from '#translate';
import { serverName } from '../../../facts/names.ts';
import type { Rule } from '../../rule.ts';
import { endEvidence, findExitWithoutError } from './exitWithoutError.ts';

export const unresponsive: Rule = {
  id: 'ended/unresponsive',
  kind: 'ended',
  isOnlyProcessEnd: true,
  doc: {
    title: 'The server hung, or its host went down',
    evidence:
      'Its connections were not closed, the others timed out waiting for it, and its next line is a start.',
    fix: 'Check the uptime and the system log of the host.',
  },
  async whyDown(outage, cluster) {
    const end = await findExitWithoutError(outage, cluster);
    if (end?.silentSince === undefined) return undefined;
    return {
      certainty: 'proven',
      servers: [outage.server],
      label: t('Unresponsive'),
      verbPhrase: t('stopped responding until its next start (it hung, or its host went down)'),
      verbPhraseForAll: () =>
        t('stopped responding until their next start (they hung, or their hosts went down)'),
      fix: () =>
        t(
          'Check the uptime and the system log of the host of {0}. If it hangs again, take a thread dump with jstack before you restart it.',
          serverName(outage.server),
        ),
      ...(end.how === 'killed' && { kind: 'crashed' }),
      plannedRestart: 'no',
      ...(await endEvidence(outage, end, cluster)),
    };
  },
};
