import { printedText } from '../../files/logFile.ts';
import { readSyslogLine, type SyslogLine } from '../../log/syslogHeader.ts';
import { DAY_MS } from '../../protocol/units.ts';

/** What identifies a dated line, whatever a collector or `grep` put around it. */
export interface LineKey {
  /** The time as the logger wrote it, without a time zone. */
  readonly at: number;
  /** The day, the time and the text after them. */
  readonly key: string;
  /** Whether a collector or `grep` added something to the line. */
  readonly isWrapped: boolean;
  readonly syslog?: SyslogLine | undefined;
  /** Set if only the syslog dated it. It may then continue a record, as a stack trace does. */
  readonly isBare?: true;
}

const TIME = /(?:(\d{4})-(\d\d)-(\d\d)[T ])?(\d\d):(\d\d):(\d\d)/;
/** A path or a line number from `grep`, or a container's name. */
const PREFIX = /[:|] ?\[?$|[a-z]-(?:\d{1,10}-)?\[?$/;
/** In a collected text, a logger's own time begins before this column. */
const MAX_TIME_COLUMN = 24;

/** Identifies a line whose dialect reads this stamp on it. */
export function lineKeyOf(line: string, stamp: number): LineKey {
  const outer = TIME.exec(line);
  const start = line.slice(0, outer?.index ?? 0).lastIndexOf(':') + 1;
  const syslog = readSyslogLine(line) ?? (start > 0 ? readSyslogLine(line.slice(start)) : undefined);
  const printed = syslog?.text.trimEnd() ?? printedText(line);
  const inner = printed === line ? null : TIME.exec(printed);
  const isInner = inner !== null && inner.index <= MAX_TIME_COLUMN;
  const time = isInner ? inner : outer;
  const at = time ? writtenTime(time, stamp) : stamp;
  const day = new Date(at).getUTCDate();
  if (syslog && !isInner) {
    const key = `${day} ${Math.floor((at % DAY_MS) / 1000)} ${syslog.host} ${syslog.tag} ${syslog.pid} ${printed}`;
    return { at, key, isWrapped: true, syslog, isBare: true };
  }
  const text = time ? time.input.slice(time.index + time[0].length - 'hh:mm:ss'.length) : line;
  const isWrapped = isInner || PREFIX.test(line.slice(0, time?.index ?? 0));
  return { at, key: `${day} ${text.replaceAll('#011', '\t')}`, isWrapped, syslog };
}

/** Reads a time to the second. Without an ISO date, its day is the one nearest to the stamp. */
function writtenTime([, year, month, day, hour, minute, second]: RegExpExecArray, stamp: number): number {
  const ms = ((Number(hour) * 60 + Number(minute)) * 60 + Number(second)) * 1000;
  return year === undefined
    ? Math.round((stamp - ms) / DAY_MS) * DAY_MS + ms
    : Date.UTC(Number(year), Number(month) - 1, Number(day)) + ms;
}

/** Returns the end that a line and its key have in common, unless the line is JSON. */
export function endOf(text: string): string {
  const end = text.slice(-16).replaceAll('#011', '\t').slice(-12);
  return end.slice(Math.max(end.lastIndexOf(' '), end.lastIndexOf('\t'), end.lastIndexOf(':')) + 1);
}

/** Identifies a line without a date by its last word, which no prefix changes. '' if it has none. */
export const lastWordOf = (line: string): string =>
  printedText(line)
    .slice(-80)
    .split(/[\s:-]|#011/)
    .findLast(Boolean) ?? '';
