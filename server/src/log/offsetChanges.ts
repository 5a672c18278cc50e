import { DAY_MS, MINUTE_MS } from '../protocol/units.ts';
import { bisect } from './bisect.ts';
import type { Span } from './instant.ts';
import { changesInName, type OffsetChange, offsetMinutes } from './zone.ts';

const WEEK_MS = 7 * DAY_MS;
/** Limits a search to about 50 years, which no real log exceeds. */
const MAX_SPAN_MS = 53 * 50 * WEEK_MS;

/** Whether a time zone has the same offset at all times. */
export const isFixedZone = (zone: string): boolean => /^(?:UTC|[+-]\d\d:\d\d)$/.test(zone);

/** Finds the changes of a time zone's offset after `from` and up to `to`, in time order. */
export function offsetChanges(zone: string, { from, to }: Span): OffsetChange[] {
  if (isFixedZone(zone)) return [];
  const changes = changesInName(zone);
  if (changes.length === 0)
    for (let at = from; at < Math.min(to, from + MAX_SPAN_MS); at += WEEK_MS) {
      const before = offsetMinutes(zone, at);
      const after = offsetMinutes(zone, at + WEEK_MS);
      if (before !== after) changes.push({ at: changeInWeek(zone, at, before), before, after });
    }
  return changes.filter(({ at }) => from < at && at <= to);
}

/** Finds the instant at which an offset ends, to the minute. */
function changeInWeek(zone: string, from: number, offset: number): number {
  const first = Math.floor(from / MINUTE_MS) + 1;
  const count = Math.ceil((from + WEEK_MS) / MINUTE_MS) - first;
  return (
    (first + bisect(count, (minutes) => offsetMinutes(zone, (first + minutes) * MINUTE_MS) !== offset)) *
    MINUTE_MS
  );
}

/** A time zone with daylight saving time: its winter offset in hours, and the earliest dates of its two changes. */
type SeasonalZone = readonly [name: string, hours: number, ...dates: string[]];

const EUROPE = ['03-25', '10-25'];
const NORTH_AMERICA = ['03-08', '11-01'];
const AUSTRALIA = ['04-01', '10-01'];

/** A time zone for each common rule of daylight saving time. */
const SEASONAL_ZONES: readonly SeasonalZone[] = [
  ['Europe/Berlin', 1, ...EUROPE],
  ['Europe/London', 0, ...EUROPE],
  ['Europe/Athens', 2, ...EUROPE],
  ['America/New_York', -5, ...NORTH_AMERICA],
  ['America/Chicago', -6, ...NORTH_AMERICA],
  ['America/Denver', -7, ...NORTH_AMERICA],
  ['America/Los_Angeles', -8, ...NORTH_AMERICA],
  ['America/Anchorage', -9, ...NORTH_AMERICA],
  ['America/Halifax', -4, ...NORTH_AMERICA],
  ['America/St_Johns', -3.5, ...NORTH_AMERICA],
  ['America/Santiago', -4, '04-02', '09-02'],
  ['Asia/Jerusalem', 2, '03-23', '10-25'],
  ['Australia/Sydney', 10, ...AUSTRALIA],
  ['Australia/Adelaide', 9.5, ...AUSTRALIA],
  ['Pacific/Auckland', 12, '04-01', '09-24'],
];

/** Returns the time zones with daylight saving time that use all these offsets, which are in minutes. */
export const seasonalZones = (...offsets: readonly number[]): SeasonalZone[] =>
  SEASONAL_ZONES.filter(([, hours]) =>
    offsets.every((offset) => offset === hours * 60 || offset === (hours + 1) * 60),
  );

const changesByDate = new Map<string, OffsetChange[]>();

/** Finds where daylight saving time starts or ends in a span, in any time zone that uses these offsets. */
export function seasonalChanges({ from, to }: Span, ...offsets: readonly number[]): OffsetChange[] {
  // Loading the rules of a time zone takes as long as a whole request, so only weekends near its dates do that.
  const years = new Set<number>();
  for (let at = Math.max(from, to - MAX_SPAN_MS); at < to + DAY_MS; at += DAY_MS) {
    const day = new Date(Math.min(at, to));
    if ([5, 6, 0].includes(day.getUTCDay())) years.add(day.getUTCFullYear());
  }
  return seasonalZones(...offsets).flatMap(([zone, , ...dates]) =>
    [...years]
      .flatMap((year) => dates.map((date) => Date.parse(`${year}-${date}`)))
      .flatMap((earliest) => {
        const near = { from: earliest - DAY_MS, to: earliest + 10 * DAY_MS };
        if (!(near.from < to && from < near.to)) return [];
        const key = `${zone} ${earliest}`;
        const changes = changesByDate.get(key) ?? offsetChanges(zone, near);
        changesByDate.set(key, changes);
        return changes.filter(({ at }) => from < at && at <= to);
      }),
  );
}

/** Finds the start or end of daylight saving time that explains a change of the offset within a span. */
export const seasonalChange = (span: Span, before: number, after: number): OffsetChange | undefined =>
  seasonalChanges(span, before, after).find((change) => change.before === before && change.after === after);
