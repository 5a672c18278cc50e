import { t } from '#translate';
import { localClock, type ZoneSource } from '../log/clock.ts';
import { type Instant, type Interval, shift, type Span, stamp } from '../log/instant.ts';
import { only } from '../log/lists.ts';
import { offsetMinutes } from '../log/zone.ts';
import { invalidTimeText, parseEnteredSpan, parseEnteredTime } from '../protocol/enteredTime.ts';
import type { MissingDay } from '../protocol/methods.ts';
import type { WrittenTime } from '../protocol/times/readTime.ts';
import { possibleOffsetsOf } from '../protocol/times/zoneNames.ts';
import { DAY_MS } from '../protocol/units.ts';
import { dayText, offsetText } from '../protocol/zoneTexts.ts';
import { CannotAnswer } from './pivot.ts';
import type { TimeDefaults } from './timeDefaults.ts';

/** The instants that a typed time covers, with both ends included. A time with seconds is one instant. */
export interface ResolvedTime extends Interval {
  readonly text: string;
  /** 60,000 for a minute, and zero for an instant. */
  readonly lengthMs: number;
  /** The time zone in which it was read. */
  readonly zone: ZoneSource;
}

/** Resolves a typed time, or an interval `FROM/TO`. Rejects with {@link CannotAnswer}. */
export const resolveTime = async (text: string, defaults: TimeDefaults): Promise<ResolvedTime> =>
  onlyReading(text, await readingsOf(text, defaults));

/** Lists what a typed time can mean, one reading for each day. Rejects with {@link CannotAnswer}. */
export async function readingsOf(text: string, defaults: TimeDefaults): Promise<ResolvedTime[]> {
  const [from, to] = parseEnteredSpan(text) ?? [];
  if (!from) throw new CannotAnswer(invalidTimeText(text));
  if (!to) return preferCovered(await onEachDay(text, from, defaults), defaults);
  const readings = await intervalsBetween(text, from, to, defaults);
  if (readings.some(isReversed)) throw new CannotAnswer(t('"{0}" ends before it starts.', text));
  return readings;
}

/**
 * Resolves the ends of a range, which includes all of its last minute or day. The caller checks their order.
 * Rejects with {@link CannotAnswer}.
 */
export async function resolveRange(
  from: string | undefined,
  to: string | undefined,
  defaults: TimeDefaults,
): Promise<Partial<Interval>> {
  if (from === undefined) return to === undefined ? {} : { to: (await resolveTime(to, defaults)).to };
  if (to === undefined) return { from: (await resolveTime(from, defaults)).from };
  const [start, end] = [from, to].map(parseEnteredTime);
  if (!start || !end) throw new CannotAnswer(invalidTimeText(start ? to : from));
  const text = hasYear(start) ? to : from;
  const range = onlyReading(text, await intervalsBetween(text, start, end, defaults));
  return { from: range.from, to: range.to };
}

/** The date of an instant in a time zone. */
export const dayIn = ({ name }: ZoneSource, at: number): string => dayText(at, offsetMinutes(name, at));

const MAX_LISTED_DAYS = 10;

function onlyReading(text: string, readings: readonly ResolvedTime[]): ResolvedTime {
  const reading = only(readings);
  if (reading) return reading;
  const days = readings.map(({ zone, from }) => dayIn(zone, from));
  if (parseEnteredSpan(text)?.some((time) => time && time.dates.length > 1))
    throw new CannotAnswer(
      t('The date in "{0}" is ambiguous. Enter one of these: {1}.', text, days.join(t(', '))),
    );
  const listed = days.length > MAX_LISTED_DAYS ? [days[0], '…', ...days.slice(1 - MAX_LISTED_DAYS)] : days;
  throw new CannotAnswer(
    t('The logs cover several days. Add one of these dates to "{0}": {1}.', text, listed.join(t(', '))),
    { cause: { timeWithoutDay: text } satisfies MissingDay },
  );
}

const hasYear = ({ dates: [date = ''] }: WrittenTime): boolean => /^\d{4}/.test(date);
const isReversed = ({ from, to }: Span): boolean => from > to;

/**
 * Returns the time zone in which a time is read. The logs decide what an abbreviation such as `CST` means. Rejects
 * with {@link CannotAnswer} if they do not.
 */
export async function zoneOf({ zone }: WrittenTime, defaults: TimeDefaults): Promise<ZoneSource> {
  if (zone === undefined) return defaults.zone();
  const entered = (name: string): ZoneSource => ({ name, reason: t('as entered'), assumed: false });
  const meanings = possibleOffsetsOf(zone).map(offsetText);
  if (meanings.length < 2) return entered(/^[A-Z]+$/.test(zone) ? (meanings[0] ?? zone) : zone);
  const { name, assumed } = await defaults.zone();
  const ofLogs = offsetText(offsetMinutes(name, (await defaults.span())?.to ?? Date.now()));
  if (!assumed && meanings.includes(ofLogs)) return entered(ofLogs);
  throw new CannotAnswer(
    t(
      'The time zone {0} is ambiguous. Replace it with one of these offsets: {1}.',
      zone,
      meanings.join(t(', ')),
    ),
  );
}

/** Bounds the work if a log has a wrong year. The latest days are kept. */
const MAX_DAYS = 3660;

/** Places a time on its date, or on every day of the logs that fits. Returns at least one reading. */
async function onEachDay(text: string, time: WrittenTime, defaults: TimeDefaults): Promise<ResolvedTime[]> {
  const zone = await zoneOf(time, defaults);
  const clock = localClock(zone);
  const on = (day: string): ResolvedTime => {
    const after = (ms: number): Instant => clock.toInstant(stamp(Date.parse(day) + ms));
    const from = after(time.msOfDay);
    // A day may have 23 or 25 hours.
    const lengthMs = time.lengthMs === DAY_MS ? after(DAY_MS) - from : time.lengthMs;
    return { text, from, to: shift(from, Math.max(0, lengthMs - 1)), lengthMs, zone };
  };
  if (hasYear(time)) return time.dates.toSorted().map(on);
  const span = await defaults.span();
  const [first, last] = span ? [span.from, span.to].map((at) => Date.parse(dayIn(zone, at))) : [];
  const length = first === undefined || last === undefined ? 0 : (last - first) / DAY_MS + 1;
  const days = Array.from({ length: Math.min(length, MAX_DAYS) }, (_, index) =>
    dayText((last ?? 0) - index * DAY_MS, 0),
  ).filter((day) => time.dates.length === 0 || time.dates.some((date) => day.endsWith(date)));
  if (days.length === 0)
    throw new CannotAnswer(t('No log covers "{0}". Enter the full date, as in 2023-10-24 10:32.', text));
  return days.reverse().map(on);
}

/** A time this close to the first or last record counts as covered. */
const MARGIN_MS = 60_000;

/** Keeps the readings that the logs cover, if there are any. */
async function preferCovered(readings: ResolvedTime[], defaults: TimeDefaults): Promise<ResolvedTime[]> {
  const span = readings.length > 1 ? await defaults.span() : undefined;
  const covered = readings.filter(
    ({ from, to }) => span && from <= span.to + MARGIN_MS && Math.max(to, from + MARGIN_MS) >= span.from,
  );
  return covered.length > 0 ? covered : readings;
}

/** Pairs the readings of two ends. If the logs do not decide their days, they are less than a day apart. */
async function intervalsBetween(
  text: string,
  first: WrittenTime,
  last: WrittenTime,
  defaults: TimeDefaults,
): Promise<ResolvedTime[]> {
  const starts = await onEachDay(text, first, defaults);
  const ends = await onEachDay(text, last, defaults);
  const join = (start: ResolvedTime, end: ResolvedTime): ResolvedTime => ({
    ...start,
    to: end.to,
    lengthMs: end.from + end.lengthMs - start.from,
  });
  const likelyStarts = await preferCovered(starts, defaults);
  const likelyEnds = await preferCovered(ends, defaults);
  const start = only(likelyStarts);
  const end = only(likelyEnds);
  if (start && end && start.from <= end.to) return [join(start, end)];
  const pairs = starts.flatMap((candidate) => {
    const next = ends.find(({ to }) => to >= candidate.from);
    return next && next.to - candidate.from < DAY_MS ? join(candidate, next) : [];
  });
  if (pairs.length > 0) return preferCovered(pairs, defaults);
  return [join(onlyReading(text, likelyStarts), onlyReading(text, likelyEnds))];
}
