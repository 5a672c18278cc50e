import { findSpan, plainTimeText } from '../protocol/times/readTime.ts';
import { readOffset, readZoneName } from '../protocol/times/timeParts.ts';

const MAX_LINES_ABOVE = 200;
/** A timestamp above a fence, or above a time that was not understood, belongs to another record. */
const RECORD_BOUNDARY = /\d:\d\d:\d\d|(?<![\w.:])\d\d?:[0-5]\d\b|```|~~~/;
/** An entry of a timeline, such as `- 09:40 paged`. A digit before the time may be a date that was not understood. */
const TIME_ALONE = /^\D{0,200}(?<![\w.:])\d\d?:[0-5]\d(?!\d|:\d\d[.,]\d)/;
/** `All times are in`, `Time zone:`, or the head of a column such as `Time (`. */
const ZONE_STATEMENT =
  /(?:\ball time(?:s|stamp)s?(?: below)?(?: are)?(?: in)? |\btimes (?:are |in ){1,2}|^\W{0,4}time ?zone: ?|(?:\btime(?:line)?|时间线?) ?\()(.{1,60})/i;

/**
 * Returns the time of the last of some lines of notes, as it could be typed. `reach` says what counts besides a
 * date with a time on that line: a time alone, and then also a timestamp above it.
 */
export function timeInNotes(lines: readonly string[], reach: 'dated' | 'line' | 'above'): string | undefined {
  const own = lines.at(-1) ?? '';
  const nearest = lines
    .slice(reach === 'above' ? -MAX_LINES_ABOVE : -1)
    .findLast((line) => findSpan(line) ?? RECORD_BOUNDARY.test(line));
  const found =
    findSpan(nearest ?? '') ?? (reach !== 'dated' && TIME_ALONE.test(own) && findSpan(own, false));
  if (!found) return undefined;
  // A pasted log line keeps the time zone of its log.
  const isPasted = reach === 'dated' || /:\d\d[.,]\d/.test(found.text) || isInFence(lines);
  const zone = isPasted || found.span[0].zone ? undefined : lines.map(statedZone).findLast(Boolean);
  return zone ? `${found.text} ${zone}` : found.text;
}

/** Whether a line is a list item that begins with a time of day, such as `- 09:40 paged`. No log continues like that. */
export const isTimelineEntry = (line: string): boolean =>
  /^ {0,8}(?:[-*+]|\d{1,3}\.) [`*]{0,2}\d\d?:[0-5]\d/.test(line);

const isInFence = (lines: readonly string[]): boolean =>
  lines.filter((line) => /^ {0,8}(?:```|~~~)/.test(line)).length % 2 === 1;

function statedZone(line: string): string | undefined {
  const [, rest] = ZONE_STATEMENT.exec(plainTimeText(line.slice(0, 300))) ?? [];
  return rest && (readOffset(rest, ' ', false) ?? readZoneName(rest, false))?.zone;
}
