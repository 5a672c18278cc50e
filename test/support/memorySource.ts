import type { ByteSource } from '../../server/src/reading/source/byteSource.ts';

/** An in-memory source that counts the bytes read from it. */
export class MemorySource implements ByteSource {
  readonly size: number;
  readonly #bytes: Uint8Array;
  /** Bytes read so far. */
  bytesRead = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.size = bytes.length;
  }

  read(into: Uint8Array, position: number): Promise<number> {
    const part = this.#bytes.subarray(position, position + into.length);
    into.set(part);
    this.bytesRead += part.length;
    return Promise.resolve(part.length);
  }
}

/** Reads all bytes of a source, in chunks of `chunkSize`. */
export async function readAll(source: ByteSource, chunkSize = 1 << 16): Promise<Buffer> {
  const bytes = Buffer.alloc(source.size);
  for (let at = 0; at < bytes.length; at += chunkSize)
    await source.read(bytes.subarray(at, at + chunkSize), at);
  return bytes;
}
