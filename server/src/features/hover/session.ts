import { t } from '@vscode/l10n';
import { epochOfStamp, formatUptime } from '../../cluster/ids.ts';
import { type Instant, instant } from '../../log/instant.ts';
import { formatMoment, formatTime } from '../../log/zone.ts';
import type { SessionAnswer, SessionInLogs, SessionPlace, SessionStep } from '../../protocol/session.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { card } from '../markdown.ts';
import { countWords, sessionAnswer, timesWords } from '../sessions/session.ts';
import type { HoverContext } from './context.ts';

/** Steps of a session's life in a hover: the first and the last of them. */
const MOST_STEPS = 8;
const MOST_SHARING = 4;

type Row = [label: string, value: string];

/**
 * Explains a session id: who minted it and when, and what happened to the session by the logs. `place` is the id's; columns count UTF-16
 * units.
 */
export function explainSession(
  id: bigint,
  place: { readonly line: number; readonly character: number },
  { sessions, clock }: Pick<HoverContext, 'sessions' | 'clock'>,
): string {
  const answer = sessionAnswer(id, sessions?.known);
  if (answer.clock === 'unknown') return card(t('Session {0}', answer.id), '', [], [answer.reason]);
  const { logs } = answer;
  const zone = clock.zone.name;
  const rows: Row[] = [
    ...(logs ? lifeRows(logs, zone) : []),
    ...(logs ? seenRows(logs, zone) : []),
    [t('Server that minted it'), minterWords(answer)],
    [t('Number in its tenure'), numberWords(answer.counter)],
    [t('Clock'), clockWords(answer)],
    ...roleRows(answer, zone),
    [t('Java hash'), hashWords(answer)],
  ];
  const notes = [answer.reason, ...(logs?.notes ?? []), ...unreadNotes(sessions, logs)];
  const minter = answer.isOfAnyServer ? '' : t('minted by server {0}', answer.myid);
  return card(t('Session {0}', answer.id), minter, rows, notes, linksOf(answer, place, sessions));
}

function minterWords({ myid, isOfAnyServer, logs }: SessionAnswer): string {
  if (isOfAnyServer && !logs?.mintedBy) return t('the id does not tell');
  if (!logs) return String(myid);
  const { mintedBy } = logs;
  if (!mintedBy) return t('{0}, not in any open log', myid);
  const parts = [mintedBy.myid ?? myid, mintedBy.addresses[0], mintedBy.name];
  const words = parts.filter((part) => part !== undefined && part !== '').join(' · ');
  return mintedBy.logs.length === 0 ? t('{0}, not in any open log', words) : words;
}

function numberWords(counter: number): string {
  return counter === 0 ? t('0 (the first session since that server took its role)') : String(counter);
}

function clockWords({ clock, stampMs }: SessionAnswer): string {
  return clock === 'epoch'
    ? t('{0}, when the role began', formatMoment(instant(epochOfStamp(stampMs)), 'UTC'))
    : t('host uptime {0} when the role began', formatUptime(stampMs));
}

function roleRows({ clock, roleStart, logs }: SessionAnswer, zone: string): Row[] {
  if (clock === 'epoch') return [];
  if (!roleStart) return logs?.noRoleStart === undefined ? [] : [[t('Role began'), logs.noRoleStart]];
  const about = ({ instant: at, plusMinusMs }: { instant: number; plusMinusMs: number }): string =>
    `${formatMoment(instant(at), zone)} ± ${formatSpan(plusMinusMs)}`;
  return [
    [t('Role began'), about(roleStart)],
    ['', roleStart.reason],
    ...(logs?.boot
      ? [[t('Host booted'), t('{0}, as {1}', about(logs.boot), logs.boot.reason)] satisfies Row]
      : []),
  ];
}

function hashWords({ hash, logs }: SessionAnswer): string {
  const words = `0x${(hash >>> 0).toString(16)}`;
  if (!logs) return words;
  const { sharesHashWith, pending } = logs;
  if (sharesHashWith.length === 0)
    return pending.length > 0
      ? t('{0} · shared with no other id in the logs read so far', words)
      : t('{0} · shared with no other id in these logs', words);
  const more = sharesHashWith.length - MOST_SHARING;
  const others = sharesHashWith.slice(0, MOST_SHARING).join(t(', '));
  return t('{0} · shared with {1}', words, more > 0 ? t('{0} and {1} more', others, more) : others);
}

function seenRows({ seen, pending }: SessionInLogs, zone: string): Row[] {
  if (!seen) return pending.length > 0 ? [] : [[t('Seen'), t('in no log that is known here')]];
  const { logs, lines, first, last } = seen;
  const node = ({ node: label }: SessionPlace): string => (label === undefined ? '' : ` (${label})`);
  const words = [
    countWords(logs, lines),
    ...(first ? [t('first {0}', formatMoment(first.instant as Instant, zone) + node(first))] : []),
    ...(first && last && last.instant > first.instant
      ? [t('last {0}', momentAfter(last.instant, first.instant, zone) + node(last))]
      : []),
  ];
  return [[t('Seen'), words.join(' · ')]];
}

/** A moment without its date where that is the date of another. */
function momentAfter(ms: number, other: number, zone: string): string {
  const moment = formatMoment(instant(ms), zone);
  return moment.slice(0, 10) === formatMoment(instant(other), zone).slice(0, 10)
    ? formatTime(instant(ms), zone)
    : moment;
}

function lifeRows({ life }: SessionInLogs, zone: string): Row[] {
  const left = life.length - MOST_STEPS;
  const half = MOST_STEPS / 2;
  const shown = left > 0 ? [...life.slice(0, half), undefined, ...life.slice(-half)] : life;
  return shown.map((step, index): Row => {
    const label = index === 0 ? t('Life') : '';
    return [label, step ? stepRow(step, life[0] ?? step, zone) : t('… {0} more', left)];
  });
}

function stepRow(
  { kind, instant: at, words, times, doubt }: SessionStep,
  first: SessionStep,
  zone: string,
): string {
  const when = momentAfter(at, first.instant, zone);
  const step = `${when} · ${timesWords(words, kind, times)}`;
  if (!doubt) return step;
  return doubt.certain
    ? t('{0}. Did not hold: {1}', step, doubt.words)
    : t('{0}. Perhaps not: {1}', step, doubt.words);
}

function unreadNotes(sessions: HoverContext['sessions'], logs: SessionInLogs | undefined): string[] {
  if (!sessions) return [];
  if (!sessions.known) return [t('What the logs tell of it is still being read.')];
  if (!logs || logs.pending.length === 0) return [];
  return [
    t(
      logs.pending.length === 1 ? 'One log is still being read.' : '{0} logs are still being read.',
      logs.pending.length,
    ),
  ];
}

function linksOf(
  { id, logs }: SessionAnswer,
  { line, character }: { readonly line: number; readonly character: number },
  sessions: HoverContext['sessions'],
): string[] {
  const links = sessions?.links;
  if (!links) return [];
  const first = logs?.seen?.first;
  return [
    `[${t('Go to references')}](${links.references(line, character)})`,
    `[${t('Copy')}](${links.copy(id)})`,
    ...(first ? [`[${t('Correlate its first line')}](${links.correlate(first.uri, first.line)})`] : []),
  ];
}
