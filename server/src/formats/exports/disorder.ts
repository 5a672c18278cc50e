// Measures how the entries of an export deviate from the order in which they were written.
import { MINUTE_MS } from '../../protocol/units.ts';
import { splitSource } from '../layouts/collector.ts';
import { firstTimeIn } from '../layouts/dates.ts';
import { LEVEL } from '../layouts/loggerTextStart.ts';
import { offsetBetween } from '../layouts/normalise.ts';

/** What a collector stored as one event, in any syntax. */
export interface Entry {
  readonly text: string;
  /** The host and program that it comes from. Empty if unknown. */
  readonly source: string;
  /** The collection time in ms, or else the first date in the text. NaN if it has neither. */
  readonly time: number;
  /** The nanoseconds after that millisecond. */
  readonly nanos: number;
  /** Its place in the file that it was collected from. 0 if unknown. */
  readonly sequence: number;
  /** The 0-based line of the export on which it begins. */
  readonly line: number;
  /** Where it begins on that line, if entries may share one. */
  readonly column?: number | undefined;
}

export const byTime = (a: Entry, b: Entry): number => a.time - b.time || a.nanos - b.nanos;

/** Compares two entries of one source. */
export const byPlace = (a: Entry, b: Entry): number => byTime(a, b) || a.sequence - b.sequence;

export const bySource = <Item extends Entry>(entries: readonly Item[]): Item[][] => [
  ...Map.groupBy(entries, ({ source }) => source).values(),
];

/** How many steps from one time to the next go in each direction. */
interface Steps {
  readonly back: number;
  readonly forward: number;
}

/** Counts the steps within each series of times. One back must be longer than `toleranceMs`. */
function countSteps(series: readonly (readonly number[])[], toleranceMs = 0): Steps {
  let back = 0;
  let forward = 0;
  for (const times of series) {
    let last = NaN;
    for (const time of times) {
      if (time > last) forward++;
      if (time < last - toleranceMs) back++;
      if (!Number.isNaN(time)) last = time;
    }
  }
  return { back, forward };
}

const timesOf = (entries: readonly Entry[]): number[] => entries.map(({ time }) => time);

/** Whether more entries go back in time than forward. */
export function runsBackwards(entries: readonly Entry[]): boolean {
  const { back, forward } = countSteps([timesOf(entries), ...bySource(entries).map(timesOf)]);
  return back > forward;
}

/** A clock may be set back once or twice. */
const MIN_STEPS_BACK = 3;

const exceeds = ({ back, forward }: Steps, ratio: number, minSteps = MIN_STEPS_BACK): boolean =>
  back >= minSteps && back >= ratio * forward;

/** Some steps go forward all the same, because threads and servers disagree about the time. */
const NEWEST_FIRST_RATIO = 4;

/** Whether the entries go back in time, one after another or within each source. */
export const isNewestFirst = (entries: readonly Entry[]): boolean =>
  [[entries], bySource(entries)].some((series) =>
    exceeds(countSteps(series.map(timesOf)), NEWEST_FIRST_RATIO),
  );

const UNSORTED_RATIO = 1 / 4;
/** A container's two streams are read apart, so their lines may be stored less than a second out of order. */
const STREAM_TOLERANCE_MS = 999;

/** Whether the times of a source go back and forth, as no clock does. */
export const isUnsorted = (entries: readonly Entry[]): boolean =>
  bySource(entries)
    .map((own) => [timesOf(own)])
    .some(
      (times) =>
        exceeds(countSteps(times, STREAM_TOLERANCE_MS), UNSORTED_RATIO) || isRandom(countSteps(times)),
    );

/** In a random order, half of all steps go back, however short they are. */
const isRandom = (steps: Steps): boolean => exceeds(steps, 2 / 3, 10);

/** Whether the times of most hosts go back, as from one shard of an index to the next. */
export function restartsOnMostHosts(entries: readonly Entry[]): boolean {
  const hosts = [...Map.groupBy(entries, ({ source }) => splitSource(source).host).values()];
  const restarting = hosts.filter(
    (own) => countSteps(bySource(own).map(timesOf), STREAM_TOLERANCE_MS).back > 0,
  );
  return restarting.length > Math.max(1, hosts.length / 2);
}

/** In which order a platform gave its entries. */
export type Order = 'oldest first' | 'newest first' | 'none';

export function orderOf(entries: readonly Entry[]): Order {
  const isBackwards = runsBackwards(entries);
  const oriented = isBackwards ? entries.toReversed() : entries;
  if (isUnsorted(oriented) || restartsOnMostHosts(oriented)) return 'none';
  return isBackwards ? 'newest first' : 'oldest first';
}

/** Whether any entry comes before an earlier one of its source. */
export const hasStepBack = (entries: readonly Entry[]): boolean =>
  bySource(entries).some((own) => own.some((entry, at) => byPlace(entry, own[at - 1] ?? entry) < 0));

/** A logger writes its date and level within this many characters. */
export const HEADER_LENGTH = 200;
const LEADING_DATE = /^\W?\d/;

/**
 * Returns the time that the logger wrote, in the collector's time zone. NaN for a line without one, and if the
 * collector read it much later.
 */
export function loggedAt({ text, time }: Entry): number {
  const header = text.slice(0, HEADER_LENGTH);
  const wall = LEADING_DATE.test(header) || LEVEL.test(header) ? firstTimeIn(header) : NaN;
  const at = wall - offsetBetween(wall, time) * MINUTE_MS;
  return Math.abs(at - time) < MINUTE_MS ? at : NaN;
}

/**
 * A thread takes its time before it gets to write, so up to 7% of a real log's steps go back. After syslog-ng's
 * workers, which date in whole seconds, it is a quarter.
 */
const SHUFFLED_RATIO = 1 / 6;
const MIN_SHUFFLED_STEPS = 6;

/** Whether the times that a logger wrote show that the collector's are too coarse or too late to give the order. */
export const isShuffled = (loggerTimes: readonly (readonly number[])[]): boolean =>
  loggerTimes.some((times) => exceeds(countSteps([times]), SHUFFLED_RATIO, MIN_SHUFFLED_STEPS));
