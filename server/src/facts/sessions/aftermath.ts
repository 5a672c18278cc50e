// What the start or stop of a server explains about its clients.
import { cached } from '../../log/cached.ts';
import type { ClientEventKind } from '../../log/clientEvent.ts';
import type { Instant, Span } from '../../log/instant.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { type Cluster, isServing, type Server } from '../cluster.ts';
import { jvmLivesOf } from '../ends/lastSeen.ts';
import { isGap, lastPeriod, nextServing, periodBegunBy } from '../state/roles/periods.ts';
import type { ClientLog } from './clientLogs.ts';

/** The moment at which a new leader or a standalone server began to time all sessions anew. */
export interface TimerReset {
  readonly server: Server;
  readonly at: Instant;
  /** The start of its process, if that had not served before. It then loaded the sessions from disk. */
  readonly start: RolePeriod | undefined;
}

/** A standalone server logs its role first, and may then load its data for this long, in ms. */
const LOADING_MS = 10_000;

/** Finds the reset one timeout before an expiry. A session that nobody uses any more expires then. */
export function resetBefore(
  expiredAt: number,
  timeoutMs: number,
  { members }: Cluster,
): TimerReset | undefined {
  for (const server of members) {
    const period = periodBegunBy(server, expiredAt - timeoutMs / 2);
    if (!period || period.beganBefore || !isServing(period)) continue;
    const isStandalone = period.role === 'standalone';
    const at = period.servingFrom ?? period.from;
    const lateMs = expiredAt - timeoutMs - at;
    // Sessions expire at the next tick, which lasts two pings.
    const isDue = -server.pingMs <= lateMs && lateMs <= 3 * server.pingMs + (isStandalone ? LOADING_MS : 0);
    if (!isDue || !(isStandalone || period.role === 'leading')) continue;
    const start = lastPeriod(server, 'starting', period.from);
    return {
      server,
      at,
      start: start && (isStandalone || nextServing(server, start.from) === period) ? start : undefined,
    };
  }
  return undefined;
}

/** Returns the only server, if its GC logs show that one JVM ended at an instant, and that the next began later. */
export async function serverEndedAt(
  at: Instant,
  { members: [server, other] }: Cluster,
): Promise<Server | undefined> {
  const lives = server && !other ? await jvmLivesOf(server.gcLogs) : [];
  const later = lives.filter(({ to }) => to > at + CLOCK_TOLERANCE_MS);
  const hasEnded = lives.some(({ to }) => Math.abs(to - at) <= CLOCK_TOLERANCE_MS);
  return hasEnded && later.length > 0 && later.every(({ from }) => from > at) ? server : undefined;
}

/** While a quorum serves, clients leave a lost server within this time. */
export const MOVE_MS = 30_000;
/** Applications are often started together with ZooKeeper, and wait this long for it. */
const START_MS = 60_000;

/** Returns the times in which clients wait for a start that is no incident, at the beginning of the logs. */
export const firstStartsOf = cached(({ periods }: Server): Span[] => {
  const spans: Span[] = [];
  let start: RolePeriod | undefined;
  for (const [index, period] of periods.entries()) {
    const before = periods[index - 1];
    const { role, from, servingFrom = from } = period;
    if (!before || isGap(before)) start = role === 'starting' ? period : undefined;
    if (start && isServing(period)) {
      spans.push({ from: start.from - START_MS, to: Math.min(servingFrom, start.from + START_MS) + 1_000 });
      start = undefined;
    }
  }
  return spans;
});

/** Returns the times in which clients fail because of a stop that is no incident, at the end of the logs. */
export const lastStopsOf = cached(({ periods }: Server): Span[] =>
  periods.flatMap((period, index) => {
    const next = periods[index + 1];
    const isLastStop = (!next || isGap(next)) && !isServing(period) && period.role !== 'unknown';
    return isLastStop ? { from: period.from - 1_000, to: period.from + MOVE_MS } : [];
  }),
);

/** Whether a client's log shows that it got no connection after an instant. A log of warnings would not show one. */
export function neverConnectedAfter(since: number, { events, notices, reactions }: ClientLog): boolean {
  const hasConnected = events.some(
    ({ kind, state, at }) => at >= since && (kind === 'established' || state?.endsWith('CONNECTED')),
  );
  if (hasConnected) return false;
  return (
    reactions.some(({ at }) => at >= since) ||
    [...events, ...notices].some(({ kind }) => LOGGED_AT_INFO.has(kind))
  );
}

const LOGGED_AT_INFO: ReadonlySet<ClientEventKind> = new Set(['version', 'requested', 'established']);
