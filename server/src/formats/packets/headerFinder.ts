import { OPEN_BRACKET, POINT, SPACE, UPPER_T, UPPER_Z } from '../../log/ascii.ts';
import type { HeaderFinder } from '../../log/format.ts';
import { NO_STAMP, type Stamp, stamp } from '../../log/instant.ts';
import { ISO_SECONDS, isoDateAt, threeDigits } from '../isoDate.ts';

const GREATER = 0x3e;
/** Bytes of `2026-12-18T00:50:09.109123Z`. */
const TIME_BYTES = ISO_SECONDS + 8;
/**
 * The range of columns in which the `>` between the addresses may be. The sender is at least as long as
 * `1.1.1.1:1`, and at most an IPv6 address.
 */
const MIN_ARROW_COLUMN = TIME_BYTES + 10;
const MAX_ARROW_COLUMN = TIME_BYTES + 52;

/** Finds the lines of TCP segments. Lines of other packets are indented, and continue the previous record. */
export const headerFinder: HeaderFinder = {
  stampAt(bytes, start, end) {
    const zone = start + TIME_BYTES - 1;
    if (bytes[zone] !== UPPER_Z || bytes[zone + 1] !== SPACE || !startsAddress(bytes[zone + 2]))
      return NO_STAMP;
    if (bytes[start + 10] !== UPPER_T || bytes[start + ISO_SECONDS] !== POINT) return NO_STAMP;
    let arrow = start + MIN_ARROW_COLUMN;
    const last = Math.min(end - 2, start + MAX_ARROW_COLUMN);
    while (arrow < last && bytes[arrow] !== GREATER) arrow++;
    if (
      arrow + 2 >= end ||
      bytes[arrow] !== GREATER ||
      bytes[arrow - 1] !== SPACE ||
      !startsAddress(bytes[arrow + 2])
    )
      return NO_STAMP;
    const micros =
      threeDigits(bytes, start + ISO_SECONDS + 1) * 1000 + threeDigits(bytes, start + ISO_SECONDS + 4);
    return stamp(isoDateAt(bytes, start, end) + micros / 1000);
  },
};

const startsAddress = (byte = 0): boolean => byte === OPEN_BRACKET || (byte >= 0x30 && byte <= 0x39);

const encoder = new TextEncoder();

/** Returns the timestamp of a header line given as text. NaN for other lines. */
export function stampOf(line: string): Stamp {
  const bytes = encoder.encode(line);
  return headerFinder.stampAt(bytes, 0, bytes.length);
}
