import type { ByteSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { CompressedBytes } from './compressedBytes.ts';
import { Damaged, LimitReached, type Limits, LIMITS } from './limits.ts';
import { type CompressionFormat, unpackStream } from './unpackers.ts';

/** A file that was decompressed into memory. */
export interface UnpackedFile {
  /** The intact bytes, readable at any offset. */
  readonly source: CompressedBytes;
  /** Why the rest is missing, for display after the file name. Undefined if it is complete. */
  readonly problem: string | undefined;
}

/**
 * Decompresses a file into memory, up to the first damage or limit, which `problem` describes. Rejects with
 * the signal's reason or an I/O error.
 */
export async function unpackFile(
  source: ByteSource,
  format: CompressionFormat,
  limits: Limits = LIMITS,
  control: TaskControl = {},
): Promise<UnpackedFile> {
  const unpacked = new CompressedBytes();
  try {
    for await (const bytes of unpackStream(format)(source, limits, control)) await unpacked.add(bytes);
    unpacked.end();
    return { source: unpacked, problem: undefined };
  } catch (error) {
    if (!(error instanceof Damaged || error instanceof LimitReached)) throw error;
    unpacked.end();
    return { source: unpacked, problem: error.message };
  }
}

/** Decompresses the first bytes of a file: at least `count`, if that many are intact. */
export async function unpackHead(
  source: ByteSource,
  format: CompressionFormat,
  count: number,
): Promise<{ readonly bytes: Uint8Array; readonly problem: string | undefined }> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  let problem: string | undefined;
  try {
    for await (const bytes of unpackStream(format)(source)) {
      chunks.push(bytes);
      size += bytes.length;
      if (size >= count) break;
    }
  } catch (error) {
    if (!(error instanceof Damaged || error instanceof LimitReached)) throw error;
    problem = error.message;
  }
  return { bytes: Buffer.concat(chunks), problem };
}
