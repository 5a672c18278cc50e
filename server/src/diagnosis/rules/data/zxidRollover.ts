import { t } from '@vscode/l10n';
import { troublesAtStart } from '../../../facts/outages/failures.ts';
import type { Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

export const zxidRollover: Rule = {
  id: 'epoch/zxid-rollover',
  kind: 'unknown',
  doc: {
    title: 'The zxid counter rolled over',
    evidence: 'The leader steps down with `zxid lower 32 bits have rolled over`.',
    fix: 'This is by design after 2³² writes in one epoch. Reduce the write rate, or restart the leader at a quiet time before then.',
  },
  whyDown(outage, cluster) {
    const [rollover] = troublesAtStart(outage, 'zxids-used-up');
    if (!rollover || outage.lostRole.role === 'following') return undefined;
    return {
      certainty: 'proven',
      servers: [outage.server],
      label: t('zxid rollover'),
      verbPhrase: t('forced a leader election because the zxid counter rolled over'),
      fix: () =>
        t(
          'This happens by design after 4.3 billion writes in one epoch. Reduce the write rate, or restart the leader at a quiet time before the next one.',
        ),
      evidence: [troubleEvidence(rollover, cluster)],
    };
  },
};
