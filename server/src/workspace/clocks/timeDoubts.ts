import { t } from '#translate';
import type { TimeDoubt } from '../../log/clock.ts';
import { offsetMinutes } from '../../log/zone.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';
import type { Ensemble } from '../nodes/ensemble.ts';
import { isHostLog } from '../origin.ts';
import type { LogWithClock } from '../rotation/rotationParts.ts';
import type { Snapshot } from '../snapshot.ts';
import { MAX_SERVERS } from './clockErrors.ts';
import { findTimeDoubt } from './fitZone.ts';
import { spanOfTimes } from './sampledStamps.ts';

type DoubtedLog = LogWithClock & { readonly doubt: TimeDoubt };

/** How many files or time zones a note names. */
const MAX_NAMED = 3;

/** Finds the logs that overlap no server log in their assumed time zone, by URI. */
export const timeDoubts = async (snapshot: Snapshot): Promise<ReadonlyMap<string, TimeDoubt>> =>
  new Map((await doubtedLogs(snapshot)).map(({ log, doubt }) => [log.uri, doubt]));

async function doubtedLogs(snapshot: Snapshot): Promise<DoubtedLog[]> {
  const ensemble = await snapshot.ensemble();
  return [
    ...(ensemble.parts ?? [ensemble]).flatMap(doubtedServerLogs),
    ...(await snapshot.dateOtherLogs()).flatMap(({ log, clock }) =>
      clock.doubt ? { log, clock, doubt: clock.doubt } : [],
    ),
  ];
}

/**
 * Finds the servers whose logs overlap the others' only in another time zone. They are not moved: only the
 * messages between servers can prove that.
 */
function doubtedServerLogs({ members, clocks, roster }: Ensemble): DoubtedLog[] {
  if (members.length > MAX_SERVERS) return [];
  const servers = members.flatMap(({ node }) => {
    const logs = node.logs.flatMap((log) => {
      const clock = clocks.get(log.uri);
      return clock && log.dialect.catalogue && !log.quoted ? { log, clock } : [];
    });
    const times = logs.flatMap(({ log, clock }) => {
      const { first, last } = roster.factsByLog.get(log.uri) ?? {};
      return [first, last].flatMap((at) => (at === undefined ? [] : clock.toInstant(at)));
    });
    const span = spanOfTimes(times.filter(Number.isFinite));
    return span ? { logs, span } : [];
  });
  return servers.flatMap(({ logs, span }) => {
    const others = servers.flatMap((other) => (other.span === span ? [] : other.span));
    return logs.flatMap(({ log, clock }) => {
      if (!clock.zone.assumed || clock.error) return [];
      const doubt = findTimeDoubt(span, offsetMinutes(clock.zone.name, span.to), others);
      return doubt?.fittingZones.length ? { log, clock, doubt: { ...doubt, isFitted: false } } : [];
    });
  });
}

/** Whether a host's log ends before the servers start, in any time zone. A quiet syslog does. */
const isQuietHostLog = ({ log, doubt }: DoubtedLog, snapshot: Snapshot): boolean =>
  doubt.position === 'before' && doubt.fittingZones.length === 0 && isHostLog(log, snapshot);

/**
 * Names the logs that may be at the wrong time, and those whose time zone was chosen to fit. `isTerse` leaves out
 * those that cannot change an answer.
 */
export async function timeNotes(snapshot: Snapshot, isTerse = false): Promise<string[]> {
  const namesOf = (logs: readonly LogWithClock[]): string =>
    shortList([...new Set(logs.map(({ log }) => snapshot.nameOf(log.uri)))]);
  const groups = Map.groupBy(
    (await doubtedLogs(snapshot)).filter((doubted) => !(isTerse && isQuietHostLog(doubted, snapshot))),
    (doubted) => noteOf(doubted, ''),
  );
  const notes = [...groups.values()].flatMap((logs) => (logs[0] ? noteOf(logs[0], namesOf(logs)) : []));
  const ambiguous = [
    ...(await snapshot.datedLogs()).flatMap((dated) =>
      dated.log.folds?.isResolved === false ? { ...dated, note: dated.log.folds.note } : [],
    ),
    ...(await snapshot.dateOtherLogs()).flatMap(
      (dated) => dated.clock.ambiguities?.map((note) => ({ ...dated, note })) ?? [],
    ),
  ];
  for (const [note, logs] of Map.groupBy(ambiguous, (entry) => entry.note))
    notes.push(t('In {0}, {1}.', namesOf(logs), note));
  return notes;
}

function noteOf({ log, clock, doubt: { isFitted, fittingZones } }: DoubtedLog, names: string): string {
  const zone = zoneLabel(clock.zone.name);
  if (isFitted) return t('Assuming {0} for {1}, the only time zone that fits the server logs.', zone, names);
  const note = log.dialect.catalogue
    ? t("No other server's log overlaps {0} in the assumed time zone {1}.", names, zone)
    : t('No server log overlaps {0} in the assumed time zone {1}.', names, zone);
  return fittingZones.length === 0
    ? note
    : t('{0} Time zones that would fit: {1}.', note, shortList(fittingZones));
}

function shortList(items: readonly string[]): string {
  const more = items.length - MAX_NAMED;
  return (more > 2 ? [...items.slice(0, MAX_NAMED), t('{0} more', more)] : items).join(t(', '));
}
