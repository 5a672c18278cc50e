import { Damaged, LimitReached } from '../../decoders/unpack/limits.ts';
import { TAR_BLOCK, type TarHeader, tarHeaderIn } from '../../decoders/unpack/tarHeader.ts';
import { paddedSize } from '../../decoders/unpack/tarMember.ts';
import { unpackStream } from '../../decoders/unpack/unpackers.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { MANIFEST_NAME } from '../../zookeeper/collection.ts';

const FILE = '0';
/** The header after this one has the start of the same name. */
const LONG_NAME = 'L';
/** The first file of a host with a running server. The manifest is the last, perhaps after gigabytes. */
const JVM_ARGUMENTS = /^jvm-\d{1,10}\.args$/;

/**
 * Whether a `.tar.gz` is laid out as `log-lens collect` writes it: only files, all in one folder, with its manifest.
 * Nothing is extracted, and almost any other archive fails at its first entry. Rejects with an I/O error or the
 * signal's reason.
 */
export async function isCollectedArchive(source: ByteSource, signal?: AbortSignal): Promise<boolean> {
  let host: string | undefined;
  try {
    for await (const { name, type } of headersIn(unpackStream('gzip')(source), signal)) {
      if (type === LONG_NAME) continue;
      host ??= name.slice(0, name.indexOf('/'));
      if (type !== FILE || !name.startsWith(`${host}/`)) return false;
      const path = name.slice(host.length + 1);
      if (path === MANIFEST_NAME || JVM_ARGUMENTS.test(path)) return true;
    }
  } catch (error) {
    if (!(error instanceof Damaged || error instanceof LimitReached)) throw error;
  }
  return false;
}

/** Lists the headers of a streamed tar, up to its end or the first damaged one. */
async function* headersIn(
  chunks: AsyncIterable<Uint8Array>,
  signal?: AbortSignal,
): AsyncGenerator<TarHeader> {
  let rest: Uint8Array = new Uint8Array();
  let nextHeader = 0;
  for await (const chunk of chunks) {
    signal?.throwIfAborted();
    const bytes = rest.length > 0 ? Buffer.concat([rest, chunk]) : chunk;
    while (nextHeader + TAR_BLOCK <= bytes.length) {
      const header = tarHeaderIn(bytes.subarray(nextHeader, nextHeader + TAR_BLOCK));
      if (header === undefined || header === 'zeros') return;
      yield header;
      nextHeader += TAR_BLOCK + paddedSize(header.size);
    }
    rest = Uint8Array.from(bytes.subarray(nextHeader));
    nextHeader = Math.max(0, nextHeader - bytes.length);
  }
}
