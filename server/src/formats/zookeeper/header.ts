import { MINUS, SPACE, matchesAt } from '../../log/ascii.ts';
import type { HeaderFinder, HeaderShape } from '../../log/format.ts';
import { NO_STAMP, type Stamp, stamp } from '../../log/instant.ts';
import type { Level } from '../../log/record.ts';
import { ISO_SECONDS, isoDateAt, threeDigits } from '../isoDate.ts';

/** The part of a header line before the message. */
export interface Header {
  readonly level: Level;
  /** The value in `[myid:…]`, '' when blank, undefined when the layout has none. */
  readonly myid: string | undefined;
  readonly thread: string;
  /** As printed: `QuorumPeer`, `o.a.z.s.q.QuorumPeer`, `Learner$LeaderConnector`. */
  readonly className: string;
  readonly sourceLine: number | undefined;
  /** The column at which the message begins. */
  readonly messageStart: number;
}

/**
 * Matches header lines in ZooKeeper's default layout,
 * `%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n` (conf/log4j.properties of 3.4 to 3.7,
 * conf/logback.xml from 3.8).
 *
 * `[myid:]` may be missing (≤ 3.3, Debian), and TRACEFILE adds `[%x]`. Thread names contain colons and
 * possibly unbalanced brackets and parentheses, so the class anchors the split.
 */
const HEADER =
  /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[,.]\d{3}(?: \[myid:([^\]]*)\])? - ([A-Z]+) *\[(.*?):([\w.$/]+|\?)@(\d+|\?)\](?:\[[^\]]*\])? -(?: |$)/;

/** The class name used if the layout has none, or log4j could not determine it. */
export const NO_CLASS = '?';

const LEVELS: ReadonlySet<string> = new Set(['FATAL', 'ERROR', 'WARN', 'INFO', 'DEBUG', 'TRACE']);

/** Converts a word to a level. Unknown words become INFO. */
export const levelOf = (word: string): Level => (LEVELS.has(word) ? (word as Level) : 'INFO');

/** Parses a header line. Undefined for any other line. */
export function parseHeader(line: string): Header | undefined {
  const match = HEADER.exec(line);
  if (!match || !LEVELS.has(match[2] ?? '')) return undefined;
  return {
    level: match[2] as Level,
    myid: match[1],
    thread: match[3] ?? '',
    className: match[4] ?? '',
    sourceLine: Number.isSafeInteger(Number(match[5])) ? Number(match[5]) : undefined,
    messageStart: match[0].length,
  };
}

/** Matches the level of a header line, whatever follows it. */
const LEVEL = /^.{23}(?: \[myid:[^\]]*\])? - ([A-Z]+) */;

/**
 * Like {@link parseHeader}, but also accepts a line whose thread and class are truncated or missing.
 * Undefined for what {@link headerFinder} treats as a continuation line.
 */
export function parseHeaderLeniently(line: string): Header | undefined {
  if (!isHeaderLine(line)) return undefined;
  const strict = parseHeader(line);
  if (strict) return strict;
  const match = LEVEL.exec(line);
  if (!match) return undefined;
  return {
    level: levelOf(match[1] ?? ''),
    myid: undefined,
    thread: '',
    className: '',
    sourceLine: undefined,
    messageStart: match[0].length,
  };
}

/**
 * The class without its package, as log4j prints it: logback's `o.a.z.s.q.QuorumPeer` becomes `QuorumPeer`.
 */
export const simpleClass = (className: string): string => className.slice(className.lastIndexOf('.') + 1);

/** The width of a header line's timestamp: `2023-10-24T10:32:31,666`. */
export const STAMP_COLUMNS = ISO_SECONDS + 4;

/** Returns the timestamp of a decoded header line. NaN if there is none. */
export function stampOf(line: string): Stamp {
  const bytes = encoder.encode(line.slice(0, STAMP_COLUMNS));
  return dateAt(bytes, 0, bytes.length);
}

const encoder = new TextEncoder();

/** Whether a decoded line starts a record, by the same test as {@link headerFinder}. */
export function isHeaderLine(line: string): boolean {
  if (line.charCodeAt(4) !== MINUS) return false;
  const { written } = encoder.encodeInto(line.slice(0, MAX_CHECKED_LENGTH), scratch);
  return !Number.isNaN(finder.stampAt(scratch.subarray(0, written), 0, written));
}

/** Finds the lines with a date, then `[myid:…]` or nothing, then ` - LEVEL`. Keeps no state. */
const finder: HeaderFinder = {
  stampAt(bytes, lineStart, end) {
    const start = skipNuls(bytes, lineStart, end);
    const date = dateAt(bytes, start, end);
    if (Number.isNaN(date)) return NO_STAMP;
    let at = start + STAMP_COLUMNS;
    if (matchesAt(bytes, at, MYID)) {
      const limit = Math.min(end, at + MAX_MYID_LENGTH);
      while (at < limit && bytes[at] !== CLOSING_BRACKET) at++;
      if (at++ >= limit) return NO_STAMP;
    }
    const hasDash = bytes[at] === SPACE && bytes[at + 1] === MINUS && bytes[at + 2] === SPACE;
    return hasDash && isUpper(bytes[at + 3]) && isUpper(bytes[at + 4]) ? date : NO_STAMP;
  },
};

/** The same finder for every pass, since it keeps no state. */
export const headerFinder = (): HeaderFinder => finder;

/** The shape that {@link headerFinder} looks for, byte by byte. */
export const headerShape: HeaderShape = {
  bracket: ' [myid:',
  bracketLimit: 120,
  separator: ' - ',
  capitals: 2,
};

const CLOSING_BRACKET = 0x5d;
const MYID = encoder.encode(headerShape.bracket);
const MAX_MYID_LENGTH = headerShape.bracketLimit;
const MAX_CHECKED_LENGTH = STAMP_COLUMNS + MAX_MYID_LENGTH + ' - WARN'.length;
const scratch = new Uint8Array(3 * MAX_CHECKED_LENGTH);

/** Whether a byte is a capital letter. */
export const isUpper = (byte: number | undefined): boolean =>
  byte !== undefined && byte >= 0x41 && byte <= 0x5a;

/**
 * Skips NUL bytes before a line's text. They appear after logrotate's copytruncate, or after a power loss
 * left the file longer than its content.
 */
export function skipNuls(bytes: Uint8Array, start: number, end: number): number {
  let at = start;
  while (at < end && bytes[at] === 0) at++;
  return at;
}

/** Works like {@link skipNuls}, for a decoded line. */
export function countLeadingNuls(line: string): number {
  let at = 0;
  while (line.charCodeAt(at) === 0) at++;
  return at;
}

/** Parses the timestamp that begins at `start`. NaN if there is none. */
export function dateAt(bytes: Uint8Array, start: number, end: number): Stamp {
  if (end - start < STAMP_COLUMNS) return NO_STAMP;
  const decimalMark = bytes[start + ISO_SECONDS];
  if (decimalMark !== 0x2c && decimalMark !== 0x2e) return NO_STAMP;
  return stamp(isoDateAt(bytes, start, end) + threeDigits(bytes, start + ISO_SECONDS + 1));
}

/**
 * Reads the level at `at` without decoding the line. It gives the same level as the parsed record, whatever
 * follows the word.
 */
export function levelAt(bytes: Uint8Array, at: number, end: number): Level {
  const candidate = levelByFirstLetter[bytes[at] ?? 0];
  if (!candidate) return FALLBACK_LEVEL;
  const { letters, level } = candidate;
  const after = at + letters.length;
  if (after > end) return FALLBACK_LEVEL;
  for (let index = 1; index < letters.length; index++)
    if (bytes[at + index] !== letters[index]) return FALLBACK_LEVEL;
  return after < end && isUpper(bytes[after]) ? FALLBACK_LEVEL : level;
}

const FALLBACK_LEVEL = levelOf('');

/** The levels by the code of their first letter, which is unique. */
const levelByFirstLetter: ({ readonly letters: Uint8Array; readonly level: Level } | undefined)[] = [];
for (const level of ['FATAL', 'ERROR', 'WARN', 'INFO', 'DEBUG', 'TRACE'] as const)
  levelByFirstLetter[level.charCodeAt(0)] = { letters: new TextEncoder().encode(level), level };

/** Copies a part of a line, so that a cache does not keep the whole line in memory. */
export const detachedCopy = (text: string): string => JSON.parse(JSON.stringify(text)) as string;
