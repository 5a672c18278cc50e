import { only } from '../../log/lists.ts';
import { BUNDLE_EXTENSION, bundleUri, parseBundleUri } from '../../protocol/documentUris.ts';
import { type ByteSource, withFile } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Bundles } from '../archives/bundles.ts';
import { canonicalUri, pathOfUri } from '../fileUris.ts';
import { isLog, type LogFile, type Unusable } from '../logFile.ts';

/** A snapshot or a transaction log. */
export interface CopyFile {
  /** The URI under which it opens as text. */
  readonly uri: string;
  readonly name: string;
  /** The zxid in its name. */
  readonly zxid: bigint;
  /** Its size as far as it is known without reading it, or 0. */
  readonly size: number;
  /** Gives access to its bytes. A snapshot may still be compressed. Rejects with an I/O error. */
  read<Result>(use: (source: ByteSource) => Promise<Result>, control: TaskControl): Promise<Result>;
}

/** The files from which one server would load its data, oldest first. */
export interface DataCopy {
  /** The folder of its snapshots, or of its transaction logs if it has none. */
  readonly uri: string;
  /** The folder of its transaction logs, if that is another. */
  readonly logsUri?: string;
  readonly snapshots: readonly CopyFile[];
  readonly logs: readonly CopyFile[];
}

const FILE_NAME = /\/((log|snapshot)\.([\da-f]{1,16})(?:\.[^/#]*)?)$/;

/** Groups files into copies of the data. Like a server it goes by their names, so a damaged file is included. */
export function findDataCopies(files: readonly (LogFile | Unusable)[], bundles: Bundles): DataCopy[] {
  const named = files.flatMap((file) => {
    if (!FILE_NAME.test(file.uri) || !/^(?:file|log-lens-bundle):/.test(file.uri)) return [];
    const stored = storedUri(file.uri);
    const [, name = '', kind, hex] = FILE_NAME.exec(stored) ?? [];
    // Snapshots are decompressed as a stream, so that their data never reaches a temporary file.
    const read = readerOf(kind === 'log' ? file.uri : stored, bundles);
    const folder = stored.slice(0, stored.lastIndexOf('/'));
    const isCertain = isLog(file) ? file.decoded !== undefined : folder.endsWith('/version-2');
    if (isLog(file) && !file.decoded) return [];
    const size = isLog(file) ? file.size : 0;
    return { uri: file.uri, name, size, zxid: BigInt(`0x${hex}`), read, kind, folder, isCertain };
  });
  named.sort((a, b) => Number(a.zxid - b.zxid) || b.name.length - a.name.length);
  const folders = [...Map.groupBy(named, ({ folder }) => folder)]
    .filter(([, inFolder]) => inFolder.some(({ isCertain }) => isCertain))
    .map(([uri, inFolder]): DataCopy => {
      // Of files with one zxid, such as `log.1` and `log.1.bak`, the shortest name counts.
      const ofKind = (wanted: string): CopyFile[] => [
        ...new Map(inFolder.filter(({ kind }) => kind === wanted).map((file) => [file.zxid, file])).values(),
      ];
      return { uri, snapshots: ofKind('snapshot'), logs: ofKind('log') };
    });
  return joinLogFolders(folders.sort((a, b) => (a.uri < b.uri ? -1 : 1)));
}

/** Returns the URI of the compressed file for its only entry, and any other URI unchanged. */
function storedUri(uri: string): string {
  const location = parseBundleUri(uri);
  if (!location) return uri;
  const inside = location.inside.slice(0, -1);
  const outer = inside.length > 0 ? bundleUri({ ...location, inside }) : canonicalUri(location.file);
  const isCompressedFile = FILE_NAME.test(outer) && !/\.(?:zip|t\w+)$/.test(outer);
  return isCompressedFile && outer.replace(BUNDLE_EXTENSION, '').endsWith(`/${location.inside.at(-1)}`)
    ? outer
    : uri;
}

const readerOf =
  (uri: string, bundles: Bundles): CopyFile['read'] =>
  async (use, { signal }) => {
    const location = parseBundleUri(uri);
    if (!location) return withFile(pathOfUri(uri), use);
    const content = await bundles.contentOf(location, { signal });
    return content.withSource(({ source }) => use(source), { signal });
  };

/** Each snapshot starts a new log, but one may come late, and one at a restart. */
const MAX_SNAPSHOTS_AFTER_LOG = 2;
/** Ranks a former dataLogDir below any other that fits. */
const OUTDATED_FACTOR = 1e-4;
/** The least similarity of two folders whose names differ only in what they hold. */
const SAME_NAME_SCORE = 1_000;

const lastEpochOf = ({ logs }: DataCopy): bigint => (logs.at(-1)?.zxid ?? -1n) >> 32n;

/** Whether a folder's transaction logs ended long before another's snapshots did. */
const isOutdated = ({ logs }: DataCopy, { snapshots }: DataCopy): boolean =>
  snapshots.filter(({ zxid }) => zxid > (logs.at(-1)?.zxid ?? zxid)).length > MAX_SNAPSHOTS_AFTER_LOG;

/** Gives each dataLogDir the snapshots of its dataDir. A former and a new dataLogDir make two copies. */
function joinLogFolders(folders: readonly DataCopy[]): DataCopy[] {
  const dataDirs = folders.filter(({ logs }) => logs.length === 0);
  const logDirs = folders.filter(({ snapshots }) => snapshots.length === 0);
  const bestMatches = (folder: DataCopy, candidates: readonly DataCopy[]): DataCopy[] => {
    const byScore = Map.groupBy(candidates, (other) => {
      const score = similarity(folder.uri, other.uri);
      return isOutdated(folder, other) || isOutdated(other, folder) ? score * OUTDATED_FACTOR : score;
    });
    return byScore.get(Math.max(0, ...byScore.keys())) ?? [];
  };
  const byArchive = Map.groupBy(folders, ({ uri }) => archiveOf(uri));
  byArchive.delete('');
  const byDataDir = Map.groupBy(logDirs, (folder) => {
    const beside = byArchive.get(archiveOf(folder.uri))?.filter((other) => other !== folder) ?? [];
    const sole = only(beside.filter(({ snapshots }) => snapshots.length > 0));
    // Logs of the same epoch may be another server's, unless the names of the folders agree.
    const minScore = beside.some((other) => lastEpochOf(other) === lastEpochOf(folder)) ? SAME_NAME_SCORE : 0;
    if (sole && similarity(sole.uri, folder.uri) >= minScore) return sole;
    const match = only(bestMatches(folder, dataDirs));
    return match && bestMatches(match, logDirs).includes(folder) ? match : folder;
  });
  return folders.flatMap((folder) => {
    const joined = byDataDir.get(folder);
    if (folder.snapshots.length === 0) return joined ?? [];
    if (!joined) return folder;
    const all = folder.logs.length > 0 ? [folder, ...joined] : joined;
    return all.map(({ uri, logs }) => ({
      uri: folder.uri,
      ...(uri !== folder.uri && { logsUri: uri }),
      snapshots: folder.snapshots.filter(
        (snapshot) => !all.some((next) => isAfterChange(snapshot, logs, next)),
      ),
      logs,
    }));
  });
}

/** The start of a URI up to the innermost archive that holds it, or ''. */
export const archiveOf = (uri: string): string => uri.slice(0, Math.max(0, `${uri}/`.lastIndexOf('%21/')));

/** Whether a snapshot is from after a change to the `next` dataLogDir, so that it would hide the former logs. */
function isAfterChange({ zxid }: CopyFile, former: readonly CopyFile[], next: DataCopy): boolean {
  const start = next.logs[0]?.zxid ?? 0n;
  const isEpochStart = zxid > 0n && zxid === (start >> 32n) << 32n;
  return former.every((log) => log.zxid < start && log.zxid < zxid) && (zxid >= start || isEpochStart);
}

/** Words that say what a folder holds or which disk it is on, but not whose it is. */
const CONTENT_WORDS =
  /version-2|%21|(?:disk|ssd|hdd|nvme|vol|mnt|(?:data|logs?)(?=\d))\d*|zookeeper|zk|data|logs?|txn?|transactions?|snap(?:shots?)?|dir|wal/g;

/** Scores how well two folders fit one server. Negative if they are named after different servers. */
function similarity(first: string, second: string): number {
  const a = first.toLowerCase().split('/');
  const b = second.toLowerCase().split('/');
  const shared = a.findIndex((name, index) => name !== b[index]);
  const wordsOf = (names: readonly string[]): string[] =>
    names
      .slice(shared)
      .join('/')
      .replace(CONTENT_WORDS, '/')
      .match(/[a-z]+|\d+/g) ?? [];
  const ofA = wordsOf(a);
  const ofB = wordsOf(b);
  const digitsOf = (names: readonly string[]): string => names.join().replace(/\D/g, '');
  if (ofA.join() === ofB.join()) return SAME_NAME_SCORE + shared + (digitsOf(a) === digitsOf(b) ? 0.5 : 0);
  // Two names side by side, with nothing that says "data" or "log", are those of two servers.
  const isPlainName = (name = ''): boolean => !/data|log|txn|snap|wal|disk|ssd|nvme|mnt/.test(name);
  const restOf = (names: readonly string[]): string => names.slice(shared + 1).join();
  const isInArchive = a.slice(0, shared).some((name) => name.endsWith('%21'));
  if (!isInArchive && restOf(a) === restOf(b) && isPlainName(a[shared]) && isPlainName(b[shared])) return -1;
  const numbersOf = (words: readonly string[]): string => words.filter((word) => /^\d/.test(word)).join();
  const hasOtherNumber = numbersOf(ofA) !== '' && numbersOf(ofB) !== '' && numbersOf(ofA) !== numbersOf(ofB);
  return hasOtherNumber ? -1 : shared;
}
