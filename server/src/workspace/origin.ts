import { basename, dirname, sep } from 'node:path';
import { ownerOf, withoutArchiveExtension } from '../files/archives/bundleName.ts';
import { orBackupUri } from '../files/captures/dataFileUris.ts';
import { isGeneric } from '../files/genericFolder.ts';
import { isFromOtherProgram, type LogFile } from '../files/logFile.ts';
import type { Folder } from '../grouping/hostFolders.ts';
import { findOrigins, type Origin } from '../grouping/origins.ts';
import { cached, cachedByText } from '../log/cached.ts';
import type { Ensemble } from './nodes/ensemble.ts';
import { rotationStem } from './nodes/nodeNames.ts';
import type { Snapshot } from './snapshot.ts';

export { type Origin, originLabel } from '../grouping/origins.ts';

/** Returns the host and program of a log. Until the servers are identified, only the paths count. */
export function originOf(uri: string, snapshot: Snapshot): Origin {
  const origins = originsIn(snapshot, snapshot.ensembleIfBuilt);
  return (
    origins.get(uri) ?? origins.get(snapshot.find(uri)?.convertedUri ?? orBackupUri(uri)) ?? { host: '' }
  );
}

/** Returns the origins of all logs, by URI. */
export const originsIn = (snapshot: Snapshot, ensemble: Ensemble | undefined): ReadonlyMap<string, Origin> =>
  cachedOrigins(ensemble?.roster ?? snapshot, snapshot, ensemble);

const cachedOrigins = cached(
  (_key: object, { logs, otherLogs }: Snapshot, ensemble: Ensemble | undefined) => {
    const placed = [...logs, ...otherLogs].map((log) => ({
      log,
      folders: log.path === undefined ? [] : foldersOf(dirname(log.path)),
      stem: stemOf(log),
      isServerLog: log.dialect.catalogue !== undefined,
      server: (ensemble?.memberOf(log.uri) ?? ensemble?.roster.owners.get(log.uri))?.node?.name,
      statedHost: ensemble?.roster.statedHosts.get(log.uri),
    }));
    const origins = findOrigins(placed.filter(({ log }) => log.path !== undefined && !log.quoted));
    return new Map(
      placed.map((entry): [string, Origin] => {
        const { log, server, statedHost, isServerLog } = entry;
        const origin = origins.get(entry) ?? { host: server ?? statedHost ?? '' };
        const { hasPauses, sessions } = log.dialect;
        if (isFromOtherProgram(log) || (ensemble && server === undefined)) return [log.uri, origin];
        const isZooKeeper = isServerLog || hasPauses || sessions?.isTransactionLog;
        return [log.uri, { host: origin.host, ...(isZooKeeper && { program: 'zookeeper' }) }];
      }),
    );
  },
);

const stemOf = ({ path = '' }: LogFile): string =>
  rotationStem(withoutArchiveExtension(basename(path))).replace(/\.(?:log|out|txt|jsonl?)$/i, '');

const foldersOf = cachedByText((folder): readonly Folder[] => {
  const folders: Folder[] = [];
  let below = '';
  for (let path = folder; dirname(path) !== path; path = dirname(path)) {
    const isNamed = !isGeneric(path);
    if (isNamed)
      folders.unshift({ path, name: ownerOf(path), hasVarLog: below.includes(`var${sep}log${sep}`) });
    below = isNamed ? '' : basename(path) + sep + below;
  }
  return folders;
});
