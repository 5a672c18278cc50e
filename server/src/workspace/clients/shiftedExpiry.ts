import type { Clock } from '../../log/clock.ts';
import { DAY_MS, MINUTE_MS, ZONE_STEP_MS } from '../../protocol/units.ts';
import type { DatedTable } from '../sessions/creatorRoles.ts';
import type { ClientSession } from './clientSessions.ts';

/** An expiry that a client and the servers logged in different time zones. */
export interface ShiftedExpiry {
  readonly id: bigint;
  /** When the servers logged it, by `clock`. */
  readonly at: number;
  readonly clock: Clock;
  /** How far the client's log is ahead, in whole quarter-hours. */
  readonly aheadMs: number;
}

const MAX_SKEW_MS = MINUTE_MS;
/** A client that learns of its expiry later than this would fit any time zone. */
const MAX_DELAY_MS = 5 * MINUTE_MS;

/**
 * Finds the newest expiry that is impossible by the present clocks. A session expires after its client's last
 * contact, and before the client learns of it.
 */
export function shiftedExpiry(
  sessions: readonly ClientSession[],
  tables: readonly DatedTable[],
): ShiftedExpiry | undefined {
  for (const { id, events } of sessions.toReversed()) {
    // Curator reports a lost session without asking a server.
    const learned = events.find(({ kind, state }) => kind === 'expired' && !state);
    const expiry = id && learned && lastExpiryOf(id, tables);
    if (!expiry) continue;
    const loss = events.findLast(({ wasConnected, kind }) => wasConnected && kind === 'read-timeout');
    const lastContact = loss?.library === 'Java' && loss.ms !== undefined ? loss.at - loss.ms : -Infinity;
    const isPossible = lastContact - MAX_SKEW_MS <= expiry.at && expiry.at <= learned.at + MAX_SKEW_MS;
    if (isPossible) return undefined;
    const aheadMs = Math.floor((learned.at + MAX_SKEW_MS - expiry.at) / ZONE_STEP_MS) * ZONE_STEP_MS;
    const shifted = expiry.at + aheadMs;
    const fits = shifted >= Math.max(lastContact - MAX_SKEW_MS, learned.at - MAX_DELAY_MS);
    if (fits && Math.abs(aheadMs) <= DAY_MS) return { id, ...expiry, aheadMs };
  }
  return undefined;
}

/** A leader without a quorum logs expiries that never take effect, so only the last one counts. */
function lastExpiryOf(
  id: bigint,
  tables: readonly DatedTable[],
): Pick<ShiftedExpiry, 'at' | 'clock'> | undefined {
  const expiries = tables.flatMap(({ table, clock }) => {
    const step = table.get(id)?.steps.findLast(({ kind }) => kind === 'expired');
    return step && Number.isFinite(step.stamp) ? { at: clock.toInstant(step.stamp), clock } : [];
  });
  return expiries.sort((a, b) => b.at - a.at)[0];
}
