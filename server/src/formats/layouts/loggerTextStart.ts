import { readSyslogLine } from '../../log/syslogHeader.ts';
import { ANY_DATE } from './dates.ts';
import { jsonValuesIn } from './jsonLine.ts';

export const LEVEL = /(?<![\w-])(?:FATAL|ERROR|SEVERE|WARN(?:ING)?|INFO|DEBUG|TRACE)(?![\w-])/;
/** A stack frame, after any prefix. */
export const FRAME = /\s(?:at [\w$.<>/@]+\(|\.\.\. \d+ more)/;
/** A line of a stack trace, without its indent. */
export const STACK_TRACE =
  /^(?:(?:Caused by: )?[\w.$]{1,200}(?:Exception|Error)\b|at [\w$.<>/@]+\(|\.\.\. \d+ more)/;
/** The maximum length of a prefix. */
const MAX_PREFIX_LENGTH = 400;
/** The level must appear within this many columns of the date. */
const MAX_LEVEL_DISTANCE = 120;

/** A date that follows a level, directly or after a thread. */
const DATE_AFTER_LEVEL = new RegExp(
  String.raw`^(?:.{0,4}?| {1,2}\[.{1,${MAX_LEVEL_DISTANCE}}?\] )${ANY_DATE.source}`,
  'u',
);
/**
 * Matches what a logger may write before its level: an opening bracket and a thread. `kubectl --prefix`
 * writes a pod in the same form, so that is excluded.
 */
const BEFORE_LEVEL = /(?:\[(?!pod\/)[^\s\]]\S{0,120}\] {1,2})?[[(]?$/;
/** The date of a container runtime, which has nanoseconds, and its stream. */
const CONTAINER_PREFIX = /^\S{19}\.\d{7,9}\S{1,6} (?:std(?:out|err) [FP] )?/;

/** Returns the column at which JSON or `name=value` pairs start, if they extend to the end of the line. */
export function jsonStart(line: string): number | undefined {
  const start = line.search(line.endsWith('}') ? /\{\s*"/ : /(?<!\S)(?:ts|time|timestamp|level)=/);
  return start >= 0 && start < MAX_PREFIX_LENGTH && jsonValuesIn(line.slice(start)) ? start : undefined;
}

/**
 * Returns the column at which the logger's own part of a header line starts: its date, or what directly
 * precedes that.
 */
export function loggerTextStart(line: string): number | undefined {
  const json = jsonStart(line);
  if (json !== undefined) return json;
  const beginning = line.slice(0, MAX_PREFIX_LENGTH);
  const level = LEVEL.exec(beginning);
  if (!level) return undefined;
  const before = beginning.slice(0, level.index);
  if (DATE_AFTER_LEVEL.test(beginning.slice(level.index + level[0].length)))
    return before.search(BEFORE_LEVEL);
  const date = lastDateIn(before);
  if (date === undefined || level.index - date > MAX_LEVEL_DISTANCE) return undefined;
  // The logger wrote no date and relied on the collector's.
  const syslog = readSyslogLine(before) ?? readSyslogLine(before.slice(date));
  if (syslog?.pid && before.length - syslog.text.length > date) return before.length - syslog.text.length;
  const container = CONTAINER_PREFIX.exec(before.slice(date));
  return container ? date + container[0].length : startBeforeDate(line, date);
}

/** Works like {@link loggerTextStart}, for a log without levels. */
export function dateStart(line: string): number | undefined {
  const date = lastDateIn(line.slice(0, MAX_LEVEL_DISTANCE));
  return date === undefined ? undefined : startBeforeDate(line, date);
}

const DATES = new RegExp(ANY_DATE);

function lastDateIn(text: string): number | undefined {
  let last: number | undefined;
  for (let match; (match = DATES.exec(text));) last = match.index;
  return last;
}

/**
 * Matches what a logger may write before its date: an opening bracket, and a thread whose name does not look
 * like a container's.
 */
const BEFORE_DATE = /(?:\[(?:main|[A-Z]\w{1,40}[A-Z][a-z]\S{0,120})\] )?[[(<]?$/;

const startBeforeDate = (line: string, date: number): number => line.slice(0, date).search(BEFORE_DATE);
