// The grammar of a time in any text: typed, in notes, or in the output of a command.
import { DAY_MS, HOUR_MS } from '../units.ts';
import { type Part, readDate, readOffset, readTimeOfDay, readZoneName, type TimeOfDay } from './timeParts.ts';
import { possibleOffsetsOf, zoneNamed } from './zoneNames.ts';

/** A time as it was written. The logs supply the parts that are missing. */
export interface WrittenTime extends TimeOfDay {
  /** What the date may be, each as far as it is known: `2023-10-24`, `23-10-24` or `10-24`. Empty without a date. */
  readonly dates: readonly string[];
  /** `+08:00`, `CST`, `Asia/Shanghai`, or a name that is not known. */
  readonly zone: string | undefined;
}

/** One time, or the two ends of a range. */
export type WrittenSpan = readonly [WrittenTime, WrittenTime?];

/** Undoes what word processors, Windows and Markdown do to a time. */
export const plainTimeText = (text: string): string =>
  text
    .normalize('NFKC')
    .replace(/[\u00ad\u200b-\u200f\u202a-\u202e\u2060\ufeff*`"“”]/g, '')
    .replace(/(?<=(?<![:\dT])\d\d?:\d\d)[–—](?=\d\d?:)/g, '/')
    .replace(/[\u2010-\u2015\u2212]/g, '-')
    .replace(/\s+/g, ' ');

const GAP = /^[ ,;|@()[\]]{0,4}(?:(?:at|on|in|um|à|from|between|about|around) ){0,2}/i;
/** What else may stand between a date and its time of day. */
const AFTER_DATE = /^(?:[T_:~]|- |: |(?<! )-(?=\d\d:?\d\d:?\d\d))?/i;
const WEEKDAY =
  /^(?:(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?\b\.?|(?:星期|周)[一二三四五六日天]|[月火水木金土日](?:曜日|(?=\))))/i;
/** Seconds since 1970, with a fraction or in smaller units. */
const EPOCH = /^@?(1\d{9}|2[01]\d{8})(?:\.(\d{1,9})|(\d{3}|\d{6}|\d{9}))?(?!\d)/;

/** Reads as much as is one time from the start of a text. Its parts may have any order. */
export function readTime(text: string, isTyped: boolean): Part<{ time: WrittenTime }> | undefined {
  const epoch = isTyped && !readDate(text, true) && EPOCH.exec(text);
  if (epoch) return { time: timeOfEpoch(epoch), length: epoch[0].length };
  let dates: readonly string[] = [];
  let clock: TimeOfDay | undefined;
  let offset: string | undefined;
  let name: string | undefined;

  /** Reads a part that is still missing, and returns its length. */
  function readPart(at: number): number | undefined {
    const rest = text.slice(at);
    const date = dates.length === 0 && readDate(rest, isTyped);
    // After a time in a sentence, `2/3` is a count.
    if (date && (isTyped || !clock || !/^[\d./-]{3,5}$/.test(rest.slice(0, date.length)))) {
      dates = date.dates;
      return date.length;
    }
    const joint = (dates.length > 0 && AFTER_DATE.exec(rest)?.[0]) || '';
    const mayBeNumber =
      dates.length > 0 && (isTyped ? joint !== '- ' && joint !== '~' : /^(?:T|\d\d\.\d\d\.\d\d)/.test(rest));
    const read = !clock && readTimeOfDay(rest.slice(joint.length), mayBeNumber);
    if (read) {
      clock = read;
      return joint.length + read.length;
    }
    const [year] = /^(?:19|20)\d\d(?![\w-])/.exec(rest) ?? [];
    if (year && dates[0]?.length === 'mm-dd'.length && text[at - 1] === ' ') {
      dates = dates
        .map((day) => `${year}-${day}`)
        .filter((day) => new Date(day).toISOString().startsWith(day));
      return dates.length > 0 ? year.length : undefined;
    }
    return readZoneOrWeekday(at);
  }

  function readZoneOrWeekday(at: number): number | undefined {
    const rest = text.slice(at);
    const written = readOffset(rest, text.slice(0, at), isTyped);
    if (written) {
      if ((offset ?? written.zone) !== written.zone || !agree(written.zone, name)) return undefined;
      offset = written.zone;
      return written.length;
    }
    const [weekday] = WEEKDAY.exec(rest) ?? [];
    if (weekday)
      return dates.length > 0 || /^,? \S/.test(rest.slice(weekday.length)) ? weekday.length : undefined;
    const named = name === undefined && readZoneName(rest, isTyped);
    if (!named || !agree(offset, named.zone)) return undefined;
    name = named.zone;
    return named.length;
  }

  let length = 0;
  for (let at = 0, part; (part = readPart(at)); at = length + (GAP.exec(text.slice(length))?.[0].length ?? 0))
    length = at + part;
  if (!clock && dates.length === 0) return undefined;
  if (/[([][^()[\]]*[)\]]$/.test(text.slice(0, length + 1))) length++;
  const { msOfDay = 0, lengthMs = DAY_MS, hasHalf = false } = clock ?? {};
  return { time: { dates, msOfDay, lengthMs, hasHalf, zone: offset ?? name }, length };
}

/** Whether an offset and a name may be the same time zone, as in `+0800 CST`. */
function agree(offset: string | undefined, name: string | undefined): boolean {
  const [minutes] = possibleOffsetsOf(offset);
  const meanings = possibleOffsetsOf(name);
  return minutes === undefined || meanings.length === 0 || meanings.includes(minutes);
}

function timeOfEpoch([, seconds = '', fraction, subseconds]: RegExpExecArray): WrittenTime {
  const ms = Number(seconds + (fraction ?? subseconds ?? '').padEnd(3, '0').slice(0, 3));
  return { dates: [new Date(ms).toISOString().slice(0, 10)], msOfDay: ms % DAY_MS, lengthMs: 0, zone: 'UTC' };
}

const RANGE_SEPARATOR = / ?(?:->|--|[-/~→到至]|\.\.) ?| (?:to|until|and|bis) /gi;
/** `23:00-02:00` is a range, and `10:32-05:00` has a UTC offset. */
const MAX_OVERNIGHT_MS = 4 * HOUR_MS;

/** Reads as much as is one time or range from the start of a text. */
export function readSpan(text: string, isTyped: boolean): Part<{ span: WrittenSpan }> | undefined {
  const single = readTime(text, isTyped);
  if (!single) return undefined;
  let best: Part<{ span: WrittenSpan }> = { span: [single.time], length: single.length };
  for (const { index, 0: separator } of text.matchAll(RANGE_SEPARATOR)) {
    if (index > single.length) break;
    const start = index + separator.length;
    const from = readTime(text.slice(0, index), isTyped);
    const to = from?.length === index && readTime(text.slice(start), isTyped);
    if (!to || (!isTyped && to.time.lengthMs === DAY_MS)) continue;
    const ms = to.time.msOfDay - from.time.msOfDay;
    const beatsOffset =
      separator === '-' &&
      /(?<![:\dT])\d\d?:\d\d(?: ?[ap]m)?$/i.test(text.slice(0, index)) &&
      (ms > 0 || ms + DAY_MS <= MAX_OVERNIGHT_MS);
    const length = start + to.length;
    if (length > best.length || (length === best.length && beatsOffset))
      best = { span: rangeOf(from.time, to.time), length };
  }
  return best;
}

/** Gives both ends what only one of them says, as in `2:10-2:30 pm PST`. */
function rangeOf(from: WrittenTime, to: WrittenTime): WrittenSpan {
  const later = ({ msOfDay }: WrittenTime): number => msOfDay + DAY_MS / 2;
  const isOneDay = to.dates.length === 0 || from.dates.length === 0;
  const startsLater = isOneDay && to.hasHalf && !from.hasHalf && later(from) <= to.msOfDay;
  const endsLater =
    isOneDay && from.hasHalf && !to.hasHalf && to.msOfDay < from.msOfDay && later(to) > from.msOfDay;
  return [
    { ...from, zone: from.zone ?? to.zone, ...(startsLater && { msOfDay: later(from) }) },
    { ...to, zone: to.zone ?? from.zone, ...(endsLater && later(to) < DAY_MS && { msOfDay: later(to) }) },
  ];
}

export const MAX_TIME_LENGTH = 160;
const MAX_LINE_LENGTH = 10_000;
const MAX_TIMES_ON_LINE = 8;
/** How far before its time of day a time may begin, in characters. */
const MAX_LEAD = 60;
const TIME_OF_DAY =
  /\d(?::\d\d(?!\d)(?::\d\d)?| ?[ap]\.?m\b|[时時点시]|h\d\d| Uhr|T\d{4}| \d\d\.\d\d\.\d\d)/gi;
const WORD_START =
  /(?<!\d|\d[-:./])\d|(?<=[-:/])\d(?=\d{3}[-/.])|(?<![\w\u00c0-\u052f/-])[a-z\u00c0-\u052f]|[\u4e00-\ud7a3]/gi;

/** Finds the first time of day on a line that has a date, or with `needsDate` false, any. */
export function findSpan(line: string, needsDate = true): { span: WrittenSpan; text: string } | undefined {
  const text = plainTimeText(line.slice(0, MAX_LINE_LENGTH));
  let next = 0;
  for (const { index: anchor } of [...text.matchAll(TIME_OF_DAY)].slice(0, MAX_TIMES_ON_LINE)) {
    WORD_START.lastIndex = Math.max(next, anchor - MAX_LEAD);
    for (let word; (word = WORD_START.exec(text)) && word.index <= anchor;) {
      const rest = text.slice(word.index, word.index + MAX_TIME_LENGTH);
      // Before a time, a word is a time zone only if it is known, and directly there.
      const lead = readZoneName(rest, false);
      if (lead && !(zoneNamed(lead.zone) && /^\)? ?\d/.test(rest.slice(lead.length)))) continue;
      const { span, length } = readSpan(rest, false) ?? {};
      if (span && span[0].lengthMs < DAY_MS && (!needsDate || span.some((time) => time?.dates.length)))
        return { span, text: rest.slice(0, length) };
    }
    next = anchor + 1;
  }
  return undefined;
}
