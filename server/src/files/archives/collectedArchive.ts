// Recognises the archives of `log-lens collect`, and finds where their logs end and their bulky files begin.
import { Damaged, LimitReached } from '../../decoders/unpack/limits.ts';
import { TAR_BLOCK, type TarHeader, tarHeaderIn, textOf } from '../../decoders/unpack/tarHeader.ts';
import { paddedSize } from '../../decoders/unpack/tarMember.ts';
import { unpackStream } from '../../decoders/unpack/unpackers.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { MANIFEST_NAME } from '../../zookeeper/collection.ts';
import { isBulkyName, MIN_DEFERRED_BYTES } from '../captures/bulkyFiles.ts';

const FILE = '0';
/** The header after this one has the start of the same name. */
const LONG_NAME = 'L';
/** The first file of a host with a running server. The manifest is the last, perhaps after gigabytes. */
const JVM_ARGUMENTS = /^[^/]+\/jvm-\d{1,10}\.args$/;
/** The mode, user and group as `collect.sh` writes them. tar programs end these numbers with a NUL. */
const OWN_FIELDS = '0000600 0000000 0000000 ';
const OWN_FIELDS_AT = 100;

/** Whether the first header of a tar shows that `log-lens collect` wrote it. */
export function beginsAsCollected(head: Uint8Array): boolean {
  const header = tarHeaderIn(head);
  if (typeof header !== 'object') return false;
  const fields = textOf(head.subarray(OWN_FIELDS_AT, OWN_FIELDS_AT + OWN_FIELDS.length));
  return fields === OWN_FIELDS || (header.type === FILE && JVM_ARGUMENTS.test(header.name));
}

/**
 * Whether a `.tar.gz` is laid out as `log-lens collect` writes it: only files, all in one folder, with its manifest.
 * Nothing is extracted, and almost any archive is decided by its first entry. Rejects with an I/O error or the
 * signal's reason.
 */
export async function isCollectedArchive(source: ByteSource, signal?: AbortSignal): Promise<boolean> {
  const headers = new StreamedHeaders();
  let host: string | undefined;
  try {
    for await (const chunk of unpackStream('gzip')(source)) {
      signal?.throwIfAborted();
      if (host === undefined && beginsAsCollected(chunk)) return true;
      for (const { name, type } of headers.next(chunk)) {
        if (type === LONG_NAME) continue;
        host ??= name.slice(0, name.indexOf('/'));
        if (type !== FILE || !name.startsWith(`${host}/`)) return false;
        if (name === `${host}/${MANIFEST_NAME}`) return true;
      }
      if (headers.hasEnded) break;
    }
  } catch (error) {
    if (!(error instanceof Damaged || error instanceof LimitReached)) throw error;
  }
  return false;
}

/** A member of a tar, with the position of its bytes. */
interface Member {
  readonly name: string;
  readonly offset: number;
}

/**
 * Whether the logs of a tar of `size` bytes end at this member. Reading the rest later decompresses the logs a
 * second time, so it must be large beside them.
 */
export const beginsBulkyRest = ({ name, offset }: Member, size: number): boolean =>
  isBulkyName(name) && size - offset >= Math.max(MIN_DEFERRED_BYTES, offset / 4);

/** Passes on the chunks of a tar of `size` bytes, up to the one in which its bulky rest begins. */
export async function* untilBulkyRest(
  chunks: AsyncIterable<Uint8Array>,
  size: number,
): AsyncGenerator<Uint8Array> {
  const headers = new StreamedHeaders();
  let isNameCut = false;
  for await (const chunk of chunks) {
    yield chunk;
    for (const header of headers.next(chunk)) {
      if (header.type === FILE && !isNameCut && beginsBulkyRest(header, size)) return;
      isNameCut = header.type !== FILE;
    }
  }
}

/** Finds the headers of a streamed tar, up to its end or the first damaged one. */
class StreamedHeaders {
  hasEnded = false;
  /** The start of a header that the last chunk cut off. */
  #rest = new Uint8Array();
  #position = 0;
  #nextHeader = 0;

  /** Returns the headers that end in the next chunk. */
  next(chunk: Uint8Array): (TarHeader & Member)[] {
    const bytes = this.#rest.length > 0 ? Buffer.concat([this.#rest, chunk]) : chunk;
    const start = this.#position - this.#rest.length;
    this.#position += chunk.length;
    const headers: (TarHeader & Member)[] = [];
    while (!this.hasEnded && this.#nextHeader + TAR_BLOCK <= this.#position) {
      const offset = this.#nextHeader + TAR_BLOCK;
      const header = tarHeaderIn(bytes.subarray(this.#nextHeader - start, offset - start));
      if (typeof header === 'object') {
        headers.push({ ...header, offset });
        this.#nextHeader = offset + paddedSize(header.size);
      } else this.hasEnded = true;
    }
    this.#rest = this.hasEnded ? new Uint8Array() : Uint8Array.from(bytes.subarray(this.#nextHeader - start));
    return headers;
  }
}
