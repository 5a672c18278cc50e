import type { HeaderFinder } from '../../log/format.ts';
import { NO_STAMP, type Stamp, stamp } from '../../log/instant.ts';
import { ISO_SECONDS, isoDateAt, threeDigits } from '../isoDate.ts';

const POINT = 0x2e;
const SPACE = 0x20;
const CAPITAL_T = 0x54;
const CAPITAL_Z = 0x5a;
const BRACKET = 0x5b;
const GREATER = 0x3e;
/** Bytes of `2026-12-18T00:50:09.109123Z`. */
const TIME_BYTES = ISO_SECONDS + 8;
/** The column range of the arrow. The sender's length is between that of `1.1.1.1:1` and an IPv6 address. */
const MIN_ENDS_AT = TIME_BYTES + 10;
const MAX_ENDS_AT = TIME_BYTES + 52;

/** Finds the lines of TCP segments. Lines of other packets are indented, and continue the previous record. */
export const heads: HeaderFinder = {
  stampAt(bytes, start, end) {
    const zone = start + TIME_BYTES - 1;
    if (bytes[zone] !== CAPITAL_Z || bytes[zone + 1] !== SPACE || !isAddress(bytes[zone + 2]))
      return NO_STAMP;
    if (bytes[start + 10] !== CAPITAL_T || bytes[start + ISO_SECONDS] !== POINT) return NO_STAMP;
    let arrow = start + MIN_ENDS_AT;
    const last = Math.min(end - 2, start + MAX_ENDS_AT);
    while (arrow < last && bytes[arrow] !== GREATER) arrow++;
    if (
      arrow + 2 >= end ||
      bytes[arrow] !== GREATER ||
      bytes[arrow - 1] !== SPACE ||
      !isAddress(bytes[arrow + 2])
    )
      return NO_STAMP;
    const micros =
      threeDigits(bytes, start + ISO_SECONDS + 1) * 1000 + threeDigits(bytes, start + ISO_SECONDS + 4);
    return stamp(isoDateAt(bytes, start, end) + micros / 1000);
  },
};

const isAddress = (byte = 0): boolean => byte === BRACKET || (byte >= 0x30 && byte <= 0x39);

const encoder = new TextEncoder();

/** Returns the timestamp of a head line given as text. NaN for other lines. */
export function stampOf(line: string): Stamp {
  const bytes = encoder.encode(line);
  return heads.stampAt(bytes, 0, bytes.length);
}
