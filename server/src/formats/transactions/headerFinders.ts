import { POINT, matchesBefore } from '../../log/ascii.ts';
import type { HeaderFinder } from '../../log/format.ts';
import { NO_STAMP, stamp, UNDATED } from '../../log/instant.ts';
import { ISO_SECONDS, isoDateAt, threeDigits } from '../isoDate.ts';

const Z = 0x5a;
const AFTER_TIME = new TextEncoder().encode(' session 0x');
const TIME_END = ISO_SECONDS + 5;

/** Finds transactions: `2026-12-18T00:49:57.123Z session 0x…`. */
export const transactionHeaderFinder: HeaderFinder = {
  stampAt(bytes, start, end) {
    if (bytes[start + ISO_SECONDS] !== POINT || bytes[start + TIME_END - 1] !== Z) return NO_STAMP;
    if (!matchesBefore(bytes, start + TIME_END, end, AFTER_TIME)) return NO_STAMP;
    return stamp(isoDateAt(bytes, start, end) + threeDigits(bytes, start + ISO_SECONDS + 1));
  },
};

const SNAPSHOT_LINE_STARTS = ['snapshot', 'session 0x'].map((text) => new TextEncoder().encode(text));

/** Finds the lines of a snapshot, none of which has a time. */
export const snapshotHeaderFinder: HeaderFinder = {
  stampAt: (bytes, start, end) =>
    SNAPSHOT_LINE_STARTS.some((lineStart) => matchesBefore(bytes, start, end, lineStart))
      ? UNDATED
      : NO_STAMP,
};
