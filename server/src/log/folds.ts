import { DAY_MS, MINUTE_MS } from '../protocol/units.ts';
import { type Stamp, stamp } from './instant.ts';
import { isFixedZone, offsetChanges } from './offsetChanges.ts';

/** A range of local times that occurs twice in a time zone, such as the last hour of daylight saving time. */
export interface Fold {
  /** The start of the range, and its exclusive end. */
  readonly from: Stamp;
  readonly to: Stamp;
  /** The UTC offsets of the first and the second occurrence, in ms. */
  readonly before: number;
  readonly after: number;
}

/** Whether a time zone can have folds. A fixed offset cannot. */
export const mayFold = (zone: string): boolean => !isFixedZone(zone);

/** Finds the folds of a time zone that overlap the local times `[from, to]`, in time order. */
export function foldsBetween(zone: string, from: Stamp, to: Stamp): Fold[] {
  if (!(from <= to)) return [];
  return offsetChanges(zone, { from: from - DAY_MS, to: to + DAY_MS })
    .map(({ at, before, after }) => ({
      from: stamp(at + after * MINUTE_MS),
      to: stamp(at + before * MINUTE_MS),
      before: before * MINUTE_MS,
      after: after * MINUTE_MS,
    }))
    .filter((fold) => fold.from < fold.to && fold.from <= to && fold.to > from);
}
