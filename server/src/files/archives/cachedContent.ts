import { deserialize, serialize } from 'node:v8';
import type { Cut } from '../../decoders/unpack/limits.ts';
import type { LogCache } from '../../passes/passRunner.ts';
import { type ByteSource, bytesAt } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Content } from './content.ts';
import { isOutOfRoom } from './unpackedStore.ts';
import { saveSoon } from './unsavedPages.ts';

const PAGE_BYTES = 32 << 10;
/** How many bytes of one log's pages and searches are cached. */
const MAX_BYTES = 4 << 20;
/** A longer read is part of a pass over the whole log, which must extract it anyway. */
const MAX_READ_BYTES = 384 << 10;

/** What extracting a log showed, with the pages that were read of it. */
interface Extract {
  readonly size: number;
  keptBytes: number;
  readonly pages: Map<number, Uint8Array>;
  /** The serialised results of searches in parts of it. */
  readonly searches: Map<string, Uint8Array>;
}

/** How many more bytes this process may add for all logs, since they stay in memory. */
let bytesLeft = 48 << 20;

/**
 * Reads a log in an archive through the cache, which holds the results of its passes and the pages that
 * earlier questions read. The log is extracted only when something else is needed.
 */
export class CachedContent {
  /** Why some bytes are missing. Undefined if none are, or the log has not been read. */
  problem: string | undefined;
  cut: Cut | undefined;
  readonly #content: Content;
  readonly #cache: LogCache | undefined;
  /** Pages are not worth keeping if opening the log has already extracted it, as from a `.tar.gz`. */
  readonly #keepsPages: boolean;
  #loading: Promise<void> | undefined;
  #extract: Extract | undefined;
  #hasCachedResult = false;

  constructor(content: Content, cache: LogCache | undefined) {
    this.#content = content;
    this.#cache = cache;
    this.#keepsPages = cache !== undefined && !content.isUnpacked();
  }

  /** Whether the log was extracted, or the cache has answered in its place. */
  get isAvailable(): boolean {
    return this.#hasCachedResult || this.#content.isUnpacked();
  }

  /** Extracts the log for `use`. Rejects like {@link Content.withSource}. */
  withExtracted<Result>(
    use: (source: ByteSource) => Promise<Result>,
    control?: TaskControl,
  ): Promise<Result> {
    return this.#content
      .withSource(async ({ source, problem, cut }) => {
        await this.#load();
        this.problem = problem;
        this.cut = cut;
        if (this.#cache && !this.#extract) {
          this.#extract = { size: source.size, keptBytes: 0, pages: new Map(), searches: new Map() };
          saveSoon(this);
        }
        return use(source);
      }, control)
      .catch((error: unknown) => {
        if (isOutOfRoom(error)) this.problem = error.message;
        throw error;
      });
  }

  /** Calls `use` with a source that extracts the log only for bytes that are not cached. */
  async read<Result>(use: (source: ByteSource) => Promise<Result>): Promise<Result> {
    if (!this.#keepsPages) return this.withExtracted(use);
    await this.#load();
    const withPages = (source: ByteSource): Promise<Result> =>
      use({ ...source, read: (into, position) => this.#readPages(source, into, position) });
    if (!this.#extract || this.#content.isUnpacked()) return this.withExtracted(withPages);
    return withPages({
      size: this.#extract.size,
      read: (into, position) => this.withExtracted((source) => source.read(into, position)),
    });
  }

  /** Returns a cached result, or extracts the log to compute it. Rejects like {@link withExtracted}. */
  async result<Result>(
    name: string,
    format: { toBytes(result: Result): Uint8Array; fromBytes(bytes: Uint8Array): Result },
    compute: (source: ByteSource) => Promise<Result>,
    control?: TaskControl,
  ): Promise<Result> {
    await this.#load();
    const bytes = this.#extract && (await this.#cache?.load(name));
    if (bytes) {
      this.#hasCachedResult = true;
      return format.fromBytes(bytes);
    }
    const result = await this.withExtracted(compute, control);
    await this.#cache?.save(name, format.toBytes(result));
    return result;
  }

  /** Works like {@link result}, for the many small results of searches in parts of the log. */
  async search<Result>(name: string, find: (source: ByteSource) => Promise<Result>): Promise<Result> {
    if (!this.#keepsPages) return this.withExtracted(find);
    await this.#load();
    const saved = this.#extract?.searches.get(name);
    if (saved) return deserialize(saved) as Result;
    const result = await this.withExtracted(find);
    const bytes = serialize(result);
    if (this.#reserve(bytes.length)) this.#extract?.searches.set(name, bytes);
    return result;
  }

  async save(): Promise<void> {
    // A damaged log is extracted again, so that its problem is told in the user's language.
    if (this.problem === undefined) await this.#cache?.save('pages', serialize(this.#extract));
  }

  #load(): Promise<void> | undefined {
    return (this.#loading ??= this.#cache?.load('pages').then((bytes) => {
      this.#extract = bytes && (deserialize(bytes) as Extract);
    }));
  }

  async #readPages(source: ByteSource, into: Uint8Array, position: number): Promise<number> {
    const pages = this.#extract?.pages;
    if (!pages || into.length > MAX_READ_BYTES) return source.read(into, position);
    const end = Math.min(source.size, position + into.length);
    for (let at = position; at < end;) {
      const start = at - (at % PAGE_BYTES);
      let page = pages.get(start);
      if (!page && !this.#reserve(PAGE_BYTES)) return source.read(into, position);
      if (!page) pages.set(start, (page = await bytesAt(source, start, PAGE_BYTES)));
      into.set(page.subarray(at - start, end - start), at - position);
      at = start + PAGE_BYTES;
    }
    return Math.max(0, end - position);
  }

  /** Makes room for more bytes in the entry. Returns false if there is none. */
  #reserve(bytes: number): boolean {
    if (!this.#extract || bytes > Math.min(bytesLeft, MAX_BYTES - this.#extract.keptBytes)) return false;
    this.#extract.keptBytes += bytes;
    bytesLeft -= bytes;
    saveSoon(this);
    return true;
  }
}
