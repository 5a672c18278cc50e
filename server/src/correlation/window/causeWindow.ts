import { t } from '@vscode/l10n';
import type { PivotFacts } from '../../facts/links/pivotFacts.ts';
import { type Limit, phaseOf, type Timing, type Timings, timingsOf } from '../../facts/setup/timings.ts';
import { type Interval, shift } from '../../log/instant.ts';
import type { QuorumTimeout, SessionTimeout } from '../../log/timeout.ts';
import type { CorrelationWindow } from '../../protocol/correlation.ts';
import { formatSpan } from '../../protocol/spans.ts';
import type { Ensemble, Member } from '../../workspace/nodes/ensemble.ts';

/** The usual width of a window, and the servers. */
export interface WindowOptions {
  /** Half the usual width, in ms. The window always extends this far after the pivot. */
  readonly halfMs: number;
  /** Whether the user asked for this width, which is then kept. */
  readonly isAsked: boolean;
  readonly ensemble: Ensemble | undefined;
  /** True while the servers are still being identified. */
  readonly isPending: boolean;
}

/** Whether the window of a pivot depends on the servers. */
export const needsServers = ({ timeout }: Pick<PivotFacts, 'timeout'>): boolean =>
  timeout !== undefined && timeout.kind !== 'itself';

/**
 * Chooses the window around a pivot. It reaches back over the timeout that the pivot reports, if its length
 * is known, or to the start of an event with a duration. The result includes the reason and any assumptions.
 */
export function causeWindow(facts: PivotFacts, options: WindowOptions): CorrelationWindow {
  const { timeout, eventPeriod, instant } = facts;
  const { halfMs, ensemble } = options;
  if (!timeout || options.isAsked) return around(eventPeriod ?? { from: instant, to: instant }, halfMs);
  if (timeout.kind === 'itself') return around({ from: shift(instant, -timeout.ms), to: instant }, halfMs);
  const pending = options.isPending ? { provisional: true as const } : {};
  const member = facts.uri === undefined ? undefined : ensemble?.memberOf(facts.uri);
  const reach =
    timeout.kind === 'session'
      ? sessionReach(timeout, timingsOf(member, ensemble))
      : quorumReach(timeout, facts, member, ensemble);
  const notes = pending.provisional ? [] : (reach.notes ?? []);
  const more = { ...(notes.length > 0 ? { notes: [...notes] } : {}), ...pending };
  if (reach.ms === undefined) {
    const usual = around({ from: instant, to: instant }, halfMs);
    const why = pending.provisional
      ? t("still searching the logs for this server's timeout setting")
      : reach.words;
    return { ...usual, reason: t('{0}: {1}', usual.reason, why), ...more };
  }
  return {
    from: shift(instant, -reach.ms),
    to: shift(instant, halfMs),
    reason: t('{0} before: {1}', formatSpan(reach.ms), reach.words),
    ...more,
  };
}

/**
 * How far a timeout reaches back, and how that was calculated. Without `ms`, `words` says why it is unknown.
 */
interface TimeoutReach {
  readonly ms?: number;
  readonly words: string;
  /** Assumptions. */
  readonly notes?: readonly string[];
}

function around(interval: Interval, halfMs: number): CorrelationWindow {
  const half = `±${formatSpan(halfMs)}`;
  const length = interval.to - interval.from;
  return {
    from: shift(interval.from, -halfMs),
    to: shift(interval.to, halfMs),
    reason: length < 1 ? half : t('{0} around the reported duration of {1}', half, formatSpan(length)),
  };
}

/**
 * Calculates how far a session timeout reaches back. ZooKeeper checks for expiry once per tick, so the
 * client's last message may be up to one tick older than the timeout (ExpiryQueue.roundToNextInterval).
 */
function sessionReach({ ms, sessionId }: SessionTimeout, { tickTime }: Timings): TimeoutReach {
  if (ms === undefined)
    return { words: t('this line does not show the timeout of {0}', sessionId ?? t('the session')) };
  const timeoutLabel = t('session timeout {0}', formatSpan(ms));
  if (!tickTime)
    return {
      ms,
      words: timeoutLabel,
      notes: [t('a session expires up to one tick after its timeout, and tickTime is unknown')],
    };
  return {
    ms: ms + tickTime.value,
    words: t('{0}, plus up to one tick ({1} ms)', timeoutLabel, tickTime.value),
    notes: tickTime.notes,
  };
}

function quorumReach(
  timeout: QuorumTimeout,
  { instant }: PivotFacts,
  member: Member | undefined,
  ensemble: Ensemble | undefined,
): TimeoutReach {
  const timings = timingsOf(member, ensemble);
  const phase = timeout.phase ?? phaseOf(timeout, instant, member, ensemble);
  const limit: Limit = phase === 'joining' ? 'initLimit' : 'syncLimit';
  const { tickTime, [limit]: ticks } = timings;
  if (!tickTime || !ticks) {
    const missing = tickTime ? limit : ticks ? 'tickTime' : t('{0} and {1}', 'tickTime', limit);
    const note = timeout.isAssumed
      ? t("this may be a timeout, but its length is unknown without zoo.cfg or the server's startup lines")
      : t("this is a timeout, but its length is unknown without zoo.cfg or the server's startup lines");
    return {
      words: t('{0} unknown for {1}', missing, member?.node.name ?? t('this server')),
      notes: [note],
    };
  }
  const late = timeout.seenWithinTick ? tickTime.value : 0;
  let words = `tickTime ${tickTime.value} × ${limit} ${ticks.value}`;
  if (late > 0) words = t('{0}, plus up to one tick ({1} ms)', words, late);
  if (phase === 'joining') words = t('{0}, during the initial sync', words);
  if (timeout.isAssumed) words = t('{0}, assuming a timeout closed the connection', words);
  return {
    ms: tickTime.value * ticks.value + late,
    words,
    notes: [
      ...new Set([...tickTime.notes, ...ticks.notes]),
      ...(phase === undefined ? [assumedSyncNote(tickTime, timings.initLimit)] : []),
    ],
  };
}

/** Notes that the learner is assumed to have finished syncing, and gives its timeout if it had not. */
function assumedSyncNote(tickTime: Timing, initLimit: Timing | undefined): string {
  const words = t('assuming that the follower had finished syncing, which the logs do not show');
  if (!initLimit) return words;
  const product = `tickTime ${tickTime.value} × initLimit ${initLimit.value}`;
  const span = formatSpan(tickTime.value * initLimit.value);
  return t('{0}; during the initial sync the timeout is {1} = {2}', words, product, span);
}
