import { t } from '#translate';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { serverFolderOf } from '../../files/genericFolder.ts';
import type { LogFile } from '../../files/logFile.ts';
import { withoutDomain } from '../../grouping/hostWords.ts';
import { type Clock, localClock, type TimeDoubt, type ZoneSource } from '../../log/clock.ts';
import { foldsBetween } from '../../log/folds.ts';
import { type Span, type Stamp, stamp } from '../../log/instant.ts';
import { offsetMinutes } from '../../log/zone.ts';
import { possibleOffsetsOf } from '../../protocol/times/zoneNames.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { nodeNames } from '../nodes/nodeNames.ts';
import { syslogHostOf } from '../nodes/syslogHost.ts';
import type { LogWithClock } from '../rotation/rotationParts.ts';
import type { Settings } from '../settings.ts';
import { abbreviationDoubt, withAbbreviatedZone } from './abbreviatedZone.ts';
import { type DatedLog, findZones } from './datedLogs.ts';
import { type SettledLog, settleDayOrder } from './dayOrder.ts';
import { findTimeDoubt } from './fitZone.ts';
import {
  affordableStamps,
  continuedArchives,
  isLargeArchive,
  MAX_AFFORDABLE_BYTES,
  rotationKey,
  sampledStamps,
  spanOfTimes,
} from './sampledStamps.ts';
import { clockOfUnfolded, unfoldedLog } from './unfold.ts';
import {
  addYears,
  hasFullDates,
  needsYearCount,
  withAssumedYears,
  withCountedYears,
  withYears,
  yearReason,
  yearsToAdd,
} from './years.ts';
import type { ServerOfLog } from './zones.ts';

const CONCURRENCY = 8;

/** A log with the local times that it covers. */
interface PlacedLog extends LogWithClock {
  readonly local: Span | undefined;
  /** The years to add to its stamps. `local` includes them. */
  readonly years: number;
}

/**
 * Finds the clocks of other programs' logs from the logs next to them. Dates without a year get the years that
 * put them closest to the server logs. A log that still overlaps none gets the time zone in which it does, if
 * there is only one and `neverFitted` does not have its URI.
 */
export async function dateOtherLogs(
  others: readonly LogFile[],
  logs: readonly LogFile[],
  settings: Settings,
  servers: ServerOfLog | undefined,
  neverFitted: ReadonlySet<string> = new Set(),
): Promise<DatedLog[]> {
  if (others.length === 0) return [];
  const all = [...logs, ...others];
  const clocks = await findZones(all, settings, { servers });
  const withClocks = (some: readonly LogFile[]): LogWithClock[] =>
    some.flatMap((log) => {
      const clock = clocks.get(log.uri);
      return clock ? { log, clock } : [];
    });
  const withYearsKnown = await withAssumedYears(logs, others);
  const serverLogs = withClocks(
    withYearsKnown.filter((log) => log.dialect.catalogue && (hasFullDates(log) || log.dialect.restamp)),
  );
  const needsServers = others.some(
    ({ dialect }) => dialect.timeBase === 'local' || (dialect.dayOrders ?? dialect.zoneAbbreviation),
  );
  const serverSpans = needsServers ? await spansOfRotations(serverLogs) : [];
  const isOpen = ({ dialect }: LogFile): boolean => (dialect.dayOrders?.length ?? 0) > 1;
  // Without a server, any date that can be read in only one way shows the order.
  const certain =
    serverSpans.length === 0 && others.some(isOpen)
      ? all.filter((log) => !isOpen(log) && hasFullDates(log))
      : [];
  const settled = await settleDayOrders(others, [
    ...serverSpans,
    ...(await spansOfRotations(withClocks(certain))),
  ]);
  const ordered = others.map((log) => settled.get(log.uri)?.log ?? log);
  const localLogs = ordered.filter(({ dialect }) => dialect.timeBase === 'local');
  const references =
    serverSpans.length > 0 ? serverSpans : await firstStart(withClocks([...logs, ...ordered]));
  const referenceTime = references[0]?.to ?? 0;
  const names = nodeNames(all);
  const nameOf = ({ path = '' }: LogFile): string | undefined => names.get(path);
  const serversByHost = Map.groupBy(
    serverLogs.filter(
      ({ log, clock }) => nameOf(log) && !clock.zone.assumed && log.dialect.timeBase === 'local',
    ),
    ({ log }) => nameOf(log),
  );
  const statedHosts = new Map(
    await mapConcurrently(
      serversByHost.size > 0 ? localLogs.filter(({ dialect }) => dialect.isYearless) : [],
      CONCURRENCY,
      async (log) => [log.uri, withoutDomain((await syslogHostOf(log)) ?? '')] as const,
    ),
  );
  const siteZone = usualZone(logs, clocks);
  const fallbackOf = (log: LogFile): ZoneSource | undefined => {
    const [server] = serversByHost.get(statedHosts.get(log.uri)) ?? serversByHost.get(nameOf(log)) ?? [];
    if (!server || server.clock.zone.name === siteZone?.name) return siteZone;
    const reason = t('assumed, because {0} uses it', nameOf(server.log) ?? '');
    return { name: server.clock.zone.name, reason, assumed: true };
  };
  const orFallback = ({ log, clock }: LogWithClock): LogWithClock => {
    const keepsZone =
      !clock.zone.assumed ||
      clock.isFromHost ||
      (log.dialect.zoneAbbreviation !== undefined && clock.zoneSpan !== undefined);
    const fallbackZone = fallbackOf(log);
    const assumed = fallbackZone && !keepsZone ? localClock(fallbackZone, clock.offsetMs) : clock;
    return withAbbreviatedZone({ log, clock: assumed }, referenceTime);
  };
  const continued = continuedArchives(localLogs);
  const placed = await mapConcurrently(withClocks(localLogs), CONCURRENCY, async (entry) =>
    placeInYears(orFallback(entry), await affordableStamps(entry.log, continued), references),
  );
  const usedOffsets = [...new Set([...clocks.values()].map(({ zone }) => zone.name))].map((zone) =>
    offsetMinutes(zone, serverSpans[0]?.to ?? 0),
  );
  // The time zone of a server's JVM is only a guess for another program on its host.
  const serverFolders = new Set(serverLogs.map(({ log }) => folderOf(log)));
  const isGuess = ({ log, clock }: LogWithClock): boolean =>
    !log.quoted &&
    !log.isOwn &&
    (clock.zone.assumed || (clock.zoneSpan !== undefined && serverFolders.has(folderOf(log))));
  const dated = new Map(withClocks(ordered).map((entry) => [entry.log.uri, orFallback(entry)]));
  for (const parts of Map.groupBy(placed, ({ log }) => rotationKey(log)).values()) {
    const isKnown = parts.every(({ log }) => continued.has(log) || !isLargeArchive(log));
    const offsets = [...possibleOffsetsOf(parts[0]?.log.dialect.zoneAbbreviation), ...usedOffsets];
    const found = isKnown && parts.every(isGuess) ? doubtOf(parts, serverSpans, offsets) : undefined;
    const keepsZone = parts.some(({ log }) => neverFitted.has(log.uri));
    const doubt = found && keepsZone ? { ...found, isFitted: false } : found;
    for (const part of parts)
      dated.set(part.log.uri, await toDated({ ...part, clock: withDoubt(part.clock, doubt) }, references));
  }
  return [...dated.values()].map(({ log, clock }) => {
    const ambiguities = [
      settled.get(log.uri)?.doubt,
      abbreviationDoubt({ log, clock }, serverLogs, referenceTime),
    ].filter((text) => text !== undefined);
    return {
      log,
      clock: ambiguities.length > 0 ? { ...clock, ambiguities } : clock,
      node: names.get(log.path ?? ''),
    };
  });
}

/** Settles the order of day and month in each log that leaves it open, by URI. */
async function settleDayOrders(
  logs: readonly LogFile[],
  servers: readonly Span[],
): Promise<Map<string, SettledLog>> {
  const open = logs.filter(({ dialect }) => dialect.dayOrders);
  const continued = continuedArchives(open);
  const settled = await mapConcurrently([...Map.groupBy(open, rotationKey).values()], CONCURRENCY, (parts) =>
    settleDayOrder(parts, servers, (log) => continued.has(log) || isLargeArchive(log)),
  );
  return new Map(settled.flat().map((entry) => [entry.log.uri, entry]));
}

const folderOf = ({ path, uri }: LogFile): string => serverFolderOf(path ?? uri);

/** Returns the time that each log covers with its rotated files. */
async function spansOfRotations(logs: readonly LogWithClock[]): Promise<Span[]> {
  const continued = continuedArchives(logs.map(({ log }) => log));
  const rotations = [...Map.groupBy(logs, ({ log }) => rotationKey(log)).values()];
  const spans = await mapConcurrently(rotations, CONCURRENCY, async (parts) => {
    const times: number[] = [];
    for (const part of parts) {
      const isContinued = continued.has(part.log);
      const stamps = await (isContinued ? affordableStamps(part.log, continued) : sampledStamps(part.log));
      const isAmbiguous =
        !isContinued && stamps.some((at) => foldsBetween(part.clock.zone.name, at, at).length > 0);
      const log =
        isAmbiguous &&
        part.log.dialect.timeBase === 'local' &&
        (await unfoldedLog(part.log, part.clock, {}).catch(() => undefined));
      const clock = log ? clockOfUnfolded(log, part.clock) : part.clock;
      times.push(...(log ? await sampledStamps(log) : stamps).map((at) => clock.toInstant(at)));
    }
    return spanOfTimes(times) ?? [];
  });
  return spans.flat();
}

/** Returns the start of the first log that has full dates, if any has. */
async function firstStart(logs: readonly LogWithClock[]): Promise<Span[]> {
  for (const { log, clock } of logs) {
    const first = hasFullDates(log) ? await firstStampOf(log).catch(() => undefined) : undefined;
    if (first !== undefined) return [{ from: clock.toInstant(first), to: clock.toInstant(first) }];
  }
  return [];
}

async function placeInYears(
  { log, clock }: LogWithClock,
  stamps: readonly Stamp[],
  references: readonly Span[],
): Promise<PlacedLog> {
  const local = spanOfTimes(stamps);
  if (!local || !log.dialect.isYearless) return { log, clock, local, years: 0 };
  const counted =
    needsYearCount(log, stamps) && (await withCountedYears(log, references).catch(() => undefined));
  if (counted) return { log: counted, clock, local: spanOfTimes(await sampledStamps(counted)), years: 0 };
  const years = yearsToAdd(local, references);
  return { log, clock, local: { from: addYears(local.from, years), to: addYears(local.to, years) }, years };
}

/** Tests the rotated files of a log together, since the older ones rightly end before the server logs. */
function doubtOf(
  parts: readonly PlacedLog[],
  servers: readonly Span[],
  usedOffsets: readonly number[],
): TimeDoubt | undefined {
  const span = spanOfTimes(
    parts.flatMap(({ local, clock }) =>
      local ? [clock.toInstant(stamp(local.from)), clock.toInstant(stamp(local.to))] : [],
    ),
  );
  const zone = parts[0]?.clock.zone.name ?? 'UTC';
  return span && findTimeDoubt(span, offsetMinutes(zone, span.to), servers, usedOffsets);
}

function withDoubt(clock: Clock, doubt: TimeDoubt | undefined): Clock {
  if (!doubt) return clock;
  const [name = 'UTC'] = doubt.fittingZones;
  const zone = doubt.isFitted
    ? { name, reason: t('assumed, because it is the only one in which this log fits the server logs') }
    : { ...clock.zone, reason: [clock.zone.reason, t('this log overlaps no server log')].join(t('; ')) };
  return { ...localClock({ ...zone, assumed: true }, clock.offsetMs), doubt };
}

/** Applies the years, and resolves the hour that repeats when daylight saving time ends. */
async function toDated(
  { log, clock, local, years }: PlacedLog,
  others: readonly Span[],
): Promise<LogWithClock> {
  if (!local) return { log, clock };
  const reasons = [
    clock.zone.reason,
    ...(log.dialect.isYearless ? [yearReason(local, others.length > 0)] : []),
  ];
  const zone = { ...clock.zone, reason: reasons.join(t('; ')) };
  const dated = withYears({ brief: clock.zone.reason, ...clock, zone }, years);
  // Only the start of a compressed file may have been sampled.
  if (
    !log.compressed?.isUnpacked() &&
    foldsBetween(clock.zone.name, stamp(local.from), stamp(local.to)).length === 0
  )
    return { log, clock: dated };
  const control = { readAll: log.size <= MAX_AFFORDABLE_BYTES };
  const unfolded = await unfoldedLog(log, clock, control, {
    years,
    othersEnd: spanOfTimes(others.map(({ to }) => to))?.to,
  }).catch(() => undefined);
  return unfolded ? { log: unfolded, clock: clockOfUnfolded(unfolded, dated) } : { log, clock: dated };
}

/** Returns the time zone of most logs, as the fallback for a log that has none. A guess keeps its own reason. */
function usualZone(logs: readonly LogFile[], clocks: ReadonlyMap<string, Clock>): ZoneSource | undefined {
  const zones = logs.flatMap(({ uri, dialect }) =>
    dialect.timeBase === 'local' ? (clocks.get(uri)?.zone ?? []) : [],
  );
  const known = zones.filter(({ assumed }) => !assumed);
  const byName = Map.groupBy(known.length > 0 ? known : zones, ({ name }) => name);
  const zone = [...byName.values()].sort((a, b) => b.length - a.length)[0]?.[0];
  if (!zone || zone.assumed) return zone;
  return {
    name: zone.name,
    reason: t('assumed, because this log has no time zone and most other logs use {0}', zone.name),
    assumed: true,
  };
}
