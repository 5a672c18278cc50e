import { countBelow } from '../../log/bisect.ts';
import { only } from '../../log/lists.ts';
import { type Interval, shift } from '../../log/instant.ts';
import type { Ensemble } from '../nodes/ensemble.ts';
import type { DatedTable } from '../sessions/creatorRoles.ts';
import type { ClientEvent, ClientSession } from './clientSessions.ts';
import { creationsWithin } from './creations.ts';

/** How far the clock of a client that logs no ids may be off, in ms. The smaller tolerance is tried first. */
const SAME_MOMENT_MS = 20;
const TOLERANCES_MS = [SAME_MOMENT_MS, 2_000];

/**
 * Infers the ids of sessions whose client library logs none. An id is accepted if it is the only one that the
 * client's server created, or refused as expired, at that time and that no other client has logged.
 */
export function inferIds(
  sessions: readonly ClientSession[],
  tables: readonly DatedTable[],
  ensemble: Ensemble,
): Map<ClientSession, bigint> {
  const usedIds = new Set(sessions.map(({ id }) => id));
  const withoutId = sessions
    .flatMap((session) => (session.creation && !session.id ? { session, ...session.creation } : []))
    .sort((a, b) => a.established.at - b.established.at);
  const ids = new Map<ClientSession, bigint>();
  for (const toleranceMs of TOLERANCES_MS) {
    const spanOf = ({ attempt, established }: (typeof withoutId)[number]): Interval => ({
      from: shift(attempt.at, -toleranceMs),
      to: shift(established.at, established.resolutionMs + toleranceMs),
    });
    const unmatched = withoutId.filter(({ session }) => !ids.has(session));
    const creations = creationsWithin(unmatched.map(spanOf), tables).sort((a, b) => a.at - b.at);
    const times = creations.map(({ at }) => at);
    for (const candidate of unmatched) {
      const { from, to } = spanOf(candidate);
      const myid = ensemble.addresses.serverAt(candidate.established.server ?? '')?.myid;
      const belongsToServer = (id: bigint): boolean =>
        myid === undefined || Number(id >> 56n) === (myid & 0xff);
      const match = only(
        creations
          .slice(countBelow(times, from), countBelow(times, to + 1))
          .filter(({ id, at }) => at <= to && !usedIds.has(id) && belongsToServer(id)),
      );
      if (!match) continue;
      ids.set(candidate.session, match.id);
      usedIds.add(match.id);
    }
    const remaining = sessions.filter((session) => !session.id && !ids.has(session));
    for (const [id, claimants] of matchRefusals(remaining, tables, ensemble, { toleranceMs, usedIds })) {
      const session = only(claimants);
      if (!session || id === undefined) continue;
      ids.set(session, id);
      usedIds.add(id);
    }
  }
  return ids;
}

/** Groups sessions by the id that their server refused at the moment when they learned of their expiry. */
function matchRefusals(
  sessions: readonly ClientSession[],
  tables: readonly DatedTable[],
  ensemble: Ensemble,
  {
    toleranceMs,
    usedIds,
  }: { readonly toleranceMs: number; readonly usedIds: ReadonlySet<bigint | undefined> },
): ReadonlyMap<bigint | undefined, ClientSession[]> {
  const expired = sessions.filter(expiryOf);
  const refusals = (expired.length > 0 ? tables : [])
    .flatMap(({ table, clock, log }) => {
      const myid = ensemble.memberOf(log.uri)?.node.myid;
      return table
        .stepsOf('refused')
        .filter(({ id, stamp }) => Number.isFinite(stamp) && !usedIds.has(id))
        .map(({ id, stamp }) => ({ id, myid, at: clock.toInstant(stamp) }));
    })
    .sort((a, b) => a.at - b.at);
  const times = refusals.map(({ at }) => at);
  return Map.groupBy(expired, (session) => {
    const { at, resolutionMs, server = '' } = expiryOf(session) as ClientEvent;
    const myid = ensemble.addresses.serverAt(server)?.myid;
    const within = (ms: number): typeof refusals =>
      refusals.slice(countBelow(times, at - ms), countBelow(times, at + resolutionMs + ms));
    // Two sessions in one log get each other's servers, so a refusal at that very moment rules out a later one.
    const simultaneous = within(SAME_MOMENT_MS);
    const matches = (simultaneous.length > 0 ? simultaneous : within(toleranceMs)).filter(
      (refusal) => myid === undefined || refusal.myid === myid,
    );
    return only([...new Set(matches.map(({ id }) => id))]);
  });
}

/** Only a library logs an expiry at once. */
const expiryOf = ({ events }: ClientSession): ClientEvent | undefined =>
  events.find(({ kind, library }) => kind === 'expired' && library);
