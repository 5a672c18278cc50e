// Decompresses bzip2, lz4 and xz with their reference libraries, which compress-utils ships as WebAssembly.
import { t } from '#translate';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { archiveFormatOf, beginsWithSkippableFrame, MAGIC_BYTES } from './archiveFormat.ts';
import { BufferedReader } from './bufferedReader.ts';
import { freeBytes } from './freeBytes.ts';
import { Damaged, LimitReached } from './limits.ts';
import type { Unpack } from './withinLimits.ts';

/**
 * `pieceBytes` is how much a decoder gets at once. It returns all output of a piece together, or discards all if it
 * finds damage, so pieces are small. In bzip2, 32 bytes can hold 45 MB.
 */
const LIBRARIES = {
  bzip2: { load: () => import('compress-utils/bz2/decompress'), pieceBytes: 32 },
  lz4: { load: () => import('compress-utils/lz4/decompress'), pieceBytes: 1 << 10 },
  xz: { load: () => import('compress-utils/xz/decompress'), pieceBytes: 1 << 10 },
};

type LibraryFormat = keyof typeof LIBRARIES;

/** The last bytes are decoded one by one, so that a wrong checksum does not discard the block before it. */
const END_BYTES = 64;
/** Output is passed on in parts, so that the limits can tell runs of zeros from data. */
const PART_BYTES = 256 << 10;
/** A magic number and a size. */
const SKIPPABLE_HEADER_BYTES = 8;

/** Returns a format's decompressor, which reads all streams of a file. */
export const unpackWithLibrary = (format: LibraryFormat): Unpack =>
  async function* (source: ByteSource, control: TaskControl) {
    const reader = new BufferedReader(source);
    do {
      yield* unpackOneStream(reader, format, control);
      await skipFiller(reader);
    } while (archiveFormatOf(await reader.peek(MAGIC_BYTES)) === format);
    if (reader.bytesLeft > 0)
      throw new Damaged(t('{0} bytes of trailing garbage after the {1} data', reader.bytesLeft, format));
  };

async function* unpackOneStream(
  reader: BufferedReader,
  format: LibraryFormat,
  { progress }: TaskControl,
): AsyncGenerator<Uint8Array> {
  const { load, pieceBytes } = LIBRARIES[format];
  const { createDecompressStream, CompressError } = await load();
  const decoder = await createDecompressStream({ singleStream: true });
  try {
    while (!decoder.eof) {
      const piece = await reader.peek(Math.max(1, Math.min(pieceBytes, reader.bytesLeft - END_BYTES)));
      if (piece.length === 0) throw new Damaged(t('the {0} data is truncated', format));
      const bytes = decoder.write(piece);
      reader.position += piece.length;
      for (let at = 0; at < bytes.length; at += PART_BYTES) yield bytes.subarray(at, at + PART_BYTES);
      if (bytes.length === 0) continue;
      freeBytes(bytes);
      progress?.(reader.position);
    }
    reader.position -= decoder.unusedData.length;
  } catch (error) {
    throw error instanceof CompressError ? problemOf(error.message, format) : error;
  } finally {
    decoder.destroy();
  }
}

/** Skips what may follow a stream: the zeros that xz allows and that tapes leave, and the skippable frames of lz4. */
async function skipFiller(reader: BufferedReader): Promise<void> {
  for (;;) {
    const head = Buffer.from(await reader.peek(SKIPPABLE_HEADER_BYTES));
    if (head.length === SKIPPABLE_HEADER_BYTES && beginsWithSkippableFrame(head))
      reader.position += head.length + head.readUInt32LE(4);
    else if (head[0] === 0) reader.position += leadingZeros(reader.buffered);
    else return;
  }
}

function leadingZeros(bytes: Uint8Array): number {
  const index = bytes.findIndex((byte) => byte !== 0);
  return index < 0 ? bytes.length : index;
}

/** How the library reports LZMA_MEMLIMIT_ERROR and LZMA_OPTIONS_ERROR. */
const XZ_NO_MEMORY = 'xz: lzma_ret 6';
const XZ_UNSUPPORTED = 'xz: lzma_ret 8';

function problemOf(message: string, format: LibraryFormat): Error {
  if (message === XZ_NO_MEMORY) return new LimitReached(t('the compression window is 256 MiB or larger'));
  if (message === XZ_UNSUPPORTED)
    return new Damaged(t('the xz data uses unsupported options. Decompress the file with xz -d'));
  if (message.includes('contentChecksum'))
    return new Damaged(t('{0} checksum mismatch, so some lines may be corrupt', format));
  return new Damaged(t('the {0} data is corrupt', format));
}
