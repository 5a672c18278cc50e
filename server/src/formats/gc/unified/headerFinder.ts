import { CLOSE_BRACKET, OPEN_BRACKET, SPACE } from '../../../log/ascii.ts';
import type { HeaderFinder } from '../../../log/format.ts';
import { NO_STAMP, type Stamp, stamp, UNDATED } from '../../../log/instant.ts';
import { StampReader } from '../stamps.ts';
import type { DecoratorLayout, StampForm } from './decorators.ts';

const LETTER_M = 0x6d;
const LETTER_N = 0x6e;
const LETTER_S = 0x73;

/**
 * Finds where the records of a unified log start: lines with a timestamp, or all non-blank lines if the log
 * has no timestamps.
 */
export class UnifiedHeaderFinder implements HeaderFinder {
  private readonly reader = new StampReader();
  /** Which of a line's decorators holds the timestamp, counted from 0. */
  private readonly decoratorIndex: number;
  private readonly form: StampForm | undefined;

  constructor({ timestamp }: DecoratorLayout) {
    this.decoratorIndex = timestamp?.index ?? -1;
    this.form = timestamp?.form;
  }

  stampAt(bytes: Uint8Array, start: number, end: number): Stamp {
    if (this.form === undefined) return isBlank(bytes, start, end) ? NO_STAMP : UNDATED;
    if (start >= end || bytes[start] !== OPEN_BRACKET) return NO_STAMP;
    let at = start;
    for (let index = 0; index < this.decoratorIndex; index++) {
      while (at < end && bytes[at] !== CLOSE_BRACKET) at++;
      at++;
      if (at >= end || bytes[at] !== OPEN_BRACKET) return NO_STAMP;
    }
    return stamp(this.valueAt(bytes, at + 1, end, this.form));
  }

  private valueAt(bytes: Uint8Array, at: number, end: number, form: StampForm): number {
    const { reader } = this;
    if (form === 'date') {
      return reader.readDate(bytes, at, end) && isClosedAt(bytes, reader.position, end) ? reader.date : NaN;
    }
    if (form === 'uptime') {
      if (!reader.readSeconds(bytes, at, end) || bytes[reader.position] !== LETTER_S) return NaN;
      return isClosedAt(bytes, reader.position + 1, end) ? reader.uptime : NaN;
    }
    const value = reader.readInteger(bytes, at, end);
    const { position } = reader;
    if (position - at > MAX_DIGITS[form]) return NaN;
    if (bytes[position] !== (form === 'nanos' ? LETTER_N : LETTER_M) || bytes[position + 1] !== LETTER_S)
      return NaN;
    if (!isClosedAt(bytes, position + 2, end)) return NaN;
    return form === 'nanos' ? value / 1e6 : value;
  }
}

/** The maximum digits of each form, as in decorators.ts. */
const MAX_DIGITS = { epochMillis: 14, uptimeMillis: 14, nanos: 20 };

function isBlank(bytes: Uint8Array, start: number, end: number): boolean {
  let at = start;
  while (at < end && (bytes[at] as number) <= SPACE) at++;
  return at === end;
}

const isClosedAt = (bytes: Uint8Array, at: number, end: number): boolean =>
  at < end && bytes[at] === CLOSE_BRACKET;
