import { t } from '@vscode/l10n';
import type { Server } from '../facts/cluster.ts';
import { fileIn } from './data.ts';
import {
  commonValue,
  distributionIn,
  membersIn,
  formatTargets,
  type Deployment,
  type Targets,
} from './deployment.ts';
import { supports } from './names.ts';
import { restartIfStillOut, restartChangedServers } from './restart.ts';
import { configName, fieldName } from './settings.ts';
import { shell } from './shell.ts';
import { sentences, type AdviceStep, type Steps } from './step.ts';

/** Whether the server list is in a dynamic configuration file; undefined if no zoo.cfg was collected. */
export function isDynamic(deployment: Deployment, targets: Targets): boolean | undefined {
  if (supports(deployment, 'dynamicConfigFile', targets) === false) return false;
  const [forTargets = [], all = []] = [targets, 'all' as const].map((scope) =>
    membersIn(deployment, scope).flatMap(({ settings }) => settings ?? []),
  );
  const configs = forTargets.length > 0 ? forTargets : all;
  return configs.length === 0 ? undefined : configs.some(({ values }) => values.has('dynamicConfigFile'));
}

/**
 * Builds the step that edits `server.N` lines in the file that holds them. `change` is a sentence that
 * describes the edit. The caller must add a restart step.
 */
export function editServerLines(
  deployment: Deployment,
  servers: readonly Server[],
  change: string,
): AdviceStep {
  const { source, serverList } = distributionIn(deployment, servers);
  if (source) {
    const place = serverList === undefined ? source() : fieldName(deployment, servers, serverList);
    return { text: sentences(change, t('The list is generated, so change it through {0}.', place)), servers };
  }
  const dynamic = isDynamic(deployment, servers);
  const file = configName(deployment, servers);
  return {
    text: sentences(
      change,
      dynamic === true &&
        t(
          'The list is in the dynamicConfigFile, and a server line in zoo.cfg would stop the start. If the running quorum has the wrong list too, change it with reconfig instead.',
        ),
      dynamic === false && t('The list is in {0}.', file),
      dynamic === undefined && t('The list is in {0}, or in the dynamicConfigFile if that names one.', file),
    ),
    servers,
  };
}

/**
 * Builds the steps that add a server to the ensemble. A dynamic configuration can only be changed with
 * reconfig, because running servers overwrite that file.
 */
export function addMember(deployment: Deployment, servers: readonly Server[], id: string): Steps {
  const dynamic = isDynamic(deployment, servers);
  const withReconfig = t(
    'With a dynamicConfigFile, add the line only to that of the new server, start it, and then add it to the running ensemble with reconfig, which must be enabled there.',
  );
  if (dynamic)
    return [
      sentences(t('If the id is right, the server is new.'), withReconfig),
      restartIfStillOut(deployment, servers),
    ];
  return [
    sentences(
      t(
        'If the id is right, add server.{0} to {1} on all servers instead.',
        id,
        distributionIn(deployment, servers).source ? configName(deployment, servers) : 'zoo.cfg',
      ),
      dynamic === undefined && withReconfig,
    ),
    restartChangedServers(deployment, servers),
  ];
}

/**
 * Builds the step that writes the myid file. Setting the Docker image's ZOO_MY_ID is not enough, because it
 * only creates a missing file.
 */
export function writeMyid(deployment: Deployment, servers: readonly Server[], id?: number): AdviceStep {
  const file = commonValue(deployment, servers, ({ dataDir }) => fileIn(dataDir, 'myid'));
  const names = formatTargets(deployment, servers);
  const isKnown = id !== undefined && servers.length === 1;
  return {
    text: isKnown
      ? t('Write only {0} into the file myid in dataDir on {1}.', id, names)
      : t("Write only the N of the host's own server.N line into the file myid in dataDir on {0}.", names),
    command: isKnown ? shell`echo ${id} > ${file}` : undefined,
    servers,
  };
}
