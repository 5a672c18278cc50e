import { t } from '#translate';
import { ZONE_STEP_MS } from '../../protocol/units.ts';
import { formatSessionId } from '../../zookeeper/ids.ts';
import { type Clock, type ClockError, localClock, type ZoneSource } from '../../log/clock.ts';
import { instant } from '../../log/instant.ts';
import { formatOffset, offsetMinutes } from '../../log/zone.ts';
import { aheadText } from '../clocks/skew/skewTexts.ts';
import { writtenZone } from '../clocks/writtenOffsets.ts';
import type { DatedTable } from '../sessions/creatorRoles.ts';
import type { ClientSession } from './clientSessions.ts';
import { creationOf } from './creations.ts';
import { shiftedExpiry } from './shiftedExpiry.ts';

/** The time zone and offset of a client's clock, measured against the servers' clocks. */
export interface Alignment {
  /** The time zone that the client actually logs in, if it was unknown. */
  readonly zone?: ZoneSource;
  /** How far its clock is ahead, apart from the time zone. */
  readonly error?: ClockError;
  /** Set if the sessions show the time zone, but not whether the clock is right. */
  readonly isZoneOnly?: true;
}

interface Client {
  readonly name: string;
  readonly sessions: readonly ClientSession[];
  readonly clock: Clock;
}

/** What no setting of the user's has decided. */
interface Allowed {
  readonly changeZone: boolean;
  readonly correct: boolean;
}

/** A server usually logs a new session at most this long before its client does, in ms. */
const USUAL_DELAY_MS = 40;
/** Smaller offsets are not corrected, in ms. */
const MIN_OFFSET_MS = 100;
/**
 * The most that offsets measured from different sessions may differ, in ms. More means that a clock jumped.
 */
const MAX_DISAGREEMENT_MS = 1_000;
/**
 * The largest offset that one server line can prove, in ms. A larger one needs more evidence, because a
 * restarted server logs old sessions again.
 */
const MAX_UNCONFIRMED_MS = 60_000;
const MAX_ZONE_MINUTES = 14 * 60;
const MAX_SESSIONS = 50;
/** A client and a server log the same trouble of a session within this time. */
const SAME_TROUBLE_MS = 5 * 60_000;
const ENDS = new Set(['expired', 'ended', 'closing', 'close-committed', 'expiry-committed']);

/**
 * Measures a client's clock from its newest sessions. The servers created each of them between the client's
 * connection attempt and the reply. Without a creation, their ends may show the time zone. Undefined if
 * the servers' logs show neither, or if the sessions disagree.
 */
export function alignClient(
  client: Client,
  tables: readonly DatedTable[],
  allowed: Allowed,
): Alignment | undefined {
  const { name, sessions, clock } = client;
  const measured = sessions
    .filter(({ id, creation }) => id && creation)
    .slice(-MAX_SESSIONS)
    .flatMap(({ id = 0n, creation }) => {
      const created = creationOf(id, tables);
      if (!created || !creation) return [];
      const { attempt, established } = creation;
      // According to this session, the client's clock is between `from` and `to` ms ahead.
      const to = established.at + established.resolutionMs - created.at;
      return [{ ...created, from: attempt.at - created.at, to, isCoarse: established.resolutionMs > 1 }];
    });
  const seasonal = allowed.changeZone ? seasonalZone(measured, clock.zone.name) : undefined;
  const zoneName = seasonal ?? clock.zone.name;
  const sharedSessions = measured.map((session) => {
    const localTime = localClock(clock.zone).toStamp(instant(session.at + session.to));
    const ms = seasonal
      ? localTime - localClock({ ...clock.zone, name: seasonal }).toStamp(session.at) - session.to
      : 0;
    return { ...session, from: session.from + ms, to: session.to + ms };
  });
  const [best] = sharedSessions.sort((a, b) => a.to - b.to);
  if (!best) return alignByEnds(client, tables, allowed);
  const { to } = best;
  const from = Math.max(...sharedSessions.map((session) => session.from));
  if (from - to > MAX_DISAGREEMENT_MS) return undefined;
  const measuredMs = best.isCoarse
    ? (from + to) / 2
    : Math.max(to - USUAL_DELAY_MS, Math.min(to, (from + to) / 2));
  const minutes = offsetMinutes(zoneName, best.at + measuredMs);
  const zoneMs = Math.round(measuredMs / ZONE_STEP_MS) * ZONE_STEP_MS;
  const changesZone =
    allowed.changeZone &&
    !isServersZoneWrong(clock, best.clock, best.at) &&
    isInUse(minutes + zoneMs / 60_000);
  const shiftMs = changesZone ? zoneMs : 0;
  const isClockRight =
    Math.min(from, to) - MIN_OFFSET_MS <= shiftMs && shiftMs <= Math.max(from, to) + MIN_OFFSET_MS;
  const aheadMs = isClockRight ? 0 : Math.round(measuredMs - shiftMs);
  if (Math.abs(measuredMs - zoneMs) > MAX_UNCONFIRMED_MS && sharedSessions.length + best.witnesses < 3)
    return undefined;
  const session = formatSessionId(best.id);
  const zone = {
    name: shiftMs === 0 ? zoneName : formatOffset(minutes + shiftMs / 60_000),
    reason: t('from the creation of session {0}, which the servers logged too', session),
    assumed: best.clock.zone.assumed,
  };
  const note = t('{0} Measured by the creation of session {1}.', errorText(name, aheadMs, allowed), session);
  return {
    ...(changesZone && (zone.name !== clock.zone.name || clock.zone.assumed) && { zone }),
    ...(aheadMs !== 0 && { error: clientError(aheadMs, note, allowed) }),
  };
}

/** If the client's time zone is known and the servers' is only assumed, the assumption is at fault. */
const isServersZoneWrong = ({ zone }: Clock, { zone: ofServer }: Clock, at: number): boolean =>
  ofServer.assumed && !zone.assumed && offsetMinutes(ofServer.name, at) !== offsetMinutes(zone.name, at);

const isInUse = (offset: number): boolean => Math.abs(offset) <= MAX_ZONE_MINUTES;

function errorText(name: string, aheadMs: number, { correct }: Allowed): string {
  const offsetText = aheadText(aheadMs, t('the servers'));
  return correct
    ? t('The clock of {0} is {1} (corrected).', name, offsetText)
    : t('The clock of {0} is {1} (not corrected).', name, offsetText);
}

const clientError = (aheadMs: number, note: string, { correct }: Allowed): ClockError => ({
  aheadMs,
  steps: [],
  isCorrected: correct,
  isFromClient: true,
  notes: [note],
});

/** Finds a client's time zone from the ends of its sessions. They show no smaller offset. */
function alignByEnds(client: Client, tables: readonly DatedTable[], allowed: Allowed): Alignment | undefined {
  const { name, sessions, clock } = client;
  const byUsualZones = alignByUsualZones(client, tables, allowed);
  const expiry = byUsualZones ? undefined : shiftedExpiry(sessions, tables);
  if (!expiry || !(clock.zone.assumed || expiry.clock.zone.assumed)) return byUsualZones;
  const { aheadMs, at } = expiry;
  const session = formatSessionId(expiry.id);
  const minutes = offsetMinutes(clock.zone.name, at) + aheadMs / 60_000;
  if (allowed.changeZone && !isServersZoneWrong(clock, expiry.clock, at) && isInUse(minutes)) {
    const reason = t('from session {0}, which the servers logged too', session);
    return {
      zone: { name: formatOffset(minutes), reason, assumed: expiry.clock.zone.assumed },
      isZoneOnly: true,
    };
  }
  const note = t('{0} Measured by the expiry of session {1}.', errorText(name, aheadMs, allowed), session);
  return { error: clientError(aheadMs, note, allowed), isZoneOnly: true };
}

/** Chooses between a client's present time zone, UTC and the servers'. Undefined if no end of a session fits one. */
function alignByUsualZones(
  { sessions, clock }: Client,
  tables: readonly DatedTable[],
  { changeZone }: Allowed,
): Alignment | undefined {
  const shared = sessions
    .filter(({ id }) => id)
    .slice(-MAX_SESSIONS)
    .flatMap(({ id = 0n, events }) =>
      tables.flatMap(({ table, clock: server }) => {
        const end = table.get(id)?.steps.find(({ kind }) => ENDS.has(kind));
        const stamps = events.slice(-MAX_SESSIONS).map(({ at }) => clock.toStamp(at));
        return end ? { id, stamps, at: server.toInstant(end.stamp), server } : [];
      }),
    );
  // A guess about the servers must not move a client whose time zone has better evidence.
  const usable = shared.filter(({ server }) => !server.zone.assumed || server.zoneSpan || clock.zone.assumed);
  const otherZones = changeZone ? ['UTC', ...usable.map(({ server }) => server.zone.name)] : [];
  for (const name of new Set([clock.zone.name, ...otherZones])) {
    const isPresent = name === clock.zone.name;
    const candidate = inZone(clock, { ...clock.zone, name });
    const match = (isPresent ? shared : usable).find(({ stamps, at }) =>
      stamps.some((own) => Math.abs(candidate.toInstant(own) - at) <= SAME_TROUBLE_MS),
    );
    if (!match) continue;
    const addsNothing = isPresent && (match.server.zone.assumed || !clock.zone.assumed);
    if (addsNothing || !changeZone) return { isZoneOnly: true };
    const reason = t('from session {0}, which the servers logged too', formatSessionId(match.id));
    return { zone: { name, reason, assumed: match.server.zone.assumed }, isZoneOnly: true };
  }
  return undefined;
}

/**
 * Finds the time zone of a client whose sessions disagree in the `assumed` one, because daylight saving time
 * changes in only one of the two. Undefined if they agree, or if that does not explain them.
 */
function seasonalZone(
  sessions: readonly { readonly at: number; readonly to: number }[],
  assumed: string,
): string | undefined {
  const shiftOf = (ms: number): number => Math.round(ms / ZONE_STEP_MS) * 15;
  if (new Set(sessions.map(({ to }) => shiftOf(to))).size < 2) return undefined;
  const periods = sessions.map(({ at, to }) => [
    { from: at, to: at, minutes: offsetMinutes(assumed, at + to) + shiftOf(to) },
  ]);
  return periods.flat().every(({ minutes }) => isInUse(minutes))
    ? writtenZone(periods, false)?.name
    : undefined;
}

/** Returns the same clock in another time zone. An assumed year and existing corrections are kept. */
export function inZone(clock: Clock, zone: ZoneSource): Clock {
  if (zone.name === clock.zone.name) return { ...clock, zone, brief: t('from a session') };
  const before = localClock(clock.zone);
  const after = localClock(zone);
  return {
    ...clock,
    zone,
    brief: t('from a session'),
    toInstant: (stamp) => after.toInstant(before.toStamp(clock.toInstant(stamp))),
    toStamp: (at) => clock.toStamp(before.toInstant(after.toStamp(at))),
  };
}
