import { basename, dirname, sep } from 'node:path';
import { ownerOf, withoutArchiveExtension } from '../files/archives/bundleName.ts';
import { orBackupUri } from '../files/captures/dataFileUris.ts';
import { isGeneric } from '../files/genericFolder.ts';
import { isFromExcerpts, isFromOtherProgram, type LogFile, type Unusable } from '../files/logFile.ts';
import type { Folder } from '../grouping/hostFolders.ts';
import { withoutDomain } from '../grouping/hostWords.ts';
import { findOrigins, type Origin } from '../grouping/origins.ts';
import { cached, cachedByText } from '../log/cached.ts';
import { only } from '../log/lists.ts';
import type { DatedLog } from './clocks/datedLogs.ts';
import { withOwnerNames } from './ensembles/joinEnsembles.ts';
import type { Ensemble } from './nodes/ensemble.ts';
import { otherProgramsIn, rotationStem, writerStem } from './nodes/nodeNames.ts';
import { filePathOf, statedAmong } from './nodes/stated.ts';
import { isOnlyServerId, processName } from './processName.ts';

export { withoutDomain };
export { type Origin, processName };

/** The part of a snapshot that origins are found from. */
interface Snapshot {
  readonly logs: readonly LogFile[];
  readonly otherLogs: readonly LogFile[];
  readonly ensembleIfBuilt: Ensemble | undefined;
  find(uri: string): LogFile | Unusable | undefined;
}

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

const cachedOrigins = cached((_key: object, snapshot: Snapshot, ensemble: Ensemble | undefined) => {
  const statedOf = statedAmong(snapshot.logs);
  const placed = [...snapshot.logs, ...snapshot.otherLogs].map((log) => {
    const hosts = [...new Set(ensemble?.roster.statedHosts.get(log.uri)?.map(withoutDomain))];
    // A host's archive may hold the syslog of others.
    const stated = hosts.length > 1 ? undefined : statedOf(log);
    const path = stated?.file === undefined ? filePathOf(log) : log.path;
    return {
      log,
      stated,
      folders: path === undefined ? [] : foldersOf(dirname(path)),
      fileName: fileNameOf(log),
      stem: stemOf(log),
      isServerLog: log.dialect.catalogue !== undefined,
      server: ensemble && serverNameOf(log, ensemble),
      statedHost: stated?.isHostname ? stated.host : only(hosts),
      isCentral: hosts.length > 1,
    };
  });
  const origins = findOrigins(placed.filter(({ log }) => log.path !== undefined && !log.quoted));
  const isOnlyHost = new Set(Array.from(origins.values(), ({ host }) => host)).size === 1;
  return new Map(
    placed.map((entry): [string, Origin] => {
      const { log, server, statedHost, isCentral } = entry;
      const found = origins.get(entry);
      const origin = found
        ? { ...found, ...(isOnlyHost && !found.isStated && { isOnlyHost }) }
        : { host: server ?? statedHost ?? '' };
      if (isCentral) return [log.uri, { ...origin, isCentral }];
      if (isFromOtherProgram(log) && statedHost && isOnlyServerId(origin.host))
        return [log.uri, { ...origin, statedHost }];
      if (isFromOtherProgram(log) || (ensemble && server === undefined)) return [log.uri, origin];
      const { program: _fromPath, ...ofHost } = origin;
      return [log.uri, { ...ofHost, ...(isFromZooKeeper(log) && { program: 'zookeeper' }) }];
    }),
  );
});

const isFromZooKeeper = ({ dialect, path = '' }: LogFile): boolean =>
  dialect.hasPauses
    ? otherProgramsIn(basename(path)).length === 0
    : Boolean(dialect.catalogue ?? dialect.sessions?.isTransactionLog);

/** Names the server on a log's host. A JVM of which there is only a GC log may be any program. */
function serverNameOf({ uri }: LogFile, ensemble: Ensemble): string | undefined {
  const node = ensemble.roster.owners.get(uri)?.node;
  if (!node || (node.myid === undefined && node.logs.every(({ dialect }) => dialect.hasPauses)))
    return undefined;
  return (ensemble.memberOf(node.logs[0]?.uri ?? uri)?.node ?? node).name;
}

/** Names each log after its server, or else its host. The logs of other programs get their program too. */
export function withOrigins(logs: readonly DatedLog[], snapshot: Snapshot): readonly DatedLog[] {
  const ensemble = snapshot.ensembleIfBuilt;
  const clientsByGcLog = new Map(
    ensemble?.clients?.flatMap((client) => client.gcLogs.map(({ log }) => [log.uri, client] as const)),
  );
  return withOwnerNames(logs, ensemble).map((dated) => {
    const { log, node } = dated;
    const client = clientsByGcLog.get(log.uri);
    if (log.quoted || (client === undefined && !isFromOtherProgram(log))) return dated;
    const { host, statedHost, program } = originOf(log.uri, snapshot);
    const keepsName = host === '' || host === node || (ensemble && serverNameOf(log, ensemble) !== undefined);
    // Pauses are grouped by `node`, so a client's GC log must not get the name of a server on its host.
    if (client !== undefined)
      return host === '' || program === 'zookeeper'
        ? dated
        : { ...dated, node: client.id, writerName: client.name, folderName: node };
    // With several ensembles, a server's name may begin with that of its ensemble.
    const shownHost = keepsName ? (node ?? '') : basename(host);
    const isNamed = host !== '' && (program !== undefined || !isOnlyServerId(statedHost ?? host));
    return {
      ...dated,
      program,
      ...(!keepsName && { node: shownHost, folderName: node }),
      ...(isNamed && {
        writerName: processName({ host: statedHost ?? shownHost, ...(program && { program }) }),
      }),
    };
  });
}

const fileNameOf = (log: LogFile): string =>
  (isFromOtherProgram(log) ? writerStem : rotationStem)(
    withoutArchiveExtension(
      basename(
        log.stated?.file ??
          (log.sharedFile && !log.dialect.catalogue
            ? (log.stated?.program ?? log.stated?.host ?? log.sharedFile().path)
            : log.path) ??
          '',
      ),
    ),
  );

/** Returns a log's file name without its extensions and rotation suffix. */
export const stemOf = (log: LogFile): string => fileNameOf(log).replace(/\.(?:log|out|txt|jsonl?)$/i, '');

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

/** Logs of the whole host that are named after the program that writes them. */
const ACTION_LOG = /^(?:cron|sudo|dpkg|yum|dnf(?:\.rpm)?)$/;

/** Whether a log is a whole host's, such as a syslog. An excerpt does not show what else ran, or what is usual. */
export const isHostLog = (log: LogFile, snapshot: Snapshot): boolean =>
  !isFromExcerpts(log) &&
  (originOf(log.uri, snapshot).program === undefined ||
    ACTION_LOG.test(stemOf(log)) ||
    log.recognition.wrapsSyslog === true ||
    Boolean(snapshot.ensembleIfBuilt?.roster.statedHosts.get(log.uri)?.length));
