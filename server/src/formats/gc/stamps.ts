import { COLON, COMMA, HASH, MINUS, NINE, PLUS, POINT, SPACE, UPPER_Z, ZERO } from '../../log/ascii.ts';
import { isoDateAt, ISO_SECONDS, threeDigits, twoDigits } from '../isoDate.ts';

/**
 * Parses GC log timestamps from bytes. Results stay in its fields until the next call, so reading a file
 * allocates nothing.
 */
export class StampReader {
  /**
   * The last date read, in milliseconds. It is true time if an offset was written, and otherwise read as UTC.
   */
  date = NaN;
  /** The same date without its offset, read as UTC. */
  localDate = NaN;
  /** The UTC offset after that date in minutes, or NaN. */
  offsetMinutes = NaN;
  /** The last uptime read, in milliseconds. */
  uptime = NaN;
  /** The position after the last value read. */
  position = 0;

  /**
   * Reads `2023-10-24T17:51:04.410+0800`. Returns false and changes nothing if there is no such date at `at`.
   */
  readDate(bytes: Uint8Array, at: number, end: number): boolean {
    const seconds = isoDateAt(bytes, at, end);
    if (Number.isNaN(seconds)) return false;
    let next = at + ISO_SECONDS;
    const separator = bytes[next];
    if (separator !== POINT && separator !== COMMA) return false;
    const millis = threeDigits(bytes, next + 1);
    if (next + 4 > end || Number.isNaN(millis)) return false;
    next += 4;
    const sign = next < end ? bytes[next] : undefined;
    let offset = NaN;
    if (sign === UPPER_Z) {
      offset = 0;
      next += 1;
    } else if ((sign === PLUS || sign === MINUS) && next + 5 <= end) {
      const colon = bytes[next + 3] === COLON ? 1 : 0;
      offset = twoDigits(bytes, next + 1) * 60 + twoDigits(bytes, next + 3 + colon);
      if (Number.isNaN(offset)) return false;
      if (sign === MINUS) offset = -offset;
      next += 5 + colon;
    }
    // A comma before the milliseconds without a time zone is log4j's style, never the JVM's.
    if (separator === COMMA && Number.isNaN(offset)) return false;
    this.localDate = seconds + millis;
    this.date = this.localDate - (Number.isNaN(offset) ? 0 : offset * 60_000);
    this.offsetMinutes = offset;
    this.position = next;
    return true;
  }

  /** Reads seconds with three decimals or more, `181251.642` or `0,0165`, into `uptime`. */
  readSeconds(bytes: Uint8Array, at: number, end: number): boolean {
    let next = at;
    let integerPart = 0;
    while (next < end && isDigit(bytes[next]))
      integerPart = integerPart * 10 + (bytes[next++] as number) - ZERO;
    if (next === at || next - at > 10) return false;
    if (next >= end || (bytes[next] !== POINT && bytes[next] !== COMMA)) return false;
    const decimals = ++next;
    let fraction = 0;
    let scale = 1;
    while (next < end && isDigit(bytes[next])) {
      fraction = fraction * 10 + (bytes[next++] as number) - ZERO;
      scale *= 10;
    }
    if (next - decimals < 3 || next - decimals > 9) return false;
    this.uptime = integerPart * 1000 + (fraction * 1000) / scale;
    this.position = next;
    return true;
  }

  /** Reads the digits at `at`. NaN if there are none. */
  readInteger(bytes: Uint8Array, at: number, end: number): number {
    let next = at;
    let value = 0;
    while (next < end && isDigit(bytes[next])) value = value * 10 + (bytes[next++] as number) - ZERO;
    this.position = next;
    return next === at ? NaN : value;
  }

  /**
   * Reads the prefix of a legacy event, `DATE: UPTIME: #ID: `. The fields of a missing part are NaN. Returns
   * false if there is neither a date nor an uptime.
   */
  readPrefix(bytes: Uint8Array, start: number, end: number): boolean {
    this.position = start;
    this.uptime = NaN;
    let at = bytes[start] === SPACE ? start + 1 : start;
    let hasTimestamp = false;
    while (this.readDate(bytes, at, end) && bytes[this.position] === COLON) {
      at = this.afterColon(bytes, end);
      hasTimestamp = true;
    }
    if (!hasTimestamp) {
      this.date = NaN;
      this.localDate = NaN;
      this.offsetMinutes = NaN;
    }
    if (this.readSeconds(bytes, at, end)) {
      if (bytes[this.position] === COLON) {
        at = this.afterColon(bytes, end);
        hasTimestamp = true;
      } else {
        this.uptime = NaN;
      }
    }
    if (hasTimestamp && bytes[at] === HASH) {
      this.readInteger(bytes, at + 1, end);
      if (bytes[this.position] === COLON) at = this.afterColon(bytes, end);
    }
    this.position = hasTimestamp ? at : start;
    return hasTimestamp;
  }

  private afterColon(bytes: Uint8Array, end: number): number {
    let at = this.position + 1;
    while (at < end && bytes[at] === SPACE) at++;
    return at;
  }
}

const DATE_PATTERN = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[.,](\d{3})(?:([+-])(\d\d):?(\d\d)|Z)?$/;

/** Parses a date from text, as {@link StampReader.readDate} does from bytes. NaN if it is not a date. */
export function parseGcDate(text: string): number {
  const match = DATE_PATTERN.exec(text);
  if (!match) return NaN;
  const [, millis, sign, hours = '0', minutes = '0'] = match;
  const wallTime = isoDateAt(encoder.encode(text), 0, text.length);
  const offset = (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -1 : 1);
  return wallTime + Number(millis) - offset * 60_000;
}

/** Parses a date like {@link parseGcDate}, but ignores its UTC offset. */
export const parseLocalDate = (text: string): number => parseGcDate(text.slice(0, ISO_SECONDS + 4));

const encoder = new TextEncoder();

const isDigit = (byte: number | undefined): boolean => byte !== undefined && byte >= ZERO && byte <= NINE;
