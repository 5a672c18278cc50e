import { LF } from '../log/ascii.ts';
import type { HeaderFinder } from '../log/format.ts';
import { readSyslogLine, withTabs } from '../log/syslogHeader.ts';
import type { UnwrappedLine } from '../log/wrapping.ts';

/** What one program printed from a line on, without a collector's wrapping and the lines of other programs. */
export interface OwnText {
  readonly text: string;
  /** For each of its lines, how many lines of the file it is below the first. */
  readonly distances: readonly number[];
  /** False if the bytes ended first. */
  readonly isComplete: boolean;
}

export const LEADING_TIME = /^.{0,40}\d\d:\d\d:\d\d/;

type Unwrap = (line: string) => Pick<UnwrappedLine, 'text' | 'source'>;

/** Unwraps a line in the log of a whole host, whose dialect keeps the headers. */
export const withoutSyslogHeader: Unwrap = (line) => {
  const parts = readSyslogLine(line);
  return parts
    ? { text: withTabs(parts.text), source: `${parts.host} ${parts.tag}` }
    : { text: line, source: '' };
};

/** Reads up to `maxLength` characters from `bytes[from]`. With `isOneRecord`, it ends with the next line that has a time. */
export function ownTextAt(
  bytes: Buffer,
  from: number,
  { unwrap, finder, maxLength }: { unwrap: Unwrap; finder: HeaderFinder; maxLength: number },
  isOneRecord: boolean,
): OwnText {
  const distances: number[] = [];
  let text = '';
  let writer: string | undefined;
  for (let start = from, end = 0, distance = 0; start < bytes.length; start = end + 1, distance++) {
    end = bytes.indexOf(LF, start);
    if (end < 0) end = bytes.length;
    if (finder.isFromOtherLog?.(bytes, start, end)) continue;
    const { text: own, source } = unwrap(bytes.toString('utf8', start, end).trimEnd());
    writer ??= source;
    if (source !== writer && source !== '') continue;
    text += `${own}\n`;
    distances.push(distance);
    const isLast = text.length >= maxLength || (isOneRecord && distance > 0 && LEADING_TIME.test(own));
    if (isLast) return { text, distances, isComplete: end < bytes.length };
  }
  return { text, distances, isComplete: false };
}
