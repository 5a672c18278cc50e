import { type Stamp, stamp } from '../../log/instant.ts';
import {
  type DateStyle,
  resolveDayMonthOrder,
  FIRST_DATE,
  PLACEHOLDER_YEAR,
  styleOf,
  YEARLESS_STYLES,
} from '../layouts/dates.ts';

/** Where the dates of a log appear on its lines. */
export interface DatePosition {
  /** The first date, as it is written. */
  readonly example: string;
  readonly isYearless: boolean;
  /** Set if the dates are epoch numbers, which may appear anywhere on a line. */
  readonly isEpoch?: true;
  /** The UTC offset of the first date in minutes, if all dates have one. */
  readonly offset: number | undefined;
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

/** A date must start within this many characters. */
const MAX_DATE_COLUMN = 300;
/** The maximum length of a date, including its offset. */
const MAX_DATE_LENGTH = 50;
/** The share of unindented lines that must have a date. */
const MIN_SHARE = 0.5;

/** If this many lines or more all have the same date, the file may be a table. */
const MAX_EQUAL_DATES = 5;
/** What follows a date that fills a cell. */
const CELL_END = /^["']?(?: {0,40}[,;|\t]|\s{0,40}$)/;

interface DateMatch {
  readonly start: number;
  /** The character before the date, unless it is a letter or digit. */
  readonly before: string;
  readonly text: string;
  /** The rest of the line. */
  readonly after: string;
  readonly style: DateStyle;
}

/** Learns the position of a log's dates. Undefined if too few lines have a date in the same position. */
export function learnDatePosition(lines: readonly string[]): DatePosition | undefined {
  const unindented = lines
    .map((line) => line.slice(0, MAX_DATE_COLUMN + MAX_DATE_LENGTH))
    .filter((line) => /^(?:\S| {1,3}\d)/.test(line) && !STACK_TRACE_LINE.test(line));
  // One dated line may be anything, unless a ZooKeeper client wrote it.
  const isClient = C_CLIENT.test(unindented[0] ?? '');
  const minCount = Math.max(isClient ? 1 : 2, unindented.length * MIN_SHARE);
  const dates = unindented.flatMap((line) => firstDate(line, FIRST_DATE, styleOf));
  const isGlog = unindented.filter((line) => GLOG.test(line)).length >= Math.max(minCount, dates.length);
  if (dates.length >= minCount && !isGlog) return positionOf(largestGroup(dates), minCount);
  const yearless = unindented.flatMap((line) => firstDate(line, ANY_YEARLESS, yearlessStyleOf));
  const position = positionOf(largestGroup(yearless), minCount);
  return (position && isGlog ? withStatedYear(position, unindented) : position) ?? positionOfHeadings(dates);
}

const C_CLIENT = /:ZOO_[A-Z]{4,5}@/;
const GLOG = /^[IWEFD]\d{4} \d\d:\d\d:\d\d/;

/** Takes the year of glog's dates from a line that repeats its date in full, as the C client's lines do. */
function withStatedYear(position: DatePosition, lines: readonly string[]): DatePosition {
  const yearOf = (wall: number): number => new Date(wall).getUTCFullYear();
  const later = (wall: number, years: number): number => new Date(wall).setUTCFullYear(yearOf(wall) + years);
  for (const line of lines) {
    const [own, [full]] = [position.find(line), firstDate(line, FIRST_DATE, styleOf)];
    if (!own || !full) continue;
    const { wall } = full.style.read(full.text);
    const years = yearOf(wall) - yearOf(own.stamp);
    if (!(Math.abs(later(own.stamp, years) - wall) <= SAME_TIME_MS)) continue;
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

/**
 * Finds dates that are headings above blocks of lines, as in `iostat -t`. They must start their lines and be
 * in order.
 */
function positionOfHeadings(dates: readonly DateMatch[]): DatePosition | undefined {
  const headings = largestGroup(dates.filter(({ start }) => start === 0));
  const position = positionOf(headings, MIN_HEADINGS);
  const stamps = headings.map(({ text }) => position?.find(text)?.stamp ?? NaN);
  return stamps.every((time, index) => time >= (stamps[index - 1] ?? time)) ? position : undefined;
}

const ANY_YEARLESS = new RegExp(YEARLESS_STYLES.map(({ source }) => source).join('|'));
const yearlessStyleOf = (text: string): DateStyle | undefined =>
  YEARLESS_STYLES.find((style) => style.isStyleOf(text));

function firstDate(
  line: string,
  pattern: RegExp,
  styleIn: (text: string) => DateStyle | undefined,
): DateMatch[] {
  const match = pattern.exec(line);
  const style = match && styleIn(match[0]);
  return style && match.index <= MAX_DATE_COLUMN
    ? [
        {
          start: match.index,
          before: line[match.index - 1]?.replace(/\w/, '') ?? '',
          text: match[0],
          after: line.slice(match.index + match[0].length),
          style,
        },
      ]
    : [];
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
 * Whether the lines are rows that all have the time of a query or a listing. A log that was written within one
 * second has a message of several words after each date, and no second date.
 */
function isQueryResult(group: readonly DateMatch[]): boolean {
  if (group.length < MAX_EQUAL_DATES || group.some(({ text }) => text !== group[0]?.text)) return false;
  const isRow = ({ after }: DateMatch): boolean =>
    CELL_END.test(after) || FIRST_DATE.test(after) || (after.match(/\s\p{L}{2}/gu) ?? []).length < 2;
  return group.every(isRow);
}

function positionOf(group: readonly DateMatch[], minCount: number): DatePosition | undefined {
  const [first] = group;
  if (!first || group.length < minCount) return undefined;
  if (isQueryResult(group)) return undefined;
  const { before, start, text: example } = first;
  const style = resolveDayMonthOrder(
    first.style,
    group.map(({ text }) => text),
  );
  if (!style) return undefined;
  const offsets = group.map(({ text }) => style.read(text).offset);
  const offset = offsets.includes(undefined) ? undefined : offsets[0];
  const prefixPattern = group.every((date) => date.start === start)
    ? `.{${start}}`
    : `.{0,${MAX_DATE_COLUMN}}?${before.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&')}`;
  const expression = new RegExp(`^(${prefixPattern})(${style.source})`, 'su');
  const isYearless = YEARLESS_STYLES.includes(style);
  const inOrder = isYearless ? orderAcrossNewYear(style.read(example).wall) : undefined;
  return {
    example,
    isYearless,
    offset,
    hasFractions: group.some(({ text }) => /:\d\d(?:[.,]\d|:\d{3})/.test(text)),
    find(line) {
      const [, prefix = '', text] = expression.exec(line) ?? [];
      if (text === undefined) return undefined;
      const date = style.read(text);
      if (Number.isNaN(date.wall)) return undefined;
      const at = offset === undefined ? date.wall : date.wall - (date.offset ?? offset) * 60_000;
      return { start: prefix.length, end: prefix.length + text.length, stamp: stamp(inOrder?.(at) ?? at) };
    },
  };
}

const LEAP_YEAR_MS = 366 * 86_400_000;

/**
 * Returns a function that keeps dates without a year in order for twelve months. These start two months before
 * the `first` date, because older lines may follow it. February stays in the placeholder year, a leap year.
 */
function orderAcrossNewYear(first: number): (wall: number) => number {
  const month = (new Date(first).getUTCMonth() + 10) % 12;
  const start = Date.UTC(PLACEHOLDER_YEAR, month);
  return month > 1
    ? (wall) => (wall >= start ? wall - LEAP_YEAR_MS : wall)
    : (wall) => (wall < start ? wall + LEAP_YEAR_MS : wall);
}
