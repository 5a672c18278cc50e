import type { Stamp } from '../instant.ts';

/** Consecutive records of one template. A rare template has a period for each record or burst. */
export interface Period {
  from: Stamp;
  to: Stamp;
  count: number;
  /** The 0-based lines of the first and the last record. */
  line: number;
  lastLine: number;
  /** For each measure its highest value, the stamp and the line of that record, and its lowest value. See {@link peakOf}. */
  readonly peaks: number[];
}

/** The measure of how often a template comes. The numbers in its messages are the measures from 1. */
export const RATE = 0;
const PEAK_SIZE = 4;

export interface Peak {
  readonly value: number;
  readonly stamp: Stamp;
  readonly line: number;
  readonly lowest: number;
}

/** Returns the highest value of a measure in a period. Undefined if no record in it has that measure. */
export function peakOf({ peaks }: Period, measure: number): Peak | undefined {
  const at = PEAK_SIZE * measure;
  const value = peaks[at];
  if (value === undefined) return undefined;
  return { value, stamp: peaks[at + 1] as Stamp, line: peaks[at + 2] ?? 0, lowest: peaks[at + 3] ?? 0 };
}

/** Notes a value of a measure. The measures of a period must first be noted in order. */
export function notePeak(
  { peaks }: Period,
  measure: number,
  value: number,
  stamp: number,
  line: number,
  lowest = value,
): void {
  const at = PEAK_SIZE * measure;
  if (at === peaks.length) peaks.push(value, stamp, line, lowest);
  else if (value > (peaks[at] ?? Infinity)) {
    peaks[at] = value;
    peaks[at + 1] = stamp;
    peaks[at + 2] = line;
  }
  if (lowest < (peaks[at + 3] ?? -Infinity)) peaks[at + 3] = lowest;
}

/** Sorts periods, and joins those that begin within `stepMs` of each other. */
export function joinPeriods(periods: Period[], stepMs: number): Period[] {
  const joined: Period[] = [];
  for (const period of periods.sort((a, b) => a.from - b.from)) {
    const last = joined.at(-1);
    if (!last || period.from - last.from >= stepMs) {
      joined.push(period);
      continue;
    }
    last.count += period.count;
    if (period.to >= last.to) [last.to, last.lastLine] = [period.to, period.lastLine];
    const { peaks } = period;
    for (let at = 0; at < peaks.length; at += PEAK_SIZE)
      notePeak(last, at / PEAK_SIZE, peaks[at] ?? 0, peaks[at + 1] ?? 0, peaks[at + 2] ?? 0, peaks[at + 3]);
  }
  return joined;
}
