import { CR, ZERO } from './ascii.ts';
import type { HeaderFinder } from './format.ts';
import type { Stamp } from './instant.ts';
import type { LogCollector } from './wrapping.ts';

/** The time of a header is within this many bytes. */
const MAX_HEADER_BYTES = 400;
const TIME = /(?<=\d:\d)\d:\d\d(?:[.,:]\d{1,9})?/;

/** Stands for any digit in a remembered line. No text has this byte. */
const ANY_DIGIT = 0xff;

/**
 * Finds stamps with a header finder, except on a line that begins like the last one. Only the digits of a collector's
 * prefix may differ, and the time within ten minutes.
 */
export class QuickStamps implements HeaderFinder {
  readonly #finder: HeaderFinder;
  readonly #unwrap: LogCollector | undefined;
  readonly #bytesAfterTime: number;
  #known: Uint8Array | undefined;
  #timeColumn = 0;
  #base = 0;
  /** Many finders are asked only once, and need not learn. */
  #isFirst = true;

  /** `bytesAfterTime` must be equal too, if they can hold a time zone or decide that a line is a header. */
  constructor(finder: HeaderFinder, unwrap?: LogCollector, bytesAfterTime = 0) {
    this.#finder = finder;
    this.#unwrap = unwrap;
    this.#bytesAfterTime = bytesAfterTime;
  }

  stampAt(bytes: Uint8Array, start: number, lineFeed: number): Stamp {
    const known = this.#known;
    if (known && start + known.length <= lineFeed && startsLike(bytes, start, known)) {
      const stamp = this.#base + withinTenMinutes(bytes, start + this.#timeColumn);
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
    const from = column + time.index;
    const to = from + time[0].length;
    this.#timeColumn = from;
    this.#base = stamp - withinTenMinutes(line, from);
    const known = new Uint8Array(line.subarray(0, to + this.#bytesAfterTime));
    for (let at = 0; at < to; at++)
      if ((at < column || at >= from) && digitAt(known, at) >= 0) known[at] = ANY_DIGIT;
    // Otherwise the stamp comes from another time on the line.
    this.#known = this.#base % 60_000 === 0 ? known : undefined;
  }
}

function startsLike(bytes: Uint8Array, start: number, known: Uint8Array): boolean {
  for (let at = known.length - 1; at >= 0; at--)
    if (bytes[start + at] !== known[at] && !(known[at] === ANY_DIGIT && digitAt(bytes, start + at) >= 0))
      return false;
  return true;
}

function digitAt(bytes: Uint8Array, at: number): number {
  const digit = (bytes[at] ?? 0) - ZERO;
  return digit >= 0 && digit <= 9 ? digit : NaN;
}

/** Reads `m:ss`, as ms. */
const withinTenMinutes = (bytes: Uint8Array, start: number): number =>
  digitAt(bytes, start + 2) < 6 ? 60_000 * digitAt(bytes, start) + millisecondsAt(bytes, start + 2) : NaN;

/** Reads `ss`, with or without a fraction. NaN if there are no such digits. */
function millisecondsAt(bytes: Uint8Array, start: number): number {
  let ms = 10_000 * digitAt(bytes, start) + 1_000 * digitAt(bytes, start + 1);
  if (!FRACTION_SEPARATORS.includes(bytes[start + 2] ?? 0)) return ms;
  for (let at = start + 3, unit = 100; unit >= 1 && digitAt(bytes, at) >= 0; at++, unit /= 10)
    ms += unit * digitAt(bytes, at);
  return ms;
}

const FRACTION_SEPARATORS = [...Buffer.from('.,:')];
