import { t } from '#translate';

/** Limits what is extracted from one file, so that a zip bomb does not fill memory or disk. */
export interface Limits {
  /** The uncompressed bytes from one file, not counting its {@link Limits.zeros}. */
  readonly bytes: number;
  /** The compression ratio. It is checked once {@link Limits.ratioFrom} bytes are decompressed. */
  readonly ratio: number;
  readonly ratioFrom: number;
  /**
   * The maximum number of bytes in all-zero chunks. They cost time but no space, and fill most of a
   * preallocated transaction log.
   */
  readonly zeros: number;
  /** The number of files in one archive. Up to that of {@link LIMITS}, also of frames in one zstd file. */
  readonly entries: number;
  /** The maximum zstd window, in bytes. tcpmon needs 8 MiB, and `zstd --long` 128 MiB. */
  readonly window: number;
}

/**
 * Limits for tcpmon's data files, which stay far below them. A host with 5,540 sockets writes 1.1 MB per
 * second, and 370 MB per data file.
 */
export const LIMITS: Limits = {
  bytes: 1 << 30,
  ratio: 2_000,
  ratioFrom: 64 << 20,
  zeros: 2 ** 36,
  entries: 10_000,
  window: 128 << 20,
};

/**
 * Limits for collected bundles. Logs compress about 10:1 and hardly ever 100:1. Deflate reaches 1032:1 at
 * best. A sosreport has up to 80,000 files.
 */
export const BUNDLE_LIMITS: Limits = { ...LIMITS, bytes: 4 * 2 ** 30, ratio: 500, entries: 250_000 };

/** Counts the files of an archive, and the size of their names, which stay in memory. */
export function entryCounter({ entries }: Limits): (nameBytes: number) => void {
  let count = 0;
  let bytes = 0;
  return (nameBytes) => {
    if (++count > entries) throw new LimitReached(t('the archive contains more than {0} files', entries));
    bytes += nameBytes;
    if (bytes > MAX_NAME_BYTES)
      throw new LimitReached(t('the file names in the archive exceed {0}', mebibytes(MAX_NAME_BYTES)));
  };
}

const MAX_NAME_BYTES = 32 << 20;

/** The nesting depth to which archives and compressed files are opened, including the outermost. */
export const MAX_NESTED = 3;

/** Thrown if compressed data or an archive is damaged. The output before it is valid. */
export class Damaged extends Error {
  override name = 'Damaged';
}

/** Where an export lacks lines: at its start, at either end, or anywhere because it is in no order. */
export type Cut = 'start' | 'ends' | 'anywhere';

/** Thrown after the last line of an export that was cut at a limit. */
export class CutExport extends Damaged {
  readonly cut: Cut;

  constructor(message: string, cut: Cut) {
    super(message);
    this.cut = cut;
  }
}

/** Thrown if a file exceeds one of the {@link Limits}. The output before it is valid. */
export class LimitReached extends Error {
  override name = 'LimitReached';
}

/** Counts the bytes decompressed from one file, and checks them against the limits. */
export class UnpackedCounter {
  readonly #limits: Limits;
  readonly #compressedBytes: number;
  #bytes = 0;
  #zeros = 0;

  constructor(compressedBytes: number, limits: Limits) {
    this.#compressedBytes = compressedBytes;
    this.#limits = limits;
  }

  /** Counts more bytes. Throws {@link LimitReached} when they exceed a limit. */
  add(chunk: Uint8Array): void {
    const { bytes, ratio, ratioFrom, zeros } = this.#limits;
    if (isZeros(chunk)) this.#zeros += chunk.length;
    else this.#bytes += chunk.length;
    if (this.#bytes > bytes) throw new LimitReached(t('the uncompressed size exceeds {0}', mebibytes(bytes)));
    if (this.#zeros > zeros)
      throw new LimitReached(
        t('the uncompressed data contains more than {0} of zero bytes', mebibytes(zeros)),
      );
    if (this.#bytes > ratioFrom && this.#bytes > ratio * this.#compressedBytes)
      throw new LimitReached(t('the uncompressed size exceeds {0} times the compressed size', ratio));
  }
}

const ZEROS = Buffer.alloc(64 << 10);

/** Whether all bytes are 0. */
export function isZeros(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length; at += ZEROS.length) {
    const part = bytes.subarray(at, at + ZEROS.length);
    if (part[0] !== 0 || ZEROS.compare(part, 0, part.length, 0, part.length) !== 0) return false;
  }
  return true;
}

/** Formats a size as `512 MiB`. */
export const mebibytes = (bytes: number): string => `${Math.round(bytes / (1 << 20))} MiB`;
