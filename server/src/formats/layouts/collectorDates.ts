import { DAY_MS, HOUR_MS } from '../../protocol/units.ts';
import type { LogCollector, UnwrappedLine } from './collector.ts';
import { firstDateIn, type ParsedDate, SYSLOG_STYLE } from './dates.ts';
import { LEVEL } from './loggerTextStart.ts';

const LEADING_TIME = /^\[?(\d\d:\d\d:\d\d)(?:[.,](\d{3})\d{0,6})?\]?/;
/** A header line has its level within this many columns. */
const LEVEL_COLUMNS = 120;

/** Reads the time at which the collector received a line. Its wall-clock time is NaN if it wrote none. */
export function collectorDateOf({ collectedAt, localDate = '' }: UnwrappedLine): ParsedDate {
  if (collectedAt !== undefined) return { wall: collectedAt, offset: 0 };
  return SYSLOG_STYLE.isStyleOf(localDate) ? SYSLOG_STYLE.read(localDate) : firstDateIn(localDate);
}

/**
 * Adds a date to header lines that have no time, or only a time of day. It comes from the time at which the
 * collector, such as Docker, received the line.
 */
export const withCollectorDates =
  (collector: LogCollector): LogCollector =>
  (line) => {
    const unwrapped = collector(line);
    const { text } = unwrapped;
    if (/^\s{2}|^\t/.test(text) || !LEVEL.test(text.slice(0, LEVEL_COLUMNS))) return unwrapped;
    const { wall, offset } = collectorDateOf(unwrapped);
    if (Number.isNaN(wall)) return unwrapped;
    const collected = new Date(wall).toISOString().replace('Z', offset === undefined ? '' : 'Z');
    const [timeText = '', time, ms = '000'] = LEADING_TIME.exec(text) ?? [];
    const date = time === undefined ? `${collected} ` : `${dayOf(time, wall)} ${time}.${ms}`;
    return {
      ...unwrapped,
      text: date + text.slice(timeText.length),
      columnOf: (index) => unwrapped.columnOf(Math.max(0, index - date.length + timeText.length)),
    };
  };

/**
 * Returns the local date of a time of day that was logged at a known instant. Assumes a time zone from UTC-10
 * to UTC+13.
 */
function dayOf(time: string, collectedAt: number): string {
  const sinceMidnight = Date.parse(`1970-01-01T${time}Z`) || 0;
  const day = Math.round((collectedAt + 1.5 * HOUR_MS - sinceMidnight) / DAY_MS);
  return new Date(day * DAY_MS).toISOString().slice(0, 10);
}
