import { LOCAL_MONTH } from '../../log/syslogHeader.ts';
import { COLOUR_CODE } from '../../protocol/visibleText.ts';
import {
  dateAt,
  type DateStyle,
  FIRST_DATE,
  inAnyOrder,
  monthOf,
  PLACEHOLDER_YEAR,
  styleOf,
  SYSLOG_STYLE,
  TIME,
} from '../layouts/dates.ts';

/** A date must start within this many characters. */
export const MAX_DATE_COLUMN = 300;
/** The maximum length of a date, including its offset. */
const MAX_DATE_LENGTH = 50;

/** A date on a line. */
export interface DateMatch {
  readonly line: string;
  readonly start: number;
  /** The character before the date, unless it is a letter or digit. */
  readonly before: string;
  readonly text: string;
  /** The rest of the line. */
  readonly after: string;
  readonly style: DateStyle;
}

/** Creates a style. `fields` splits its dates into the groups that `order` names, where `t` is the time. */
function styleWith(source: string, fields: RegExp, order: string): DateStyle {
  const [year = 0, month = 0, day = 0, time = 0] = ['y', 'm', 'd', 't'].map(
    (part) => order.indexOf(part) + 1,
  );
  return {
    source,
    isYearless: year === 0,
    isStyleOf: (text) => fields.test(text),
    read(text) {
      const match = fields.exec(text);
      return dateAt(
        year === 0 ? PLACEHOLDER_YEAR : Number(match?.[year]),
        monthOf(match?.[month] ?? ''),
        Number(match?.[day]),
        match?.[time]?.replace(/[时時分]/g, ':') ?? '',
      );
    },
  };
}

/** The styles of a host's tools, which follow its locale. No server writes them. */
const HOST_STYLES: readonly DateStyle[] = [
  SYSLOG_STYLE,
  // glog's I1024 10:32:31.123456
  styleWith(String.raw`(?<=\b[IWEFD])\d{4} ${TIME}`, /^(\d\d)(\d\d) (.*)$/, 'mdt'),
  // [二 10月 24 10:32:31 2023], from dmesg -T
  styleWith(
    String.raw`(?<=^\[)[^\s\d]{1,4} {1,2}${LOCAL_MONTH} [ \d]\d \d\d:\d\d:\d\d \d{4}`,
    /^\S+ {1,2}([^ .]+)\.? {1,2}(\d\d?) (\S+) (\d{4})$/,
    'mdty',
  ),
  // 2023年10月24日 10时32分31秒, 2023年 10月 24日 星期二 10:32:31, 2023/5/6 10:32:31
  styleWith(
    String.raw`(?<=^\W?)\d{4}(?:年 {0,2}\d\d?月 {0,2}\d\d?日(?: [^\s\d]{3})?|[/-]\d\d?[/-]\d\d?) (?:\d\d[时時]\d\d分\d\d秒|${TIME})`,
    /^(\d{4})\D+(\d\d?)\D+(\d\d?)\D+(\d.*)$/,
    'ymdt',
  ),
  // 24.10.23 10:32:31, 5/6/23 10:32:31 AM
  inAnyOrder(String.raw`(?<=^\W?)(\d\d?)[./-](\d\d?)[./-](\d\d)`, ',? ', ['dmy', 'mdy', 'ymd']),
];

const HOST_DATE = new RegExp(HOST_STYLES.map(({ source }) => `(${source})`).join('|'));

const LEADING_COLOURS = new RegExp(`^(?:${COLOUR_CODE})+`);

/** Removes the codes with which a terminal colours a whole line. */
export const withoutLeadingColours = (line: string): string =>
  line.startsWith('\x1b') ? line.replace(LEADING_COLOURS, '') : line;

/** Finds the first date on a line, in any style. */
export function findDate(wholeLine: string): DateMatch | undefined {
  const line = withoutLeadingColours(wholeLine).slice(0, MAX_DATE_COLUMN + MAX_DATE_LENGTH);
  // A syslog's date begins its line, so the rest need not be searched.
  const early = /^[A-Z]/.test(line) ? HOST_DATE.exec(line) : undefined;
  const common = FIRST_DATE.exec(early?.index === 0 ? line.slice(0, MAX_DATE_LENGTH) : line);
  let host: RegExpExecArray | null = null;
  if (common?.index !== 0) host = early === undefined ? HOST_DATE.exec(line) : early;
  const match = host && (!common || host.index < common.index) ? host : common;
  if (!match || match.index > MAX_DATE_COLUMN) return undefined;
  const { 0: text, index: start } = match;
  const style = match === host ? HOST_STYLES[host.indexOf(text, 1) - 1] : styleOf(text);
  if (!style || (style.orders ?? [style]).every((order) => Number.isNaN(order.read(text).wall)))
    return undefined;
  const before = line[start - 1]?.replace(/\w/, '') ?? '';
  return { line, start, before, text, after: line.slice(start + text.length), style };
}

/** The time that every style has. It is not part of a MAC or IPv6 address. */
const TIME_OF_DAY =
  /(?<!\d|\b[\da-f]{2}:)(?:[01]?\d|2[0-3])[:时時시] ?[0-5]\d[:分분] ?[0-6]\d(?!\d|:[\da-f]{2}\b)秒?/i;
/** A day and a time without seconds or without colons, which no style reads. */
const OTHER_TIME = /(?<=^\W{0,2})(?:\d{1,4}[./-]\d\d?[./-]\d{1,4}[ T-]\d\d?[:.]\d\d|\d{6,8}[ T-]\d{6})/;

/** Finds the first time on a line, whether or not it has a date that can be read. */
export const findTime = (line: string): RegExpExecArray | null =>
  TIME_OF_DAY.exec(line) ?? OTHER_TIME.exec(line);
