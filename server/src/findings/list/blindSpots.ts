// Says what the servers' logs cannot show: the roles of quiet servers, and the time before pods were replaced.
import { t } from '#translate';
import { deploymentOf, distributionIn } from '../../advice/deployment.ts';
import { hasClaimedVolumes } from '../../advice/pods.ts';
import { rolloutNote } from '../../advice/settings.ts';
import { sentences } from '../../advice/step.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { rolloutsOf } from '../../facts/kubernetes/rollouts.ts';
import { formatServerList } from '../../facts/names.ts';
import { quietServersOf } from '../../facts/setup/quietServers.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { overlapMs, type Span } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import { mostCommonZone } from '../clusterHistory.ts';

/** Names the servers that log no INFO lines, and says how to change that. */
export async function quietServerNotes(cluster: Cluster): Promise<string[]> {
  const quiet = quietServersOf(cluster);
  if (quiet.length === 0) return [];
  const deployment = await deploymentOf(cluster);
  const { logLevel, runsIn } = distributionIn(deployment, quiet);
  const note = sentences(
    t('No INFO line of ZooKeeper was found for {0}, so outages may be missing.', formatServerList(quiet)),
    logLevel
      ? t('The Helm chart logs only errors by default. Set {0}: INFO in its values.', logLevel)
      : t(
          'If it logs only errors, set the level of its root logger to INFO. If it logs to another file, add that.',
        ),
    rolloutNote(deployment, quiet),
    runsIn === 'pod' &&
      !hasClaimedVolumes(deployment) &&
      t('Data that is not on a persistent volume is then lost.'),
  );
  return [note];
}

/** Names the rollouts that only Kubernetes' events show. */
export function unseenRolloutNotes({ cluster, serverIncidents }: ClusterIncidents, span: Span): string[] {
  if (cluster.size < 2) return [];
  return rolloutsOf(cluster)
    .filter((rollout) => overlapMs(rollout, span) > 0)
    .filter(({ from, to }) => !serverIncidents.some((incident) => incident.from <= to && incident.to >= from))
    .map(({ servers, from }) =>
      sentences(
        t(
          'A rollout that began at {1} replaced {0}.',
          formatServerList(servers),
          formatMoment(from, mostCommonZone(cluster.ensemble)),
        ),
        t("The former pods' logs are gone, so outages during the rollout may be missing."),
      ),
    );
}
