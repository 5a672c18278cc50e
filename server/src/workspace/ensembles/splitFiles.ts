import { basename, dirname, normalize, sep } from 'node:path';
import { BUNDLE_MARK } from '../../files/archives/bundleName.ts';
import { pathOfUri } from '../../files/fileUris.ts';
import { folderOwnerOf, serverFolderOf } from '../../files/genericFolder.ts';
import type { LogFile, Unusable } from '../../files/logFile.ts';
import { only } from '../../log/lists.ts';
import { parseBundleUri } from '../../protocol/documentUris.ts';
import { Yielder } from '../../reading/yielder.ts';
import type { Roster } from '../nodes/roster.ts';
import { type Candidate, firstCandidates, locationOf } from './candidate.ts';
import { findEnsembles } from './findEnsembles.ts';
import { nameEnsembles, wordsInPath } from './names.ts';

/** The files of one ensemble among several. */
export interface EnsembleFiles {
  readonly name: string;
  readonly logs: readonly LogFile[];
  readonly unusable: readonly Unusable[];
}

/**
 * Divides files among their ensembles, sorted by name. Returns an empty list if there is only one ensemble. A
 * file that belongs to no particular ensemble is added to all of them. The exceptions are files that would be
 * taken for a server's own, such as GC logs, transaction logs and configurations.
 */
export async function splitFiles(
  logs: readonly LogFile[],
  unusable: readonly Unusable[],
  roster: Roster,
): Promise<EnsembleFiles[]> {
  const byUri = new Map(logs.map((log) => [log.uri, log]));
  const originalOf = (log: LogFile): LogFile => {
    const original = byUri.get(roster.copies.get(log.uri)?.original ?? '');
    return original ? originalOf(original) : log;
  };
  const originals = logs.filter(({ uri }) => !roster.copies.has(uri));
  const ensembles = await findEnsembles(firstCandidates(originals, roster), new Yielder());
  if (ensembles.length < 2) return [];
  const copies = logs.filter(({ uri }) => roster.copies.has(uri));
  const ownerOf = ownersAmong(ensembles, new Map(copies.map((copy) => [copy, originalOf(copy)])));
  // A stray log does not take the files around it from the ensemble that was collected.
  const main = only(ensembles.filter((ensemble) => ensemble.logs.length > 1));
  const ownerByServer = ({ uri }: LogFile): Candidate | undefined => {
    const serverLogs = roster.owners.get(uri)?.node?.logs.filter(({ dialect }) => dialect.catalogue) ?? [];
    const owners = serverLogs.flatMap((serverLog) => ownerOf(serverLog) ?? []);
    return owners.find((owner) => owner === main) ?? owners[0];
  };
  const logOwners = logs.map(originalOf).map((log) => {
    const { hasPauses, describesState, sessions } = log.dialect;
    return (
      ownerOf(log) ??
      ownerByServer(log) ??
      (hasPauses || describesState || sessions?.isTransactionLog ? main : 'all')
    );
  });
  const clusterFiles = new Map(roster.files.map((file) => [file.uri, file]));
  const fileOwners = unusable.map(({ uri }) => {
    const file = clusterFiles.get(uri);
    if (!file) return ownerOf({ uri, path: pathOf(uri) }) ?? 'all';
    const isListed = ({ allAddresses }: Candidate): boolean =>
      file.facts.some(({ value }) => allAddresses.has(value));
    return ownerOf(file) ?? only(ensembles.filter(isListed)) ?? main;
  });
  const marked = unusable.map((file, index) =>
    fileOwners[index] === 'all' ? markIfAmbiguous(file, ensembles) : file,
  );
  const names = nameEnsembles(ensembles.map((ensemble) => ensemble.logs.map(({ location }) => location)));
  return ensembles
    .map((ensemble, index) => ({
      name: names[index] ?? '',
      logs: logs.filter(
        (_, fileIndex) => logOwners[fileIndex] === ensemble || logOwners[fileIndex] === 'all',
      ),
      unusable: marked.filter(
        (_, fileIndex) => fileOwners[fileIndex] === ensemble || fileOwners[fileIndex] === 'all',
      ),
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * Sets `fitsSeveral` on an attachment whose path names a server of several ensembles: `old/zk-3/zookeeper.out`, if
 * each has a `zk-3`. A system log is exempt, because ensembles may share a host.
 */
function markIfAmbiguous(file: Unusable, ensembles: readonly Candidate[]): Unusable {
  const { attachment } = file;
  if (!attachment || attachment.kind === 'system-log') return file;
  const spaced = (name: string): string => ` ${wordsInPath(name).join(' ')} `;
  const words = spaced(`${folderOwnerOf(attachment.path ?? sep)} ${attachment.name}`);
  const fitting = ensembles.filter(({ logs }) => {
    const named = logs.filter(({ folder }) => words.includes(spaced(basename(folder))));
    return new Set(named.map(({ myid }) => myid)).size === 1;
  });
  return fitting.length > 1 ? { ...file, attachment: { ...attachment, fitsSeveral: true } } : file;
}

/**
 * Returns a function that finds a file's ensemble. It uses the nearest folder with server logs, or else a
 * word in the file's path that only one ensemble's paths have. A server's folder that has only copies belongs to
 * the ensemble of their originals.
 */
function ownersAmong(
  ensembles: readonly Candidate[],
  originalsOfCopies: ReadonlyMap<LogFile, LogFile>,
): (file: Pick<LogFile, 'uri' | 'path'>) => Candidate | undefined {
  const byUri = new Map<string, Candidate>();
  const byFolder = new Map<string, Set<Candidate>>();
  const byWord = new Map<string, Set<Candidate>>();
  for (const ensemble of ensembles) {
    for (const { uri, location } of ensemble.logs) {
      byUri.set(uri, ensemble);
      for (const folder of foldersAbove(location))
        byFolder.set(folder, (byFolder.get(folder) ?? new Set()).add(ensemble));
      for (const word of wordsInPath(location))
        byWord.set(word, (byWord.get(word) ?? new Set()).add(ensemble));
    }
  }
  const withOriginals = new Set(byFolder.keys());
  for (const [{ path }, original] of originalsOfCopies) {
    const folder = path && serverFolderOf(path);
    const ensemble = byUri.get(original.uri);
    if (folder && ensemble && !withOriginals.has(folder))
      byFolder.set(folder, (byFolder.get(folder) ?? new Set()).add(ensemble));
  }
  return (file) => {
    const location = locationOf(file);
    const nearest = foldersAbove(location).find((folder) => byFolder.has(folder)) ?? '';
    const ownersByWord = wordsInPath(location).flatMap((word) => only([...(byWord.get(word) ?? [])]) ?? []);
    return (
      byUri.get(file.uri) ?? only([...(byFolder.get(nearest) ?? [])]) ?? only([...new Set(ownersByWord)])
    );
  };
}

/**
 * Returns the path of a file. For a file in an archive it includes the archive's path, as a log's path does.
 */
function pathOf(uri: string): string | undefined {
  const { file, inside } = parseBundleUri(uri) ?? { file: uri, inside: [] };
  return file.startsWith('file:///')
    ? normalize([pathOfUri(file), ...inside].join(`${BUNDLE_MARK}/`))
    : undefined;
}

/** Returns the ancestors of a path, nearest first. */
const foldersAbove = (path: string): string[] =>
  dirname(path) === path ? [] : [dirname(path), ...foldersAbove(dirname(path))];
