import { ANY_DATE } from './dates.ts';
import { jsonValuesIn } from './jsonLine.ts';

export const LEVEL = /(?<![\w-])(?:FATAL|ERROR|SEVERE|WARN(?:ING)?|INFO|DEBUG|TRACE)(?![\w-])/;
/** A frame of a stack trace, whatever stands in front. */
export const FRAME = /\s(?:at [\w$.<>/@]+\(|\.\.\. \d+ more)/;
/** Columns in which a prefix may lie. */
const REACH = 400;
/** Columns after the date in which a line must name its level. */
const NEAR = 120;

/** A date that follows a level: at once, or behind a thread. */
const DATE_BEHIND = new RegExp(String.raw`^(?:.{0,4}?| {1,2}\[.{1,${NEAR}}?\] )${ANY_DATE.source}`, 'u');
/** What is the logger's before its level: a bracket around it, and a thread. `kubectl --prefix` names a pod in the same way. */
const BEFORE_LEVEL = /(?:\[(?!pod\/)[^\s\]]\S{0,120}\] {1,2})?[[(]?$/;
/** A collector's date with all that it puts behind: nanoseconds and a stream, or a host and a program. */
const COLLECTED =
  /^\S{19}(?:\.\d{7,9}\S{1,6} (?:std(?:out|err) [FP] )?|\S{0,13} [\w.-]{1,99} [\w./-]{1,99}\[\d{1,9}\]: )/;

/** The column at which JSON or `name=value` pairs begin that reach to the end of a line. */
export function jsonStart(line: string): number | undefined {
  const start = line.search(line.endsWith('}') ? /\{\s*"/ : /(?<!\S)(?:ts|time|timestamp|level)=/);
  return start >= 0 && start < REACH && jsonValuesIn(line.slice(start)) ? start : undefined;
}

/** The column at which the logger's own part of a head line begins: its date, or what stands right before that. */
export function ownStart(line: string): number | undefined {
  const json = jsonStart(line);
  if (json !== undefined) return json;
  const reach = line.slice(0, REACH);
  const level = LEVEL.exec(reach);
  if (!level) return undefined;
  const before = reach.slice(0, level.index);
  if (DATE_BEHIND.test(reach.slice(level.index + level[0].length))) return before.search(BEFORE_LEVEL);
  const date = lastDateIn(before);
  if (date === undefined || level.index - date > NEAR) return undefined;
  // The logger left the date to its collector.
  const collected = COLLECTED.exec(before.slice(date));
  return collected ? date + collected[0].length : withBracket(line, date);
}

/** The same in a log that writes no levels. */
export function dateStart(line: string): number | undefined {
  const date = lastDateIn(line.slice(0, NEAR));
  return date === undefined ? undefined : withBracket(line, date);
}

const DATES = new RegExp(ANY_DATE);

function lastDateIn(text: string): number | undefined {
  let last: number | undefined;
  for (let found; (found = DATES.exec(text));) last = found.index;
  return last;
}

/** What is the logger's before its date: a bracket around it, and a thread, which is called as no container is. */
const BEFORE_DATE = /(?:\[(?:main|[A-Z]\w{1,40}[A-Z][a-z]\S{0,120})\] )?[[(<]?$/;

const withBracket = (line: string, date: number): number => line.slice(0, date).search(BEFORE_DATE);
