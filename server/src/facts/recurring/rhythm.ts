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
export interface Phase {
  readonly from: number;
  readonly to: number;
  /** The number of periods that had an event. */
  readonly periods: number;
}

const MAX_CHANCE = 0.01;
const MIN_PERIODS = 3;

/** Finds the part of a period, such as a day, in which all events fall. Undefined if chance explains it. */
export function commonPhase(times: readonly number[], periodMs: number): Phase | undefined {
  const phases = times.map((time) => ((time % periodMs) + periodMs) % periodMs).sort((a, b) => a - b);
  const gaps = phases.map((phase, index) => (phases[index + 1] ?? (phases[0] ?? 0) + periodMs) - phase);
  const widest = gaps.indexOf(gaps.reduce((a, b) => Math.max(a, b), 0));
  const share = 1 - (gaps[widest] ?? 0) / periodMs;
  const [from = 0, to = 0] = [phases[(widest + 1) % phases.length], phases[widest]];
  // Events of one period may be one burst, so they count once.
  const periods = new Set(times.map((time) => Math.floor((time - from) / periodMs))).size;
  const chance = periods * share ** (periods - 1);
  return periods >= MIN_PERIODS && share <= 0.25 && chance <= MAX_CHANCE ? { from, to, periods } : undefined;
}
