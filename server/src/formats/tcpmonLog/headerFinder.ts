import {
  CLOSE_BRACKET,
  COLON,
  CR,
  ESCAPE,
  LOWER_M,
  OPEN_BRACKET,
  POINT,
  SPACE,
  UPPER_T,
  matchesBefore,
} from '../../log/ascii.ts';
import type { HeaderFinder } from '../../log/format.ts';
import { NO_STAMP, type Stamp, stamp } from '../../log/instant.ts';
import { ISO_SECONDS, isoDateAt, twoDigits } from '../isoDate.ts';

const BRACE = 0x7b;

const ascii = (text: string): Uint8Array => new TextEncoder().encode(text);
const LEVELS = ['TRC', 'DBG', 'INF', 'WRN', 'ERR', 'FTL', 'PNC', '???'].map(ascii);
const MAY_HAVE_LEVEL = /^\{"level"|(?:TRC|DBG|INF|WRN|ERR|FTL|PNC|\?{3})(?![A-Z])/;
const JSON_START = ascii('{"level":"');
/** Inside a string value the quotes would be escaped, so this matches only the record's own field. */
const JSON_TIME = ascii(',"time":"');

/**
 * Finds the header lines of tcpmon's own log, which zerolog writes in two forms.
 * - On the console: `2023-10-17T14:50:48+08:00 INF …`, possibly with colour codes and a journald prefix.
 * - In a file: `{"level":"info",…,"time":"…",…}`.
 */
export const headerFinder: HeaderFinder = {
  stampAt(bytes, start, lineEnd) {
    const end = lineEnd > start && bytes[lineEnd - 1] === CR ? lineEnd - 1 : lineEnd;
    return bytes[start] === BRACE ? jsonStampAt(bytes, start, end) : consoleStampAt(bytes, start, end);
  },
};

function jsonStampAt(bytes: Uint8Array, start: number, end: number): Stamp {
  if (!matchesBefore(bytes, start, end, JSON_START)) return NO_STAMP;
  for (let at = start + JSON_START.length; at < end; at++) {
    if (matchesBefore(bytes, at, end, JSON_TIME)) return dateAt(bytes, at + JSON_TIME.length, end);
  }
  return NO_STAMP;
}

function consoleStampAt(bytes: Uint8Array, start: number, end: number): Stamp {
  const date = skipColours(bytes, isDigit(bytes[start]) ? start : skipJournalPrefix(bytes, start, end), end);
  const time = dateAt(bytes, date, end);
  if (Number.isNaN(time)) return NO_STAMP;
  let at = skipColours(bytes, endOfDate(bytes, date, end), end);
  if (bytes[at] !== SPACE) return NO_STAMP;
  at = skipColours(bytes, at + 1, end);
  for (const level of LEVELS) {
    if (!matchesBefore(bytes, at, end, level)) continue;
    const after = skipColours(bytes, at + level.length, end);
    return after === end || bytes[after] === SPACE ? time : NO_STAMP;
  }
  return NO_STAMP;
}

/** Skips journald's prefix, `Oct 17 14:50:48 host tcpmon[812]: `. Returns `start` if there is none. */
function skipJournalPrefix(bytes: Uint8Array, start: number, end: number): number {
  if (bytes[start] === ESCAPE) return start;
  for (let at = start; at + 2 < end; at++) {
    if (bytes[at] === CLOSE_BRACKET && bytes[at + 1] === COLON && bytes[at + 2] === SPACE) return at + 3;
  }
  return start;
}

/** Skips any `ESC[…m` codes at `at`. */
function skipColours(bytes: Uint8Array, at: number, end: number): number {
  let next = at;
  while (next + 1 < end && bytes[next] === ESCAPE && bytes[next + 1] === OPEN_BRACKET) {
    let close = next + 2;
    while (close < end && (isDigit(bytes[close]) || bytes[close] === 0x3b)) close++;
    if (close >= end || bytes[close] !== LOWER_M) return next;
    next = close + 1;
  }
  return next;
}

/** Parses an RFC 3339 date with its UTC offset as true time. NaN if there is none. */
function dateAt(bytes: Uint8Array, at: number, end: number): Stamp {
  if (bytes[at + 10] !== UPPER_T) return NO_STAMP;
  const local = isoDateAt(bytes, at, end);
  if (Number.isNaN(local)) return NO_STAMP;
  const offsetStart = endOfFraction(bytes, at, end);
  let fraction = 0;
  let scale = 1;
  for (let digit = at + ISO_SECONDS + 1; digit < offsetStart; digit++) {
    fraction = fraction * 10 + ((bytes[digit] ?? 0) - 0x30);
    scale *= 10;
  }
  const minutes = offsetAt(bytes, offsetStart, end);
  return stamp(local + (fraction / scale) * 1000 - minutes * 60_000);
}

function endOfFraction(bytes: Uint8Array, at: number, end: number): number {
  let offsetStart = at + ISO_SECONDS;
  if (bytes[offsetStart] !== POINT) return offsetStart;
  offsetStart++;
  while (offsetStart < end && isDigit(bytes[offsetStart])) offsetStart++;
  return offsetStart;
}

const endOfDate = (bytes: Uint8Array, at: number, end: number): number => {
  const offsetStart = endOfFraction(bytes, at, end);
  return bytes[offsetStart] === 0x5a ? offsetStart + 1 : offsetStart + 6;
};

/** Parses the UTC offset at `at` (`Z` or `+08:00`) into minutes. NaN for anything else. */
function offsetAt(bytes: Uint8Array, at: number, end: number): number {
  if (at < end && bytes[at] === 0x5a) return 0;
  if (at + 6 > end || bytes[at + 3] !== COLON) return NaN;
  const minutes = twoDigits(bytes, at + 1) * 60 + twoDigits(bytes, at + 4);
  if (bytes[at] === 0x2b) return minutes;
  return bytes[at] === 0x2d ? -minutes : NaN;
}

const isDigit = (byte: number | undefined): boolean => byte !== undefined && byte >= 0x30 && byte <= 0x39;

/** Returns the timestamp of a header line given as text. NaN for other lines. */
export function stampOf(line: string): Stamp {
  if (!MAY_HAVE_LEVEL.test(line)) return NO_STAMP;
  const bytes = Buffer.from(line);
  return headerFinder.stampAt(bytes, 0, bytes.length);
}
