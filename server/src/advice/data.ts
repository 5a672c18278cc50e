import { t } from '@vscode/l10n';
import { hasChange } from '../cluster/version.ts';
import type { Server } from '../facts/cluster.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import {
  commonValue,
  isStandalone,
  formatTargets,
  unavailableAmong,
  type Deployment,
  type DeployedServer,
} from './deployment.ts';
import { checkServing, start, stop } from './restart.ts';
import { configName } from './settings.ts';
import { joinCommands, pathArg, shell, windowsPathArg } from './shell.ts';
import { sentences, type AdviceStep, type Steps } from './step.ts';

/** Names dataDir and dataLogDir, by their paths where these are known. */
export function directoryNames(deployment: Deployment, servers: readonly Server[]): string {
  const [dataDir, dataLogDir] = (['dataDir', 'dataLogDir'] as const).map((key) =>
    commonValue(deployment, servers, (member) => member[key]),
  );
  if (dataDir !== undefined && dataDir === dataLogDir) return quoteLog(dataDir);
  const keyWithPath = (key: string, path?: string): string =>
    path === undefined ? key : t('{0} ({1})', key, quoteLog(path));
  return t('{0} and {1}', keyWithPath('dataDir', dataDir), keyWithPath('dataLogDir', dataLogDir));
}

const directoriesOf = ({ dataDir, dataLogDir }: DeployedServer): (string | undefined)[] => [
  ...new Set([dataDir, dataLogDir]),
];

/** The path of a file or folder in a data directory, as a shell argument. */
export const fileIn = (directory: string | undefined, name: string): string | undefined =>
  directory === undefined ? undefined : pathArg(`${directory.replace(/\/$/, '')}/${name}`);

/**
 * Builds a command that runs on each version-2 folder. The command is omitted unless all paths are known,
 * because a server cannot load only a part of its data.
 */
function dataFolderCommands(
  deployment: Deployment,
  servers: readonly Server[],
  posix: (folder: string | undefined) => string | undefined,
  powershell: (folder: string | undefined) => string | undefined,
): Pick<AdviceStep, 'command' | 'powershell' | 'servers'> {
  return {
    command: commonValue(deployment, servers, (member) =>
      joinCommands(directoriesOf(member).map((directory) => posix(fileIn(directory, 'version-2')))),
    ),
    powershell: commonValue(deployment, servers, (member) =>
      joinCommands(
        directoriesOf(member).map((directory) =>
          powershell(windowsPathArg(directory && `${directory}\\version-2`)),
        ),
        '; ',
      ),
    ),
    servers,
  };
}

/** Copies the data to a folder next to it, before a step changes it. */
export const backUp = (deployment: Deployment, servers: readonly Server[]): AdviceStep => ({
  text: t(
    'Copy version-2 in {0} on {1} as a backup.',
    directoryNames(deployment, servers),
    formatTargets(deployment, servers),
  ),
  ...dataFolderCommands(
    deployment,
    servers,
    (folder) => shell`cp -a ${folder} ${folder}.copy-$(date +%s)`,
    (folder) => shell`Copy-Item -Recurse ${folder} (${folder} + '.copy-' + (Get-Date).Ticks)`,
  ),
});

/** Makes a stopped server start empty. Nothing is deleted. */
export const moveAside = (deployment: Deployment, servers: readonly Server[]): AdviceStep => ({
  text: t(
    'Move version-2 in {0} on {1} aside, and keep it as a copy. Leave the myid file in place.',
    directoryNames(deployment, servers),
    formatTargets(deployment, servers),
  ),
  ...dataFolderCommands(
    deployment,
    servers,
    (folder) => shell`mv ${folder} ${folder}.old-$(date +%s)`,
    (folder) => shell`Rename-Item ${folder} ('version-2.old-' + (Get-Date).Ticks)`,
  ),
  risk: 'data',
});

/** The precondition for emptying a server. The logs show only the past, so the operator must check it. */
export const confirmQuorum = (): string =>
  t(
    'Go on only if the other servers have a quorum now, and the data that you expect. Otherwise do not empty any server.',
  );

export interface ResyncOptions {
  /**
   * How to repair the files if no quorum can supply the data. It comes after a backup. Defaults to a restore.
   */
  readonly repair?: Steps;
  /** True if the servers are running, but have bad data. */
  readonly isRunning?: boolean;
  /** A step to take while the servers are stopped. */
  readonly whileStopped?: Steps;
}

/**
 * Builds the steps that replace bad data: a resync from the leader if the other servers have a quorum,
 * otherwise a repair of the files.
 */
export function resync(
  deployment: Deployment,
  servers: readonly Server[],
  options: ResyncOptions = {},
): Steps {
  const broken = options.isRunning ? servers : unavailableAmong(deployment, servers);
  if (servers.length > 0 && broken.length === 0) return keepDataAdvice(deployment, servers);
  if (deployment.hasQuorumWithout(broken) === false) return repairSteps(deployment, broken, options.repair);
  return resyncSteps(deployment, broken, options.whileStopped);
}

/** The steps of a resync from the leader. Unlike {@link resync}, it does not check that a quorum exists. */
export const resyncSteps = (
  deployment: Deployment,
  servers: readonly Server[],
  whileStopped?: Steps,
): Steps => [
  confirmQuorum(),
  stop(deployment, servers),
  whileStopped,
  moveAside(deployment, servers),
  start(deployment, servers, t('It gets the data from the leader.')),
  checkServing(deployment, servers),
];

/** Advice for servers that were repaired before the logs were collected. */
export const keepDataAdvice = (deployment: Deployment, servers: readonly Server[]): string =>
  t('The logs show {0} available again, so leave the data as it is.', formatTargets(deployment, servers));

/** Repairs the files of servers that are still unavailable, after a backup. */
export function repairInPlace(deployment: Deployment, servers: readonly Server[], repair: Steps): Steps {
  const broken = unavailableAmong(deployment, servers);
  return servers.length > 0 && broken.length === 0
    ? keepDataAdvice(deployment, servers)
    : repairSteps(deployment, broken, repair);
}

function repairSteps(deployment: Deployment, servers: readonly Server[], repair: Steps): Steps {
  const backupStep = backUp(deployment, servers);
  const reason = isStandalone(deployment)
    ? t('No other server has this data.')
    : deployment.hasQuorumWithout(servers) === false &&
      t('No quorum can supply the data, so do not empty any server.');
  return [
    stop(deployment, servers),
    { ...backupStep, text: sentences(reason, backupStep.text) },
    repair ?? restore(deployment, servers),
    start(deployment, servers),
    checkServing(deployment, servers),
  ];
}

export const restore = (deployment: Deployment, servers: readonly Server[]): AdviceStep => ({
  text: isStandalone(deployment)
    ? t('Replace version-2 with your newest backup. Writes since that backup are lost.')
    : t(
        'Replace version-2 with that of the server that has the newest intact data, or else with a backup. Later writes are lost.',
      ),
  risk: 'data',
  servers,
});

/**
 * Moves the transaction logs to another disk. If only dataLogDir is changed, the server starts without its
 * newest data.
 */
export function moveLogs(deployment: Deployment, allServers: readonly Server[]): Steps {
  const servers = allServers.slice(0, 1);
  const stopStep = stop(deployment, servers);
  const logFolder = commonValue(deployment, servers, ({ dataLogDir }) => fileIn(dataLogDir, 'version-2'));
  return [
    {
      ...stopStep,
      text: sentences(
        t('If the disk stays slow, give the transaction logs a disk of their own.'),
        stopStep.text,
      ),
    },
    {
      text: t(
        "Move version-2/log.* to version-2 in a directory NEW_DIR on that disk, which ZooKeeper's user owns. Only then set dataLogDir=NEW_DIR in {0}: without those files, the server loses its newest data.",
        configName(deployment, servers),
      ),
      command: shell`mkdir NEW_DIR/version-2 && chown --reference=${logFolder} NEW_DIR/version-2 && mv ${logFolder}/log.* NEW_DIR/version-2/`,
      risk: 'data',
      servers,
    },
    start(
      deployment,
      servers,
      allServers.length > 1
        ? t('Wait until it has rejoined, and then do the same on the next server.')
        : undefined,
    ),
    checkServing(deployment, servers),
  ];
}

/** From this release on, a purge counts only valid snapshots among those that it keeps (ZOOKEEPER-3231). */
const SAFE_PURGE = ['3.6.0'];

/**
 * Frees disk space. zkCleanup.sh is advised only from 3.6 on: a full disk truncates snapshots, and older
 * versions keep those and delete the valid ones.
 */
export function purge(deployment: Deployment, servers: readonly Server[]): Steps {
  const isSafe =
    commonValue(deployment, servers, ({ version }) => version && hasChange(version, SAFE_PURGE)) === true;
  const freeSpaceText = t(
    'Free space for {0} on {1}: enlarge the volume, or delete old log files and dumps. Leave version-2 and myid alone.',
    directoryNames(deployment, servers),
    formatTargets(deployment, servers),
  );
  if (!isSafe)
    return {
      text: sentences(
        freeSpaceText,
        t(
          'Before 3.6, zkCleanup.sh and autopurge can delete the valid snapshots and keep truncated ones. Use them only after you copy version-2 to another disk and move the truncated snapshots aside.',
        ),
      ),
      servers,
    };
  return {
    text: sentences(
      freeSpaceText,
      t('zkCleanup.sh deletes old snapshots and their transaction logs, and keeps the newest three.'),
    ),
    command: commonValue(deployment, servers, ({ configPath }) => {
      const directory = /^(.+)\/zoo\.cfg$/.exec(configPath ?? '')?.[1];
      return shell`ZOOCFGDIR=${pathArg(directory)} zkCleanup.sh -n 3`;
    }),
    servers,
  };
}

/** Moves an empty transaction log aside. A full disk can leave one, and the server cannot start with it. */
export const moveEmptyLog = (deployment: Deployment, servers: readonly Server[]): AdviceStep => ({
  text: t(
    'If the start fails with EOFException, move the log.* file that has 0 bytes out of version-2, and start again. It holds no data.',
  ),
  command: commonValue(
    deployment,
    servers,
    ({ dataLogDir }) =>
      shell`find ${fileIn(dataLogDir, 'version-2')} -name 'log.*' -empty -exec mv {} ${pathArg(dataLogDir)} ';'`,
  ),
  servers,
});
