import { ZERO } from '../../log/ascii.ts';
import { cachedByText } from '../../log/cached.ts';
import type { DayOrder } from '../../log/format.ts';
import { SYSLOG_DAY } from '../../log/syslogHeader.ts';
import { englishMonth, monthNamed } from '../../protocol/times/monthNames.ts';

/** A date format used in logs. */
export interface DateStyle {
  /** The source of a regular expression, without groups, that matches such a date. */
  readonly source: string;
  /** Set if it has no year, and is parsed as {@link PLACEHOLDER_YEAR}. */
  readonly isYearless?: boolean;
  /** The ways to read it, if the order of its numbers differs between logs. The likeliest comes first. */
  readonly orders?: readonly DateStyle[];
  /** Set on each of those ways. */
  readonly order?: DayOrder['name'];
  isStyleOf(text: string): boolean;
  /**
   * Parses a date that {@link source} matched. The result is NaN for an invalid date, such as February 30.
   */
  read(text: string): ParsedDate;
}

/** A date parsed from a log, before any time zone is applied. */
export interface ParsedDate {
  /** The wall-clock time, in milliseconds as if it were UTC. */
  readonly wall: number;
  /** The UTC offset in minutes, if one is written. */
  readonly offset?: number | undefined;
}

/** Letter ranges of all common scripts. `\p{L}` would take milliseconds to compile in every expression. */
export const LETTERS = String.raw`A-Za-z\u00c0-\u1fff\u3040-\ud7a3`;
const LETTER = `[${LETTERS}]`;
export const TIME = String.raw`\d\d?:\d\d:\d\d(?:[.,]\d{1,9}|:\d{3}\b)?(?: [AP]M\b)?`;
const OFFSET = String.raw`(?: ?Z\b| ?[+-]\d\d:?\d\d\b|[+-][01]\d(?![\w:.-])| (?:UTC|GMT)(?![\w+-]))?`;
const TIME_AND_OFFSET = TIME + OFFSET;
const TIME_FIELDS =
  /(\d\d?):(\d\d):(\d\d)(?:[.,:](\d{1,9}))?(?: ([AP])M)?(?: ?(Z|UTC|GMT)| ?([+-])(\d\d):?(\d\d)?)?/;

/** A valid time with milliseconds and nothing else, which is read without building strings. */
const USUAL_TIME = /^(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d[.,]\d{3}$/;

/** Returns the number of a month, or 0 if it is unknown. A name in any language may start as the English one. */
export const monthOf = cachedByText(
  (text): number => englishMonth(text.slice(0, 3)) ?? monthNamed(text) ?? 0,
);

/** Creates a style in which the time follows year, month and day, in the order given by `parts`. */
function style(date: string, parts: DayOrder['name'], separator = '[T ]'): DateStyle {
  const capturing = new RegExp(`^${date}${separator}`, 'u');
  const source = `${date.replaceAll(/\((?!\?)/g, '(?:')}${separator}${TIME_AND_OFFSET}`;
  const anchored = new RegExp(`^(?:${source})$`, 'u');
  const dayIn = (text: string): ParsedDay | undefined => {
    const match = capturing.exec(text);
    if (!match) return undefined;
    const value = (part: string): string => match[parts.indexOf(part) + 1] ?? '';
    return { text: match[0], wall: midnightOf(Number(value('y')), monthOf(value('m')), Number(value('d'))) };
  };
  // Most lines have the same day as the previous one. Two are cached, because a collector and a logger may
  // format it differently.
  let last: ParsedDay | undefined;
  let secondLast: ParsedDay | undefined;
  const cachedDayIn = (text: string): ParsedDay | undefined => {
    if (startsWithDay(text, last)) return last;
    if (startsWithDay(text, secondLast)) return secondLast;
    return dayIn(text);
  };
  return {
    source,
    isStyleOf: (text) => anchored.test(text),
    read(text) {
      const day = cachedDayIn(text);
      if (day !== last) secondLast = last;
      last = day;
      return day ? parseTime(day.wall, text.slice(day.text.length)) : NO_DATE;
    },
  };
}

/** A day as written, including the separator before the time. */
interface ParsedDay {
  readonly text: string;
  /** The wall-clock time of its midnight, in ms. NaN if the day does not exist. */
  readonly wall: number;
}

const startsWithDay = (text: string, day: ParsedDay | undefined): boolean =>
  day !== undefined && text.startsWith(day.text);

const NO_DATE: ParsedDate = { wall: NaN };

/** Parses a time on the given day. */
export const dateAt = (year: number, month: number, day: number, timeText: string): ParsedDate =>
  parseTime(midnightOf(year, month, day), timeText);

/** Returns the wall-clock time of a day's midnight, or NaN if the day does not exist. */
function midnightOf(year: number, month: number, day: number): number {
  if (!(month >= 1 && month <= 12 && day >= 1)) return NaN;
  const wall = Date.UTC(year < 100 ? 2000 + year : year, month - 1, day);
  return new Date(wall).getUTCDate() === day ? wall : NaN;
}

/** Parses a time of day, with its UTC offset if one is written. */
function parseTime(day: number, timeText: string): ParsedDate {
  if (USUAL_TIME.test(timeText)) {
    const pairAt = (at: number): number =>
      10 * timeText.charCodeAt(at) + timeText.charCodeAt(at + 1) - 11 * ZERO;
    const ms = 10 * pairAt(9) + timeText.charCodeAt(11) - ZERO;
    return { wall: day + (pairAt(0) * 3600 + pairAt(3) * 60 + pairAt(6)) * 1000 + ms };
  }
  const match = TIME_FIELDS.exec(timeText);
  if (!match || Number.isNaN(day)) return NO_DATE;
  const hour = Number(match[1]);
  const minute = Number(match[2]);
  const second = Number(match[3]);
  if (hour > 23 || minute > 59 || second > 60) return NO_DATE;
  const { 4: fraction = '', 5: meridiem, 6: utc, 7: sign, 8: hours, 9: minutes = '0' } = match;
  const hourOfDay = meridiem === undefined ? hour : (hour % 12) + (meridiem === 'P' ? 12 : 0);
  const wall =
    day + (hourOfDay * 3600 + minute * 60 + second) * 1000 + Number(fraction.padEnd(3, '0').slice(0, 3));
  if (utc) return { wall, offset: 0 };
  if (!sign) return { wall };
  const offset = Number(hours) * 60 + Number(minutes);
  return { wall, offset: sign === '-' ? -offset : offset };
}

/** The style with the year after the time: `Tue Oct 24 10:32:31 2023`, `Oct 24 10:32:31 +0800 2023`. */
const yearLast: DateStyle = {
  source: String.raw`(?:[A-Z][a-z]{2} )?[A-Z][a-z]{2} {1,2}\d{1,2} \d\d:\d\d:\d\d(?:\.\d{1,9})?(?: [+-]\d{4}| [A-Z]{3,4})? \d{4}\b`,
  isStyleOf: (text) => YEAR_LAST.test(text),
  read(text) {
    const [, month = '', day, timeText = '', offset = '', year] = YEAR_LAST.exec(text) ?? [];
    return dateAt(Number(year), monthOf(month), Number(day), timeText + offset);
  },
};
const YEAR_LAST =
  /^(?:[A-Z][a-z]{2} )?([A-Z][a-z]{2}) {1,2}(\d{1,2}) ([\d:.]+)( [+-]\d{4}| UTC)?(?: [A-Z]{3,4})? (\d{4})$/;

/** The placeholder for a missing year. It is a leap year, so that February 29 is valid. */
export const PLACEHOLDER_YEAR = 2000;

const SYSLOG_FIELDS = /^ ?([^ .]+)\.? {1,2}(\d\d?) (\d\d?:.*)$/;

/** The style of a traditional syslog, in any locale: `Oct 24 10:32:31`, `10月 24 10:32:31`. */
export const SYSLOG_STYLE: DateStyle = {
  source: `${SYSLOG_DAY} ${TIME}`,
  isYearless: true,
  isStyleOf: (text) => SYSLOG_FIELDS.test(text),
  read(text) {
    const [, month = '', day, time = ''] = SYSLOG_FIELDS.exec(text) ?? [];
    return dateAt(PLACEHOLDER_YEAR, monthOf(month), Number(day), time);
  },
};

/** Creates a style whose three numbers may be in several orders. By itself, it reads the first. */
export function inAnyOrder(
  date: string,
  separator: string,
  names: readonly [DayOrder['name'], ...DayOrder['name'][]],
): DateStyle {
  const orders = names.map((order) => ({ ...style(date, order, separator), order }));
  return { ...(orders[0] as DateStyle), orders };
}

/** The style of a date such as `05/06/2023`, until it is known whether the day or the month comes first. */
const AMBIGUOUS_ORDER: DateStyle = {
  ...inAnyOrder(String.raw`(\d\d?)[/-](\d\d?)[/-](\d{4})`, ',? ', ['mdy', 'dmy']),
  read: () => NO_DATE,
};

/** Two dates in a row that are this close, in ms, show how a log passes midnight. */
const CONTINUOUS_MS = 3 * 3_600_000;

/** Returns the orders of a style in which most of a log's dates are valid, and continue across midnight. */
export function fittingOrders(detected: DateStyle, texts: readonly string[]): DateStyle[] {
  if (!detected.orders) return [detected];
  const scores = detected.orders.map((order) => {
    const walls = texts.map((text) => order.read(text).wall).filter(Number.isFinite);
    const continuous = walls.filter((wall, at) => {
      const previous = walls[at - 1];
      return previous !== undefined && Math.abs(wall - previous) <= CONTINUOUS_MS;
    });
    return walls.length + continuous.length;
  });
  return detected.orders.filter((_, at) => scores[at] === Math.max(...scores));
}

/** Decides from a server log's dates whether the day or the month comes first. Undefined if both fit equally. */
export function resolveDayMonthOrder(detected: DateStyle, texts: readonly string[]): DateStyle | undefined {
  const [first, second] = fittingOrders(detected, texts);
  return second && detected === AMBIGUOUS_ORDER ? undefined : first;
}

/**
 * The styles with day, month and year before the time. A style that is a prefix of another is listed after
 * it.
 */
const TIME_LAST: readonly DateStyle[] = [
  // 2023-05-17T03:14:02.118260371Z, 2023-05-17 03:14:02,118+0000, 2023/05/17 03:14:02
  style(String.raw`(\d{4})[-/](\d\d)[-/](\d\d)`, 'ymd', '[T _]'),
  // 17 May 2023 03:14:02,118, 17-May-2023 03:14:02.118, 17/May/2023:03:14:02 +0000, 17 五月 2023 03:14:02,118
  style(String.raw`(\d{1,2})[ /-](${LETTER}{3,9}|\d{0,2}${LETTER}{1,3})\.?[ /-](\d{4})`, 'dmy', '[: ]'),
  // May 17, 2023 03:14:02, and Kibana's May 17, 2023 @ 03:14:02.118
  style(String.raw`([A-Z][a-z]{2,8}) (\d{1,2}),? (\d{4})`, 'mdy', '(?:,| @)? '),
  // Dubbo's 17/05/23 03:14:02:118
  style(String.raw`(\d\d)/(\d\d)/(\d\d)`, 'dmy', String.raw` (?=[\d:]{8}:\d{3})`),
  // Spark's 23/05/17 03:14:02, and the C locale's 05/17/23 03:14:02
  inAnyOrder(String.raw`(\d\d)/(\d\d)/(\d\d)`, ' ', ['ymd', 'mdy', 'dmy']),
  // 17.05.2023 03:14:02,118
  style(String.raw`(\d\d?)\.(\d\d?)\.(\d{4})`, 'dmy', ',? '),
  // 20230517 03:14:02.118, 2023.05.17 03:14:02
  style(String.raw`(20\d\d)\.?(\d\d)\.?(\d\d)`, 'ymd', '[T _-]'),
  AMBIGUOUS_ORDER,
];

const DATE_STYLES = [...TIME_LAST, yearLast];

const ANY_DAY = TIME_LAST.map(({ source }) => source.slice(0, -TIME_AND_OFFSET.length)).join('|');

/**
 * Matches any of these styles, for detection. The time pattern appears only once, which compiles several
 * times faster.
 */
export const ANY_DATE = new RegExp(`(?<!\\d)(?:(?:${ANY_DAY})${TIME_AND_OFFSET}|${yearLast.source})`, 'gu');

/** Returns the style of a date that {@link ANY_DATE} matched. */
export const styleOf = (text: string): DateStyle | undefined =>
  DATE_STYLES.find((candidate) => candidate.isStyleOf(text));

/** {@link ANY_DATE} without the `g` flag, for finding only the first date. */
export const FIRST_DATE = new RegExp(ANY_DATE.source, 'u');
/** A line's own date is within this many columns. */
const MAX_DATE_COLUMN = 300;

/** Returns the first date on a line in ms, assuming UTC if it has no offset. NaN if there is none. */
export function firstTimeIn(line: string): number {
  const { wall, offset = 0 } = firstDateIn(line);
  return wall - offset * 60_000;
}

/** Returns the first date on a line as written. Its wall-clock time is NaN if there is none. */
export function firstDateIn(line: string): ParsedDate {
  const text = FIRST_DATE.exec(line.slice(0, MAX_DATE_COLUMN))?.[0];
  return (text === undefined ? undefined : styleOf(text)?.read(text)) ?? NO_DATE;
}
