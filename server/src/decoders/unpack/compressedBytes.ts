import { promisify } from 'node:util';
import { deflateRaw, inflateRawSync } from 'node:zlib';
import { LRUCache } from 'lru-cache';
import type { ByteSource } from '../../reading/source/byteSource.ts';

/** The size of one piece, which inflates in less than a millisecond. */
const PIECE_BYTES = 256 << 10;
/** How many recently read pieces stay inflated. Most reads continue where the last one ended. */
const MAX_INFLATED = 4;

export interface CompressedPieces {
  readonly size: number;
  readonly deflated: readonly Uint8Array[];
  /** The bytes after the last full piece, as they are. */
  readonly last: Uint8Array | undefined;
}

/**
 * Keeps bytes in memory, deflated piece by piece, with random access. They take a third to a fifth of their
 * size. Deflating runs on another thread.
 */
export class CompressedBytes implements ByteSource {
  #size = 0;
  #deflatedBytes = 0;
  readonly #deflated: Uint8Array[] = [];
  readonly #inflated = new LRUCache<number, Uint8Array>({ max: MAX_INFLATED });
  #last: Uint8Array | undefined = new Uint8Array(PIECE_BYTES);

  /** Restores the bytes of {@link toPieces}. */
  static fromPieces({ size, deflated, last }: CompressedPieces): CompressedBytes {
    const bytes = new CompressedBytes();
    bytes.#size = size;
    bytes.#last = last;
    for (const piece of deflated) bytes.#addPiece(piece);
    return bytes;
  }

  /** Returns the bytes as plain data. Call it after {@link end}. */
  toPieces(): CompressedPieces {
    return { size: this.#size, deflated: this.#deflated, last: this.#last };
  }

  /** Bytes added so far. */
  get size(): number {
    return this.#size;
  }

  /** Bytes of memory in use. */
  get memoryBytes(): number {
    return (
      this.#deflatedBytes +
      (this.#last?.length ?? 0) +
      Math.min(MAX_INFLATED, this.#deflated.length) * PIECE_BYTES
    );
  }

  /** Adds bytes at the end. */
  async add(bytes: Uint8Array): Promise<void> {
    for (let at = 0; at < bytes.length;) {
      const start = this.#size % PIECE_BYTES;
      const part = bytes.subarray(at, at + PIECE_BYTES - start);
      this.#last ??= new Uint8Array(PIECE_BYTES);
      this.#last.set(part, start);
      this.#size += part.length;
      at += part.length;
      if (start + part.length === PIECE_BYTES) this.#addPiece(await deflate(this.#last, { level: 1 }));
    }
  }

  #addPiece(piece: Uint8Array): void {
    this.#deflatedBytes += piece.length;
    this.#deflated.push(piece);
  }

  /** Frees the unused end of the last piece. Call it after the last {@link add}. */
  end(): void {
    const left = this.#size % PIECE_BYTES;
    this.#last = left === 0 ? undefined : this.#last?.slice(0, left);
  }

  read(into: Uint8Array, position: number): Promise<number> {
    const end = Math.min(position + into.length, this.#size);
    let at = position;
    while (at < end) {
      const start = at % PIECE_BYTES;
      const bytes = this.#piece(Math.floor(at / PIECE_BYTES)).subarray(
        start,
        Math.min(PIECE_BYTES, start + end - at),
      );
      into.set(bytes, at - position);
      at += bytes.length;
    }
    return Promise.resolve(Math.max(0, at - position));
  }

  #piece(index: number): Uint8Array {
    const deflated = this.#deflated[index];
    if (!deflated) return this.#last ?? new Uint8Array(0);
    const bytes = this.#inflated.get(index) ?? inflateRawSync(deflated);
    this.#inflated.set(index, bytes);
    return bytes;
  }
}

const deflate = promisify<Uint8Array, { level: number }, Uint8Array>(deflateRaw);
