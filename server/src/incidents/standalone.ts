import { type Interval, shift } from '../log/instant.ts';
import { periodAt, type Server } from './cluster.ts';
import { type ExplainedOutage, faultOf, faultOfDisk } from './explainedOutage.ts';
import { blameOf, pausesOf } from './gcLogsAlone.ts';
import type { ServerOutage } from './outages.ts';
import { toldPauses } from './standstills.ts';

/** Stalls of one server that are told: the latest. */
const MOST = 500;

/**
 * Finds where a server without an ensemble stalled for longer than the shortest timeout of a session, two ticks. It loses no role by
 * that, yet nobody can write.
 */
export async function stallsOfStandalone(server: Server): Promise<ExplainedOutage[]> {
  const { periods, troubles, pingMs } = server;
  const [first, last] = [periods[0], periods.at(-1)];
  if (!first || !last || !periods.some(({ role }) => role === 'standalone')) return [];
  const outageIn = ({ from, to }: Interval): ServerOutage[] => {
    const period = periodAt(server, from);
    const counts = period?.role === 'standalone' && to - from >= 4 * pingMs;
    return counts ? [{ server, from, to, was: period, by: period }] : [];
  };
  const pauses = [...(await pausesOf(server)), ...toldPauses(server, { from: first.from, to: last.to })];
  const syncs = troubles.filter(({ is }) => is === 'disk-slow');
  // A pause is told by each monitor, and lengthens the sync that it falls into.
  const stalls: ExplainedOutage[] = [];
  for (const stall of [
    ...pauses.flatMap((pause) => outageIn(pause).map((one) => ({ ...one, ...blameOf(pause) }))),
    ...syncs.flatMap((sync) =>
      outageIn({ from: shift(sync.at, -(sync.ms ?? 0)), to: sync.at }).map((one) =>
        faultOf(one, faultOfDisk(sync)),
      ),
    ),
  ])
    if (!stalls.some(({ from, to }) => from < stall.to && stall.from < to)) stalls.push(stall);
  return stalls.sort((a, b) => a.from - b.from).slice(-MOST);
}
