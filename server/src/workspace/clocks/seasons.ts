import { t } from '#translate';
import { blockAt } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { type Clock, localClock } from '../../log/clock.ts';
import { overlapMs, type Span } from '../../log/instant.ts';
import {
  isFixedZone,
  offsetChanges,
  seasonalChange,
  seasonalChanges,
  seasonalZones,
} from '../../log/offsetChanges.ts';
import {
  changesInName,
  formatOffset,
  type OffsetChange,
  offsetMinutes,
  systemZone,
  zoneWithChanges,
} from '../../log/zone.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../protocol/units.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { sampledStamps, spanOfTimes } from './sampledStamps.ts';
import { affordableIndex, type ReadControl } from './unfold.ts';

/** How close the records on both sides of a skipped hour must be to prove it. */
const AROUND_SKIPPED_HOUR_MS = 5 * MINUTE_MS;
/** With more server logs than this, their own timestamps are not searched for a change. */
const MAX_LOGS = 200;
const CONCURRENCY = 8;

/**
 * Adds the changes of daylight saving time that the evidence for a log's time zone does not cover, as when its
 * GC log ends earlier. Another log's time zone must have the change, or the timestamps of a server log must
 * jump at that very time. Rejects with the signal's reason.
 */
export async function withSeasons(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  control: ReadControl,
): Promise<ReadonlyMap<string, Clock>> {
  const inferred = logs.flatMap((log) => {
    const clock = clocks.get(log.uri);
    const isInferred = clock?.zoneSpan ?? clock?.zone.assumed;
    return clock && isInferred && log.dialect.timeBase === 'local' && !log.quoted && !log.folds
      ? { log, clock }
      : [];
  });
  const serverLogs = inferred.filter(({ log }) => log.dialect.catalogue);
  const jumps = new Map<LogFile, OffsetChange[]>();
  if (serverLogs.length <= MAX_LOGS)
    for (const { log, clock } of serverLogs) jumps.set(log, await findJumps(log, clock, control));
  const known = [...new Set([...clocks.values()].map(({ zone }) => zone.name))]
    .flatMap(changesInName)
    .filter(({ at, before, after }) => seasonalChange({ from: at - 1, to: at }, before, after))
    .concat(...jumps.values())
    .sort((a, b) => a.at - b.at);
  if (known.length === 0) return clocks;
  const updated = new Map(clocks);
  for (const { log, clock } of inferred) {
    const [first = -Infinity] = log.compressed ? [log.compressed.firstStamp] : await sampledStamps(log);
    // A log that starts in a repeated hour, and never goes back, is on the same side as its evidence.
    const reached = known.filter(
      (change) =>
        change.at > (clock.zoneSpan?.from ?? -Infinity) ||
        first < localSpan(change).from ||
        jumps.get(log)?.includes(change),
    );
    const name = extendedZone(clock, reached);
    if (name === clock.zone.name) continue;
    const reason = clock.zoneSpan
      ? [clock.zone.reason, t('the logs show a change of daylight saving time')].join(t('; '))
      : t('assumed, because the logs show a change of daylight saving time');
    updated.set(log.uri, { ...clock, ...localClock({ ...clock.zone, name, reason }, clock.offsetMs) });
  }
  return updated;
}

/**
 * Replaces this machine's time zone by a fixed offset, if it changes during the server logs and none of them shows
 * that. {@link withSeasons} then finds the same changes for every reader. Rejects with the signal's reason.
 */
export async function withoutUnseenChanges(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  control: ReadControl,
): Promise<ReadonlyMap<string, Clock>> {
  const name = systemZone();
  if (isFixedZone(name)) return clocks;
  const guessed = logs.flatMap((log) => {
    const clock = clocks.get(log.uri);
    const isGuessed = clock?.zone.assumed && clock.zone.name === name && !clock.zone.isCollected;
    return isGuessed && log.dialect.timeBase === 'local' && !log.folds ? { log, clock } : [];
  });
  const serverLogs = guessed.filter(({ log }) => log.dialect.catalogue);
  const witnesses = serverLogs.length > 0 ? serverLogs : guessed.filter(({ log }) => !log.dialect.isYearless);
  const spans = await mapConcurrently(witnesses, CONCURRENCY, async ({ log }) => ({
    log,
    span: await affordableSpan(log, control),
  }));
  const range = spanOfTimes(spans.flatMap(({ span }) => (span ? [span.from, span.to] : [])));
  if (!range) return clocks;
  const isShown = async (change: OffsetChange): Promise<boolean> => {
    for (const { log } of spans.filter(({ span }) => span && isDuring(change, span))) {
      const timeIndex = await affordableIndex(log, control);
      if (timeIndex && (await jumpsAt(log, timeIndex, change).catch(() => false))) return true;
    }
    return false;
  };
  const changes = offsetChanges(name, { from: range.from - DAY_MS, to: range.to + DAY_MS });
  const during = changes.filter((change) => isDuring(change, range));
  if (!(await mapConcurrently(during, 1, isShown)).includes(false)) return clocks;
  const fixed = formatOffset(during.at(-1)?.after ?? 0);
  const reason = t(
    "assumed (this machine's time zone), without a change of daylight saving time that no log shows",
  );
  const updated = new Map(clocks);
  for (const { log, clock } of guessed)
    updated.set(log.uri, { ...clock, ...localClock({ name: fixed, reason, assumed: true }, clock.offsetMs) });
  return updated;
}

/** Returns the local times that a log covers, or only its start if it would have to be decompressed. */
async function affordableSpan(log: LogFile, { readAll }: ReadControl): Promise<Span | undefined> {
  if (!log.compressed || log.compressed.isUnpacked() || readAll) return spanOfTimes(await sampledStamps(log));
  const { firstStamp } = log.compressed;
  return firstStamp === undefined ? undefined : { from: firstStamp, to: firstStamp };
}

const isDuring = (change: OffsetChange, local: Span): boolean => overlapMs(local, localSpan(change)) >= 0;

/** Continues a time zone before and after its evidence. One without evidence is replaced. */
function extendedZone({ zone, zoneSpan }: Clock, known: readonly OffsetChange[]): string {
  const { from, to } = zoneSpan ?? { from: -Infinity, to: -Infinity };
  const changes = zoneSpan ? changesInName(zone.name) : [];
  const offset = zoneSpan ? offsetMinutes(zone.name, 0) : known[0]?.before;
  for (const change of known)
    if (change.at > Math.max(to, changes.at(-1)?.at ?? to))
      if (change.before === (changes.at(-1)?.after ?? offset)) changes.push(change);
  for (const change of known.toReversed())
    if (change.at <= from && change.at !== changes[0]?.at)
      if (change.after === (changes[0]?.before ?? offset)) changes.unshift(change);
  return changes[0] ? zoneWithChanges(changes[0].before, changes) : zone.name;
}

/** Returns the local times that a change skips or repeats. */
const localSpan = ({ at, before, after }: OffsetChange): Span => ({
  from: at + Math.min(before, after) * MINUTE_MS,
  to: at + Math.max(before, after) * MINUTE_MS,
});

/** Finds the changes of daylight saving time at which a log jumps, and which its time zone lacks. */
async function findJumps(log: LogFile, clock: Clock, control: ReadControl): Promise<OffsetChange[]> {
  const { zone, zoneSpan } = clock;
  const offsets = zoneSpan ? [offsetMinutes(zone.name, 0)] : [];
  if (seasonalZones(...offsets).length === 0) return [];
  if (log.compressed?.isUnpacked() === false && !control.readAll) return [];
  const range = spanOfTimes(await sampledStamps(log));
  if (!range) return [];
  const span = { from: range.from - 14 * HOUR_MS, to: range.to + 14 * HOUR_MS };
  const jumps: OffsetChange[] = [];
  // Neighbouring time zones share an offset, and change at the same local time.
  const distance = ({ at }: OffsetChange): number =>
    zoneSpan ? Math.max(zoneSpan.from - at, at - zoneSpan.to) : 0;
  for (const change of seasonalChanges(span, ...offsets).sort((a, b) => distance(a) - distance(b))) {
    const local = localSpan(change);
    if (local.to < range.from || local.from > range.to) continue;
    if (zoneSpan && zoneSpan.from < change.at && change.at <= zoneSpan.to) continue;
    const own = offsetChanges(zone.name, { from: change.at - 24 * HOUR_MS, to: change.at + 24 * HOUR_MS });
    if ([...own, ...jumps].some((other) => localSpan(other).from === local.from)) continue;
    const timeIndex = await affordableIndex(log, control);
    if (timeIndex && (await jumpsAt(log, timeIndex, change).catch(() => false))) jumps.push(change);
  }
  return jumps;
}

/** Whether two consecutive records are an hour apart as written, but close together across a change. */
async function jumpsAt(log: LogFile, timeIndex: TimeIndex, change: OffsetChange): Promise<boolean> {
  const { count, min, max } = timeIndex;
  const end = change.at + change.before * MINUTE_MS;
  const start = change.at + change.after * MINUTE_MS;
  const maxSilenceMs = start < end ? HOUR_MS / 2 : AROUND_SKIPPED_HOUR_MS;
  for (let index = 0; index < count; index++) {
    const pair = [index, Math.min(index + 1, count - 1)];
    const from = Math.min(...pair.map((block) => min[block] ?? Infinity));
    const to = Math.max(...pair.map((block) => max[block] ?? -Infinity));
    if (to - from < HOUR_MS / 2 || from > Math.max(start, end) || to < Math.min(start, end)) continue;
    let previous = NaN;
    for (const block of new Set(pair))
      for (const at of (await blockAt(log, block)).block.stamps) {
        if (previous < end && at >= start && end - previous + (at - start) < maxSilenceMs) return true;
        if (Number.isFinite(at)) previous = at;
      }
  }
  return false;
}
