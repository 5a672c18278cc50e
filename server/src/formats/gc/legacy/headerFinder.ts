import {
  CLOSE_BRACKET,
  CLOSE_PARENTHESIS,
  COLON,
  COMMA,
  LOWER_A,
  LOWER_F,
  LOWER_X,
  NINE,
  OPEN_BRACKET,
  SPACE,
  ZERO,
} from '../../../log/ascii.ts';
import type { HeaderFinder } from '../../../log/format.ts';
import { NO_STAMP, type Stamp, UNDATED } from '../../../log/instant.ts';
import { StampReader } from '../stamps.ts';
import type { LegacyClock } from './clock.ts';

/** An event that is still open after this many lines is treated as truncated. */
const MAX_OPEN_LINES = 200;

const bytesOf = (text: string): Uint8Array => Uint8Array.from(text, (letter) => letter.charCodeAt(0));
const PAUSE_STARTS = ['[GC', '[Full GC', '[Inc GC'].map(bytesOf);
/** Text that may follow the start of a pause without a space: `[GCAdaptiveSizePolicy::…`, `[GCBefore GC:`. */
const ADJACENT_WORDS = ['Adaptive', 'Before', 'PSYoung', 'TLAB'].map(bytesOf);
/** Text after `[GC` that shows that the bracket is not a pause. */
const NON_PAUSE_WORDS = ['concurrent', ' concurrent', ' Worker', ' ref-proc'].map(bytesOf);
const PAUSE_DELIMITERS = bytesOf(' \t\r(,:#-[{0123456789');
const STOPPED = bytesOf('Total time for which');
const RUNNING = bytesOf('Application time:');
const ERGONOMICS = bytesOf('[G1Ergonomics');
const YOUNG_OCCUPANCY = bytesOf('[YG occ');

/**
 * Finds the lines on which events start in a GC log of JDK 8 or earlier. A line inside an open bracket
 * continues its event whatever it starts with, because other threads print into the middle of events.
 */
export class LegacyHeaderFinder implements HeaderFinder {
  /** The timestamp of the most recent header line, or UNDATED if it has none. */
  stamp: Stamp = NO_STAMP;
  /** The number of open brackets at the end of the most recent line. */
  depth = 0;
  private readonly reader = new StampReader();
  private readonly clock: LegacyClock;
  private linesOpen = 0;
  private inCmsRemark = false;

  constructor(clock: LegacyClock) {
    this.clock = clock;
  }

  stampAt(bytes: Uint8Array, start: number, end: number): Stamp {
    return this.startsRecord(bytes, start, end) ? this.stamp : NO_STAMP;
  }

  /** Whether the line starts a record, with or without a timestamp. */
  startsRecord(bytes: Uint8Array, start: number, end: number): boolean {
    const { reader } = this;
    const hasTimestamp = reader.readPrefix(bytes, start, end);
    const at = reader.position;
    const isStart =
      this.depth === 0
        ? startsOutsideBrackets(bytes, at, end, hasTimestamp)
        : this.interrupts(bytes, at, end, hasTimestamp);
    if (isStart) {
      this.stamp = hasTimestamp ? this.clock.next(reader) : UNDATED;
      this.depth = 0;
      this.linesOpen = 0;
      this.inCmsRemark = isCmsRemark(bytes, at, end);
    } else {
      this.linesOpen++;
    }
    this.depth = depthAfter(bytes, start, end, this.depth);
    return isStart;
  }

  /**
   * Whether a line inside an open bracket proves that the bracket was truncated. A GC cannot start within
   * another, except the young GC that CMS runs inside its remark (-XX:+CMSScavengeBeforeRemark).
   */
  private interrupts(bytes: Uint8Array, at: number, end: number, hasTimestamp: boolean): boolean {
    if (!hasTimestamp && !(this.clock.timeBase === 'none' && isPauseStart(bytes, at, end))) return false;
    if (this.linesOpen >= MAX_OPEN_LINES || startsWith(bytes, STOPPED, at, end)) return true;
    return !this.inCmsRemark && isPauseStart(bytes, at, end);
  }
}

/** Whether a line outside all brackets starts a record. `at` is the end of its prefix, if it has one. */
function startsOutsideBrackets(bytes: Uint8Array, at: number, end: number, hasTimestamp: boolean): boolean {
  if (hasTimestamp) return !startsWith(bytes, ERGONOMICS, at, end);
  const first = bytes[at];
  if (first === OPEN_BRACKET) return isPauseStart(bytes, at, end);
  return startsWith(bytes, STOPPED, at, end) || startsWith(bytes, RUNNING, at, end);
}

/** Whether the bracket at `at` opens a pause. It tests the same as `PAUSE_START` in pauses.ts, on bytes. */
function isPauseStart(bytes: Uint8Array, at: number, end: number): boolean {
  for (const pauseStart of PAUSE_STARTS) {
    if (!startsWith(bytes, pauseStart, at, end)) continue;
    const next = at + pauseStart.length;
    if (next === end) return true;
    if (startsWithAny(bytes, NON_PAUSE_WORDS, next, end)) return false;
    return (
      PAUSE_DELIMITERS.includes(bytes[next] as number) || startsWithAny(bytes, ADJACENT_WORDS, next, end)
    );
  }
  return false;
}

/**
 * Returns the bracket depth after the line, given the `depth` before it. Ignores an unmatched `]`, and the
 * unclosed brackets in address ranges `[0x…, 0x…)` and class histogram rows (`1: 20502 470181 [I`).
 */
function depthAfter(bytes: Uint8Array, start: number, end: number, depth: number): number {
  if (isHistogramRow(bytes, start, end)) return depth;
  let open = depth;
  for (let at = start; at < end; at++) {
    const byte = bytes[at] as number;
    if (byte < OPEN_BRACKET || byte > CLOSE_BRACKET) continue;
    if (byte === OPEN_BRACKET) {
      if (bytes[at + 1] === ZERO && bytes[at + 2] === LOWER_X) at = lastOfRange(bytes, at, end);
      else open++;
    } else if (byte === CLOSE_BRACKET && open > 0) {
      open--;
    }
  }
  return open;
}

/** Finds the end of the address range that begins at `from`, its closing bracket included. */
function lastOfRange(bytes: Uint8Array, from: number, end: number): number {
  let at = from + 1;
  while (at < end && isRangeByte(bytes[at] as number)) at++;
  return at < end && (bytes[at] === CLOSE_BRACKET || bytes[at] === CLOSE_PARENTHESIS) ? at : at - 1;
}

const isRangeByte = (byte: number): boolean =>
  (byte >= ZERO && byte <= NINE) ||
  (byte >= LOWER_A && byte <= LOWER_F) ||
  byte === LOWER_X ||
  byte === COMMA ||
  byte === SPACE;

/** Whether the line is `  12:  2050241  4701812112  …`. */
function isHistogramRow(bytes: Uint8Array, start: number, end: number): boolean {
  let at = afterSpaces(bytes, start, end);
  const rank = at;
  at = afterDigits(bytes, at, end);
  if (at === rank || bytes[at] !== COLON || bytes[at + 1] !== SPACE) return false;
  at = afterSpaces(bytes, at + 1, end);
  const count = at;
  at = afterDigits(bytes, at, end);
  return at > count && at < end && bytes[at] === SPACE && bytes[at + 1] === SPACE;
}

function afterSpaces(bytes: Uint8Array, from: number, end: number): number {
  let at = from;
  while (at < end && bytes[at] === SPACE) at++;
  return at;
}

function afterDigits(bytes: Uint8Array, from: number, end: number): number {
  let at = from;
  while (at < end && (bytes[at] as number) >= ZERO && (bytes[at] as number) <= NINE) at++;
  return at;
}

function startsWith(bytes: Uint8Array, word: Uint8Array, at: number, end: number): boolean {
  if (end - at < word.length) return false;
  for (let index = 0; index < word.length; index++) if (bytes[at + index] !== word[index]) return false;
  return true;
}

function startsWithAny(bytes: Uint8Array, words: readonly Uint8Array[], at: number, end: number): boolean {
  for (const word of words) if (startsWith(bytes, word, at, end)) return true;
  return false;
}

/**
 * Whether the pause at `at` is CMS's remark, judging by its first nested bracket:
 * `[GC (CMS Final Remark) [YG occupancy: …`.
 */
function isCmsRemark(bytes: Uint8Array, at: number, end: number): boolean {
  let inner = at + 1;
  const limit = Math.min(end, at + 40);
  while (inner < limit && bytes[inner] !== OPEN_BRACKET) inner++;
  return startsWith(bytes, YOUNG_OCCUPANCY, inner, end);
}
