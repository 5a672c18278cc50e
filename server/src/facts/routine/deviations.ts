import { cached } from '../../log/cached.ts';
import { type Peak, peakOf, RATE } from '../../log/templates/periods.ts';
import { RATE_MS } from '../../log/templates/table.ts';
import type { LoggedMessage, Occurrence } from './logMessages.ts';

/** The highest value of a measure in one occurrence. */
export interface Reading extends Peak {
  readonly occurrence: Occurrence;
}

/** A rate or a number of a message that left its usual range. */
export interface Deviation {
  /** {@link RATE}, or the number's position in the message, from 1. */
  readonly measure: number;
  readonly isFall: boolean;
  /** The last usual value before the first outlier, or else the first one after it. */
  readonly usual: Reading;
  /** The values beyond the limit, in time order. Never empty. */
  readonly outliers: readonly Reading[];
  readonly limit: number;
}

/** How many times higher than usual a number and a rate must be. */
const NUMBER_FACTOR = 10;
const RATE_FACTOR = 5;
/** A few records in a row are no flood. */
const MIN_USUAL_RATE = 2;
/** A message has a usual rate once it has come for this long. */
export const MIN_RATE_BASELINE_MS = 30_000;
/** A flood has about two records a second, and has nearly reached its rate after this time. */
const MIN_FLOOD_RATE = 40;
const RISE_MS = 2 * RATE_MS;
/** The rate in the first moments of a log may be that of a start. */
const START_MS = 90_000;
/** With fewer values than this, the range is known too roughly, and the factor applies twice. */
const MIN_VALUES = 5;
/** This share of the values counts as usual. */
const USUAL_SHARE = 0.85;
/** A step lasts for this many occurrences, or to the end of the log. */
const STEP_LENGTH = 6;

/** Finds the measures of a message that left their range. */
export const deviationsOf = cached(({ template, occurrences }: LoggedMessage): Deviation[] =>
  Array.from({ length: template.numberCount + 1 }, (_, measure) => {
    if (occurrences.length < 2) return [];
    // The members of a family were measured one by one before they were joined.
    if (measure === RATE && template.masked !== 0) return floodOfFamily(occurrences) ?? [];
    const readings = occurrences.flatMap((occurrence) => {
      const peak = peakOf(occurrence.period, measure);
      if (!peak) return [];
      // Spreading it would take several times as long, and rotated logs have very many periods.
      const { value, stamp, line, lowest } = peak;
      return { value, stamp, line, lowest, occurrence };
    });
    return rise(readings, measure) ?? (measure === RATE ? undefined : fall(readings, measure)) ?? [];
  }).flat(),
);

/** Estimates the rates of a family from its counts. They are too rough to show less than a flood. */
function floodOfFamily(occurrences: readonly Occurrence[]): Deviation | undefined {
  let rate = 0;
  const readings = occurrences.map((occurrence, at): Reading => {
    const { from, to, period } = occurrence;
    const sinceLastMs = from - (occurrences[at - 1]?.from ?? from);
    rate = rate * Math.exp(-sinceLastMs / RATE_MS) + period.count / (1 + (to - from) / RATE_MS);
    return { value: rate, lowest: rate, stamp: period.from, line: period.line, occurrence };
  });
  const limit = RATE_FACTOR * usualBeforeFlood(readings);
  return deviationOf(readings, ({ value }) => value > limit, { measure: RATE, limit, isFall: false });
}

/** Whether one of the numbers in a record is outside its range. */
export const hasOutlyingNumber = (message: LoggedMessage, numbers: ArrayLike<number>): boolean =>
  numbers.length === message.template.numberCount &&
  deviationsOf(message).some(({ measure, limit, isFall }) => {
    // The rate is not one of a record's numbers.
    const value = numbers[measure - 1];
    if (value === undefined) return false;
    return isFall ? value < limit : value > limit;
  });

/** Whether a message of one file came much more often than usual around a line. */
export const isInFlood = (message: LoggedMessage, line: number): boolean =>
  deviationsOf(message).some(
    ({ measure, outliers }) =>
      measure === RATE &&
      outliers.some(({ occurrence: { period } }) => period.line <= line && line <= period.lastLine),
  );

function rise(readings: readonly Reading[], measure: number): Deviation | undefined {
  const factor = measure === RATE ? RATE_FACTOR : NUMBER_FACTOR;
  const floor = measure === RATE ? MIN_USUAL_RATE : 1;
  const ranges = readings.map(({ value, lowest, occurrence }) => ({
    high: Math.max(value, floor),
    low: lowest,
    // One reading of a rate already sums up many records.
    count: measure === RATE ? MIN_VALUES : occurrence.period.count,
  }));
  const highs = ranges.map(({ high }) => high);
  const usual = [usualOfAll(highs, factor), usualBeforeStep(ranges, factor), usualBeforeGrowth(highs)];
  if (measure === RATE) usual.push(usualBeforeFlood(readings));
  const limit = factor * Math.min(...usual);
  return deviationOf(readings, ({ value }) => value > limit, { measure, limit, isFall: false });
}

/** A single low value is ordinary, so only a fall that lasts counts. It is a step up of the inverse. */
function fall(readings: readonly Reading[], measure: number): Deviation | undefined {
  const inverses = readings.map(({ value, lowest, occurrence }) => ({
    high: 1 / Math.max(lowest, 1),
    low: 1 / Math.max(value, 1),
    count: occurrence.period.count,
  }));
  const limit = 1 / usualBeforeStep(inverses, NUMBER_FACTOR) / NUMBER_FACTOR;
  return deviationOf(readings, ({ value }) => value < limit, { measure, limit, isFall: true });
}

function deviationOf(
  readings: readonly Reading[],
  isOutlier: (reading: Reading) => boolean,
  facts: Pick<Deviation, 'measure' | 'limit' | 'isFall'>,
): Deviation | undefined {
  const first = readings.findIndex(isOutlier);
  const usual = readings[first - 1] ?? readings.find((reading) => !isOutlier(reading));
  return first >= 0 && usual ? { ...facts, usual, outliers: readings.filter(isOutlier) } : undefined;
}

/** The top of the range, against which a few values may stand out. */
function usualOfAll(values: readonly number[], factor: number): number {
  const top = values.toSorted((a, b) => a - b)[Math.floor(USUAL_SHARE * (values.length - 1))] ?? Infinity;
  return values.length > MIN_VALUES ? top : top * factor;
}

/** The highest value before a step up that lasts. Infinite if there is no such step. */
function usualBeforeStep(
  ranges: readonly { readonly low: number; readonly high: number; readonly count: number }[],
  factor: number,
): number {
  let highest = 0;
  let count = 0;
  for (const [at, before] of ranges.slice(0, -2).entries()) {
    highest = Math.max(highest, before.high);
    count += before.count;
    const limit = highest * (count >= MIN_VALUES ? factor : factor ** 2);
    // The step may fall into the middle of an occurrence, so the one after it is not asked for its lowest value.
    const [step, ...after] = ranges.slice(at + 1, at + 1 + STEP_LENGTH);
    if (step && step.high > highest && after.every(({ low }) => low > limit)) return highest;
  }
  return Infinity;
}

/**
 * The highest rate before a flood. A flood may fill most of a log, and its rate rises too slowly for a step. Infinite
 * if there is none.
 */
function usualBeforeFlood(readings: readonly Reading[]): number {
  const started = (readings[0]?.occurrence.from ?? 0) + START_MS;
  const later = readings.filter(({ occurrence }) => occurrence.from > started);
  return Math.min(highestBeforeFlood(readings), highestBeforeFlood(later));
}

function highestBeforeFlood(readings: readonly Reading[]): number {
  let highest = MIN_USUAL_RATE;
  let earlier = 0;
  // A message needs its baseline to reach even a steady rate.
  const comparableFrom = (readings[0]?.occurrence.from ?? 0) + MIN_RATE_BASELINE_MS + RISE_MS;
  for (const { value, occurrence } of readings) {
    for (; (readings[earlier]?.occurrence.from ?? Infinity) < occurrence.from - RISE_MS; earlier++)
      highest = Math.max(highest, readings[earlier]?.value ?? 0);
    const isFlood = value > Math.max(RATE_FACTOR * highest, MIN_FLOOD_RATE);
    if (isFlood && occurrence.from >= comparableFrom) return highest;
  }
  return Infinity;
}

/** The highest value of the first fifth, if the values grow after it, as with a leak. A counter grows too slowly. */
function usualBeforeGrowth(values: readonly number[]): number {
  const early = Math.ceil(values.length / 5);
  const rises = values.filter((value, at) => at >= early && value >= (values[at - 1] ?? 0)).length;
  const isGrowing = values.length >= 2 * MIN_VALUES && rises >= USUAL_SHARE * (values.length - early);
  return isGrowing ? values.slice(0, early).reduce((a, b) => Math.max(a, b)) : Infinity;
}
