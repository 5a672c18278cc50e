import { LRUCache } from 'lru-cache';
import type { ByteSource } from '../../reading/source/byteSource.ts';

/** A file that was decompressed or decoded into memory. */
export interface UnpackedFile {
  /** The intact bytes, readable at any offset. */
  readonly source: ByteSource & { readonly memoryBytes: number };
  /** Why the rest is missing, for display after the file name. Undefined if it is complete. */
  readonly problem: string | undefined;
}

/** The memory for cached files. If they are deflated, this holds about 1 GiB of text. */
export const MAX_UNPACKED_CACHE_BYTES = 256 << 20;

/** Caches decompressed files in memory. It evicts the least recently used first, and always keeps one. */
export class UnpackedCache {
  readonly #files: LRUCache<string, UnpackedFile>;
  readonly #pending = new Map<string, Promise<UnpackedFile>>();

  constructor(maxBytes = MAX_UNPACKED_CACHE_BYTES) {
    this.#files = new LRUCache({
      maxSize: maxBytes,
      sizeCalculation: ({ source }) => Math.min(Math.max(1, source.memoryBytes), maxBytes),
    });
  }

  /**
   * Returns the cached file, or calls `unpack` and caches the result. Concurrent calls share one
   * decompression. The key must change with the file. Rejects as `unpack` does.
   */
  async get(key: string, unpack: () => Promise<UnpackedFile>): Promise<UnpackedFile> {
    const cached = this.#files.get(key);
    if (cached) return cached;
    const pending = this.#pending.get(key);
    // The first caller may cancel it, and then this call decompresses the file.
    if (pending) return pending.catch(() => this.get(key, unpack));
    const unpacking = unpack();
    this.#pending.set(key, unpacking);
    try {
      const file = await unpacking;
      this.#files.set(key, file);
      return file;
    } finally {
      this.#pending.delete(key);
    }
  }

  /** Bytes of memory in use. */
  get memoryBytes(): number {
    return this.#files.calculatedSize;
  }
}

/** The cache of this process. */
export const unpackedCache = new UnpackedCache();
