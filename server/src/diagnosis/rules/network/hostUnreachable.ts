import { t } from '@vscode/l10n';
import { checkKernelLog } from '../../../advice/inspect.ts';
import { lacksPackets } from '../../../facts/links/traffic/direction.ts';
import { serverName } from '../../../facts/names.ts';
import type { Rule } from '../../rule.ts';
import { cutOffFromLeader, findMeasuredLink } from './brokenLink.ts';

export const hostUnreachable: Rule = {
  id: 'network/host-unreachable',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'A host became unreachable',
    evidence:
      'The [traffic](traffic.md) shows that the host stopped acknowledging packets, and nothing shows whether it kept running.',
    fix: 'Check the uptime of the host, and the state of its network link.',
  },
  async whyDown(outage, cluster) {
    const failure = await findMeasuredLink(outage, cluster);
    if (!failure || failure.bothRan || !lacksPackets(failure.way) || failure.way.to !== outage.server)
      return undefined;
    return {
      certainty: 'proven',
      servers: [outage.server],
      label: t('Unreachable'),
      verbPhrase: failure.way.mayBeLate
        ? t('became unreachable from {0}', serverName(failure.peer))
        : t('became unreachable from {0} (its network link or host was down)', serverName(failure.peer)),
      verbPhraseForAll: cutOffFromLeader,
      fix: () =>
        checkKernelLog(
          t(
            'Check the uptime of the host of {0}, and its system log for a network link that went down.',
            serverName(outage.server),
          ),
          [outage.server],
        ),
      evidence: failure.evidence,
    };
  },
};
