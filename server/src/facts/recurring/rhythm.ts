import type { Span } from '../../log/instant.ts';
import { DAY_MS, HOUR_MS } from '../../protocol/units.ts';

/**
 * Events are regular if their gaps vary by less than this share of the mean. Random gaps vary by as much as
 * their mean.
 */
const MAX_VARIATION = 0.25;
/** The stricter limit for only a few gaps, which are often similar by chance. */
const MAX_VARIATION_OF_FEW = 0.05;
const MIN_GAPS = 3;
const FEW_GAPS = 4;

/**
 * The mean time between events that occur at a regular interval; undefined if they do not. `times` are in
 * order.
 */
export function regularIntervalMs(times: readonly number[]): number | undefined {
  const gaps = times.slice(1).map((time, index) => time - (times[index] ?? 0));
  if (gaps.length < MIN_GAPS) return undefined;
  const mean = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length;
  const deviation = Math.sqrt(gaps.reduce((sum, gap) => sum + (gap - mean) ** 2, 0) / gaps.length);
  return deviation < mean * (gaps.length > FEW_GAPS ? MAX_VARIATION : MAX_VARIATION_OF_FEW)
    ? mean
    : undefined;
}

/**
 * A part of a repeating period, such as 02:00 to 02:10 of each day, in ms from the period's start. `to` is
 * less than `from` if it spans the period's end.
 */
export interface RhythmPhase {
  readonly from: number;
  readonly to: number;
  /** The number of periods that had an event. */
  readonly periods: number;
}

const MAX_CHANCE = 0.01;
const MIN_PERIODS = 3;

/** Finds the shortest part of a period that holds all events, and its share of the period. */
function phaseOf(times: readonly number[], periodMs: number): RhythmPhase & { readonly share: number } {
  const phases = times.map((time) => ((time % periodMs) + periodMs) % periodMs).sort((a, b) => a - b);
  const gaps = phases.map((phase, index) => (phases[index + 1] ?? (phases[0] ?? 0) + periodMs) - phase);
  const widest = gaps.indexOf(gaps.reduce((a, b) => Math.max(a, b), 0));
  const share = 1 - (gaps[widest] ?? 0) / periodMs;
  const [from = 0, to = 0] = [phases[(widest + 1) % phases.length], phases[widest]];
  // Events of one period may be one burst, so they count once.
  const periods = new Set(times.map((time) => Math.floor((time - from) / periodMs))).size;
  return { from, to, periods, share };
}

/** Finds the part of a period, such as a day, in which all events fall. Undefined if chance explains it. */
export function commonPhase(times: readonly number[], periodMs: number): RhythmPhase | undefined {
  const { from, to, periods, share } = phaseOf(times, periodMs);
  const chance = periods * share ** (periods - 1);
  return periods >= MIN_PERIODS && share <= 0.25 && chance <= MAX_CHANCE ? { from, to, periods } : undefined;
}

/** Events belong to one burst if they are this many times closer than the average. */
const BURST_DENSITY = 10;

/**
 * Keeps the first event of each burst, if most events come in bursts. A burst ends after an hour, or at one of
 * `breaks`. `observedMs` is the time in which the events were seen.
 */
export function firstOfBursts(
  times: readonly number[],
  observedMs: number,
  breaks: readonly number[],
): readonly number[] {
  const maxGapMs = observedMs / times.length / BURST_DENSITY;
  let start = -Infinity;
  const firsts = times.filter((time, index) => {
    const previous = times[index - 1];
    const isNew =
      previous === undefined ||
      time - previous > maxGapMs ||
      time - start > HOUR_MS ||
      breaks.some((at) => previous < at && at <= time);
    if (isNew) start = time;
    return isNew;
  });
  return 2 * firsts.length <= times.length ? firsts : times;
}

/** The hours in which a fault occurs, such as the night or office hours. */
export interface ActiveHours {
  /** From local midnight, in ms. */
  readonly from: number;
  readonly lengthMs: number;
  /** Whether it was never seen on a Saturday or Sunday. */
  readonly isWeekdays: boolean;
}

/** A rhythm only makes a verdict wait, so less evidence is enough than for reporting one. */
const MAX_CHANCE_OF_HOURS = 0.2;
const MARGIN_MS = HOUR_MS / 4;

const isWeekday = (local: number): boolean => new Date(local).getUTCDay() % 6 !== 0;

/** Finds the hours to which events seem to keep on several days. The times are local. */
export function activeHours(times: readonly number[]): ActiveHours | undefined {
  const { from, periods, share } = phaseOf(times, DAY_MS);
  if (periods < 2 || share > 0.6 || times.length * share ** (times.length - 1) > MAX_CHANCE_OF_HOURS)
    return undefined;
  return {
    from: from - MARGIN_MS,
    lengthMs: share * DAY_MS + 2 * MARGIN_MS,
    isWeekdays: times.every(isWeekday),
  };
}

/** Measures how much of a span of local time falls into these hours. */
export function timeWithin({ from, lengthMs, isWeekdays }: ActiveHours, span: Span): number {
  let sum = 0;
  for (let start = from + Math.floor((span.from - from) / DAY_MS) * DAY_MS; start < span.to; start += DAY_MS)
    if (!isWeekdays || isWeekday(start + lengthMs / 2))
      sum += Math.max(0, Math.min(span.to, start + lengthMs) - Math.max(span.from, start));
  return sum;
}
