import { t } from '#translate';
import type { Server } from '../facts/cluster.ts';
import { isStandaloneAtEnd } from '../facts/setup/clientPorts.ts';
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
import { restartIfStillOut, restartChangedServers, restartStep } from './restart.ts';
import { configName, fieldName } from './settings.ts';
import { fourLetterCommand, shell } from './shell.ts';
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

const USUAL_CLIENT_PORT = 2181;

/** Builds the steps for servers that listen for no clients. They cannot answer srvr before the repair. */
export function addClientPort(deployment: Deployment, servers: readonly Server[]): Steps {
  const change = t(
    'End each server.N line of {0} with the client port, as in HOST:2888:3888;{1}.',
    formatTargets(deployment, servers),
    USUAL_CLIENT_PORT,
  );
  const check = {
    text: t('It worked if srvr reports a Mode on {0}.', formatTargets(deployment, servers)),
    command: fourLetterCommand('srvr', 'localhost', USUAL_CLIENT_PORT),
    servers,
  };
  const edit = editServerLines(deployment, servers, change);
  const mayLackLines = servers.every(isStandaloneAtEnd) && !distributionIn(deployment, servers).source;
  const otherWay =
    mayLackLines && t('Without such a line, set {0} instead.', `clientPort=${USUAL_CLIENT_PORT}`);
  return [{ ...edit, text: sentences(edit.text, otherWay) }, restartStep(deployment, servers), check];
}

/** Gives servers their own ids. Most images keep an existing myid file, and Bitnami's does not replace a missing one. */
export function correctMyid(deployment: Deployment, servers: readonly Server[]): Steps {
  const { myidField, runsIn } = distributionIn(deployment, servers);
  if (runsIn !== 'container' || myidField === undefined)
    return [
      writeMyid(deployment, servers),
      t('In Docker, change ZOO_MY_ID too. It only creates a missing file, so it does not correct this one.'),
    ];
  const names = formatTargets(deployment, servers);
  const file = commonValue(deployment, servers, ({ dataDir }) => fileIn(dataDir, 'myid'));
  return [
    { text: t('Set {0} of {1} to the N of its own server.N line.', myidField, names), servers },
    {
      text: t(
        'Write that N into the file myid in dataDir of {0} too, because the image may keep the old file.',
        names,
      ),
      // Each server needs another id.
      command: servers.length === 1 ? shell`echo OWN_ID > ${file}` : undefined,
      servers,
    },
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
