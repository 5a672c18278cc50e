import { LRUCache } from 'lru-cache';
import { type ByteSource, bytesAt, bytesSource } from '../reading/source/byteSource.ts';

type Read = <Result>(use: (source: ByteSource) => Promise<Result>) => Promise<Result>;

/** The largest log that is kept in memory. */
const MAX_LOG_BYTES = 2 << 20;
/** The size in bytes of all kept logs together. The oldest are dropped first. */
const MAX_CACHED_BYTES = 16 << 20;

interface CachedBytes {
  whole: Promise<ByteSource> | undefined;
  /** Bytes that were read from the file since it was last dropped. */
  read: number;
  size: number;
}

const cachedLogs = new LRUCache<CachedBytes, CachedBytes>({
  maxSize: MAX_CACHED_BYTES,
  sizeCalculation: ({ size }) => size,
  dispose(entry) {
    entry.whole = undefined;
    entry.read = 0;
  },
});

/**
 * Serves a small log from memory once half of it has been requested. Its index, scan and blocks then share
 * one read of the file, while a small read from one of thousands of logs stays small.
 */
export function cacheIfSmall(read: Read): Read {
  const entry: CachedBytes = { whole: undefined, read: 0, size: 0 };
  return (use) =>
    read(async (source) => {
      if (source.size > MAX_LOG_BYTES) return use(source);
      // The copy in memory must not hide that the file was truncated.
      if (
        entry.whole &&
        (source.size !== entry.size || (await bytesAt(source, entry.size - 1, 1)).length === 0)
      )
        cachedLogs.delete(entry);
      return use({
        ...source,
        read: async (into, position) => {
          entry.read += into.length;
          if (!entry.whole && source.size > 0 && 2 * entry.read >= source.size) load(entry, source);
          return ((await entry.whole) ?? source).read(into, position);
        },
      });
    });
}

function load(entry: CachedBytes, source: ByteSource): void {
  entry.whole = bytesAt(source, 0, source.size).then(bytesSource);
  entry.whole.catch(() => cachedLogs.delete(entry));
  entry.size = source.size;
  cachedLogs.set(entry, entry);
}
