import { COLON, CR, ZERO } from './ascii.ts';
import type { HeaderFinder } from './format.ts';
import type { Stamp } from './instant.ts';
import type { LogCollector } from './wrapping.ts';

/** The time of a header is within this many bytes. */
const MAX_HEADER_BYTES = 400;
const TIME = /\d:\d(?=\d:\d\d)/;

/**
 * Finds stamps with a header finder, except on a line that begins like the last one up to the last digit of its minutes. What a
 * collector put before it need only be as long.
 */
export class QuickStamps implements HeaderFinder {
  readonly #finder: HeaderFinder;
  readonly #unwrap: LogCollector | undefined;
  #known: Uint8Array | undefined;
  #column = 0;
  #base = 0;
  /** Many finders are asked only once, and need not learn. */
  #isFirst = true;

  constructor(finder: HeaderFinder, unwrap?: LogCollector) {
    this.#finder = finder;
    this.#unwrap = unwrap;
  }

  stampAt(bytes: Uint8Array, start: number, lineFeed: number): Stamp {
    const known = this.#known;
    const from = start + this.#column;
    if (known && from + known.length < lineFeed && startsWith(bytes, from, known)) {
      const stamp = this.#base + withinTenMinutes(bytes, from + known.length);
      if (!Number.isNaN(stamp)) return stamp as Stamp;
    }
    const end = lineFeed > start && bytes[lineFeed - 1] === CR ? lineFeed - 1 : lineFeed;
    const stamp = this.#finder.stampAt(bytes, start, end);
    if (Number.isFinite(stamp) && !this.#isFirst)
      this.#learn(Buffer.from(bytes.buffer, bytes.byteOffset + start, end - start), stamp);
    this.#isFirst = false;
    return stamp;
  }

  #learn(line: Buffer, stamp: Stamp): void {
    const column = this.#unwrap?.(line.toString()).columnOf(0) ?? 0;
    const time = TIME.exec(line.toString('latin1', column, column + MAX_HEADER_BYTES));
    if (!time) return;
    const end = column + time.index + time[0].length;
    this.#column = column;
    this.#base = stamp - withinTenMinutes(line, end);
    // Otherwise the stamp comes from another time on the line.
    this.#known = this.#base % 60_000 === 0 ? new Uint8Array(line.subarray(column, end)) : undefined;
  }
}

function startsWith(bytes: Uint8Array, start: number, prefix: Uint8Array): boolean {
  for (let at = prefix.length - 1; at >= 0; at--) if (bytes[start + at] !== prefix[at]) return false;
  return true;
}

function digitAt(bytes: Uint8Array, at: number): number {
  const digit = (bytes[at] ?? 0) - ZERO;
  return digit >= 0 && digit <= 9 ? digit : NaN;
}

/** Reads `m:ss`, as ms. */
const withinTenMinutes = (bytes: Uint8Array, start: number): number =>
  bytes[start + 1] === COLON ? 60_000 * digitAt(bytes, start) + millisecondsAt(bytes, start + 2) : NaN;

/** Reads `ss`, with or without a fraction. NaN if there are no such digits. */
function millisecondsAt(bytes: Uint8Array, start: number): number {
  let ms = 10_000 * digitAt(bytes, start) + 1_000 * digitAt(bytes, start + 1);
  if (!FRACTION_SEPARATORS.includes(bytes[start + 2] ?? 0)) return ms;
  for (let at = start + 3, unit = 100; unit >= 1 && digitAt(bytes, at) >= 0; at++, unit /= 10)
    ms += unit * digitAt(bytes, at);
  return ms;
}

const FRACTION_SEPARATORS = [...Buffer.from('.,:')];
