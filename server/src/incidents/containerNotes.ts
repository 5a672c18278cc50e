import { t } from '#translate';
import { explainUnhealthy } from '../advice/containers.ts';
import { deploymentOf } from '../advice/deployment.ts';
import { presentSentences } from '../advice/step.ts';
import type { Cluster } from '../facts/cluster.ts';
import { finalExitCodeOf, hasFailedAtEnd } from '../facts/containers/finalEnds.ts';
import { strayExitsOf } from '../facts/containers/strayExits.ts';
import { formatNameList, formatServerList } from '../facts/names.ts';
import type { ServerOutage } from '../facts/state/outages/outages.ts';
import { quoteLog } from '../protocol/quoteLog.ts';

const MAX_STRAYS = 5;

/** Says what only Docker reports: an exit without a log, a failed health check, and an orderly stop at the end that is no outage. */
export async function containerNotes(cluster: Cluster, outages: readonly ServerOutage[]): Promise<string[]> {
  const unhealthy = cluster.servers.filter(({ container }) =>
    container?.statements.some(({ isUnhealthy }) => isUnhealthy),
  );
  const stopped = cluster.servers.filter(
    (server) =>
      finalExitCodeOf(server) !== undefined &&
      !hasFailedAtEnd(server) &&
      !outages.some((outage) => outage.server === server && outage.isOpen),
  );
  const strays = (await strayExitsOf(cluster)).map(({ name, exitCode }) => `${quoteLog(name)} (${exitCode})`);
  return presentSentences([
    strays.length > 0 &&
      t(
        'Docker reports a failed container that fits no log, with its exit code: {0}. Add its log.',
        formatNameList(strays, MAX_STRAYS),
      ),
    unhealthy.length > 0 && explainUnhealthy(await deploymentOf(cluster), unhealthy),
    stopped.length > 0 &&
      t('The logs end because the container of {0} was stopped.', formatServerList(stopped)),
  ]);
}
