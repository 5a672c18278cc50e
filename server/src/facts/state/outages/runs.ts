import { t } from '#translate';
import { instant } from '../../../log/instant.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { shownTemplate } from '../../messages/repeatedWarnings.ts';
import { serverName } from '../../names.ts';
import { keepNewest } from '../../omissions.ts';
import { lastPeriod, nextPeriod, periodsBegunIn } from '../roles/periods.ts';
import { failedStarts, failsToStartNow } from './failedStarts.ts';
import type { ServerOutage } from './outages.ts';

/** How many earlier process runs are analysed in one outage. The newest are kept. */
const MAX_RUNS = 10;

/**
 * Finds the process runs in an outage that were followed by another start, newest first. Each is returned as
 * the outage up to the end of that run. If consecutive starts fail in the same way, only the last one counts.
 */
export function earlierRuns(outage: ServerOutage): ServerOutage[] {
  const { server, from } = outage;
  const starts = periodsBegunIn(server, 'starting', outage);
  const failures = starts.map((start) => {
    const [failure] = failedStarts({ ...outage, from: start.from, to: start.from });
    return failure && shownTemplate(failure.text);
  });
  const runs = starts.flatMap((next, index): ServerOutage[] => {
    const startedAt = starts[index - 1]?.from ?? from;
    const down = lastPeriod(server, 'down', next.from);
    const end = down && down.from >= startedAt ? down.from : next.from;
    const failure = failures[index - 1];
    const isNotable =
      failure === undefined ? end - startedAt >= server.timeoutMs : failure !== failures[index];
    const to = instant(Math.min(end, next.from - 1));
    return isNotable ? [{ ...outage, to, isOpen: true, isEarlierRun: true }] : [];
  });
  return keepNewest(runs, MAX_RUNS, server, () =>
    t('Only the last {0} attempts to start {1} in one outage were analysed.', MAX_RUNS, serverName(server)),
  ).reverse();
}

/** A fault that persists would have shown again once a process has run for this many timeouts. */
const MIN_TIMEOUTS = 3;

/**
 * Whether a server is still unavailable, and its last run was long enough to show which faults it still has.
 */
export function hasLongLastRun({ server, from, to, isOpen }: ServerOutage): boolean {
  const start = lastPeriod(server, 'starting', to)?.from ?? from;
  return isOpen === true && to - start > MIN_TIMEOUTS * server.timeoutMs;
}

/**
 * Returns the `starting` period of the last process, if it has neither joined nor failed when the logs end.
 */
export const pendingStart = (outage: ServerOutage): RolePeriod | undefined =>
  outage.isOpen && outage.server.periods.at(-1)?.role !== 'down' && !failsToStartNow(outage)
    ? periodsBegunIn(outage.server, 'starting', outage).at(-1)
    : undefined;

/**
 * Whether the last run of a server that is still unavailable got further than an earlier one, which failed to
 * start or ran standalone.
 */
export function gotFurther(outage: ServerOutage, earlier: ServerOutage): boolean {
  const { server, to } = outage;
  const start = pendingStart(outage);
  const startedAt = lastPeriod(server, 'starting', earlier.to);
  const election = start && nextPeriod(server, 'looking', start.from);
  if (!election || !startedAt || startedAt.from < outage.from) return false;
  const run = { ...earlier, from: startedAt.from };
  if (!hasFailedToStart(run)) return false;
  // The election port is opened while the first election is already running.
  return periodsBegunIn(server, 'looking', run).length === 0 || to - election.from >= server.timeoutMs;
}

/** Whether any start during an outage failed, or ended in standalone mode. */
export const hasFailedToStart = (outage: ServerOutage): boolean =>
  failedStarts(outage).length > 0 || periodsBegunIn(outage.server, 'standalone', outage).length > 0;
