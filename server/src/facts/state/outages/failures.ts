import { instant, type Interval, shift } from '../../../log/instant.ts';
import { troublesBetween } from '../../cluster.ts';
import type { TroubleMessage, TroubleCategory } from '../../messages/troubleMessage.ts';
import { periodsBegunIn } from '../roles/periods.ts';
import { isInOwnLog, type ServerOutage } from './outages.ts';

/** How far from the start of an outage its cause is searched, beyond the server's own timeout, in ms. */
export const NEAR_MS = 2_000;

/** The time in which an error can be the cause of an outage. */
export function onsetOf(outage: ServerOutage): Interval {
  const { server, lostRole, nextRole, from, to } = outage;
  const isLogged = isInOwnLog(outage);
  // An error after which the server became available again is not the cause.
  const availableFrom =
    lostRole.role === 'unknown' || lostRole.beganBefore ? -Infinity : (lostRole.servingFrom ?? lostRole.from);
  // Neither is the error of a second process that was started by mistake.
  const earliestCause = lostRole.hasSecondStart && nextRole.startsAtLastRecord ? from : availableFrom;
  return {
    from: instant(Math.max(earliestCause, from - NEAR_MS - (isLogged ? server.timeoutMs : 0))),
    // An error of the next process is not the cause.
    to: instant(
      isLogged
        ? Math.min(to, from + 1_000, nextRole.role === 'down' ? nextRole.to : Infinity)
        : from + NEAR_MS,
    ),
  };
}

/** Finds the errors of some kinds that a server logged as its outage began, in time order. */
export const troublesAtStart = (
  outage: ServerOutage,
  ...kinds: readonly TroubleCategory[]
): TroubleMessage[] =>
  outage.stall
    ? []
    : troublesBetween(outage.server, onsetOf(outage)).filter(({ category }) => kinds.includes(category));

/**
 * Whether the outage began with silence on an open connection between leader and follower. A fault of the
 * election port alone cannot explain such an outage.
 */
export function beganWithSilence({ server, from, to, lostRole }: ServerOutage): boolean {
  const isRestart = periodsBegunIn(server, 'starting', { from, to }).length > 0;
  const span = { from: shift(from, -server.timeoutMs), to: shift(from, server.timeoutMs) };
  return (
    (lostRole.role === 'leading' && !isRestart) ||
    troublesBetween(server, span).some(({ category }) => category.endsWith('-silence'))
  );
}
