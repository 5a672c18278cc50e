import { t } from '#translate';
import { finished } from 'node:stream/promises';
import { createInflateRaw, type InflateRaw } from 'node:zlib';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { freeBytes } from './freeBytes.ts';
import { Damaged } from './limits.ts';
import { withinLimits } from './withinLimits.ts';

const CHUNK_BYTES = 256 << 10;
/** Bytes that zlib returns at once: each chunk costs two switches between threads. */
const OUTPUT_CHUNK = 512 << 10;
/** Near corrupt data, input is passed to zlib in pieces of this size, so that little output is lost. */
const SMALL_PIECE_BYTES = 64;

/** Decompresses raw deflate data, as in a zip. Rejects like {@link inflate}, and throws LimitReached. */
export const unpackDeflate = withinLimits((source, control) => inflate(source, 0, 'deflated', control));

/**
 * Inflates the data that starts at `from`, on another thread, and returns where it ends. `kind` names the
 * format in messages. Throws {@link Damaged} after the last intact byte. Rejects with an I/O error.
 */
export async function* inflate(
  source: ByteSource,
  from: number,
  kind: string,
  control: TaskControl = {},
): AsyncGenerator<Uint8Array, number> {
  const inflater = createInflateRaw({ chunkSize: OUTPUT_CHUNK });
  void writeAll(piecesOf(source, from, Infinity, control), inflater);
  let yieldedBytes = 0;
  try {
    for await (const chunk of inflater as AsyncIterable<Buffer>) {
      yieldedBytes += chunk.length;
      // A Buffer's `slice` would not copy.
      yield new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
      if (endsOutputBuffer(chunk)) freeBytes(chunk);
    }
    return from + inflater.bytesWritten;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'Z_BUF_ERROR') throw new Damaged(t('the {0} data is truncated', kind));
    if (code !== 'Z_DATA_ERROR') throw error;
    yield* await recoverRest(source, from, yieldedBytes, from + inflater.bytesWritten - CHUNK_BYTES);
    throw new Damaged(t('the {0} data is corrupt', kind));
  } finally {
    inflater.destroy();
  }
}

/** zlib fills each buffer in order, so it is done with one whose end it has returned. */
const endsOutputBuffer = ({ buffer, byteOffset, length }: Uint8Array): boolean =>
  buffer.byteLength === OUTPUT_CHUNK && byteOffset + length === OUTPUT_CHUNK;

/** Writes each piece once zlib has consumed the one before. An error of `pieces` becomes the inflater's. */
async function writeAll(pieces: AsyncIterable<Uint8Array>, inflater: InflateRaw): Promise<void> {
  try {
    for await (const piece of pieces) {
      await new Promise((resolve) => inflater.write(piece, resolve));
      if (inflater.destroyed) return;
    }
    inflater.end();
  } catch (error) {
    inflater.destroy(error as Error);
  }
}

/**
 * Inflates damaged data again, in small pieces from `damageFrom` on, and returns what follows the first
 * `yieldedBytes` bytes. zlib discards all output of the piece in which it finds damage.
 */
async function recoverRest(
  source: ByteSource,
  from: number,
  yieldedBytes: number,
  damageFrom: number,
): Promise<Uint8Array[]> {
  const rest: Uint8Array[] = [];
  let size = 0;
  const inflater = createInflateRaw();
  inflater.on('data', (chunk: Buffer) => {
    const isNew = size + chunk.length > yieldedBytes;
    if (isNew) rest.push(chunk.subarray(Math.max(0, yieldedBytes - size)));
    size += chunk.length;
  });
  void writeAll(piecesOf(source, from, damageFrom), inflater);
  await finished(inflater).catch(() => undefined);
  return rest;
}

/** Reads a source from `from` in pieces of 256 KiB, and in small pieces from `damageFrom` on. All share one buffer. */
async function* piecesOf(
  source: ByteSource,
  from: number,
  damageFrom: number,
  { progress }: TaskControl = {},
): AsyncGenerator<Uint8Array> {
  const chunk = new Uint8Array(Math.min(CHUNK_BYTES, source.size));
  for (let position = from; position < source.size;) {
    const read = await source.read(chunk, position);
    if (read === 0) return;
    const isNear = position + read > damageFrom;
    position += read;
    progress?.(position);
    const step = isNear ? SMALL_PIECE_BYTES : read;
    for (let at = 0; at < read; at += step) yield chunk.subarray(at, Math.min(read, at + step));
  }
}
