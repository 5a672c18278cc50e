import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import type { UnreadFile } from '../../protocol/unread.ts';
import { basename, dirname, join } from 'node:path';
import { COLLECTION_MARKER } from '../../protocol/collect.ts';
import { BUNDLE_EXTENSION, bundleUri, type BundleLocation } from '../../protocol/documentUris.ts';
import { namesPathOf } from '../../protocol/share.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { statOf } from '../../reading/source/quickFileCalls.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { mebibytes, MAX_NESTED } from '../../decoders/unpack/limits.ts';
import { chooseFiles, likeliest, MAX_FILES } from '../chooseFiles.ts';
import { isNote, mayBeLog } from '../discover.ts';
import { pathOfUri } from '../fileUris.ts';
import { readingProblem, type Unusable } from '../logFile.ts';
import type { ArchiveListing } from './archiveListing.ts';
import { type Bundles, nestedText } from './bundles.ts';
import { ExtractionProgress } from './extractionProgress.ts';
import { CannotList } from './listArchive.ts';
import { provisionalManifest } from './provisionalManifest.ts';

/** The logs found in archives. */
export interface LogsInArchives {
  /** URIs of the entries that may be logs. */
  readonly uris: readonly string[];
  /** URIs of the Markdown files. */
  readonly markdown: readonly string[];
  /** Archives that cannot be listed, and the provisional manifests of unfinished ones. */
  readonly unusable: readonly Unusable[];
  /** Notes on the skipped contents of each archive. */
  readonly notes: readonly UnreadFile[];
  /**
   * URIs of archives that were not opened, because the user did not name them and they are too many or too
   * large.
   */
  readonly notOpened: readonly string[];
  /** URIs of the collected archives whose bulky files were not listed. */
  readonly unfinished: readonly string[];
}

/** The maximum total size of archives that are extracted without the user naming them. */
const MAX_AUTO_BYTES = 256 * 2 ** 20;
/** The maximum number of archives that are opened without the user naming them. */
const MAX_AUTO_FILES = 2_000;
/** Once archives have listed this many files in total, no further one is opened unless the user named it. */
const MAX_LISTED = 1_000_000;
const CONCURRENT_LISTINGS = 4;
const CONCURRENT_ESTIMATES = 16;

/**
 * Finds the logs in archives: in all that the user named or collected, and in the `others` within the limits.
 * Rejects with the signal's reason.
 */
export async function findLogsInArchives(
  bundles: Bundles,
  { named, others = [] }: { readonly named: readonly string[]; readonly others?: readonly string[] },
  { signal, onProgress, depth = 'whole' }: SearchControl = {},
): Promise<LogsInArchives> {
  const requested = new Set([...named, ...(await collectedAmong(others))]);
  const ownShares = await ownSharesAmong(others);
  const unrequested = others.filter((uri) => !requested.has(uri) && !ownShares.has(uri));
  const candidates = likeliest(unrequested, MAX_AUTO_FILES);
  const costs = await mapConcurrently(candidates, CONCURRENT_ESTIMATES, (uri) =>
    BUNDLE_EXTENSION.test(uri) ? bundles.unpackCost(uri) : Promise.resolve(0),
  );
  if (costs.reduce((sum, cost) => sum + cost, 0) > MAX_AUTO_BYTES)
    for (const [index, uri] of candidates.entries())
      if (costs[index] !== 0 && (await bundles.isCollected(uri))) costs[index] = 0;
  let bytesLeft = MAX_AUTO_BYTES;
  const chosen = candidates.filter((_, index) => {
    const cost = costs[index] ?? 0;
    if (cost > bytesLeft) return false;
    bytesLeft -= cost;
    return true;
  });
  const opened = new Set(chosen);
  signal?.throwIfAborted();
  // The order decides ties in answers, so opening an archive that was found anyway must not change it.
  const positions = new Map(others.map((uri, index) => [uri, index]));
  const positionOf = (uri: string): number => positions.get(uri) ?? -1;
  const archives = [...requested, ...chosen].sort((a, b) => positionOf(a) - positionOf(b));
  const progress = onProgress && (await ExtractionProgress.of(archives, bundles, onProgress));
  const search: Search = { bundles, depth, requested, listed: 0 };
  const parts = await mapConcurrently(archives, CONCURRENT_LISTINGS, (uri) =>
    findLogsIn({ file: uri, inside: [] }, search, {
      signal,
      progress: (bytes) => progress?.report(uri, bytes),
    }),
  ).finally(() => progress?.end());
  signal?.throwIfAborted();
  return {
    uris: parts.flatMap(({ uris }) => uris),
    markdown: parts.flatMap(({ markdown }) => markdown),
    unusable: parts.flatMap(({ unusable }) => unusable),
    notes: parts.flatMap(({ notes }) => notes),
    unfinished: parts.flatMap(({ unfinished }) => unfinished),
    notOpened: unrequested.filter((uri) => !opened.has(uri)),
  };
}

/** How much of a collected archive is listed: all, all if that needs no waiting, or only what precedes its bulky files. */
export type ListingDepth = 'whole' | 'so far' | 'start';

export interface SearchControl extends Pick<TaskControl, 'signal'> {
  /** Gets the share of the archives that is extracted, and 1 at the end. Not called if none has to be. */
  readonly onProgress?: ((share: number) => void) | undefined;
  readonly depth?: ListingDepth;
}

/** Selects the archives that are beside the marker of `log-lens collect`. */
async function collectedAmong(archives: readonly string[]): Promise<string[]> {
  const byFolder = Map.groupBy(
    archives.filter((uri) => uri.endsWith('.tar.gz')),
    (uri) => dirname(pathOfUri(uri)),
  );
  const collected = await mapConcurrently([...byFolder], CONCURRENT_ESTIMATES, ([folder, uris]) =>
    statOf(join(folder, COLLECTION_MARKER)).then(
      () => uris,
      () => [],
    ),
  );
  return collected.flat();
}

/** Selects the zips that were shared from here. Only the sender has their list of names, and the original logs. */
async function ownSharesAmong(archives: readonly string[]): Promise<Set<string>> {
  const zips = archives.filter((uri) => /\.zip$/i.test(uri));
  const own = await mapConcurrently(zips, CONCURRENT_ESTIMATES, (uri) =>
    statOf(namesPathOf(pathOfUri(uri))).then(
      () => uri,
      () => [],
    ),
  );
  return new Set(own.flat());
}

/** Describes each archive that was skipped, in whole or in part. */
export const skippedArchives = ({ notes, notOpened }: LogsInArchives): UnreadFile[] => [
  ...notes,
  ...notOpened.map(tooMany),
];

const tooMany = (uri: string): UnreadFile => ({
  uri,
  incomplete: true,
  reason: t(
    'the archives are too large or too numerous to open automatically. Open this one as a log bundle',
  ),
});

/** Says how many archives were not opened. '' if all were. */
export function notOpenedText(count: number): string {
  if (count === 0) return '';
  const limit = mebibytes(MAX_AUTO_BYTES);
  return count === 1
    ? t(
        '1 archive was not opened automatically (the limit is {0} files and {1}). Open it as a log bundle',
        MAX_AUTO_FILES,
        limit,
      )
    : t(
        '{0} archives were not opened automatically (the limit is {1} files and {2}). Open them as log bundles',
        count,
        MAX_AUTO_FILES,
        limit,
      );
}

type ArchiveDiscovery = Omit<LogsInArchives, 'notOpened'>;

/** One search of archives, with the number of files that they have listed so far. */
interface Search {
  readonly bundles: Bundles;
  readonly depth: ListingDepth;
  readonly requested: ReadonlySet<string>;
  listed: number;
}

const chooseIn = cached(async (files: ArchiveListing['files']) => {
  const paths = [...files.keys()];
  const choice = await chooseFiles(
    paths.filter((path) => mayBeLog(basename(path)) || BUNDLE_EXTENSION.test(path)),
    async (path, bytes) => (await files.get(path)?.head(bytes)) ?? new Uint8Array(),
  );
  return { ...choice, markdown: likeliest(paths.filter(isNote).sort(), MAX_FILES) };
});

async function findLogsIn(
  location: BundleLocation,
  search: Search,
  control: TaskControl,
): Promise<ArchiveDiscovery> {
  const uri = location.inside.length === 0 ? location.file : bundleUri(location);
  const none: ArchiveDiscovery = { uris: [], markdown: [], unusable: [], notes: [], unfinished: [] };
  if (location.inside.length >= MAX_NESTED)
    return { ...none, notes: [{ uri, incomplete: true, reason: nestedText() }] };
  if (search.listed > MAX_LISTED && !search.requested.has(uri)) return { ...none, notes: [tooMany(uri)] };
  try {
    const { listing, root, failures } = await listToDepth(location, search, control);
    const { files, notes, problem, whole } = listing;
    search.listed += files.size;
    const { chosen, markdown, note } = await chooseIn(files);
    const parts: ArchiveDiscovery[] = [
      {
        ...none,
        notes: notes.map((reason) => ({
          uri,
          ...(files.size > 0 && { partly: true }),
          ...(reason === problem && { incomplete: true }),
          reason,
        })),
      },
    ];
    const uris: string[] = [];
    const inside = (path: string): BundleLocation => ({
      file: location.file,
      inside: [...location.inside, path],
    });
    for (const path of chosen) {
      if (mayBeLog(basename(path))) uris.push(bundleUri(inside(path)));
      else parts.push(await findLogsIn(inside(path), search, control));
    }
    const isPending = whole !== undefined && failures.length === 0;
    const manifest = isPending ? await provisionalManifest(files, root, location) : undefined;
    parts.push({
      ...none,
      uris: uris.filter((entry) => entry !== manifest?.uri),
      markdown: markdown.map((path) => bundleUri(inside(path))),
      notes: note ? [{ uri, ...note }] : [],
      unusable: [...failures.map((error) => unreadable(uri, error)), ...(manifest ? [manifest] : [])],
      unfinished: whole ? [uri] : [],
    });
    return {
      uris: parts.flatMap((part) => part.uris),
      markdown: parts.flatMap((part) => part.markdown),
      unusable: parts.flatMap((part) => part.unusable),
      notes: parts.flatMap((part) => part.notes),
      unfinished: parts.flatMap((part) => part.unfinished),
    };
  } catch (error) {
    control.signal?.throwIfAborted();
    if (error instanceof CannotList && error.isPlain)
      return { ...none, uris: [location.inside.length === 0 ? uri : bundleUri(location)] };
    return { ...none, unusable: [unreadable(uri, error)] };
  }
}

/** Lists an archive. If there is no room for its bulky files, its logs are still listed, beside that failure. */
async function listToDepth(
  location: BundleLocation,
  { bundles, depth }: Search,
  control: TaskControl,
): Promise<{ listing: ArchiveListing; root: string; failures: unknown[] }> {
  const start = await bundles.listStart(location, control);
  const { root, whole } = start;
  if (!whole || depth === 'start') return { listing: start, root, failures: [] };
  if (depth === 'so far') return { listing: whole.done() ?? start, root, failures: [] };
  try {
    return { listing: await whole(control), root, failures: [] };
  } catch (error) {
    control.signal?.throwIfAborted();
    return { listing: start, root, failures: [error] };
  }
}

const unreadable = (uri: string, error: unknown): Unusable => ({
  uri,
  problem: 'unreadable',
  reason: readingProblem(error),
  fingerprint: '',
});
