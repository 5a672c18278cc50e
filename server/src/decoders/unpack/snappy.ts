import { t } from '#translate';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { BufferedReader } from './bufferedReader.ts';
import { Damaged } from './limits.ts';

/** The size of the header: magic number, version, and the oldest compatible version. */
const HEADER_BYTES = 16;
/** Java writes blocks of 32 KiB, unless a program asks for larger ones. */
const MAX_BLOCK_BYTES = 16 << 20;

/**
 * Decompresses the output of snappy-java's `SnappyOutputStream`, which ZooKeeper uses for snapshots:
 * length-prefixed blocks of raw snappy. Throws {@link Damaged} after the last intact block. Rejects with an
 * I/O error.
 */
export async function* unpackSnappy(source: ByteSource, control: TaskControl): AsyncGenerator<Uint8Array> {
  const { decompress, preload } = await import('compress-utils/snappy/decompress');
  await preload();
  const reader = new BufferedReader(source);
  reader.position = HEADER_BYTES;
  while (reader.bytesLeft > 0) {
    const [a = 0, b = 0, c = 0, d = 0] = await reader.peek(4);
    const size = ((a << 24) | (b << 16) | (c << 8) | d) >>> 0;
    const block = size <= MAX_BLOCK_BYTES ? await reader.peek(4 + size) : undefined;
    if (block && block.length < 4 + size)
      throw new Damaged(t('the {0} data is truncated in the middle of a block', 'snappy'));
    const bytes =
      block &&
      (await decompress(block.subarray(4), { expectedSize: MAX_BLOCK_BYTES }).catch(() => undefined));
    if (!bytes) throw new Damaged(t('the {0} data is corrupt at byte {1}', 'snappy', reader.position));
    reader.position += 4 + size;
    yield bytes;
    control.progress?.(reader.position);
  }
}
