import { countBelow, firstIndexWhere } from '../log/bisect.ts';
import { Yielder, yieldToOthers } from '../reading/yielder.ts';

/** Stores session ids in ascending order, and finds them by their Java hash. */
export class SessionIds {
  readonly all: BigUint64Array;
  /** Each id's hash and its index in {@link all}, packed into one number, in ascending order. */
  readonly #hashes: Float64Array;

  private constructor(all: BigUint64Array, hashes: Float64Array) {
    this.all = all;
    this.#hashes = hashes;
  }

  /** Merges ascending lists, without duplicates. Yields while it works. */
  static async merge(lists: readonly BigUint64Array[]): Promise<SessionIds> {
    const all = await unionOfAll(lists);
    return new SessionIds(all, await hashesOf(all));
  }

  /** Wraps ids that are already sorted. `hashes` is the result of {@link hashesOf} for them. */
  static from(all: BigUint64Array, hashes: Float64Array): SessionIds {
    return new SessionIds(all, hashes);
  }

  /** Finds other sessions with the same Java `Long.hashCode`. */
  withSameHash(id: bigint): bigint[] {
    const hash = Number(BigInt.asUintN(32, (id >> 32n) ^ id));
    const others: bigint[] = [];
    for (let at = countBelow(this.#hashes, hash * INDEX_RANGE); this.#hashAt(at) === hash; at++) {
      const other = this.#idAt(at);
      if (other !== id) others.push(other);
    }
    return others;
  }

  /** Finds groups of sessions that share one Java `Long.hashCode`, each in ascending order. */
  collisions(): bigint[][] {
    const groups: bigint[][] = [];
    let begin = 0;
    for (let at = 1; at <= this.#hashes.length; at++) {
      if (this.#hashAt(at) === this.#hashAt(begin)) continue;
      if (at - begin > 1)
        groups.push(Array.from({ length: at - begin }, (_, index) => this.#idAt(begin + index)));
      begin = at;
    }
    return groups;
  }

  #hashAt(at: number): number {
    return Math.floor((this.#hashes[at] ?? NaN) / INDEX_RANGE);
  }

  #idAt(at: number): bigint {
    return this.all[(this.#hashes[at] ?? 0) % INDEX_RANGE] ?? 0n;
  }

  /** Finds up to `limit` sessions whose id starts with some digits, in hex or decimal. */
  beginningWith(text: string, limit: number): bigint[] {
    const query = text.trim().toLowerCase();
    const matches = new Set<bigint>();
    const hex = /^(?:0x)?([0-9a-f]{1,16})$/.exec(query)?.[1];
    const take = (low: bigint, high: bigint): void => {
      for (
        let position = lowerBound(this.all, low);
        position < this.all.length && matches.size < limit;
        position++
      ) {
        const id = this.all[position] ?? 0n;
        if (id > high) return;
        matches.add(id);
      }
    };
    if (hex !== undefined) {
      const digits = hex.replace(/^0+(?=.)/, '');
      for (let missingDigits = 0; digits.length + missingDigits <= 16; missingDigits++) {
        const low = BigInt(`0x${digits}`) << BigInt(4 * missingDigits);
        take(low, low + (1n << BigInt(4 * missingDigits)) - 1n);
      }
    }
    if (/^-?\d{1,20}$/.test(query)) {
      const isNegative = query.startsWith('-');
      const decimal = query.slice(isNegative ? 1 : 0);
      for (let missingDigits = 0; decimal.length + missingDigits <= 20; missingDigits++) {
        const scale = 10n ** BigInt(missingDigits);
        const low = BigInt(decimal) * scale;
        const high = low + scale - 1n;
        if (!isNegative) {
          if (low < 1n << 64n) take(low, high);
        } else if (low <= 1n << 63n)
          take((1n << 64n) - (high < 1n << 63n ? high : 1n << 63n), (1n << 64n) - low);
      }
    }
    return [...matches];
  }
}

/** How many ids are sorted between yields. */
const IDS_PER_YIELD = 1 << 14;

/** Sorts ids in ascending order, part by part, and yields between. */
export async function sorted(ids: BigUint64Array): Promise<BigUint64Array> {
  const runs: BigUint64Array[] = [];
  for (let from = 0; from < ids.length; from += IDS_PER_YIELD) {
    runs.push(ids.slice(from, from + IDS_PER_YIELD).sort());
    await yieldToOthers();
  }
  return unionOfAll(runs);
}

/** Merges ascending lists pairwise, yielding in between. */
async function unionOfAll(lists: readonly BigUint64Array[]): Promise<BigUint64Array> {
  const yielder = new Yielder();
  let runs = lists;
  while (runs.length > 1) {
    const longer: BigUint64Array[] = [];
    for (let at = 0; at < runs.length; at += 2) {
      const [first = new BigUint64Array(), other] = [runs[at], runs[at + 1]];
      longer.push(other ? union(first, other) : first);
      await yielder.yieldIfDue();
    }
    runs = longer;
  }
  return runs[0] ?? new BigUint64Array();
}

/** The number of ids that can be found by hash. A 32-bit hash times this is still a safe integer. */
const INDEX_RANGE = 2 ** 21;
const BUCKETS = 64;
const BUCKET_BITS = 26;

/** Packs each id's hash and index into one number, and sorts these part by part, yielding in between. */
export async function hashesOf(ids: BigUint64Array): Promise<Float64Array> {
  const count = Math.min(ids.length, INDEX_RANGE);
  const halves = halvesOf(ids);
  const hashAt = (position: number): number =>
    ((halves[2 * position] ?? 0) ^ (halves[2 * position + 1] ?? 0)) >>> 0;
  const ends = new Uint32Array(BUCKETS);
  for (let position = 0; position < count; position++) {
    const bucket = hashAt(position) >>> BUCKET_BITS;
    ends[bucket] = (ends[bucket] ?? 0) + 1;
  }
  for (let bucket = 1; bucket < BUCKETS; bucket++)
    ends[bucket] = (ends[bucket] ?? 0) + (ends[bucket - 1] ?? 0);
  const keys = new Float64Array(count);
  const next = ends.slice();
  for (let position = count - 1; position >= 0; position--) {
    const hash = hashAt(position);
    const bucket = hash >>> BUCKET_BITS;
    const at = (next[bucket] ?? 0) - 1;
    next[bucket] = at;
    keys[at] = hash * INDEX_RANGE + position;
  }
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    keys.subarray(ends[bucket - 1] ?? 0, ends[bucket]).sort();
    if (count > IDS_PER_YIELD && bucket % 8 === 7) await yieldToOthers();
  }
  return keys;
}

/** Views each id as its low and its high 32 bits. Assumes a little-endian machine. */
export const halvesOf = (ids: BigUint64Array): Uint32Array =>
  new Uint32Array(ids.buffer, ids.byteOffset, 2 * ids.length);

/** Merges two ascending lists, without duplicates. */
function union(ids: BigUint64Array, others: BigUint64Array): BigUint64Array {
  const left = halvesOf(ids);
  const right = halvesOf(others);
  const all = new BigUint64Array(ids.length + others.length);
  const out = halvesOf(all);
  let a = 0;
  let b = 0;
  let at = 0;
  for (; a < left.length || b < right.length; at += 2) {
    const order =
      a >= left.length
        ? 1
        : b >= right.length
          ? -1
          : (left[a + 1] ?? 0) - (right[b + 1] ?? 0) || (left[a] ?? 0) - (right[b] ?? 0);
    const [from, index] = order <= 0 ? [left, a] : [right, b];
    out[at] = from[index] ?? 0;
    out[at + 1] = from[index + 1] ?? 0;
    if (order <= 0) a += 2;
    if (order >= 0) b += 2;
  }
  return all.slice(0, at / 2);
}

/** Returns the index of the first of the sorted ids that is not less than `id`. */
export function lowerBound(ids: BigUint64Array, id: bigint): number {
  const index = binarySearch(ids, id);
  return index < 0 ? -1 - index : index;
}

/**
 * Returns the index of an id in an ascending list. If it is absent, returns -1 minus the index where it would
 * be inserted.
 */
export function binarySearch(ids: BigUint64Array, id: bigint): number {
  const index = firstIndexWhere(ids, (other) => other >= id);
  return ids[index] === id ? index : -1 - index;
}
