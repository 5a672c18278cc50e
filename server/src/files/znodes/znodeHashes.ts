import { CONFIG_PATH } from '../../decoders/transactions/walkSnapshot.ts';
import { encodePath, mix, type Znode } from '../../decoders/transactions/znode.ts';

/** A row has the two halves of a path's hash, the hash of its data, and the next row of its bucket. */
const ROW_NUMBERS = 4;
/** Rows are kept in blocks, so that growing copies nothing. */
const BLOCK_BITS = 14;
const ROW_MASK = (1 << BLOCK_BITS) - 1;
const SECOND_SEED = 0x5bd1e995;

const QUOTA_PREFIX = encodePath('/zookeeper/quota/');

/** Whether each server writes this znode without a transaction, so that it can differ on healthy servers. */
const isLocal = (znode: Znode): boolean =>
  znode.hasPath(CONFIG_PATH) ||
  (znode.hasPathPrefix(QUOTA_PREFIX) && znode.path.endsWith('/zookeeper_stats'));

/** The hashes of all paths and data of a copy, in about 20 bytes for each znode. */
export class ZnodeHashes {
  readonly #blocks: Int32Array[] = [];
  #count = 0;
  readonly #sums = new Int32Array(2);
  /** The first row of each bucket, or -1. Built for the first lookup. */
  #buckets: Int32Array | undefined;

  /** Equal for copies with the same znodes, in whichever order they came. */
  get digest(): string {
    return `${this.#count},${this.#sums.join()}`;
  }

  add(znode: Znode): void {
    if (isLocal(znode)) return;
    const block = this.#blockOf(this.#count);
    const at = (this.#count++ & ROW_MASK) * ROW_NUMBERS;
    const first = (block[at] = znode.pathHash(0));
    const second = (block[at + 1] = znode.pathHash(SECOND_SEED));
    block[at + 2] = znode.dataHash;
    this.#sums[0] = (this.#sums[0] ?? 0) + mix(first, znode.dataHash);
    this.#sums[1] = (this.#sums[1] ?? 0) + mix(second, znode.dataHash);
  }

  /** Looks up a znode of another copy. */
  find(znode: Znode): 'same' | 'changed' | 'missing' {
    const buckets = (this.#buckets ??= this.#link());
    const first = znode.pathHash(0);
    for (let row = buckets[first & (buckets.length - 1)] ?? -1; row >= 0;) {
      const block = this.#blockOf(row);
      const at = (row & ROW_MASK) * ROW_NUMBERS;
      if (block[at] === first && block[at + 1] === znode.pathHash(SECOND_SEED))
        return block[at + 2] === znode.dataHash ? 'same' : 'changed';
      row = block[at + 3] ?? -1;
    }
    return isLocal(znode) ? 'same' : 'missing';
  }

  #link(): Int32Array {
    const buckets = new Int32Array(2 ** (32 - Math.clz32(this.#count))).fill(-1);
    for (let row = 0; row < this.#count; row++) {
      const block = this.#blockOf(row);
      const at = (row & ROW_MASK) * ROW_NUMBERS;
      const bucket = (block[at] ?? 0) & (buckets.length - 1);
      block[at + 3] = buckets[bucket] ?? -1;
      buckets[bucket] = row;
    }
    return buckets;
  }

  #blockOf(row: number): Int32Array {
    return (this.#blocks[row >> BLOCK_BITS] ??= new Int32Array(ROW_NUMBERS << BLOCK_BITS));
  }
}
