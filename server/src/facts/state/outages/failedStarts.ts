import { t } from '#translate';
import { instant } from '../../../log/instant.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { isServing, type Server, troublesBetween } from '../../cluster.ts';
import { FATAL_CATEGORIES, type TroubleMessage } from '../../messages/troubleMessage.ts';
import { periodsBegunIn } from '../roles/periods.ts';
import type { ServerOutage } from './outages.ts';

/** The first failure of each failed start during an outage. */
export const failedStarts = ({ server, from, to }: ServerOutage): TroubleMessage[] =>
  periodsBegunIn(server, 'starting', { from, to }).flatMap(
    (start) => troublesBetween(server, start).find(({ category }) => FATAL_CATEGORIES.has(category)) ?? [],
  );

/** Whether a server is still unavailable, and its last start failed. */
export function failsToStartNow(outage: ServerOutage): boolean {
  const last = periodsBegunIn(outage.server, 'starting', outage).at(-1);
  return (
    outage.isOpen === true && last !== undefined && failedStarts({ ...outage, from: last.from }).length > 0
  );
}

/** Fewer attempts to follow are normal in an election. */
const MIN_TRIES = 3;

/** The error that ended each attempt to follow a leader during an outage. Empty if there were only a few. */
export function failedJoins({ server, from, to }: ServerOutage): TroubleMessage[] {
  const failures = periodsBegunIn(server, 'following', { from, to })
    .filter((period) => period.to <= to && isFailedFollowAttempt(period, server))
    .flatMap(
      (period) =>
        troublesBetween(server, period).findLast(({ category }) => category.startsWith('leader-')) ?? [],
    );
  return failures.length < MIN_TRIES ? [] : failures;
}

/**
 * Whether a server followed briefly without becoming available. Some versions never log availability, so a
 * long period counts as a success.
 */
export const isFailedFollowAttempt = (period: RolePeriod, { timeoutMs }: Server): boolean =>
  period.role === 'following' && !isServing(period) && period.to - period.from <= 3 * timeoutMs;

/** The longest time between a fatal error and the exit of the process, in ms. */
const ENDING_MS = 2_000;

/** Finds the error that made a process exit during an outage that had begun for another reason. */
export function exitFailureDuring({ server, nextRole, from, to }: ServerOutage): TroubleMessage | undefined {
  if (nextRole.role === 'down' || nextRole.role === 'starting') return undefined;
  const down = periodsBegunIn(server, 'down', { from, to }).find((period) => period.from > from);
  if (!down || down.startsAtLastRecord) return undefined;
  const ending = { from: instant(Math.max(from + 1, down.from - ENDING_MS)), to: down.from };
  return troublesBetween(server, ending).find(({ category }) => FATAL_CATEGORIES.has(category));
}

/** The last failure that kept a server from recovering. */
export const lastFailure = (outage: ServerOutage): TroubleMessage | undefined =>
  failedStarts(outage).at(-1) ?? failedJoins(outage).at(-1);

/** Says why a server did not recover. Undefined if no start or join failed. */
export function failedStartText(outage: ServerOutage): string | undefined {
  const text = lastFailure(outage)?.text;
  if (text === undefined) return undefined;
  const starts = failedStarts(outage).length;
  return starts === 0
    ? t('Repeated attempts to follow the leader failed: {0}.', quoteLog(exceptionInText(text)))
    : startFailuresText(starts, exceptionInText(text));
}

export const startFailuresText = (count: number, reason: string): string =>
  count === 1
    ? t('One start attempt failed: {0}.', quoteLog(reason))
    : t('{0} start attempts failed: {1}.', count, quoteLog(reason));

/** The exception in the text of a record, without its package; the whole text if there is none. */
export const exceptionInText = (text: string): string =>
  / (?:[a-z]+\.){1,9}([\w$]{0,60}(?:Exception|Error)\b.*)/.exec(text)?.[1] ?? text;
