import { t } from '@vscode/l10n';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import type { LogFile } from '../../files/logFile.ts';
import { type Clock, localClock, type ZoneSource } from '../../log/clock.ts';
import { type Instant, type Stamp, stamp } from '../../log/instant.ts';
import { nodeNames } from '../nodes/nodeNames.ts';
import type { Settings } from '../settings.ts';
import type { DatedLog } from './datedLogs.ts';
import { clocksOf, type ServerOfLog } from './zones.ts';

/**
 * Finds the clocks of other programs' logs from the logs next to them. Dates without a year get the year that
 * puts them closest to those logs.
 */
export async function dateOtherLogs(
  others: readonly LogFile[],
  logs: readonly LogFile[],
  settings: Settings,
  servers: ServerOfLog | undefined,
): Promise<DatedLog[]> {
  if (others.length === 0) return [];
  const all = [...logs, ...others];
  const clocks = await clocksOf(all, settings, servers);
  const names = nodeNames(all);
  const reference = await findReferenceTime(all, clocks);
  const fallbackZone = usualZone(logs, clocks);
  const datedLogs = others.map(async (log): Promise<DatedLog[]> => {
    const logClock = clocks.get(log.uri);
    if (!logClock) return [];
    const clock =
      logClock.zone.assumed && fallbackZone ? localClock(fallbackZone, logClock.offsetMs) : logClock;
    const node = names.get(log.path ?? '');
    return [
      {
        log,
        clock: log.dialect.placeholderYear === undefined ? clock : await inYearOf(reference, log, clock),
        node,
      },
    ];
  });
  return (await Promise.all(datedLogs)).flat();
}

/** Returns the time zone of most logs, as the fallback for a log that has none. */
function usualZone(logs: readonly LogFile[], clocks: ReadonlyMap<string, Clock>): ZoneSource | undefined {
  const names = logs.flatMap(({ uri, dialect }) =>
    dialect.timeBase === 'local' ? (clocks.get(uri)?.zone.name ?? []) : [],
  );
  const count = (name: string): number => names.filter((other) => other === name).length;
  const [name] = [...new Set(names)].sort((a, b) => count(b) - count(a));
  if (name === undefined) return undefined;
  return {
    name,
    reason: t('assumed, because this log has no time zone and most other logs use {0}', name),
    assumed: true,
  };
}

/** An instant at which the logs were being written. */
interface ReferenceTime {
  readonly instant: Instant;
  /** True if it comes from another log, false if it is the current time. */
  readonly isFromLog: boolean;
}

/** Returns the start of the first log that has full dates, or the current time if none has. */
async function findReferenceTime(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<ReferenceTime> {
  for (const log of logs) {
    const { timeBase, placeholderYear } = log.dialect;
    const clock = clocks.get(log.uri);
    if (!clock || placeholderYear !== undefined || timeBase === 'uptime' || timeBase === 'none') continue;
    const first = await firstStampOf(log).catch(() => undefined);
    if (first !== undefined) return { instant: clock.toInstant(first), isFromLog: true };
  }
  return { instant: Date.now() as Instant, isFromLog: false };
}

async function inYearOf(reference: ReferenceTime, log: LogFile, clock: Clock): Promise<Clock> {
  const first = await firstStampOf(log).catch(() => undefined);
  return first === undefined
    ? clock
    : inNearestYear(clock, log.dialect.placeholderYear ?? 0, first, reference);
}

const DAY_MS = 86_400_000;

/**
 * Adjusts the clock of a log without years to the year closest to the reference time, but never to the
 * future. `first` is the log's first timestamp, parsed as being in the year `placeholderYear`.
 */
export function inNearestYear(
  clock: Clock,
  placeholderYear: number,
  first: Stamp,
  { instant, isFromLog }: ReferenceTime = { instant: Date.now() as Instant, isFromLog: false },
): Clock {
  const year = new Date(instant).getUTCFullYear();
  const startIn = (candidate: number): number =>
    clock.toInstant(addYears(first, candidate - placeholderYear));
  const distance = (candidate: number): number => Math.abs(startIn(candidate) - instant);
  const [nearest = year - 1] = [year - 1, year, year + 1]
    .filter((candidate) => startIn(candidate) <= Date.now() + DAY_MS)
    .sort((a, b) => distance(a) - distance(b));
  const years = nearest - placeholderYear;
  const yearReason = isFromLog
    ? t('its dates have no year, so {0} is assumed from the other logs', nearest)
    : t("its dates have no year, so {0} is assumed from today's date", nearest);
  const reason = [clock.zone.reason, yearReason].join(t('; '));
  return {
    ...clock,
    zone: { ...clock.zone, reason },
    toInstant: (at) => clock.toInstant(addYears(at, years)),
    toStamp: (at) => addYears(clock.toStamp(at), -years),
  };
}

/** Shifts a timestamp by whole years. */
function addYears(at: Stamp, years: number): Stamp {
  const date = new Date(at);
  return stamp(date.setUTCFullYear(date.getUTCFullYear() + years));
}
