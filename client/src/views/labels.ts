import { t } from '#translate';
import {
  type Correlation,
  dayText,
  formatDelta,
  type Hit,
  type MemberAt,
  type NodeRole,
  offsetText,
  roleLabel,
  type UnreadFile,
  visibleText,
  formatSpan,
  isAboutPeriod,
  withPrecisionOf,
  writerNames,
} from '#protocol';

/** A smaller error would be rounded to zero. */
const MIN_CLOCK_ERROR_MS = 50;

/** Formats a time with its offset: `10:32:31.666 +08:00`. */
export const timeWithOffsetText = (instant: number, offsetMinutes: number): string =>
  `${timeText(instant, offsetMinutes)} ${offsetText(offsetMinutes)}`;

/** Formats a time whose zone is shown elsewhere: `10:32:31.666`. */
export const timeText = (instant: number, offsetMinutes: number): string =>
  new Date(instant + offsetMinutes * 60_000).toISOString().slice(11, 23);

/** Formats how far a clock is ahead: `2.3 s fast`. Empty if it is right. */
export function clockErrorText(aheadMs: number): string {
  if (Math.abs(aheadMs) < MIN_CLOCK_ERROR_MS) return '';
  const span =
    Math.abs(aheadMs) < 59_950 ? `${(Math.abs(aheadMs) / 1000).toFixed(1)} s` : formatSpan(Math.abs(aheadMs));
  return aheadMs > 0 ? t('{0} fast', span) : t('{0} slow', span);
}

/** Returns the day on which all periods begin, or undefined if they begin on different days. */
export function commonStartDay(
  roles: readonly Pick<NodeRole, 'from' | 'zoneOffsetMinutes'>[],
): string | undefined {
  const days = new Set(roles.map(({ from, zoneOffsetMinutes = 0 }) => dayText(from, zoneOffsetMinutes)));
  const [day] = days;
  return days.size === 1 ? day : undefined;
}

/** Formats `Around 10:32:31.666 +08:00 · server 9 (leader)`. */
export function correlationTitle(answer: Correlation): string {
  const { pivot } = answer;
  const time = withPrecisionOf(pivot, timeWithOffsetText(pivot.instant, pivot.zoneOffsetMinutes));
  const { state, role = state } = pivot.member ?? {};
  const server = writerNames({ ...answer, logs: [] })(pivot);
  const label = server !== '' && role !== undefined ? t('{0} ({1})', server, roleLabel(role)) : server;
  return visibleText(
    [t('Around {0}', time), isAboutPeriod(pivot) && formatSpan(pivot.resolutionMs ?? 0), label]
      .filter(Boolean)
      .join(' · '),
  );
}

/** Adds the correlation's window and its reason to {@link correlationTitle}: `… · ±5 s`. */
export const correlationTitleWithWindow = (answer: Correlation): string =>
  visibleText(`${correlationTitle(answer)} · ${answer.window.reason}`);

/** Lists a server's role changes in the window: `looking +0.034 s, follower +2.1 s`. */
export const roleChangeText = ({ turns: roleChanges = [] }: MemberAt): string =>
  roleChanges.map(({ role, deltaMs }) => `${roleLabel(role)} ${formatDelta(deltaMs)}`).join(t(', '));

/** Describes a server at the correlated time, for a tooltip. */
export function memberText(member: MemberAt): string {
  const { myid, name, address, state, role = state, epoch, note } = member;
  const roleChanges = roleChangeText(member);
  const parts = [
    name,
    ...(myid === undefined ? [] : [`myid ${myid}`]),
    ...(address === undefined ? [] : [address]),
    role === undefined ? t('role at this time unknown') : t('{0} at this time', roleLabel(role)),
    ...(epoch === undefined ? [] : [`epoch ${epoch}`]),
    ...(note === undefined ? [] : [note]),
    ...(roleChanges === '' ? [] : [t('then {0}', roleChanges)]),
  ];
  return visibleText(parts.join(' · '));
}

/** Formats the file's name and 1-based line: `zookeeper.log:48211`. */
export function fileAndLine(uri: string, hit: Pick<Hit, 'line'> | undefined): string {
  // A fragment only says which part of the file the log is.
  const file = uri.slice(uri.lastIndexOf('/') + 1).replace(/^untitled:|#.*/g, '');
  const name = visibleText(decodeURIComponent(file));
  return hit?.line === undefined ? name : `${name}:${hit.line + 1}`;
}

/** Prepares log text for a label: on one line, with `$(icon)` escaped. */
export const escapeLabel = (text: string): string => visibleText(text).replaceAll('$(', '\\$(').trim();

/** Prepares text for a notification, which would turn `[text](command:…)` into links. */
export const escapeNotification = (text: string): string => visibleText(text).replaceAll('](', '] (');

const COUNT_FORMATS = {
  log: (count: number) => t(count === 1 ? '{0} log' : '{0} logs', count),
  server: (count: number) => t(count === 1 ? '{0} server' : '{0} servers', count),
  incident: (count: number) => t(count === 1 ? '{0} incident' : '{0} incidents', count),
  outage: (count: number) => t(count === 1 ? '{0} outage' : '{0} outages', count),
  file: (count: number) => t(count === 1 ? '{0} file' : '{0} files', count),
};

/** Formats `1 log` or `5 logs`. */
export const countText = (count: number, noun: keyof typeof COUNT_FORMATS): string =>
  COUNT_FORMATS[noun](count);

/** Counts the unread files. The Files page has their names and the reasons. */
export const unreadText = (files: readonly UnreadFile[]): string =>
  t(
    files.some(({ partly }) => partly) ? '{0} not fully read' : '{0} not read',
    countText(files.length, 'file'),
  );

/** Returns the unread files of a correlation that have no row among its logs. */
export function unlistedUnreadFiles({ unread = [], logs }: Correlation): UnreadFile[] {
  const listedUris = new Set(logs.map(({ uri }) => uri));
  return unread.filter(({ uri }) => !listedUris.has(uri));
}

/** Names a server briefly: `server 8`, or its name if its myid is unknown. */
export const serverName = ({ myid, name }: Pick<MemberAt, 'myid' | 'name'>): string =>
  myid === undefined ? name : t('server {0}', myid);

/** Says why a log belongs to its server, for a tooltip. */
export const ownerReasonText = (reason: string): string => visibleText(t('Why this server: {0}', reason));
