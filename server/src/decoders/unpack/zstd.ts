import { t } from '#translate';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { BufferedReader } from './bufferedReader.ts';
import { freeBytes } from './freeBytes.ts';
import { Damaged, LimitReached, type Limits, LIMITS, mebibytes } from './limits.ts';

const MAGIC = 0xfd2fb528;
/** The first of the sixteen magic numbers of skippable frames. */
const SKIPPABLE = 0x184d2a50;
/** The maximum block size, compressed or not (RFC 8878, 3.1.1.2.4). */
const MAX_BLOCK_BYTES = 128 << 10;
/** Small, because of most tcpmon data files only the first block is needed. */
const READ_BYTES = 64 << 10;

/**
 * Decompresses zstd frames block by block (RFC 8878). libzstd decodes one block at a time, so other work can
 * run in between, and all blocks before a damaged one are returned. It then throws {@link Damaged} or
 * {@link LimitReached}. Rejects with the signal's reason or an I/O error.
 */
export async function* unpackZstd(
  source: ByteSource,
  control: TaskControl,
  limits: Limits,
): AsyncGenerator<Uint8Array> {
  const reader = new BufferedReader(source, undefined, READ_BYTES);
  for (let frames = 0; reader.bytesLeft > 0; frames++) {
    if (frames >= Math.min(limits.entries, LIMITS.entries))
      throw new LimitReached(t('the file contains more than {0} zstd frames', frames));
    const magic = littleEndian(await reader.peek(4));
    if (magic === MAGIC) yield* unpackFrame(reader, frames, limits, control);
    else if (magic !== undefined && (magic & ~15) >>> 0 === SKIPPABLE) await skipFrame(reader);
    else throw new Damaged(t('the last {0} bytes are not {1} data', reader.bytesLeft, 'zstd'));
  }
}

async function skipFrame(reader: BufferedReader): Promise<void> {
  const size = littleEndian((await reader.peek(8)).subarray(4));
  if (size === undefined || size + 8 > reader.bytesLeft)
    throw new Damaged(t('the zstd data is truncated in the middle of a frame'));
  reader.position += 8 + size;
}

async function* unpackFrame(
  reader: BufferedReader,
  index: number,
  limits: Limits,
  { progress }: TaskControl,
): AsyncGenerator<Uint8Array> {
  const header = parseFrameHeader(await reader.peek(18));
  if (header.window > limits.window) {
    const limit = mebibytes(limits.window);
    throw new LimitReached(
      t('the compression window of {0} exceeds the limit of {1}', mebibytes(header.window), limit),
    );
  }
  const { createDecompressStream } = await import('compress-utils/zstd/decompress');
  const decoder = await createDecompressStream();
  const decode = (bytes: Uint8Array, describeDamage: () => string): Uint8Array => {
    try {
      return decoder.write(bytes);
    } catch {
      throw new Damaged(describeDamage());
    }
  };
  try {
    for (let isLast = false, start = header.size; !isLast; start = 0) {
      const block = parseBlockHeader((await reader.peek(start + 3)).subarray(start));
      isLast = block.isLast;
      const end = start + 3 + block.size;
      const totalBytes = end + (isLast ? header.checksum : 0);
      const bytes = await reader.peek(totalBytes);
      if (bytes.length < totalBytes)
        throw new Damaged(t('the {0} data is truncated in the middle of a block', 'zstd'));
      const decoded = decode(bytes.subarray(0, end), () =>
        t('the {0} data is corrupt at byte {1}', 'zstd', reader.position),
      );
      yield decoded;
      freeBytes(decoded);
      if (totalBytes > end)
        decode(bytes.subarray(end), () =>
          t('checksum mismatch in zstd frame {0}, so some values may be corrupt', index + 1),
        );
      reader.position += totalBytes;
      progress?.(reader.position);
    }
  } finally {
    decoder.destroy();
  }
}

interface ZstdFrameHeader {
  /** Bytes of the header, magic included. */
  readonly size: number;
  /** Bytes of the checksum after the last block: 4 or 0. */
  readonly checksum: number;
  /** Bytes of history that its blocks refer to. */
  readonly window: number;
}

/** Reads a frame's header (RFC 8878, 3.1.1.1). */
function parseFrameHeader(bytes: Uint8Array): ZstdFrameHeader {
  const descriptor = bytes[4] ?? 0;
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const dictionary = [0, 1, 2, 4][descriptor & 3] ?? 0;
  const flag = descriptor >> 6;
  const contentSizeBytes = flag === 0 ? Number(isSingleSegment) : 1 << flag;
  const size = 5 + Number(!isSingleSegment) + dictionary + contentSizeBytes;
  if (bytes.length < size) throw new Damaged(t('the zstd data is truncated in a frame header'));
  if ((descriptor & 8) !== 0) throw new Damaged(t('invalid zstd frame header'));
  if (dictionary > 0) throw new Damaged(t('the {0} data needs an external dictionary', 'zstd'));
  return {
    size,
    checksum: (descriptor & 4) === 0 ? 0 : 4,
    window: windowOf(bytes, isSingleSegment, contentSizeBytes),
  };
}

function windowOf(bytes: Uint8Array, isSingleSegment: boolean, contentSizeBytes: number): number {
  if (!isSingleSegment) {
    const base = 2 ** (10 + ((bytes[5] ?? 0) >> 3));
    return base + (base / 8) * ((bytes[5] ?? 0) & 7);
  }
  let size = contentSizeBytes === 2 ? 256 : 0;
  for (let index = 0; index < contentSizeBytes; index++) size += (bytes[5 + index] ?? 0) * 2 ** (8 * index);
  return size;
}

/** Reads a block's header (RFC 8878, 3.1.1.2). */
function parseBlockHeader(bytes: Uint8Array): { isLast: boolean; size: number } {
  if (bytes.length < 3) throw new Damaged(t('the zstd data is truncated between two blocks'));
  const header = (bytes[0] ?? 0) | ((bytes[1] ?? 0) << 8) | ((bytes[2] ?? 0) << 16);
  const type = (header >> 1) & 3;
  if (type === 3 || header >> 3 > MAX_BLOCK_BYTES) throw new Damaged(t('invalid zstd block header'));
  return { isLast: (header & 1) === 1, size: type === 1 ? 1 : header >> 3 };
}

function littleEndian(bytes: Uint8Array): number | undefined {
  if (bytes.length < 4) return undefined;
  return new DataView(bytes.buffer, bytes.byteOffset, 4).getUint32(0, true);
}
