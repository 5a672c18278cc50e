import { CELL_BYTES } from '../../server/src/reading/indexing/idFilters.ts';

/**
 * Naively finds every id in a single-byte text. The offset `at` decides which cell (a range of `CELL_BYTES`
 * with its own Bloom filter) the id belongs to.
 */
export function idsIn(text: string): { id: bigint; at: number }[] {
  const found: { id: bigint; at: number }[] = [];
  const file = (id: bigint, at: number): void => {
    const unsigned = BigInt.asUintN(64, id);
    if (unsigned >> 32n !== 0n) found.push({ id: unsigned, at });
  };
  for (const { 0: run, index } of text.matchAll(/[0-9a-f]{9,}/gi)) {
    // An id has at least nine digits, and belongs to the cell of the ninth.
    const at = index + 8;
    const isPrefixed = /x/i.test(text[index - 1] ?? '');
    for (const digits of [run.slice(0, 16), /^[0-9a-f]*/.exec(run.slice(0, 16))?.[0] ?? '']) {
      if (digits !== '' && (isPrefixed || digits.length >= 14 || /\D/.test(digits)))
        file(BigInt(`0x${digits}`), at);
    }
    const decimal = /^\d*/.exec(run)?.[0] ?? '';
    if (decimal.length < 14) continue;
    for (const digits of [decimal.slice(0, 19), decimal.slice(0, 20)]) {
      file(BigInt(digits), at);
      if (text[index - 1] === '-') file(-BigInt(digits), at);
    }
  }
  for (const { 0: unsigned, 1: payload = '', index } of text.matchAll(/data: ?([A-Za-z0-9+/]*)/g)) {
    const most = payload.slice(0, 16_384 + 11);
    const from = index + unsigned.length - payload.length;
    for (let entry = 0; entry + 11 <= most.length && from + entry < index + 5 + 16_384; entry += 16) {
      const bytes = Buffer.from(`${most.slice(entry, entry + 11)}A`, 'base64');
      file(bytes.readBigUInt64BE(), index + 4);
    }
  }
  return found;
}

/** Builds the Bloom filters of ids naively, as a reference for the WebAssembly code in kernel/ids.ts. */
export function plainFilters(text: string): Uint8Array {
  const cells = Math.max(1, Math.ceil(text.length / CELL_BYTES));
  const filters = Array.from({ length: cells }, () => new Set<number>());
  for (const { id, at } of idsIn(text)) {
    for (const position of bitPositionsOf(id)) filters[Math.floor(at / CELL_BYTES)]?.add(position);
  }
  return Buffer.concat(filters.map(folded));
}

function bitPositionsOf(id: bigint): number[] {
  const unsigned = (value: bigint): bigint => BigInt.asUintN(64, value);
  const once = unsigned(id * 0x9e3779b97f4a7c15n);
  const mixed = unsigned((once ^ (once >> 32n)) * 0xd6e8feb86659fd93n);
  return [51n, 38n, 25n, 12n].map((shift) => Number((mixed >> shift) % 8192n));
}

/**
 * Encodes a filter as its byte length and its bits, halved while at most 3/16 of the bits would be set. A
 * filter that is over 75% full gets length 0, which matches every id.
 */
function folded(places: ReadonlySet<number>): Buffer {
  let bits = 8192;
  let kept = places;
  if (kept.size > 0.75 * bits) return Buffer.alloc(4);
  while (bits > 128) {
    const half = new Set([...kept].map((position) => position % (bits / 2)));
    if (half.size * 16 > (bits / 2) * 3) break;
    kept = half;
    bits /= 2;
  }
  const filter = Buffer.alloc(4 + bits / 8);
  filter.writeUInt32LE(bits / 8);
  for (const position of kept) filter[4 + (position >> 3)]! |= 1 << (position & 7);
  return filter;
}
