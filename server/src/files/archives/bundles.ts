import { LRUCache } from 'lru-cache';
import { t } from '#translate';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BundleLocation } from '../../protocol/documentUris.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { BUNDLE_LIMITS, type Limits, MAX_NESTED } from '../../decoders/unpack/limits.ts';
import { type LogFile, readingProblem, type Unusable } from '../logFile.ts';
import { LogReader } from '../logReader.ts';
import { runOnce } from '../runOnce.ts';
import { openArchivedLog } from './archivedLog.ts';
import type { ArchiveListing } from './archiveListing.ts';
import { BUNDLE_MARK } from './bundleName.ts';
import { isCollectedArchive } from './collectedArchive.ts';
import { fileContent, type Content } from './content.ts';
import { needsFullDecompression, listArchive, CannotList } from './listArchive.ts';
import { UnpackedStore } from './unpackedStore.ts';

/** The contents of an archive or compressed file. */
export interface Bundle extends ArchiveListing {
  /** When the file on disk was last changed. */
  readonly changedMs: number;
  /**
   * The folder of its logs, for naming servers. For a single compressed file, this is the folder that
   * contains it.
   */
  readonly root: string;
}

/** Cached data about archives, by the key of their content. */
interface Cache {
  /** The most recently used listings. */
  readonly listings: LRUCache<string, (control?: TaskControl) => Promise<ArchiveListing>>;
  /** How many bytes must be decompressed to list each archive. */
  readonly costs: Map<string, Promise<number>>;
  /** Whether each archive is one of `log-lens collect`. */
  readonly collected: Map<string, Promise<boolean>>;
  /** Its cache folder keeps the listings of collected archives. */
  reader?: LogReader;
}

/** Lists archives and opens the logs in them. Listings are cached until a file changes. */
export class Bundles {
  readonly store: UnpackedStore;
  readonly #limits: Limits;
  readonly #cache: Cache;
  readonly #contentOf: typeof fileContent;

  constructor(
    store = new UnpackedStore(),
    limits = BUNDLE_LIMITS,
    cache: Cache = { listings: new LRUCache({ max: MAX_LISTINGS }), costs: new Map(), collected: new Map() },
    contentOf = fileContent,
  ) {
    this.store = store;
    this.#limits = limits;
    this.#cache = cache;
    this.#contentOf = contentOf;
  }

  /**
   * Keeps the listings of collected archives in a reader's cache, with what is read of their bulky files. Any read
   * may then be the one that extracts an archive, which suits a command but not an editor.
   */
  useCacheOf(reader: LogReader): void {
    this.#cache.reader = reader;
  }

  /** Returns a view for one request, which checks each archive on disk only once. */
  forOneRequest(): Bundles {
    const contents = new Map<string, ReturnType<typeof fileContent>>();
    const contentOf: typeof fileContent = (path) => {
      const content = contents.get(path) ?? this.#contentOf(path);
      contents.set(path, content);
      return content;
    };
    return new Bundles(this.store, this.#limits, this.#cache, contentOf);
  }

  /** Releases the extracted copies of files that are gone or have changed. Never rejects. */
  releaseOutdated(): Promise<void> {
    return this.store.releaseOutdated(this.#contentOf);
  }

  /**
   * Lists an archive. `inside` is the path to a nested one, or [] for one on disk. Rejects with
   * {@link CannotList}, an I/O error or the signal's reason.
   */
  async list(location: BundleLocation, control?: TaskControl): Promise<Bundle> {
    const start = await this.listStart(location, control);
    return withListing(start, await start.whole?.(control));
  }

  /** Like {@link list}, but does not wait for the bulky files of a collected archive. */
  async listSoFar(location: BundleLocation, control?: TaskControl): Promise<Bundle> {
    const start = await this.listStart(location, control);
    return withListing(start, start.whole?.done());
  }

  /** Like {@link list}, but stops at the bulky files of a collected archive, even if they have been read. */
  async listStart({ file, inside }: BundleLocation, control?: TaskControl): Promise<Bundle> {
    if (inside.length >= MAX_NESTED) throw new CannotList(nestedText());
    const path = fileURLToPath(file);
    const { changedMs, ...content } = await this.#contentOf(path);
    let root = path;
    let listing = await this.#listingOf(content, basename(path), control);
    for (const name of inside) {
      const next = await fileIn(listing, name, control);
      if (!next) throw noSuchFile();
      root = pathInside(root, listing, name);
      listing = await this.#listingOf(next, basename(root), control);
    }
    return { ...listing, changedMs, root: listing.isSingle ? dirname(root) : `${root}${BUNDLE_MARK}` };
  }

  /**
   * Estimates how many bytes must be decompressed to list an archive. 0 if its first bytes or its directory
   * are enough, or if it is unreadable. Never rejects.
   */
  async unpackCost(file: string): Promise<number> {
    try {
      const content = await this.#contentOf(fileURLToPath(file));
      const { costs } = this.#cache;
      const cost =
        costs.get(content.key) ??
        needsFullDecompression(content, this.store).then((isNeeded) => (isNeeded ? content.size : 0));
      costs.set(content.key, cost);
      return await cost;
    } catch {
      return 0;
    }
  }

  /** Whether `log-lens collect` wrote an archive on disk. False if it cannot be read. */
  async isCollected(file: string): Promise<boolean> {
    try {
      const content = await this.#contentOf(fileURLToPath(file));
      const { collected } = this.#cache;
      const result =
        collected.get(content.key) ?? content.withSource(({ source }) => isCollectedArchive(source));
      collected.set(content.key, result);
      return await result;
    } catch {
      return false;
    }
  }

  /** Finds a file in an archive. Rejects like {@link list}. */
  async contentOf(
    { file, inside }: BundleLocation,
    control?: TaskControl,
  ): Promise<Content & { readonly path: string }> {
    const name = inside.at(-1) ?? '';
    const bundle = await this.listSoFar({ file, inside: inside.slice(0, -1) }, control);
    const content = await fileIn(bundle, name, control);
    if (!content) throw noSuchFile();
    return { ...content, path: join(bundle.root, ...name.split('/')) };
  }

  /**
   * Opens a log in an archive, or returns `previous` if it has not changed. Never rejects: an unreadable file
   * is returned as {@link Unusable}.
   */
  async openLog(
    uri: string,
    location: BundleLocation,
    previous: LogFile | Unusable | undefined,
    reader = new LogReader(),
  ): Promise<LogFile | Unusable> {
    try {
      const content = await this.contentOf(location);
      return previous?.fingerprint === content.key
        ? previous
        : await openArchivedLog(uri, content.path, content, this.store, reader);
    } catch (error) {
      return { uri, problem: 'unreadable', reason: readingProblem(error), fingerprint: '' };
    }
  }

  #listingOf(content: Content, name: string, control?: TaskControl): Promise<ArchiveListing> {
    const { listings, reader } = this.#cache;
    const entries = reader?.cacheOf(content.key.replace(/\n.*/, ''), content.key);
    const list =
      listings.get(content.key) ??
      runOnce((listingControl) =>
        listArchive(content, name, this.store, listingControl, this.#limits, entries),
      );
    listings.set(content.key, list);
    return list(control);
  }
}

/**
 * How many listings are cached: more than the archives in a typical folder. A listing takes a few hundred
 * bytes per file.
 */
const MAX_LISTINGS = 2_000;

/** The message for an archive that is nested too deeply. */
export const nestedText = (): string =>
  t('nested archives are read only {0} levels deep. Extract the outer ones manually', MAX_NESTED);

/** Finds a file in an archive, and lists the rest of that only if its start lacks the file. */
const fileIn = async (
  { files, whole }: ArchiveListing,
  name: string,
  control?: TaskControl,
): Promise<Content | undefined> => files.get(name) ?? (await whole?.(control))?.files.get(name);

/** Replaces the listing of a bundle, if there is another. */
const withListing = (bundle: Bundle, listing: ArchiveListing | undefined): Bundle =>
  listing ? { ...listing, changedMs: bundle.changedMs, root: bundle.root } : bundle;

const noSuchFile = (): Error => Object.assign(new Error(t('no such file')), { code: 'ENOENT' });

/** Returns the path of a file in an archive. */
const pathInside = (root: string, { isSingle }: ArchiveListing, name: string): string =>
  isSingle ? join(dirname(root), name) : join(`${root}${BUNDLE_MARK}`, ...name.split('/'));
