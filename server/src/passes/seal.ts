import { createHash, type Hash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import type { ByteSource } from '../reading/source/byteSource.ts';

/** Where to resume reading a log after it has grown. A line starts there. */
export interface ResumePoint {
  readonly byte: number;
  /** 0-based. */
  readonly line: number;
  /** A digest that verifies that the bytes before this point are unchanged. */
  readonly seal: string;
}

/** How many bytes {@link sealOf} hashes at each end, and {@link beginningOf} at the start. */
const END_BYTES = 4096;
/** The number and size of the samples between the ends. */
const SAMPLES = 8;
const SAMPLE_BYTES = 256;

/**
 * Computes a seal: a digest of samples from a source's first `upTo` bytes. It differs for another file at the
 * same path, even one with the same beginning. Rejects with an I/O error.
 */
export async function sealOf(source: ByteSource, upTo: number): Promise<string> {
  const end = Math.min(END_BYTES, upTo);
  const samples = Array.from({ length: SAMPLES }, (_, at) => ({
    from: Math.floor(((at + 1) * upTo) / (SAMPLES + 1)),
    length: Math.min(SAMPLE_BYTES, upTo),
  }));
  return digest(source, [{ from: 0, length: end }, ...samples, { from: upTo - end, length: end }]);
}

/** Checks whether the first `upTo` bytes of a source still match a seal. Rejects with an I/O error. */
export async function matchesSeal(source: ByteSource, seal: string, upTo: number): Promise<boolean> {
  return source.size >= upTo && (await sealOf(source, upTo)) === seal;
}

/**
 * Computes the seal of a result that has copies of lines, so that any edit before `upTo` must show. It continues
 * an `earlier` point that has been checked. Rejects with an I/O error.
 */
export async function textSealOf(source: ByteSource, upTo: number, earlier?: ResumePoint): Promise<string> {
  const start = earlier && !earlier.seal.startsWith(SIZE_MARK) ? earlier : undefined;
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  let checksum = Number(start?.seal ?? 0);
  for (let from = start?.byte ?? 0; from < upTo; from += CHUNK_BYTES) {
    const count = await source.read(chunk.subarray(0, upTo - from), from);
    checksum = crc32(chunk.subarray(0, count), checksum);
  }
  return String(checksum);
}

/**
 * A cheaper seal for such a result, which any growth breaks. It finds a rotated file again after a rename, when its
 * modification time shows that it was not edited. Rejects with an I/O error.
 */
export const finalSealOf = async (source: ByteSource, upTo: number): Promise<string> =>
  `${SIZE_MARK}${source.size} ${await sealOf(source, upTo)}`;

/** Checks a seal of either of these two kinds. Rejects with an I/O error. */
export async function matchesTextSeal(source: ByteSource, { byte, seal }: ResumePoint): Promise<boolean> {
  const compute = seal.startsWith(SIZE_MARK) ? finalSealOf : textSealOf;
  return source.size >= byte && (await compute(source, byte)) === seal;
}

const CHUNK_BYTES = 256 << 10;
const SIZE_MARK = 'size ';

/**
 * Computes a digest of a source's first bytes, which finds a log again after it has grown or been renamed.
 * Logs with the same beginning share it, so a seal must confirm the match. Rejects with an I/O error.
 */
export const beginningOf = (source: ByteSource): Promise<string> =>
  digest(source, [{ from: 0, length: Math.min(END_BYTES, source.size) }]);

async function digest(
  source: ByteSource,
  parts: readonly { readonly from: number; readonly length: number }[],
): Promise<string> {
  const read = await Promise.all(
    parts.map(async ({ from, length }) => {
      const bytes = new Uint8Array(length);
      return bytes.subarray(0, await source.read(bytes, from));
    }),
  );
  return read.reduce<Hash>((hash, bytes) => hash.update(bytes), createHash('sha1')).digest('hex');
}
