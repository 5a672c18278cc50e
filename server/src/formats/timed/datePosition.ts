import type { DayOrder } from '../../log/format.ts';
import { type Stamp, stamp } from '../../log/instant.ts';
import { readSyslogLine } from '../../log/syslogHeader.ts';
import type { LogCollector } from '../../log/wrapping.ts';
import { possibleOffsetsOf } from '../../protocol/times/zoneNames.ts';
import {
  type DateStyle,
  fittingOrders,
  FIRST_DATE,
  firstDateIn,
  PLACEHOLDER_YEAR,
} from '../layouts/dates.ts';
import { LEVEL } from '../layouts/loggerTextStart.ts';
import { type DateMatch, findDate, MAX_DATE_COLUMN, withoutLeadingColours } from './findDate.ts';

/** Where the dates of a log appear on its lines. */
export interface DatePosition {
  /** The first date, as it is written. */
  readonly example: string;
  readonly isYearless: boolean;
  /** Set if the dates are epoch numbers, which may appear anywhere on a line. */
  readonly isEpoch?: true;
  /** Set if the dates are in a collector's field, which may be anywhere too. */
  readonly isInField?: true;
  /** Present if a collector wrapped the lines. `own` finds the logger's date in an unwrapped line. */
  readonly wrapping?: { readonly unwrap: LogCollector; readonly own: DatePosition | undefined };
  /** The UTC offset of the first date in minutes, if all dates have one. */
  readonly offset: number | undefined;
  /** The time zone after the first date, such as `PDT`, if all dates have one. */
  readonly zoneAbbreviation?: string | undefined;
  /** Set if its dates are three numbers that other logs have in another order. */
  readonly dayOrder?: Omit<DayOrder, 'dialect'>;
  readonly hasFractions: boolean;
  /** Finds the date of a line. Undefined if there is none in the expected position. */
  find(line: string): DateOnLine | undefined;
}

export interface DateOnLine {
  readonly start: number;
  readonly end: number;
  /** UTC if all dates of the log have an offset, and otherwise local time. */
  readonly stamp: Stamp;
}

/** The share of unindented lines that must have a date. */
const MIN_SHARE = 0.5;

/** If this many lines or more all have the same date, the file may be a table. */
const MAX_EQUAL_DATES = 5;
/** What follows a date that fills a cell. */
const CELL_END = /^["']?(?: {0,40}[,;|\t]|\s{0,40}$)/;

/**
 * Learns the position of a log's timestamps. Empty if too few lines have one in the same position. There are several
 * if the order of day and month is ambiguous. With `mayBeSparse`, a few unmistakable records are enough.
 * `epoch` is the position of Unix times in these lines.
 */
export function learnPositions(
  lines: readonly string[],
  epoch: DatePosition | undefined,
  mayBeSparse: boolean,
): DatePosition[] {
  const unindented = lines.filter(
    (line) => /^(?:\S| {1,3}\d)/.test(line) && !STACK_TRACE_LINE.test(line.slice(0, MAX_DATE_COLUMN)),
  );
  // One dated line may be anything, unless the C client wrote it: `2021-06-09 14:02:33,418:4400(0x7f…):ZOO_ERROR@…`.
  // The log of cron may have only one job since it was rotated.
  const isUnmistakable = [C_CLIENT, CRON_JOB].some((pattern) => pattern.test(unindented[0] ?? ''));
  const minCount = Math.max(isUnmistakable ? 1 : 2, unindented.length * MIN_SHARE);
  const dates = unindented.flatMap((line) => findDate(line) ?? []);
  // The date that begins the lines wins over any time in their messages.
  const leading = largestGroup(dates.filter(({ line, start }) => LINE_START.test(line.slice(0, start))));
  if (leading.length >= minCount) return positionsOf(leading);
  // If a syslog's own dates are not understood, those in some of its messages would hide all other lines.
  if (hasUnknownSyslogDates(unindented, dates)) return [];
  if (epoch) return [epoch];
  // Dates in the middle of the lines: `10.0.0.7 - - [25/Oct/2023:14:17:46 +0800] "GET /a HTTP/1.1"`.
  const commonest = largestGroup(dates);
  if (commonest.length >= minCount) return positionsOf(commonest);
  // Dates above blocks of lines, as iostat prints them: `10/25/2023 02:17:40 PM`.
  const areHeadings = mayBeSparse
    ? areSparseRecords(leading, lines)
    : leading.length >= MIN_HEADINGS && leading[0]?.start === 0;
  return areHeadings ? positionsOf(leading).filter((position) => isInOrder(leading, position)) : [];
}

/** Whether most lines have a syslog's header, but no date that was found in it. */
function hasUnknownSyslogDates(lines: readonly string[], dates: readonly DateMatch[]): boolean {
  const dayLength = (line: string): number => readSyslogLine(line)?.date.lastIndexOf(' ') ?? -1;
  const known = dates.filter(({ line, start }) => start <= dayLength(line));
  const withHeader = lines.filter((line) => dayLength(line) > 0);
  return withHeader.length - known.length > lines.length * MIN_SHARE;
}

/** What may precede a date that begins its line: a bracket, glog's level, or the priority of a syslog. */
const LINE_START = /^(?:[[IWEFD]?|<\d{1,3}>(?:1 )?)$/;
const GLOG_LINE = /^[IWEFD]\d/;
const CRON_JOB = / CROND?\[\d{1,10}\]: \(\S{1,40}\) CMD \(/;
const C_CLIENT = /:ZOO_[A-Z]{4,5}@/;

/**
 * Takes a missing year from a line that repeats its date in full, as the C client's lines do:
 * `E0609 14:02:33.418120  4410 store.cc:70] 2021-06-09 14:02:33,418:4400(0x7f…):ZOO_ERROR@…`.
 */
function withStatedYear(position: DatePosition, dates: readonly DateMatch[]): DatePosition {
  const yearOf = (wall: number): number => new Date(wall).getUTCFullYear();
  const later = (wall: number, years: number): number => new Date(wall).setUTCFullYear(yearOf(wall) + years);
  for (const { line, after } of dates) {
    const own = position.find(line);
    if (!own) continue;
    const { wall } = firstDateIn(after);
    const years = yearOf(wall) - yearOf(own.stamp);
    const isRepeated = Math.abs(later(own.stamp, years) - wall) <= SAME_TIME_MS;
    if (!isRepeated) continue;
    return {
      ...position,
      isYearless: false,
      find(text) {
        const date = position.find(text);
        return date && { ...date, stamp: stamp(later(date.stamp, years)) };
      },
    };
  }
  return position;
}

/** Two dates on one line are of the same event if they differ by no more than this, in ms. */
const SAME_TIME_MS = 2_000;

/** Stack trace lines that are not indented, or that follow a prefix. */
const STACK_TRACE_LINE = /^(?:Caused by: |[\w$.]{1,200}(?:Exception|Error)\b)|\tat /;
/** The minimum number of dates in a log whose dates are headings above many lines. */
const MIN_HEADINGS = 10;

/** The start of a stack trace, or a frame, in Java, JavaScript, .NET, Python or Go. */
const STACK_TRACE = /^\s{0,8}at [\w$.<>/ ]{1,200}\(|^Traceback \(|^goroutine \d/;

/** Whether a few dates are the records of a log: alone above their blocks, or among stack traces. */
function areSparseRecords(dates: readonly DateMatch[], lines: readonly string[]): boolean {
  const hasLevels = dates.every(({ line }) => LEVEL.test(line));
  const hasTrace = lines.some((line) => STACK_TRACE.test(line));
  const firstLine = lines[0]?.slice(0, MAX_DATE_COLUMN);
  const beginsWithDate = firstLine ? dates[0]?.line.startsWith(firstLine) === true : false;
  // One record needs every sign: `2023-10-25 14:17:47,301 ERROR order 2 failed`, and at most its stack trace.
  if (dates.length < 2) return beginsWithDate && hasLevels && (hasTrace || !lines.slice(1).some(Boolean));
  // Several records need two of the three signs, or dates that fill their lines: `Wed Oct 25 14:17:46 CST 2023`.
  const signs = [hasLevels, hasTrace, beginsWithDate].filter(Boolean);
  return signs.length >= 2 || dates.every(({ after }) => after.replace(ZONE, '').trim() === '');
}

/** Threads write their records slightly out of order. */
function isInOrder(dates: readonly DateMatch[], position: DatePosition): boolean {
  const stamps = dates.map(({ line }) => position.find(line)?.stamp ?? NaN);
  return stamps.every((time, index) => time + SAME_TIME_MS >= (stamps[index - 1] ?? time));
}

/** Returns the largest group of dates with the same style and the same preceding character. */
function largestGroup(dates: readonly DateMatch[]): readonly DateMatch[] {
  const groups: DateMatch[][] = [];
  for (const date of dates) {
    const group = groups.find(([first]) => first?.style === date.style && first.before === date.before);
    if (group) group.push(date);
    else groups.push([date]);
  }
  return groups.sort((a, b) => b.length - a.length)[0] ?? [];
}

/**
 * Whether the lines are rows that all have the time of a query or a listing: `2023-10-25 14:17:46 | disk is full`.
 * A log that was written within one second has levels or a syslog's header, or else a message of several words
 * after each date, and no second date: `2023-10-25 14:17:46 status installed libc6`.
 */
function isQueryResult(group: readonly DateMatch[]): boolean {
  if (group.length < MAX_EQUAL_DATES || group.some(({ text }) => text !== group[0]?.text)) return false;
  if (group.every(({ line }) => LEVEL.test(line) || readSyslogLine(line))) return false;
  const countWords = (text: string): number => text.match(/\s\p{L}{2}/gu)?.length ?? 0;
  return group.every(({ after }) => CELL_END.test(after) || FIRST_DATE.test(after) || countWords(after) < 2);
}

/** Returns a position for each order of day, month and year that fits all dates, the likeliest first. */
function positionsOf(group: readonly DateMatch[]): DatePosition[] {
  const [first] = group;
  if (!first || isQueryResult(group)) return [];
  const styles = fittingOrders(
    first.style,
    group.map(({ text }) => text),
  );
  // A date alone on its line is from a tool such as iostat, which does not begin with a short year.
  if (first.after === '') styles.sort((a, b) => Number(a.order === 'ymd') - Number(b.order === 'ymd'));
  return styles.map((style) => {
    const position = positionOf(first, group, style);
    const mayStateYear =
      style.isYearless && (GLOG_LINE.test(first.line) || group.every(({ after }) => FIRST_DATE.test(after)));
    return mayStateYear ? withStatedYear(position, group) : position;
  });
}

/** A time zone that no style reads: an abbreviation, or the hours that stand for one. */
const ZONE = /^ ([A-Z]{3,4}|[+-](?:0\d|1[0-4]))(?![\w+.=-])/;
const ZONE_BEFORE_YEAR = / ([A-Z]{3,4}) \d{4}$/;

/** Returns the known time zone in or after a date. */
function zoneOf({ text, after }: Pick<DateMatch, 'text' | 'after'>): string | undefined {
  const zone = (ZONE_BEFORE_YEAR.exec(text) ?? ZONE.exec(after))?.[1];
  return possibleOffsetsOf(zone).length > 0 ? zone : undefined;
}

/** Returns what a time zone means in a log that has the offset `near`: `CST` is -06:00 beside `CDT`. */
const offsetNear = (zone: string | undefined, near: number): number | undefined =>
  possibleOffsetsOf(zone).find((minutes, _, all) => all.length === 1 || Math.abs(minutes - near) <= 60);

/** Returns the UTC offset of the first date, if every date has one that is certain. */
function firstOffset(group: readonly DateMatch[], style: DateStyle): number | undefined {
  if (group[0] && (style.read(group[0].text).offset ?? zoneOf(group[0])) === undefined) return undefined;
  const offsetsNear = (near: number): (number | undefined)[] =>
    group.map((date) => style.read(date.text).offset ?? offsetNear(zoneOf(date), near));
  // The zones with only one meaning come first, and then decide the others.
  const certain = offsetsNear(NaN);
  const near = certain.find((minutes) => minutes !== undefined);
  const offsets = near !== undefined && certain.includes(undefined) ? offsetsNear(near) : certain;
  return offsets.includes(undefined) ? undefined : offsets[0];
}

/** Builds the expression that captures what precedes a date, and the date: in one column, or after one character. */
function dateExpression({ before, start }: DateMatch, group: readonly DateMatch[], style: DateStyle): RegExp {
  const prefix = group.every((date) => date.start === start)
    ? `.{${start}}`
    : `.{0,${MAX_DATE_COLUMN}}?${RegExp.escape(before)}`;
  return new RegExp(`^(${prefix})(${style.source})`, 'su');
}

function positionOf(first: DateMatch, group: readonly DateMatch[], style: DateStyle): DatePosition {
  const example = detached(first.text);
  // In a syslog, the word after the date is a host, even if it looks like a time zone: `Oct  5 14:17:46 EST kernel:`.
  const offset = style.isYearless ? undefined : firstOffset(group, style);
  const zoneAbbreviation = !style.isYearless && group.every(zoneOf) ? zoneOf(first) : undefined;
  const expression = dateExpression(first, group, style);
  const { isYearless = false, order } = style;
  const { text: firstValid } = group.find(({ text }) => Number.isFinite(style.read(text).wall)) ?? first;
  const firstWall = style.read(firstValid).wall;
  const inOrder = isYearless ? orderAcrossNewYear(firstWall) : undefined;
  return {
    example,
    isYearless,
    offset,
    zoneAbbreviation,
    ...(order && { dayOrder: { name: order, example: detached(firstValid), first: stamp(firstWall) } }),
    hasFractions: group.some(({ text }) => /:\d\d(?:[.,]\d|:\d{3})/.test(text)),
    find(line) {
      const plain = withoutLeadingColours(line);
      const [, prefix = '', text] = expression.exec(plain) ?? [];
      if (text === undefined) return undefined;
      const date = style.read(text);
      if (Number.isNaN(date.wall)) return undefined;
      const column = line.length - plain.length + prefix.length;
      let end = column + text.length;
      const mayHaveZone = date.offset === undefined && (offset ?? zoneAbbreviation) !== undefined;
      const zone = mayHaveZone ? zoneOf({ text, after: line.slice(end) }) : undefined;
      // A zone after the date belongs to it: `2023-10-25 14:17:46 PDT`.
      if (zone !== undefined && line.startsWith(zone, end + 1)) end += zone.length + 1;
      const minutes = offset === undefined ? 0 : (date.offset ?? offsetNear(zone, offset) ?? offset);
      const at = date.wall - minutes * 60_000;
      return { start: column, end, stamp: stamp(inOrder?.(at) ?? at) };
    },
  };
}

/** Copies a part of a line, which would keep the whole head of its file in memory. */
const detached = (text: string): string => Buffer.from(text).toString();

const LEAP_YEAR_MS = 366 * 86_400_000;

/**
 * Returns a function that keeps dates without a year in order for twelve months. These start two months before
 * the `first` date, because older lines may follow it. February stays in the placeholder year, a leap year.
 */
function orderAcrossNewYear(first: number): (wall: number) => number {
  const startMonth = (new Date(first).getUTCMonth() + 10) % 12;
  const start = Date.UTC(PLACEHOLDER_YEAR, startMonth);
  const startsAfterFebruary = startMonth > 1;
  return startsAfterFebruary
    ? (wall) => (wall >= start ? wall - LEAP_YEAR_MS : wall)
    : (wall) => (wall < start ? wall + LEAP_YEAR_MS : wall);
}
