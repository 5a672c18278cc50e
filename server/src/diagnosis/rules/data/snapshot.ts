import { t } from '@vscode/l10n';
import { resync } from '../../../advice/dataPlan.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { errorsDuring, NO_SNAPSHOT } from '../../../facts/outages/fatalErrors.ts';
import { errorRule } from '../../errorRule.ts';

export const damagedSnapshot = errorRule({
  id: 'data-damaged/snapshot',
  kind: 'crashed',
  doc: {
    title: 'The snapshots are damaged',
    evidence:
      'A start skips each snapshot as invalid, and fails with `Not able to find valid snapshots` or `No snapshot found`.',
    fix: '[Resync](#resync) the server. Without a quorum, it needs the data of another server, or a backup.',
  },
  pattern: NO_SNAPSHOT,
  async describe(fault) {
    const { outage, reason, name } = fault;
    const skipped = (outage ? await errorsDuring(outage) : []).filter(
      ({ kind }) => kind === 'snapshot-invalid',
    );
    if (skipped.length === 0 && reason.includes('No snapshot found')) return undefined;
    // An intact snapshot is also skipped if it cannot be read, or if it exceeds jute.maxbuffer.
    if (skipped.some((error) => /denied|Input\/output|open files|length = \d{1,8}$/.test(error.reason)))
      return undefined;
    return {
      label: t('Damaged snapshot'),
      verbPhrase: t('could not start because its snapshots are damaged'),
      verbPhraseForAll: () => t('could not start because their snapshots are damaged'),
      fix: resync,
      evidence: [asEvidence(skipped[0], t('{0} skipped a damaged snapshot', name), skipped.length)],
    };
  },
});
