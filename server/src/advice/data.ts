import { t } from '@vscode/l10n';
import { hasChange } from '../cluster/version.ts';
import type { Server } from '../facts/cluster.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { checkServing, start, stop } from './restart.ts';
import { configName } from './settings.ts';
import { chained, pathWord, shell, windowsPathWord } from './shell.ts';
import { commonValue, isStandalone, namesOf, unavailableAmong, type Site, type SiteServer } from './site.ts';
import { sentences, type AdviceStep, type Steps } from './step.ts';

/** Names dataDir and dataLogDir, by their paths where these are known. */
export function directoryNames(site: Site, servers: readonly Server[]): string {
  const [dataDir, dataLogDir] = (['dataDir', 'dataLogDir'] as const).map((key) =>
    commonValue(site, servers, (member) => member[key]),
  );
  if (dataDir !== undefined && dataDir === dataLogDir) return quoteLog(dataDir);
  const named = (key: string, path?: string): string =>
    path === undefined ? key : t('{0} ({1})', key, quoteLog(path));
  return t('{0} and {1}', named('dataDir', dataDir), named('dataLogDir', dataLogDir));
}

const directoriesOf = ({ dataDir, dataLogDir }: SiteServer): (string | undefined)[] => [
  ...new Set([dataDir, dataLogDir]),
];

/** A file or folder in a data directory, as a shell word. */
export const fileIn = (directory: string | undefined, name: string): string | undefined =>
  directory === undefined ? undefined : pathWord(`${directory.replace(/\/$/, '')}/${name}`);

/** Runs a command on each version-2 folder. No command is given unless all are known, because partial data does not load. */
function onData(
  site: Site,
  servers: readonly Server[],
  posix: (folder: string | undefined) => string | undefined,
  powershell: (folder: string | undefined) => string | undefined,
): Pick<AdviceStep, 'command' | 'powershell' | 'servers'> {
  return {
    command: commonValue(site, servers, (member) =>
      chained(directoriesOf(member).map((directory) => posix(fileIn(directory, 'version-2')))),
    ),
    powershell: commonValue(site, servers, (member) =>
      chained(
        directoriesOf(member).map((directory) =>
          powershell(windowsPathWord(directory && `${directory}\\version-2`)),
        ),
        '; ',
      ),
    ),
    servers,
  };
}

/** Copies the data to a folder next to it, before a step changes it. */
export const backUp = (site: Site, servers: readonly Server[]): AdviceStep => ({
  words: t(
    'Copy version-2 in {0} on {1} as a backup.',
    directoryNames(site, servers),
    namesOf(site, servers),
  ),
  ...onData(
    site,
    servers,
    (folder) => shell`cp -a ${folder} ${folder}.copy-$(date +%s)`,
    (folder) => shell`Copy-Item -Recurse ${folder} (${folder} + '.copy-' + (Get-Date).Ticks)`,
  ),
});

/** Makes a stopped server start empty. Nothing is deleted. */
export const moveAside = (site: Site, servers: readonly Server[]): AdviceStep => ({
  words: t(
    'Move version-2 in {0} on {1} aside, and keep it as a copy. Leave the myid file in place.',
    directoryNames(site, servers),
    namesOf(site, servers),
  ),
  ...onData(
    site,
    servers,
    (folder) => shell`mv ${folder} ${folder}.old-$(date +%s)`,
    (folder) => shell`Rename-Item ${folder} ('version-2.old-' + (Get-Date).Ticks)`,
  ),
  risk: 'data',
});

/** The condition of every step that empties a server. The logs show only the past, so the operator checks it. */
export const confirmQuorum = (): string =>
  t(
    'Go on only if the other servers have a quorum now, and the data that you expect. Otherwise do not empty any server.',
  );

export interface ResyncOptions {
  /** How to repair the files if no quorum can supply the data. It comes after a backup. Defaults to a restore. */
  readonly repair?: Steps;
  /** True if the servers have bad data although they run. */
  readonly isRunning?: boolean;
  /** A step to take while the servers are stopped. */
  readonly meanwhile?: Steps;
}

/** Gives servers good data again: from the leader if the others have a quorum, and else from their own repaired files. */
export function resync(site: Site, servers: readonly Server[], options: ResyncOptions = {}): Steps {
  const broken = options.isRunning ? servers : unavailableAmong(site, servers);
  if (servers.length > 0 && broken.length === 0) return leaveData(site, servers);
  if (site.hasQuorumWithout(broken) === false) return repairSteps(site, broken, options.repair);
  return resyncSteps(site, broken, options.meanwhile);
}

/** The steps of a resync, for a caller that has dealt with a missing quorum itself. */
export const resyncSteps = (site: Site, servers: readonly Server[], meanwhile?: Steps): Steps => [
  confirmQuorum(),
  stop(site, servers),
  meanwhile,
  moveAside(site, servers),
  start(site, servers, t('It gets the data from the leader.')),
  checkServing(site, servers),
];

/** Advice for servers that were repaired before the logs were collected. */
export const leaveData = (site: Site, servers: readonly Server[]): string =>
  t('The logs show {0} available again, so leave the data as it is.', namesOf(site, servers));

/** Repairs the files of servers that are still out, after a backup. */
export function repairInPlace(site: Site, servers: readonly Server[], repair: Steps): Steps {
  const broken = unavailableAmong(site, servers);
  return servers.length > 0 && broken.length === 0
    ? leaveData(site, servers)
    : repairSteps(site, broken, repair);
}

function repairSteps(site: Site, servers: readonly Server[], repair: Steps): Steps {
  const copy = backUp(site, servers);
  const reason = isStandalone(site)
    ? t('No other server has this data.')
    : site.hasQuorumWithout(servers) === false &&
      t('No quorum can supply the data, so do not empty any server.');
  return [
    stop(site, servers),
    { ...copy, words: sentences(reason, copy.words) },
    repair ?? restore(site, servers),
    start(site, servers),
    checkServing(site, servers),
  ];
}

export const restore = (site: Site, servers: readonly Server[]): AdviceStep => ({
  words: isStandalone(site)
    ? t('Replace version-2 with your newest backup. Writes since that backup are lost.')
    : t(
        'Replace version-2 with that of the server that has the newest intact data, or else with a backup. Later writes are lost.',
      ),
  risk: 'data',
  servers,
});

/** Moves the transaction logs to another disk. With dataLogDir changed alone, a server starts without its newest data. */
export function moveLogs(site: Site, all: readonly Server[]): Steps {
  const servers = all.slice(0, 1);
  const halt = stop(site, servers);
  const logs = commonValue(site, servers, ({ dataLogDir }) => fileIn(dataLogDir, 'version-2'));
  return [
    {
      ...halt,
      words: sentences(
        t('If the disk stays slow, give the transaction logs a disk of their own.'),
        halt.words,
      ),
    },
    {
      words: t(
        "Move version-2/log.* to version-2 in a directory NEW_DIR on that disk, which ZooKeeper's user owns. Only then set dataLogDir=NEW_DIR in {0}: without those files, the server loses its newest data.",
        configName(site, servers),
      ),
      command: shell`mkdir NEW_DIR/version-2 && chown --reference=${logs} NEW_DIR/version-2 && mv ${logs}/log.* NEW_DIR/version-2/`,
      risk: 'data',
      servers,
    },
    start(
      site,
      servers,
      all.length > 1 ? t('Wait until it has rejoined, and then do the same on the next server.') : undefined,
    ),
    checkServing(site, servers),
  ];
}

/** From this release on, a purge counts only valid snapshots among those that it keeps (ZOOKEEPER-3231). */
const SAFE_PURGE = ['3.6.0'];

/** Frees disk space. A full disk truncates snapshots, and an older purge keeps those and deletes the valid ones. */
export function purge(site: Site, servers: readonly Server[]): Steps {
  const isSafe =
    commonValue(site, servers, ({ version }) => version && hasChange(version, SAFE_PURGE)) === true;
  const free = t(
    'Free space for {0} on {1}: enlarge the volume, or delete old log files and dumps. Leave version-2 and myid alone.',
    directoryNames(site, servers),
    namesOf(site, servers),
  );
  if (!isSafe)
    return {
      words: sentences(
        free,
        t(
          'Before 3.6, zkCleanup.sh and autopurge can delete the valid snapshots and keep truncated ones. Use them only after you copy version-2 to another disk and move the truncated snapshots aside.',
        ),
      ),
      servers,
    };
  return {
    words: sentences(
      free,
      t('zkCleanup.sh deletes old snapshots and their transaction logs, and keeps the newest three.'),
    ),
    command: commonValue(site, servers, ({ configPath }) => {
      const directory = /^(.+)\/zoo\.cfg$/.exec(configPath ?? '')?.[1];
      return shell`ZOOCFGDIR=${pathWord(directory)} zkCleanup.sh -n 3`;
    }),
    servers,
  };
}

/** A server that finds its disk full as it begins a transaction log leaves an empty file, and cannot start with it. */
export const moveEmptyLog = (site: Site, servers: readonly Server[]): AdviceStep => ({
  words: t(
    'If the start fails with EOFException, move the log.* file that has 0 bytes out of version-2, and start again. It holds no data.',
  ),
  command: commonValue(
    site,
    servers,
    ({ dataLogDir }) =>
      shell`find ${fileIn(dataLogDir, 'version-2')} -name 'log.*' -empty -exec mv {} ${pathWord(dataLogDir)} ';'`,
  ),
  servers,
});
