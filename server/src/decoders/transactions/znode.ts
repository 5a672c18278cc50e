import { SLASH } from '../../log/ascii.ts';

/** Data is hashed in blocks of this size, so that a large znode need not be in memory. */
export const HASH_BLOCK_BYTES = 1 << 16;

export const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

/** Returns a 32-bit hash of the bytes `[from, to)`. It tells copies apart, and is not cryptographic. */
export function hashBytes(view: DataView, from: number, to: number, seed: number): number {
  let hash = mix(seed, to - from);
  let at = from;
  for (; at + 4 <= to; at += 4) hash = mix(hash, view.getInt32(at, true));
  let tail = 0;
  for (; at < to; at++) tail = (tail << 8) | view.getUint8(at);
  return mix(hash, tail);
}

/** Adds a 32-bit word to a hash. */
export function mix(hash: number, word: number): number {
  const first = Math.imul(hash ^ word, 0x9e3779b1);
  const second = Math.imul(first ^ (first >>> 15), 0x85ebca6b);
  return second ^ (second >>> 13);
}

/** Hashes the data of a znode. `earlier` is the hash of the whole blocks before `from`. */
export function hashData(view: DataView, from: number, to: number, earlier = 0): number {
  let hash = earlier;
  for (let at = from; at < to; at += HASH_BLOCK_BYTES)
    hash = hashBytes(view, at, Math.min(to, at + HASH_BLOCK_BYTES), hash);
  return hash;
}

/** A znode without its data. One object is reused, so it is valid only while it is being visited. */
export class Znode {
  /** The root has depth 0. */
  depth = 0;
  /** The length of its path in UTF-8, and that of its parent's. The root's path is empty. */
  pathBytes = 0;
  parentBytes = 0;
  dataBytes = 0;
  /** Valid only if hashes were asked for. */
  dataHash = 0;
  /** The session of an ephemeral znode. */
  owner: bigint | undefined = undefined;
  /** The leader's time, in ms since 1970. It is 0 for ZooKeeper's own znodes. */
  created = 0;
  modified = 0;
  /** The halves of the zxid that last wrote its data. */
  epoch = 0;
  counter = 0;
  #bytes: Buffer = Buffer.alloc(0);
  #view = viewOf(this.#bytes);
  #pathAt = 0;

  /** Points at a path. `view` shows the same memory as `bytes`. */
  setPath(bytes: Buffer, view: DataView, at: number, length: number): void {
    let slash = length - 1;
    while (slash >= 0 && bytes[at + slash] !== SLASH) slash--;
    this.#bytes = bytes;
    this.#view = view;
    this.#pathAt = at;
    this.pathBytes = length;
    this.parentBytes = slash;
  }

  get path(): string {
    return this.#prefix(this.pathBytes);
  }

  get parentPath(): string {
    return this.#prefix(this.parentBytes);
  }

  get zxid(): bigint {
    return joinZxid(this.epoch, this.counter);
  }

  pathHash(seed: number): number {
    return hashBytes(this.#view, this.#pathAt, this.#pathAt + this.pathBytes, seed);
  }

  /** Compares its path without decoding it. */
  hasPath(path: Uint8Array): boolean {
    return this.pathBytes === path.length && this.hasPathPrefix(path);
  }

  hasPathPrefix(prefix: Uint8Array): boolean {
    if (this.pathBytes < prefix.length) return false;
    for (let at = prefix.length - 1; at >= 0; at--)
      if (this.#bytes[this.#pathAt + at] !== prefix[at]) return false;
    return true;
  }

  #prefix(length: number): string {
    return length <= 0 ? '/' : this.#bytes.toString('utf8', this.#pathAt, this.#pathAt + length);
  }
}

/** Encodes a path as a snapshot does. */
export const encodePath = (path: string): Buffer => Buffer.from(path === '/' ? '' : path);

export const joinZxid = (epoch: number, counter: number): bigint => (BigInt(epoch) << 32n) | BigInt(counter);
