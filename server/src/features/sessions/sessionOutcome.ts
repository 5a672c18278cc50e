import { t } from '#translate';
import { capitalised } from '../../facts/names.ts';
import { instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import type { SessionAnswer, SessionInLogs, SessionLine, SessionStep } from '../../protocol/session.ts';

const CREATIONS: ReadonlySet<string> = new Set(['created', 'creation-committed']);
const EXPIRIES: ReadonlySet<string> = new Set(['expired', 'expiry-committed']);
const ENDS: ReadonlySet<string> = new Set([
  ...EXPIRIES,
  'expired-by-force',
  'closed-by-server',
  'closing',
  'close-committed',
  'ended',
]);

const isExpiry = ({ kind }: SessionStep): boolean => EXPIRIES.has(kind);

/**
 * Returns the step that ended a session. A step that may not have taken effect counts only if there is no
 * other. One that certainly did not, such as an uncommitted expiry, never counts.
 */
export function endingStepOf(life: readonly SessionStep[]): SessionStep | undefined {
  const ends = life.filter(({ kind, doubt }) => ENDS.has(kind) && !doubt?.certain);
  return ends.find(({ doubt }) => !doubt) ?? ends[0];
}

/** The last step up to an instant that shows which server the client was connected to. */
const connectionBefore = (life: readonly SessionStep[], at: number): SessionStep | undefined =>
  life.findLast(({ kind, instant }) => (kind === 'moved' || kind === 'established') && instant <= at);

/**
 * Summarises a session in one line: `Created 17:48:41 · expired 17:49:45: server 4 paused for 15.7 s (Full
 * GC)`.
 *
 * A date is shown only if it differs from that of the previous time. The first time is compared with
 * `referenceInstant`.
 */
export function outcomeLine(
  answer: SessionAnswer,
  zone: string,
  referenceInstant?: number,
): string | undefined {
  const { logs } = answer;
  const time = timeFormatter(zone, referenceInstant);
  if (!logs?.seen?.first) return capitalised(lastDisruption(answer, time) ?? '') || undefined;
  const { life, seen, mintedBy } = logs;
  const first = logs.seen.first;
  const end = endingStepOf(life);
  const creation = life.find(({ kind }) => CREATIONS.has(kind));
  const refusal = life.find(({ kind }) => kind === 'refused');
  const endOrRefusal = end ?? refusal;
  const parts: string[] = [];
  if (creation) parts.push(t('Created {0}', time(creation.instant)));
  else if (!endOrRefusal || first.instant < endOrRefusal.instant)
    parts.push(t('First seen {0}', time(first.instant)));

  const connection = connectionBefore(life, endOrRefusal ? endOrRefusal.instant - REVALIDATION_MS : Infinity);
  const myid = Number(connection?.node);
  if (mintedBy?.myid !== undefined && Number.isInteger(myid) && myid !== mintedBy.myid)
    parts.push(t('moved to server {0}', myid));

  if (end) parts.push(describeEnd(end, time(end.instant), logs));
  else if (answer.disruptions?.length) parts.push(lastDisruption(answer, time) ?? '');
  else if (refusal) parts.push(t('refused as invalid {0}', time(refusal.instant)));
  else if (seen.last && seen.last.instant - first.instant >= 1000)
    parts.push(t('last seen {0}', time(seen.last.instant)));
  if (!end && life.some((step) => isExpiry(step))) parts.push(t('its logged expiry was never committed'));
  return capitalised(parts.join(' · '));
}

/** Says what a session deleted: `Deleted “/a”`. Undefined if it deleted no znode of another session. */
export function deletedText({ deleted }: SessionAnswer): string | undefined {
  if (!deleted) return undefined;
  const path = quoteLog(deleted.latest.at(-1)?.path ?? '');
  return deleted.count === 1
    ? t('Deleted {0}', path)
    : t('Deleted {0} and at least {1} more', path, deleted.count - 1);
}

/** Names a session's ephemeral znodes: `Owned “/a”`. */
export function ownedText({ owned, disruptions }: SessionAnswer): string | undefined {
  if (!owned) return undefined;
  const path = quoteLog(
    disruptions?.findLast(({ ephemerals }) => ephemerals?.length)?.ephemerals?.[0] ?? owned.paths[0] ?? '',
  );
  return owned.count === 1
    ? t('Owned {0}', path)
    : t('Owned {0} and at least {1} more', path, owned.count - 1);
}

/** Names the znode that matters most. An expiry deletes what the session owned, so that comes before its own work. */
export const znodeText = (answer: SessionAnswer): string | undefined =>
  (answer.logs?.life.some(isExpiry) ? ownedText(answer) : undefined) ??
  deletedText(answer) ??
  ownedText(answer);

/** A step in our `words`, or a line with its own `text`. A line of prose has no time. */
type HistoryStep = Pick<SessionStep, 'uri' | 'line' | 'words' | 'kind' | 'times' | 'doubt'> &
  Partial<Pick<SessionLine, 'instant' | 'text'>>;

/** Returns the steps of a session's life, with its latest deletions and the other lines about it among them. */
export function stepsOfSession({ logs, deleted, otherLines = [] }: SessionAnswer): HistoryStep[] {
  const steps: HistoryStep[] = [...(logs?.life ?? [])];
  const additions: HistoryStep[] = [
    ...(deleted?.latest ?? []).map(({ path, ...line }) => ({
      ...line,
      kind: 'deleted',
      words: t('deleted {0}', quoteLog(path)),
      times: 1,
    })),
    ...otherLines.map((line) => ({ ...line, kind: 'line', words: '' })),
  ];
  const timeOf = ({ instant: at }: HistoryStep): number => at ?? Infinity;
  for (const addition of additions) {
    const isBefore = (step: HistoryStep): boolean =>
      timeOf(step) <= timeOf(addition) || CREATIONS.has(step.kind);
    steps.splice(steps.findLastIndex(isBefore) + 1, 0, addition);
  }
  return steps;
}

/** Describes the last disruption of a session whose end is not in the server logs. */
function lastDisruption({ disruptions }: SessionAnswer, time: (ms: number) => string): string | undefined {
  const last = disruptions?.at(-1);
  if (!last) return undefined;
  const { outcome, from, to, cause } = last;
  // A cause without a fix means that nothing was wrong.
  if (cause.fix === undefined) return t('closed by the client {0}', time(to));
  if (outcome === 'survived') return t('survived a lost connection {0}: {1}', time(from), cause.words);
  return outcome === 'expired'
    ? t('expired by {0}: {1}', time(to), cause.words)
    : t('disconnected {0}: {1}', time(from), cause.words);
}

/**
 * A reconnect this close to the session's end is ignored, because it was an attempt that the leader refused.
 */
const REVALIDATION_MS = 250;

function describeEnd({ kind, doubt }: SessionStep, time: string, { expiryCause }: SessionInLogs): string {
  if (doubt) return EXPIRIES.has(kind) ? t('possibly expired {0}', time) : t('possibly closed {0}', time);
  if (EXPIRIES.has(kind))
    return expiryCause ? t('expired {0}: {1}', time, expiryCause.words) : t('expired {0}', time);
  if (kind === 'expired-by-force') return t('expired by an administrator {0}', time);
  if (kind === 'closed-by-server') return t('closed by the server {0}', time);
  return kind === 'ended' ? t('ended {0}', time) : t('closed by the client {0}', time);
}

/** Returns a formatter for times to the second. It omits the date if the previous call had the same one. */
function timeFormatter(zone: string, referenceInstant: number | undefined): (ms: number) => string {
  let day = referenceInstant === undefined ? '' : formatMoment(instant(referenceInstant), zone).slice(0, 10);
  return (ms) => {
    const moment = formatMoment(instant(ms), zone);
    const start = moment.startsWith(`${day} `) ? 11 : 0;
    day = moment.slice(0, 10);
    return moment.slice(start, 19);
  };
}
