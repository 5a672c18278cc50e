import { t } from '#translate';
import type { LogFile } from '../../files/logFile.ts';
import { cachedByKey } from '../../log/cached.ts';
import { type Clock, localClock, utcClock } from '../../log/clock.ts';
import { type Fold, foldsBetween, mayFold } from '../../log/folds.ts';
import { type Stamp, stamp } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { StepSearch } from '../../passes/clockSteps.ts';
import { ZONE_STEP_MS } from '../../protocol/units.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { eachLine } from '../../reading/text/lines.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { restampedLog } from './restampedLog.ts';
import { addYears } from './years.ts';

/** `readAll` allows indexing large logs too. */
export type ReadControl = TaskControl & { readonly readAll?: boolean };

/**
 * A log up to this size is indexed on demand. The repeated hour of a larger one is resolved only after its
 * index is built.
 */
const SMALL_BYTES = 8 << 20;

const unfoldedLogs = cachedByKey<LogFile | undefined>();

/**
 * Resolves ambiguous local times in logs that span the hour that repeats when daylight saving time ends.
 *
 * Such an hour is called a fold. If the record order separates the two occurrences, the log is replaced by
 * one whose stamps are true time. Otherwise the first occurrence is assumed. {@link LogFile.folds} reports
 * either case. A large log that is not yet indexed is left unchanged unless `readAll` is set.
 *
 * A replaced log needs {@link clockOfUnfolded}. Rejects with the signal's reason.
 */
export async function resolveRepeatedHours(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  control: ReadControl = {},
): Promise<readonly LogFile[]> {
  const replacements = new Map<LogFile, LogFile>();
  for (const log of logs) {
    const clock = clocks.get(log.uri);
    if (!clock || log.dialect.timeBase !== 'local' || log.folds || !mayFold(clock.zone.name)) continue;
    const unfolded = await unfoldedLog(log, clock, control);
    if (unfolded) replacements.set(log, unfolded);
  }
  const resolved = [...replacements.values()].find(({ folds }) => folds?.isResolved);
  for (const [log, unfolded] of replacements) {
    const clock = clocks.get(log.uri);
    if (!resolved || !clock || unfolded.folds?.isResolved) continue;
    const othersEnd = (await affordableIndex(resolved, control))?.range?.max;
    replacements.set(log, (await unfoldedLog(log, clock, control, { othersEnd })) ?? unfolded);
  }
  return replacements.size === 0 ? logs : logs.map((log) => replacements.get(log) ?? log);
}

/** Adapts a clock to a log that may have been replaced by {@link resolveRepeatedHours}. */
export function clockOfUnfolded({ folds }: LogFile, clock: Clock): Clock {
  if (!folds) return clock;
  const zone = { ...clock.zone, reason: [clock.zone.reason, folds.note].join(t('; ')) };
  if (folds.isResolved) return { ...clock, ...utcClock(zone, clock.offsetMs) };
  // All records count as the first occurrence, so the second comes after them.
  const toStamp: Clock['toStamp'] = (at) => {
    const written = clock.toStamp(at);
    if (!(at - clock.toInstant(written) > REPEATED_HOUR_MARGIN_MS)) return written;
    const local = localClock(zone, clock.offsetMs).toStamp(at);
    return stamp(written + (foldsBetween(zone.name, local, local)[0]?.to ?? local) - local);
  };
  return { ...clock, zone, toStamp };
}

/** Resolves the folds of one log, whose stamps are `years` too early. Undefined if it has none. */
export async function unfoldedLog(
  log: LogFile,
  { zone: { name: zone }, zoneSpan }: Clock,
  control: ReadControl,
  {
    years = 0,
    othersEnd = zoneSpan?.to,
  }: { readonly years?: number; readonly othersEnd?: number | undefined } = {},
): Promise<LogFile | undefined> {
  const timeIndex = mayFold(zone) ? await affordableIndex(log, control) : undefined;
  if (!timeIndex?.range) return undefined;
  const from = addYears(timeIndex.range.min, years);
  const to = addYears(timeIndex.range.max, years);
  // Logs that were collected together end at about the same time.
  const offsetAtEnd = Math.round((to - (othersEnd ?? NaN)) / ZONE_STEP_MS) * ZONE_STEP_MS;
  return unfoldedLogs(log, `${zone} ${years} ${offsetAtEnd}`, () => {
    const folds = foldsBetween(zone, from, to).map((fold) => ({
      ...fold,
      startsInSecond: from >= fold.from && (to >= fold.to || offsetAtEnd === fold.after),
    }));
    return unfoldAt(log, { zone, years }, timeIndex, folds, control);
  });
}

/** Returns the time index of a log, unless that would mean waiting for a large file. */
export async function affordableIndex(
  log: LogFile,
  { readAll = false, ...control }: ReadControl,
): Promise<TimeIndex | undefined> {
  const isDeferred = !readAll && log.size > SMALL_BYTES;
  return isDeferred && log.timeIndexIfBuilt ? log.timeIndexIfBuilt() : tryTimeIndex(log, control);
}

const tryTimeIndex = (log: LogFile, control: TaskControl): Promise<TimeIndex | undefined> =>
  log.timeIndex(control).catch(() => {
    control.signal?.throwIfAborted();
    return undefined;
  });

async function unfoldAt(
  log: LogFile,
  { zone, years }: { readonly zone: string; readonly years: number },
  timeIndex: TimeIndex,
  folds: readonly (Fold & { readonly startsInSecond: boolean })[],
  control: TaskControl,
): Promise<LogFile | undefined> {
  const transitions: { readonly fold: Fold; readonly line: number }[] = [];
  const unresolved: Fold[] = [];
  for (const fold of folds) {
    const inStamps = { ...fold, from: addYears(fold.from, -years), to: addYears(fold.to, -years) };
    const { line, records } = await findTransition(log, timeIndex, inStamps, control);
    if (line !== undefined) transitions.push({ fold, line });
    else if (fold.startsInSecond) transitions.push({ fold, line: 0 });
    else if (records > 0) unresolved.push(fold);
  }
  const unresolvedNotes = unresolved.map(({ from, to }) =>
    t(
      '{0} to {1} occurs twice in this time zone and the record order does not resolve it, so the first occurrence is assumed',
      formatStamp(from),
      formatStamp(to),
    ),
  );
  const reason = [
    ...transitions.map(({ fold, line }) =>
      line === 0
        ? t(
            '{0} occurs twice, and the end of this log suggests the second occurrence',
            formatStamp(fold.from),
          )
        : t('{0} occurs a second time at line {1} (the clocks went back)', formatStamp(fold.from), line + 1),
    ),
    ...unresolvedNotes,
  ].join(t('; '));
  if (reason === '') return undefined;
  if (transitions.length === 0) return { ...log, folds: { note: reason, isResolved: false } };
  const clock = localClock({ name: zone, reason, assumed: false });
  const toTrueTime = (written: Stamp, line: number): Stamp => {
    if (!Number.isFinite(written)) return written;
    const at = addYears(written, years);
    for (const { fold, line: transitionLine } of transitions)
      if (at >= fold.from && at < fold.to)
        return stamp(at - (line < transitionLine ? fold.before : fold.after));
    return stamp(clock.toInstant(at));
  };
  return { ...restampedLog(log, toTrueTime), folds: { note: reason, isResolved: true } };
}

/** Formats a stamp as `2023-11-05 01:00`. */
const formatStamp = (at: Stamp): string => new Date(at).toISOString().slice(0, 16).replace('T', ' ');

/** Finds the line on which the repeated hour starts again, and counts the records with ambiguous times. */
async function findTransition(
  log: LogFile,
  { count, offsets, lines, min, max }: TimeIndex,
  { from, to }: Fold,
  control: TaskControl,
): Promise<{ line: number | undefined; records: number }> {
  const blocks = Array.from({ length: count }, (_, block) => block).filter(
    (block) =>
      (min[block] ?? Infinity) < to + REPEATED_HOUR_MARGIN_MS &&
      (max[block] ?? -Infinity) >= from - REPEATED_HOUR_MARGIN_MS,
  );
  const first = blocks[0];
  const last = blocks.at(-1);
  if (first === undefined || last === undefined) return { line: undefined, records: 0 };
  const search = new StepSearch();
  let line = lines[first] ?? 0;
  let records = 0;
  let previous = NaN;
  // In a quiet log, too few records follow to confirm a step. No late record is this late, though.
  const drops: number[] = [];
  await log.read(async (source) => {
    const headerFinder = log.dialect.headerFinder(line);
    await eachLine(
      source,
      (bytes, start, end, offset) => {
        const lineStamp = headerFinder.stampAt(bytes, start, end);
        if (Number.isFinite(lineStamp)) {
          search.add(lineStamp, line, offset);
          if (lineStamp >= from && lineStamp < to) records++;
          if (lineStamp >= from && previous < to && previous - lineStamp > MIN_DROP_MS) drops.push(line);
          previous = lineStamp;
        }
        line++;
      },
      { ...control, from: offsets[first] ?? 0, to: offsets[last + 1] ?? source.size },
    );
  });
  const steps = search
    .finish()
    .filter(
      (step) =>
        step.from >= from &&
        step.from < to + STEP_SLACK_MS &&
        step.to >= from - STEP_SLACK_MS &&
        step.to < to,
    );
  return { line: only(steps)?.line ?? only(drops), records };
}

/** How far around the repeated hour the log is read, in case the clock was set back slightly late. */
const REPEATED_HOUR_MARGIN_MS = 60_000;
/** How far outside the repeated hour a backward step may start or end. */
const STEP_SLACK_MS = 2_000;
const MIN_DROP_MS = 10 * 60_000;
