import { t } from '#translate';
import { crc32 } from 'node:zlib';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { BufferedReader } from './bufferedReader.ts';
import { inflate } from './inflate.ts';
import { Damaged, isZeros } from './limits.ts';

/** How many bytes are read for a member's header at first, and how many if it is longer than that. */
const USUAL_HEADER_BYTES = 4 << 10;
const MAX_HEADER_BYTES = 256 << 10;
/** The size of a member's trailer: its checksum and its size. */
const TRAILER_BYTES = 8;

/**
 * Decompresses all members of gzip data (RFC 1952). If the data is damaged, it first yields all that it can
 * decode, even members with a wrong checksum, and then throws {@link Damaged}. Rejects with an I/O error.
 */
export async function* unpackGzip(source: ByteSource, control: TaskControl): AsyncGenerator<Uint8Array> {
  const reader = new BufferedReader(source, undefined, USUAL_HEADER_BYTES);
  let hasMismatch = false;
  while (reader.bytesLeft > 0) {
    const headerSize =
      headerSizeOf(await reader.peek(USUAL_HEADER_BYTES)) ??
      headerSizeOf(await reader.peek(MAX_HEADER_BYTES));
    if (headerSize === undefined) {
      await checkTrailingBytes(source, reader.position);
      break;
    }
    let checksum = 0;
    const chunks = inflate(source, reader.position + headerSize, 'gzip', control);
    let step = await chunks.next();
    try {
      for (; !step.done; step = await chunks.next()) {
        checksum = crc32(step.value, checksum);
        yield step.value;
      }
    } finally {
      // Stops reading ahead if the caller needs only the first bytes.
      await chunks.return(0);
    }
    reader.position = step.value;
    const trailer = await reader.peek(TRAILER_BYTES);
    if (trailer.length < TRAILER_BYTES) throw new Damaged(t('the {0} data is truncated', 'gzip'));
    const storedChecksum = new DataView(trailer.buffer, trailer.byteOffset).getUint32(0, true);
    if (storedChecksum !== checksum) hasMismatch = true;
    reader.position += TRAILER_BYTES;
  }
  if (hasMismatch) throw new Damaged(t('{0} checksum mismatch, so some lines may be corrupt', 'gzip'));
}

/** Throws {@link Damaged} unless only zeros follow, which tapes and copies leave as padding. */
async function checkTrailingBytes(source: ByteSource, from: number): Promise<void> {
  const chunk = new Uint8Array(Math.min(MAX_HEADER_BYTES, source.size - from));
  let position = from;
  while (position < source.size && isZeros(chunk.subarray(0, await source.read(chunk, position))))
    position += chunk.length;
  if (position >= source.size) return;
  if (from === 0) throw new Damaged(t('the {0} data is corrupt', 'gzip'));
  throw new Damaged(t('{0} bytes of trailing garbage after the {1} data', source.size - from, 'gzip'));
}

// Bits of the header's flag byte.
const CRC = 2;
const EXTRA = 4;
const NAME = 8;
const COMMENT = 16;

/**
 * Returns the size of a member's header (RFC 1952, 2.3). Undefined if `bytes` do not start with a whole
 * header.
 */
function headerSizeOf(bytes: Uint8Array): number | undefined {
  const [first, second, method, flags = 0] = bytes;
  if (first !== 0x1f || second !== 0x8b || method !== 8) return undefined;
  let size = 10;
  if ((flags & EXTRA) !== 0) size += 2 + (bytes[size] ?? 0) + ((bytes[size + 1] ?? 0) << 8);
  for (const flag of [NAME, COMMENT]) if ((flags & flag) !== 0) size = bytes.indexOf(0, size) + 1 || Infinity;
  if ((flags & CRC) !== 0) size += 2;
  return size <= bytes.length ? size : undefined;
}
