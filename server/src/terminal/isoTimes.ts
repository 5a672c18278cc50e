import type { Instant } from '../log/instant.ts';
import { formatIso, offsetMinutes } from '../log/zone.ts';
import { MINUTE_MS } from '../protocol/units.ts';

/** The number of cached minutes. Logs jump back and forth between only a few. */
const MAX_CACHED_MINUTES = 1_000;

/**
 * Returns a fast {@link formatIso} for one time zone, which formats the parts that a minute's instants share
 * only once.
 *
 * It falls back to `formatIso` if the offset changes within the minute, or includes seconds as offsets before
 * 1972 did.
 */
export function createIsoFormatter(zone: string): (instant: Instant) => string {
  const byMinute = new Map<number, MinuteAffixes | undefined>();
  let lastMinute = NaN;
  let last: MinuteAffixes | undefined;
  return (instant) => {
    const ms = Math.round(instant);
    const minute = Math.floor(ms / MINUTE_MS);
    if (minute !== lastMinute) {
      if (!byMinute.has(minute)) {
        if (byMinute.size >= MAX_CACHED_MINUTES) byMinute.clear();
        byMinute.set(minute, affixesOf(minute * MINUTE_MS, zone));
      }
      lastMinute = minute;
      last = byMinute.get(minute);
    }
    if (last === undefined) return formatIso(instant, zone);
    const msInMinute = ms - minute * MINUTE_MS;
    const second = Math.floor(msInMinute / 1000);
    return `${last.before}${TWO_DIGITS[second] ?? ''}.${THREE_DIGITS[msInMinute - second * 1000] ?? ''}${last.after}`;
  };
}

/** The text before and after the seconds, which all instants of one minute share. */
interface MinuteAffixes {
  readonly before: string;
  readonly after: string;
}

function affixesOf(start: number, zone: string): MinuteAffixes | undefined {
  const offset = offsetMinutes(zone, start);
  if (!Number.isInteger(offset) || offsetMinutes(zone, start + MINUTE_MS - 1) !== offset) return undefined;
  const [, before, after] = /^(.*:)00\.000(.*)$/.exec(formatIso(start as Instant, zone)) ?? [];
  return before === undefined || after === undefined ? undefined : { before, after };
}

/** Returns the numbers below `count` with leading zeros. */
const paddedNumbers = (count: number, width: number): string[] =>
  Array.from({ length: count }, (_, value) => String(value).padStart(width, '0'));

const TWO_DIGITS = paddedNumbers(60, 2);
const THREE_DIGITS = paddedNumbers(1000, 3);
