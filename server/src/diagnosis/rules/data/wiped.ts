import { t } from '#translate';
import { dataProcedure, ifFolderIsGone, ifStillOut } from '../../../advice/dataPlan.ts';
import { formatTargets } from '../../../advice/deployment.ts';
import { writeMyid } from '../../../advice/members.ts';
import { restart } from '../../../advice/restart.ts';
import { wasAvailableBefore } from '../../../facts/state/outages/fatalErrors.ts';
import { SERVER_FAILURES } from '../../../zookeeper/exceptions/serverFailures.ts';
import { errorRule } from '../../errorRule.ts';

export const dataWiped = errorRule({
  id: 'data-damaged/wiped',
  kind: 'crashed',
  blocksJoining: true,
  doc: {
    title: 'The data directory was emptied',
    evidence: 'A server that was available before fails to start with `myid file is missing`.',
    lookalike:
      'A volume that is not mounted, or a changed `dataDir`. The log cannot show which, so check both before you write a new `myid`.',
    fix: '[Copy and compare the data](#data), and check that its volume is mounted. If `version-2` is still there, only write `myid` and [restart](#restart) the server. Never start a majority empty: it would overwrite the data of the rest.',
  },
  failures: [SERVER_FAILURES.noMyid],
  describe({ error }) {
    if (!error || !wasAvailableBefore(error)) return undefined;
    return {
      certainty: 'possible',
      // The missing file needs a repair in each case, and the procedure for data is safe in each.
      guess: { suspects: t('a data directory that was emptied or is not mounted, or a changed dataDir') },
      label: t('myid lost'),
      verbPhrase: t('lost its myid file'),
      verbPhraseForAll: () => t('lost their myid files'),
      fix: (deployment, servers) =>
        ifStillOut(deployment, servers, (out, opening) =>
          dataProcedure(
            deployment,
            [
              {
                isFaultCheck: true,
                text: t(
                  'Check that dataDir of {0} is unchanged and its volume is mounted. If it was not, only correct that and restart.',
                  formatTargets(deployment, out),
                ),
              },
              ifFolderIsGone(deployment, out),
              writeMyid(deployment, out, out[0]?.myid),
              restart(deployment, out, false),
            ],
            opening,
          ),
        ),
    };
  },
});
