import { t } from '@vscode/l10n';
import { readZxid } from '../cluster/ids.ts';
import type { Server } from '../facts/cluster.ts';
import { isTemporary } from '../facts/setup/installation.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import {
  commonValue,
  distributionIn,
  formatTargets,
  membersIn,
  type Targets,
  type Deployment,
  type DeployedServer,
} from './deployment.ts';
import { podCommand, sendSrvr, start, stop } from './restart.ts';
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

const isInTemporaryFolder = (deployment: Deployment, servers: readonly Server[]): boolean =>
  membersIn(deployment, servers).flatMap(directoriesOf).some(isTemporary);

/** Says that the paths in a command are from an earlier run, if they are. */
const pathsNote = (deployment: Deployment, servers: readonly Server[]): string | false =>
  membersIn(deployment, servers).some(({ hasEarlierDirectories }) => hasEarlierDirectories) &&
  t('The paths are those of the last successful start.');

/** Copies the data before a step changes it: to a folder next to it, unless the system clears that. */
export function backUp(deployment: Deployment, servers: readonly Server[]): AdviceStep {
  const usesHome = isInTemporaryFolder(deployment, servers);
  return {
    text: sentences(
      t(
        'Copy version-2 in {0} on {1}, so that you can undo the next step.',
        directoryNames(deployment, servers),
        formatTargets(deployment, servers),
      ),
      pathsNote(deployment, servers),
    ),
    ...dataFolderCommands(
      deployment,
      servers,
      (folder) =>
        usesHome
          ? shell`cp -a ${folder} "$(mktemp -d ~/zookeeper-copy-XXXXXX)"`
          : shell`cp -a ${folder} ${folder}.copy-$(date +%s)`,
      (folder) => shell`Copy-Item -Recurse ${folder} (${folder} + '.copy-' + (Get-Date).Ticks)`,
    ),
  };
}

/** Takes the data of stopped servers out of /tmp, which is the default in the sample configurations. */
export function leaveTemporaryFolder(
  deployment: Deployment,
  servers: readonly Server[],
): AdviceStep | undefined {
  if (!isInTemporaryFolder(deployment, servers)) return undefined;
  const directories = directoryNames(deployment, servers);
  return {
    text: distributionIn(deployment, servers).source
      ? t(
          'Copy {0} to a persistent volume, and mount that at the same path. Files in /tmp do not last.',
          directories,
        )
      : t(
          'Move {0} out of /tmp, which the system clears, and change the path in the configuration.',
          directories,
        ),
    servers,
  };
}

/** Restarts servers without their data, so that they get it from the leader. A copy is kept. */
export function emptyServers(
  deployment: Deployment,
  servers: readonly Server[],
  { whileStopped, hasCommand }: { readonly whileStopped: Steps; readonly hasCommand: boolean },
): Steps {
  const { runsIn, replaceAnnotation, needsDataFolder } = distributionIn(deployment, servers);
  const names = formatTargets(deployment, servers);
  if (runsIn === 'pod')
    return [
      {
        text: t('Take a snapshot of each volume (PVC) of {0}.', names),
        command: podCommand(deployment, servers, 'get', "-o jsonpath='{..claimName}'"),
        servers,
      },
      whileStopped,
      {
        text: sentences(
          replaceAnnotation === undefined
            ? t(
                'Delete those PVCs with --wait=false, and then the pod. Do not scale down, which can remove healthy pods.',
              )
            : t('Annotate the pod with {0}, which deletes it and its PVC.', replaceAnnotation),
          t('The new pod needs the same myid, and gets the data from the leader.'),
        ),
        command:
          hasCommand && replaceAnnotation
            ? podCommand(deployment, servers, 'annotate', replaceAnnotation)
            : undefined,
        risk: 'data',
        servers,
      },
    ];
  const commands = dataFolderCommands(
    deployment,
    servers,
    (folder) =>
      joinCommands([
        shell`mv ${folder} ${folder}.old-$(date +%s)`,
        ...(needsDataFolder ? [shell`mkdir ${folder} && chown --reference=${folder}/.. ${folder}`] : []),
      ]),
    (folder) => shell`Rename-Item ${folder} ('version-2.old-' + (Get-Date).Ticks)`,
  );
  return [
    stop(deployment, servers),
    whileStopped,
    {
      text: sentences(
        t(
          'Move version-2 in {0} on {1} aside, and keep it as a copy. Leave the myid file in place.',
          directoryNames(deployment, servers),
          names,
        ),
        needsDataFolder && t('Create an empty version-2 with the same owner.'),
        pathsNote(deployment, servers),
      ),
      ...(hasCommand && commands),
      risk: 'data',
      servers,
    },
    leaveTemporaryFolder(deployment, servers),
    start(deployment, servers, t('It gets the data from the leader.')),
  ];
}

/**
 * The check after a step on data. A Mode proves nothing, because an empty server reports one too. A new
 * leader's Zxid differs from its followers' until the first write.
 */
export const compareWithLeader = (
  deployment: Deployment,
  servers: readonly Server[],
  note?: string | false,
): AdviceStep =>
  sendSrvr(
    deployment,
    servers,
    sentences(
      t(
        'It worked if, after a write, Zxid and Node count on {0} keep up with those on the leader.',
        formatTargets(deployment, servers),
      ),
      note,
    ),
  );

/** The check after a step on data, if no leader with the right data exists to compare with. */
export const compareData = (
  deployment: Deployment,
  targets: Targets,
  zxid = commonValue(deployment, targets, ({ data }) => data?.zxid),
): AdviceStep =>
  sendSrvr(
    deployment,
    targets,
    sentences(
      t(
        'Compare Zxid and Node count on {0} with their values before the fault. An empty server has up to 5 znodes.',
        formatTargets(deployment, targets),
      ),
      zxid !== undefined && zxid > 0n && t('The zxid had reached at least {0}.', readZxid(zxid).zxid),
    ),
  );
