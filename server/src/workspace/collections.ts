// Applies each `collected.txt` to the files beside and below it.
import { basename, dirname, join } from 'node:path';
import { t } from '#translate';
import { ownerOf } from '../files/archives/bundleName.ts';
import { foldersFrom } from '../files/genericFolder.ts';
import { isFromOtherProgram, type LogFile, type Unusable } from '../files/logFile.ts';
import { withoutDomain } from '../grouping/hostWords.ts';
import { cached } from '../log/cached.ts';
import type { Clock, ZoneSource } from '../log/clock.ts';
import { canonicalZone, offsetMinutes } from '../log/zone.ts';
import {
  type Collection,
  describeGaps,
  type Gap,
  JOURNAL_NAME,
  MANIFEST_NAME,
} from '../zookeeper/collection.ts';

/** Returns a function that finds the innermost collection of a path. */
export function collectionFinder(
  collections: readonly Collection[],
): (path?: string) => Collection | undefined {
  const byFolder = new Map(collections.map((collection) => [collection.folder, collection]));
  return (path) =>
    byFolder.size === 0 || path === undefined
      ? undefined
      : byFolder.get(foldersFrom(dirname(path)).find((folder) => byFolder.has(folder)) ?? '');
}

/** Sets `collection` on logs. They are not copied, because what was read from a log is cached by its identity. */
export function markCollected(logs: readonly LogFile[], files: readonly Unusable[]): void {
  const collections = collectionsAmong(files);
  if (collections.length === 0) return;
  const collectionOf = collectionFinder(collections);
  for (const log of logs) {
    const found = collectionOf(log.path);
    if (found) log.collection = found;
  }
}

export function collectionsAmong(files: readonly Unusable[]): Collection[] {
  const all = files.flatMap(({ manifest }) =>
    manifest ? { ...manifest, host: manifest.host && withoutDomain(manifest.host) } : [],
  );
  // Clones share their name, but their archives have the names that the user typed.
  return all.map((collection) => {
    const { host, folder } = collection;
    const isShared =
      host?.startsWith('localhost') || all.some((other) => other !== collection && other.host === host);
    return host && isShared && dirname(folder).endsWith('!')
      ? { ...collection, host: ownerOf(dirname(folder)) }
      : collection;
  });
}

/** Removes the time zones from all manifests while one is still to come, which would set its host apart. */
export const withoutPartialZones = (files: readonly Unusable[]): readonly Unusable[] =>
  files.some(({ manifest }) => manifest?.isZonePending) ? files.map(withoutZone) : files;

const withoutZone = cached((file: Unusable): Unusable => {
  const { manifest } = file;
  const noZone = { date: undefined, zone: undefined, serverZone: undefined };
  return manifest ? { ...file, manifest: { ...manifest, ...noZone } } : file;
});

/** The gaps that `collect` lists, but that leave out nothing known to be evidence. */
const NO_EVIDENCE = new Set<Gap['kind']>([
  'secret',
  'znodes',
  'link',
  'no-answer',
  'shared-folder',
  'other-files',
]);

/**
 * Whether a log may be the one that a `no-server-log` gap misses. If the gap names a server, the files that
 * were found through a server are older, or those of another server.
 */
function mayFillGap(log: LogFile, { subject }: Gap, folder: string): boolean {
  if (!log.dialect.catalogue || log.collection?.folder !== folder) return false;
  const file = log.sharedFile?.() ?? log;
  const isJournal = file.path === join(folder, JOURNAL_NAME);
  return (
    subject === '' || isJournal || !isCollectedFromServer({ path: file.path, collection: log.collection })
  );
}

/** Whether a collection is from the host or namespace whose failure a folder records. A later run adds it. */
function replacesFailure({ folder, host }: Collection, failedFolder: string): boolean {
  const name = basename(failedFolder);
  const saved = join(dirname(dirname(failedFolder)), name);
  return folder === saved || dirname(folder) === `${saved}.tar.gz!` || host === withoutDomain(name);
}

/** Names the logs that could not be collected, and how to get them. */
export function gapNotes(files: readonly Unusable[], logs: readonly LogFile[]): string[] {
  const collections = collectionsAmong(files);
  const lacksLog = (gap: Gap, folder: string): boolean => {
    if (gap.kind === 'not-collected') return !collections.some((other) => replacesFailure(other, folder));
    return gap.kind === 'no-server-log'
      ? !logs.some((log) => mayFillGap(log, gap, folder))
      : !NO_EVIDENCE.has(gap.kind) && !gap.subject.includes('-events.json');
  };
  return describeGaps(
    collections.map(({ host, folder, gaps }) => ({
      name: host ?? basename(folder),
      gaps: gaps.filter((gap) => lacksLog(gap, folder)),
    })),
  );
}

/** Whether the collecting script found a log through a server's process or settings. */
export const isCollectedFromServer = ({
  path = '',
  collection,
}: Pick<LogFile, 'path' | 'collection'>): boolean =>
  collection?.otherFolders.every((other) => dirname(path) !== join(collection.folder, other)) ?? false;

const zonesOf = cached(({ zone = '', serverZone, date = '' }: Collection) => {
  const at = Date.parse(date);
  const named = canonicalZone(zone);
  const offset = Number.isNaN(at) ? undefined : canonicalZone(date.slice(-5));
  // /etc/timezone can be out of date.
  const ofHost = named && offset && offsetMinutes(named, at) === offsetMinutes(offset, at) ? named : offset;
  return { ofHost, ofServer: serverZone ? canonicalZone(serverZone) : ofHost };
});

/** Returns the time zone of a log's host, or that on the command line of its server. */
export function collectedZone(log: LogFile): (ZoneSource & Pick<Clock, 'isFromHost'>) | undefined {
  const { collection, dialect } = log;
  const isOther = isFromOtherProgram(log);
  const name = collection && zonesOf(collection)[isOther ? 'ofHost' : 'ofServer'];
  if (!collection || name === undefined) return undefined;
  // A syslog has its host's time zone. A JVM may have another: from TZ, from /etc/timezone, or from before a change.
  const assumed = isOther ? !dialect.isYearless : collection.serverZone === undefined;
  const reason = assumed
    ? t('assumed, because {0} uses it', collection.host ?? MANIFEST_NAME)
    : t('from {0}', MANIFEST_NAME);
  return { name, reason, assumed, ...(assumed && { isCollected: true }), isFromHost: true };
}
