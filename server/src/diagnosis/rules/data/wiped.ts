import { t } from '@vscode/l10n';
import { compareData, compareWithLeader } from '../../../advice/data.ts';
import { confirmQuorum, restore } from '../../../advice/dataPlan.ts';
import { formatTargets, isStandalone } from '../../../advice/deployment.ts';
import { writeMyid } from '../../../advice/members.ts';
import { restart } from '../../../advice/restart.ts';
import { SERVER_FAILURES } from '../../../cluster/exceptions/serverFailures.ts';
import { wasAvailableBefore } from '../../../facts/outages/fatalErrors.ts';
import { errorRule } from '../../errorRule.ts';

export const dataWiped = errorRule({
  id: 'data-damaged/wiped',
  kind: 'crashed',
  doc: {
    title: 'The data directory was emptied',
    evidence: 'A server that was available before fails to start with `myid file is missing`.',
    lookalike:
      'A volume that is not mounted, or a changed `dataDir`. The log cannot show which, so check both before you write a new `myid`.',
    fix: 'Check that the data volume is mounted. If the data is gone and the other servers have a quorum, write the `myid` file again and [restart](#restart) the server, which syncs from the leader. Never start a majority empty: it would overwrite the data of the rest.',
  },
  failures: [SERVER_FAILURES.noMyid],
  describe({ error, name }) {
    if (!error || !wasAvailableBefore(error)) return undefined;
    return {
      certainty: 'possible',
      label: t('Data directory emptied'),
      verbPhrase: t('lost its myid file, possibly because its data directory was emptied or is not mounted'),
      verbPhraseForAll: () =>
        t('lost their myid files, possibly because their data directories were emptied or are not mounted'),
      fix: (deployment, servers) => [
        t(
          'Check that dataDir of {0} is unchanged and its volume is mounted. If it was not, only correct that and restart.',
          name,
        ),
        isStandalone(deployment) || !deployment.canSpare(servers)
          ? [
              t(
                'Do not start {0} empty: an empty majority overwrites the data of the rest.',
                formatTargets(deployment, servers),
              ),
              restore(deployment, servers),
            ]
          : confirmQuorum(deployment, servers),
        writeMyid(deployment, servers, error.server.myid),
        restart(
          deployment,
          servers,
          deployment.canSpare(servers)
            ? compareWithLeader(deployment, servers)
            : compareData(deployment, servers),
        ),
      ],
    };
  },
});
