import { type Clock, localClock } from '../../log/clock.ts';
import { type Instant, instant, stamp } from '../../log/instant.ts';
import { monthNamed } from '../../log/monthNames.ts';
import { possibleOffsetsOf } from '../../log/zoneAbbreviations.ts';
import type { AttachedFile, RawLine } from '../attachments/attachments.ts';
import type { Cluster, Server } from '../cluster.ts';

const WITH_OFFSET =
  /\d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d [+-]\d{4}|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z|[+-]\d\d:?\d\d)/;
/** `2023-11-06 05:17:33 CET;`, as systemd prints it. */
const NUMERIC =
  /(?<year>\d{4})-(?<month>\d\d)-(?<day>\d\d)[ T](?<time>\d\d:\d\d:\d\d)(?: (?<zone>[A-Z]{3,5}|[+-]\d{2,4})(?=;|$))?/;
/** `Nov  6 05:17:33 2023 CET` in any language. Syslog has no year, and only a crash report has a zone. */
const WITH_MONTH =
  /(?<month>\d{1,2}(?=[月월])|\p{L}{3,9})[月월.]? {1,2}(?<day>\d{1,2}) (?<time>\d\d:\d\d:\d\d)(?:\.(?<ms>\d{3}))?(?: (?<year>\d{4})\b(?: (?<zone>[A-Z]{3,5})\b)?)?/u;

const MINUTE_MS = 60_000;
const HALF_YEAR_MS = 183 * 86_400_000;

/**
 * Reads the time on a line of Kubernetes, systemd, syslog, `dmesg -T` or a crash report. Without a time zone,
 * the one that was set or fitted for its file is used, or else that of `clock` or of the server's log.
 */
export function parseLineTime(
  raw: RawLine | undefined,
  {
    server,
    clock: hostClock = server?.logs[0]?.clock,
  }: Pick<AttachedFile, 'server'> & { readonly clock?: Clock | undefined },
  { servers, span, otherLogs }: Cluster,
): Instant | undefined {
  const text = raw?.text.slice(0, 120) ?? '';
  const clock = hostClock ?? servers[0]?.logs[0]?.clock;
  const offsetMs = hostClock?.offsetMs ?? 0;
  const absolute = Date.parse(WITH_OFFSET.exec(text)?.[0].replace(',', '.') ?? '');
  if (Number.isFinite(absolute)) return instant(absolute - offsetMs);
  const parsed = wallClockIn(text, span?.to ?? Date.now());
  if (!parsed) return undefined;
  const inUtc = possibleOffsetsOf(parsed.zone).map((minutes) => parsed.wall - minutes * MINUTE_MS);
  const byOwnZone = inUtc.map((ms) => instant(ms - offsetMs));
  if (!clock) return byOwnZone[0] ?? instant(parsed.wall);
  const own = otherLogs?.find(({ log }) => log.uri === raw?.uri && log.dialect.timeBase === 'local')?.clock;
  const { zone } = own && (own.doubt?.isFitted || !own.zone.assumed) ? own : clock;
  const asInLog = (wall: number): Instant => localClock(zone, offsetMs).toInstant(stamp(wall));
  const local = asInLog(parsed.wall);
  if (inUtc.length === 0 || byOwnZone.includes(local)) return local;
  // If the log's time zone is only assumed, the JVM could equally be logging in the host's zone or in UTC.
  const interpretations = clock.zone.assumed ? [local, ...byOwnZone, ...inUtc.map(asInLog)] : byOwnZone;
  const candidates = server ? [server] : servers;
  return (
    interpretations.find((at) => candidates.some((candidate) => mayHaveEnded(candidate, at))) ??
    interpretations[0]
  );
}

/** Reads a date and time, in ms as if it were UTC. One without a year is at most half a year after `near`. */
function wallClockIn(text: string, near: number): { wall: number; zone: string | undefined } | undefined {
  const [first] = [NUMERIC.exec(text), WITH_MONTH.exec(text)]
    .filter((match) => match !== null)
    .sort((a, b) => a.index - b.index);
  if (!first?.groups) return undefined;
  const { year, month = '', day, time = '', ms = 0, zone } = first.groups;
  const [hours, minutes, seconds] = time.split(':').map(Number);
  const inYear = (number: number): number =>
    Date.UTC(number, (monthNamed(month) ?? NaN) - 1, Number(day), hours, minutes, seconds, Number(ms));
  // A line from January may follow logs that end in December.
  const nearYear = new Date(near + HALF_YEAR_MS / 6).getUTCFullYear();
  const wall = inYear(Number(year ?? (inYear(nearYear) > near + HALF_YEAR_MS ? nearYear - 1 : nearYear)));
  return Number.isFinite(wall) ? { wall, zone } : undefined;
}

/** Whether a server was down at a time, or its log ends then, give or take two minutes. */
function mayHaveEnded({ periods }: Server, at: Instant): boolean {
  const isNear = (from: number, to: number): boolean =>
    at >= from - 2 * MINUTE_MS && at <= to + 2 * MINUTE_MS;
  const end = periods.at(-1)?.to ?? NaN;
  return isNear(end, end) || periods.some(({ role, from, to }) => role === 'down' && isNear(from, to));
}
