import { t } from '#translate';
import { asEvidence } from '../../../facts/evidence.ts';
import { messagesWith } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import { onsetOf, troublesAtStart } from '../../../facts/state/outages/failures.ts';
import { serverSentence } from '../../errorRule.ts';
import type { ExcerptRule } from '../../excerptRule.ts';
import { messageGroupOf, problemFields } from '../../repeats.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

export const zxidRollover: ExcerptRule = {
  id: 'epoch/zxid-rollover',
  kind: 'unknown',
  doc: {
    title: 'The zxid counter rolled over',
    evidence:
      'The leader logs `zxid lower 32 bits have rolled over`, as its reason to step down or in an exception.',
    fix: 'This is by design after 2³² writes in one epoch. Reduce the write rate, or restart the leader at a quiet time before then.',
  },
  async whyDown(outage, cluster) {
    if (outage.stall || outage.lostRole.role === 'following') return undefined;
    const [stepDown] = troublesAtStart(outage, 'zxids-used-up');
    const [error] = await messagesWith(outage.server, 'bits have rolled over', onsetOf(outage));
    if (!stepDown && !error) return undefined;
    return {
      certainty: 'proven',
      servers: [outage.server],
      label: t('zxid rollover'),
      verbPhrase: forcedElection(),
      fix: rolloverFix,
      evidence: [troubleEvidence(stepDown, cluster) ?? asEvidence(error, t('zxid rollover'))],
    };
  },
  async inExcerpt(server) {
    const errors = messageGroupOf(await messagesWith(server, 'bits have rolled over'));
    if (!errors) return undefined;
    return {
      ...problemFields(errors, t('zxid rollover')),
      certainty: 'proven',
      label: t('zxid rollover'),
      sentences: [serverSentence(serverName(server), forcedElection())],
      fix: rolloverFix,
    };
  },
};

const forcedElection = (): string => t('forced a leader election because the zxid counter rolled over');

const rolloverFix = (): string =>
  t(
    'This happens by design after 4.3 billion writes in one epoch. Reduce the write rate, or restart the leader at a quiet time before the next one.',
  );
