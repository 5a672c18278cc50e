import { t } from '#translate';
import { repairData, tryFirst } from '../../../advice/dataPlan.ts';
import { formatTargets, isStandalone } from '../../../advice/deployment.ts';
import { supports } from '../../../advice/names.ts';
import { hasClaimedVolumes } from '../../../advice/pods.ts';
import { changeSetting } from '../../../advice/settings.ts';
import type { Advice } from '../../../advice/step.ts';
import { type Cluster, isPartlyLogged, isServing } from '../../../facts/cluster.ts';
import { runAt } from '../../../facts/setup/banners.ts';
import { versionOf } from '../../../facts/setup/versions.ts';
import { errorsDuring, type FatalError } from '../../../facts/state/outages/fatalErrors.ts';
import { SERVER_FAILURES } from '../../../zookeeper/exceptions/serverFailures.ts';
import { hasChange } from '../../../zookeeper/version.ts';
import { errorRule } from '../../errorRule.ts';

export const noSnapshot = errorRule({
  id: 'data-damaged/no-snapshot',
  kind: 'crashed',
  blocksJoining: true,
  doc: {
    title: 'There are transaction logs but no snapshot',
    evidence:
      'A start fails with `No snapshot found, but there are log entries`, and skips no snapshot as invalid.',
    lookalike:
      'Snapshots that exist but are damaged. The log then skips them at level INFO, so for an excerpt the answer names both.',
    fix: 'Right after an upgrade from 3.4, [repair the files](#repair-the-files) by setting `snapshot.trust.empty=true`. Upgrade to 3.5.7 or later first: 3.5.6 would start empty. Remove the setting once a snapshot exists. In any other case `dataDir` was lost or is not mounted, and that setting would hide missing data: mount it, or [resync](#resync) the server.',
  },
  failures: [SERVER_FAILURES.noSnapshot],
  async describe(fault) {
    const { outage } = fault;
    if (outage && (await errorsDuring(outage)).some(({ kind }) => kind === 'snapshot-invalid'))
      return undefined;
    return {
      label: t('No snapshot'),
      verbPhrase: t('found transaction logs but no valid snapshot, and could not start'),
      // An excerpt cannot rule out damaged snapshots, because those are logged only at level INFO.
      ...(outage &&
        isPartlyLogged(outage.server) && {
          certainty: 'likely',
          verbPhrase: t(
            'found no valid snapshot and could not start, probably because the snapshots are missing or damaged',
          ),
          hedgedTexts: ['verbPhrase'],
        }),
      fix: noSnapshotFix(!fault.error || (await mayBeUpgrade(fault.error, fault.cluster))),
    };
  },
});

/** Whether the data may be from a version that could run without a snapshot. */
async function mayBeUpgrade({ server, at }: FatalError, cluster: Cluster): Promise<boolean> {
  const served = server.periods.findLast(
    (period) => isServing(period) && period.to <= (runAt(server, at)?.from ?? at),
  );
  const version = served && (await versionOf(server, cluster, served.from));
  return !version || !hasChange(version, ['3.5.3']);
}

const noSnapshotFix =
  (isUpgradePossible: boolean): Advice =>
  (deployment, servers) => {
    const repair = [
      // ZooKeeper 3.5 logs no version if it fails to start. A logged 3.4 may thus be from before the upgrade.
      supports(deployment, 'snapshot.trust.empty', servers) !== true &&
        t(
          'Upgrade to 3.5.7 or later first, if the server is older. With the next setting, 3.5.6 starts without its data (ZOOKEEPER-3644).',
        ),
      changeSetting(deployment, servers, 'snapshot.trust.empty', true, {
        skipVersionCheck: true,
        risk: 'data',
        note: t(
          'Do so only right after an upgrade from 3.4. Otherwise it hides lost data, which must come from a quorum or a backup instead. Remove it once version-2 has a snapshot.',
        ),
      }),
    ];
    const shortcuts = [
      !hasClaimedVolumes(deployment) &&
        t(
          'Check that the volume for dataDir is mounted on {0}. If it was not, only mount it and restart.',
          formatTargets(deployment, servers),
        ),
      isUpgradePossible &&
        !isStandalone(deployment) &&
        deployment.hasQuorumWithout(servers) === undefined &&
        t(
          'If every server fails like this right after an upgrade from 3.4, only upgrade to 3.5.7 or later, and start once with snapshot.trust.empty=true.',
        ),
    ];
    return tryFirst(shortcuts, repairData(deployment, servers, { repair: isUpgradePossible && repair }));
  };
