import type { Collector } from './collector.ts';
import { LEVEL } from './ownStart.ts';

const TIME_FIRST = /^\[?(\d\d:\d\d:\d\d)(?:[.,](\d{3})\d{0,6})?\]?/;
/** Columns in which a head line names its level. */
const REACH = 120;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** Dates head lines by when their collector took them: for loggers that write no time, or that of the day alone. */
export const withTakenDates =
  (collector: Collector): Collector =>
  (line) => {
    const own = collector(line);
    const { text, taken } = own;
    if (taken === undefined || /^\s{2}|^\t/.test(text) || !LEVEL.test(text.slice(0, REACH))) return own;
    const [written = '', time, ms = '000'] = TIME_FIRST.exec(text) ?? [];
    const date =
      time === undefined ? `${new Date(taken).toISOString()} ` : `${dayOf(time, taken)} ${time}.${ms}`;
    return {
      ...own,
      text: date + text.slice(written.length),
      columnOf: (index) => own.columnOf(Math.max(0, index - date.length + written.length)),
    };
  };

/** The local day of a time that was written at an instant. Zones reach from ten hours west to thirteen east. */
function dayOf(time: string, taken: number): string {
  const sinceMidnight = Date.parse(`1970-01-01T${time}Z`) || 0;
  const day = Math.round((taken + 1.5 * HOUR_MS - sinceMidnight) / DAY_MS);
  return new Date(day * DAY_MS).toISOString().slice(0, 10);
}
