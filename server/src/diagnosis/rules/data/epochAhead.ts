import { t } from '#translate';
import { ifStillOut, reconcile } from '../../../advice/dataPlan.ts';
import { errorsDuring } from '../../../facts/state/outages/fatalErrors.ts';
import { SERVER_FAILURES } from '../../../zookeeper/exceptions/serverFailures.ts';
import { errorRule } from '../../errorRule.ts';

const REFUSAL = /Leaders epoch, (\d{1,10}) is less than accepted epoch, (\d{1,10})/;

export const epochAhead = errorRule({
  id: 'epoch/ahead-of-leader',
  kind: 'unknown',
  blocksJoining: true,
  doc: {
    title: "A server has accepted a higher epoch than the leader's",
    evidence: 'Its attempts to follow fail with `Leaders epoch, … is less than accepted epoch`.',
    fix: 'Either its data is from another ensemble, or the other servers lost theirs. [Reconcile](#reconcile) them.',
  },
  failures: [SERVER_FAILURES.olderLeader],
  isOnlyAtJoin: true,
  async describe(fault) {
    const { outage, reason } = fault;
    const attempts = (outage ? await errorsDuring(outage) : []).filter((error) => REFUSAL.test(error.reason));
    // A single refusal is a race between two elections.
    if (attempts.length < 2 && !outage?.isOpen && !outage?.isEndUnknown) return undefined;
    const [, leaderEpoch = '', acceptedEpoch = ''] = REFUSAL.exec(reason) ?? [];
    return {
      label: t('Epoch ahead of the leader'),
      verbPhrase: t(
        "refused to follow because its acceptedEpoch ({0}) is higher than the leader's epoch ({1})",
        acceptedEpoch,
        leaderEpoch,
      ),
      verbPhraseForAll: () =>
        t("refused to follow because their acceptedEpoch is higher than the leader's epoch"),
      fix: (deployment, servers) =>
        ifStillOut(deployment, servers, (_out, { check }) => reconcile(deployment, undefined, check)),
    };
  },
});
