import { t } from '#translate';
import { repairData } from '../../../advice/dataPlan.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { errorsDuring, type FatalError, NO_SNAPSHOT } from '../../../facts/state/outages/fatalErrors.ts';
import { statesFailure } from '../../../zookeeper/exceptions/failure.ts';
import { HOST_FAILURES } from '../../../zookeeper/exceptions/hostFailures.ts';
import { SERVER_FAILURES } from '../../../zookeeper/exceptions/serverFailures.ts';
import { errorRule } from '../../errorRule.ts';

/** An intact snapshot is also skipped if it cannot be read, or if it exceeds jute.maxbuffer. */
const mayBeIntact = ({ reason }: FatalError): boolean =>
  statesFailure(reason, HOST_FAILURES.noAccess, HOST_FAILURES.diskError, HOST_FAILURES.tooManyFiles) ||
  /length = \d{1,8}$/.test(reason);

export const damagedSnapshot = errorRule({
  id: 'data-damaged/snapshot',
  kind: 'crashed',
  blocksJoining: true,
  doc: {
    title: 'The snapshots are damaged',
    evidence:
      'A start skips each snapshot as invalid, and fails with `Not able to find valid snapshots` or `No snapshot found`.',
    fix: '[Resync](#resync) the server. Without a quorum, [restore](#restore) the data of another server, or a backup.',
  },
  failures: NO_SNAPSHOT,
  async describe(fault) {
    const { outage, reason, name } = fault;
    const skipped = (outage ? await errorsDuring(outage) : []).filter(
      ({ kind }) => kind === 'snapshot-invalid',
    );
    if (skipped.length === 0 && statesFailure(reason, SERVER_FAILURES.noSnapshot)) return undefined;
    if (skipped.some(mayBeIntact)) return undefined;
    return {
      label: t('Damaged snapshot'),
      verbPhrase: t('could not start because its snapshots are damaged'),
      verbPhraseForAll: () => t('could not start because their snapshots are damaged'),
      fix: repairData,
      evidence: [asEvidence(skipped[0], t('{0} skipped a damaged snapshot', name), skipped.length)],
    };
  },
});
