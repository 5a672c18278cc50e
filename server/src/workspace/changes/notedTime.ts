import { findSpan } from '../../protocol/times/readTime.ts';

/** A local time from notes or shell output. */
export interface NotedTime {
  /** The wall-clock time, in ms as if it were UTC. */
  readonly wall: number;
  /** `CST` or `+08:00`. Absent if the line has none. */
  readonly zone?: string;
}

/** `date` and `systemctl` print whole seconds, and then the time zone. */
const SECONDS_AND_ZONE = / \d\d?:\d\d:\d\d(?: [AP]M)? (?:[A-Z]{3,5}\b|[+-]\d\d)/;

/** Finds a time that `date` printed. A date in digits must be alone on its line, or else that is a log line. */
export function findTimeInLine(line: string): NotedTime | undefined {
  const found = SECONDS_AND_ZONE.test(line) && findSpan(line);
  if (!found || (/\d[-./]\w/.test(found.text) && found.text !== line)) return undefined;
  const [
    {
      dates: [date = '', otherDate],
      msOfDay,
      zone,
    },
  ] = found.span;
  return zone && /^\d{4}/.test(date) && !otherDate ? { wall: Date.parse(date) + msOfDay, zone } : undefined;
}
