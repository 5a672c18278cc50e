/** The tables with which server/kernel/many.ts searches for many texts in one scan. */
export interface ManyTexts {
  readonly texts: readonly Uint8Array[];
  /**
   * The scan hashes four bytes of input at every `step`-th position. For each text, the table holds the
   * four-byte pieces at `step` consecutive offsets, so the scan hits one of them wherever the text starts.
   */
  readonly step: number;
  readonly pieces: readonly TextPiece[];
  /** The greatest offset of a piece. */
  readonly maxPieceOffset: number;
  /** For each hash, the 1-based number of a piece that has it, or 0. */
  readonly table: Uint16Array;
}

interface TextPiece {
  /** The index of its text, and its offset within that text. */
  readonly text: number;
  readonly offset: number;
  /** The number of the next piece with the same hash, or 0. */
  readonly next: number;
}

export const HASHES = 1 << 14;
export const MAX_PIECES = 1 << 11;
/** The maximum total size of all texts. */
export const MAX_TEXT_BYTES = 1 << 14;
/** The minimum length of a text. A shorter one would make `step` too small to be fast. */
export const MIN_TEXT_BYTES = 6;
const MAX_STEP = 8;
/** How many bytes are sampled to learn which pieces are rare. */
const SAMPLE_BYTES = 16 << 10;

/**
 * Builds the tables to search for many texts at once. Undefined if they are too many or too short. `sample`
 * is part of the input.
 */
export function manyTexts(texts: readonly Uint8Array[], sample: Uint8Array): ManyTexts | undefined {
  const shortest = Math.min(...texts.map(({ length }) => length));
  const bytes = texts.reduce((sum, { length }) => sum + length, 0);
  const step = Math.min(MAX_STEP, shortest - 3);
  if (shortest < MIN_TEXT_BYTES || texts.length * step > MAX_PIECES || bytes > MAX_TEXT_BYTES)
    return undefined;
  const frequency = new Uint16Array(HASHES);
  for (const hash of hashesOf(sample.subarray(0, SAMPLE_BYTES))) frequency[hash] = (frequency[hash] ?? 0) + 1;
  const table = new Uint16Array(HASHES);
  const pieces: TextPiece[] = [];
  for (const [text, textBytes] of texts.entries()) {
    const hashes = hashesOf(textBytes);
    const first = rarestRun(
      hashes.map((hash) => frequency[hash] ?? 0),
      step,
    );
    hashes.subarray(first, first + step).forEach((hash, at) => {
      table[hash] = pieces.push({ text, offset: first + at, next: table[hash] ?? 0 });
    });
  }
  return { texts, step, pieces, maxPieceOffset: Math.max(...pieces.map(({ offset }) => offset)), table };
}

/** The hash of the piece at every byte, as the kernel computes it. */
function hashesOf({ buffer, byteOffset, length }: Uint8Array): Uint16Array {
  const view = new DataView(buffer, byteOffset, length);
  const hashes = new Uint16Array(Math.max(0, length - 3));
  for (let at = 0; at < hashes.length; at++)
    hashes[at] = Math.imul(view.getInt32(at, true), 0x9e3779b1) >>> 18;
  return hashes;
}

/** Finds the run of `length` counts with the smallest sum. */
function rarestRun(counts: Uint16Array, length: number): number {
  let sum = 0;
  let best = { at: 0, sum: Infinity };
  for (let end = 0; end < counts.length; end++) {
    const at = end + 1 - length;
    sum += counts[end] ?? 0;
    if (at < 0) continue;
    if (sum < best.sum) best = { at, sum };
    sum -= counts[at] ?? 0;
  }
  return best.at;
}
