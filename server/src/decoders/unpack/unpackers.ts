import type { ArchiveFormat } from './archiveFormat.ts';
import { unpackGzip } from './gzip.ts';
import { unpackWithLibrary } from './libraryStreams.ts';
import { unpackSnappy } from './snappy.ts';
import { withinLimits } from './withinLimits.ts';
import { unpackZstd } from './zstd.ts';

const UNPACKERS = {
  gzip: withinLimits(unpackGzip),
  zstd: withinLimits(unpackZstd),
  xz: withinLimits(unpackWithLibrary('xz')),
  bzip2: withinLimits(unpackWithLibrary('bzip2')),
  lz4: withinLimits(unpackWithLibrary('lz4')),
  snappy: withinLimits(unpackSnappy),
};

/** A compression format for a single file, which is decompressed sequentially. */
export type CompressionFormat = keyof typeof UNPACKERS;

export const isCompressionFormat = (format: ArchiveFormat | undefined): format is CompressionFormat =>
  format !== undefined && format in UNPACKERS;

/**
 * Returns a format's streaming decompressor. It throws Damaged or LimitReached after all intact data, and
 * rejects with the signal's reason or an I/O error.
 */
export const unpackStream = (format: CompressionFormat): ReturnType<typeof withinLimits> => UNPACKERS[format];
