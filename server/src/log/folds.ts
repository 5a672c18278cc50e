import { type Stamp, stamp } from './instant.ts';
import { offsetMinutes } from './zone.ts';

/** A range of local times that occurs twice in a time zone, such as the last hour of daylight saving time. */
export interface Fold {
  /** The start of the range, and its exclusive end. */
  readonly from: Stamp;
  readonly to: Stamp;
  /** The UTC offsets of the first and the second occurrence, in ms. */
  readonly before: number;
  readonly after: number;
}

const MINUTE = 60_000;
const WEEK = 7 * 86_400_000;
/** Limits the search to about 50 years, which no real log exceeds. */
const MAX_WEEKS = 53 * 50;

/** Whether a time zone can have folds. A fixed offset cannot. */
export const mayFold = (zone: string): boolean => !/^(?:UTC|[+-]\d\d:\d\d)$/.test(zone);

/** Finds the folds of a time zone that overlap the local times `[from, to]`, in time order. */
export function foldsBetween(zone: string, from: Stamp, to: Stamp): Fold[] {
  if (!mayFold(zone) || !(from <= to)) return [];
  const folds: Fold[] = [];
  const offsetAt = (ms: number): number => offsetMinutes(zone, ms) * MINUTE;
  const end = to + WEEK;
  let at = from - WEEK;
  let offset = offsetAt(at);
  for (let weeks = 0; at < end && weeks < MAX_WEEKS; weeks++) {
    const next = at + WEEK;
    const nextOffset = offsetAt(next);
    if (nextOffset < offset) {
      const moment = changeBetween(at, next, offset, offsetAt);
      const after = offsetAt(moment);
      if (moment + after <= to && moment + offset > from)
        folds.push({ from: stamp(moment + after), to: stamp(moment + offset), before: offset, after });
    }
    at = next;
    offset = nextOffset;
  }
  return folds;
}

/** Finds the instant at which the offset changes, to the minute. */
function changeBetween(from: number, to: number, offset: number, offsetAt: (ms: number) => number): number {
  let [before, after] = [Math.floor(from / MINUTE), Math.ceil(to / MINUTE)];
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    if (offsetAt(middle * MINUTE) === offset) before = middle;
    else after = middle;
  }
  return after * MINUTE;
}
