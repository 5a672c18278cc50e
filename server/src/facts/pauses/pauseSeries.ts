import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import { type Interval, totalMs } from '../../log/instant.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { isServing, periodAt, type Server, type ServerPause } from '../cluster.ts';
import { serverName } from '../names.ts';
import { keepNewest } from '../omissions.ts';
import { withMonitorCause } from './gcEvidence.ts';
import { loggedPausesOf, maxStepDownMs } from './serverPauses.ts';

/** The maximum number of blocks parsed per GC log (2 MiB or more). Only blocks with a long pause count. */
export const MAX_GC_BLOCKS = 64;
/** How many of the pause monitor's latest reports are examined. */
const MAX_REPORTS = 500;

/**
 * Finds the pauses of a server that caused no outage, in time order. `cause` is `gc` where its GC log or its
 * pause monitor shows a GC.
 */
export const pausesWithoutOutage = cached(async (server: Server): Promise<ServerPause[]> => {
  const first = server.periods[0];
  const last = server.periods.at(-1);
  if (!first || !last) return [];
  const pauses = await loggedPausesOf(
    server,
    { from: first.from, to: last.to },
    { maxBlocks: MAX_GC_BLOCKS },
  );
  const reports = keepNewest(
    pauses.filter(({ cause }) => cause !== 'gc'),
    MAX_REPORTS,
    server,
    () => t('Only the last {0} pauses that {1} reported were analysed.', MAX_REPORTS, serverName(server)),
  );
  const analysed = pauses.filter(
    (pause) => (pause.cause === 'gc' || reports.includes(pause)) && keptRole(pause),
  );
  return mapConcurrently(analysed, 1, withMonitorCause);
});

/** Whether the server stayed available through a pause. Otherwise the pause is an incident of its own. */
function keptRole({ server, from, to }: ServerPause): boolean {
  const period = periodAt(server, from);
  // If the log never shows the server's role, it would not show the loss of that role either. Assume that
  // the server stayed available if the pause was shorter than four ping intervals.
  if (period?.role === 'unknown' && server.periods.length === 1) return to - from < 4 * server.pingMs;
  if (!period || !isServing(period) || (period.servingFrom ?? period.from) > from) return false;
  if (period.role === 'standalone') return to - from < 4 * server.pingMs;
  const mayStepDownLate = period.role === 'leading' && to - from > server.timeoutMs;
  const keptMs = Math.max(4 * server.pingMs, mayStepDownLate ? maxStepDownMs(server) : 0);
  return period === server.periods.at(-1) || period.to > to + keptMs;
}

/** Fewer pauses do not count as a series. */
const MIN_SERIES = 5;
/** The minimum share of the time that the pauses of a series take. */
const MIN_SHARE = 0.1;

/**
 * Keeps the pauses that belong to a series: five in a row that together take a tenth of the time. They must
 * be in time order.
 */
export function inSeries(pauses: readonly ServerPause[]): ServerPause[] {
  const inAnySeries = new Set<ServerPause>();
  for (let end = MIN_SERIES; end <= pauses.length; end++) {
    const run = pauses.slice(end - MIN_SERIES, end);
    const { from, to } = spanOfPauses(run);
    if (totalMs(run) >= MIN_SHARE * (to - from)) for (const pause of run) inAnySeries.add(pause);
  }
  return [...inAnySeries];
}

/** Returns the span from the start of the first pause to the end of the last. The list must not be empty. */
export const spanOfPauses = (pauses: readonly Interval[]): Interval => ({
  from: (pauses[0] as Interval).from,
  to: (pauses.at(-1) as Interval).to,
});

export const longestOf = (pauses: readonly ServerPause[]): ServerPause | undefined =>
  pauses.toSorted((a, b) => b.to - b.from - (a.to - a.from))[0];
