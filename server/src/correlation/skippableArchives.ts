import { t } from '#translate';
import { firstStampOf } from '../files/archives/archivedLog.ts';
import { type Instant, shift } from '../log/instant.ts';
import { MAX_DISORDER_MS } from '../log/tolerances.ts';
import { formatMoment } from '../log/zone.ts';
import type { LogHits } from '../protocol/correlation.ts';
import { formatSpan } from '../protocol/spans.ts';
import { HOUR_MS } from '../protocol/units.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { byRotation, nameOf, rotationSets } from '../workspace/rotation/rotation.ts';
import type { SkippedArchives, CorrelationQuery } from './query.ts';

interface LogWithStart {
  readonly datedLog: DatedLog;
  readonly start: Instant;
}

/**
 * Finds the compressed logs and daily reports that need not be read for a query, by URI. Each rotated file continues
 * where the previous one ended, so the first timestamps show which files cover the window. If those
 * timestamps are not in rotation order, they prove nothing and no file of that set is skipped. Rejects with
 * an I/O error.
 */
export async function findSkippableArchives(
  datedLogs: readonly DatedLog[],
  query: CorrelationQuery,
): Promise<SkippedArchives> {
  const skipped = reportsOfOtherDays(datedLogs, query);
  if (!datedLogs.some(({ log }) => log.compressed && !log.compressed.isUnpacked())) return skipped;
  const logsWithDates = datedLogs.filter(
    ({ log: { dialect } }) => dialect.timeBase === 'local' || dialect.timeBase === 'utc',
  );
  for (const set of rotationSets(logsWithDates, ({ log }) => log)) {
    if (!set.some(({ log }) => log.compressed && !log.compressed.isUnpacked())) continue;
    const logsWithStart = await sortByStart(set);
    for (const [index, { datedLog, start }] of logsWithStart?.entries() ?? []) {
      const { log } = datedLog;
      if (!log.compressed || log.compressed.isUnpacked()) continue;
      const next = logsWithStart?.[index + 1];
      if (next && shift(next.start, MAX_DISORDER_MS) < query.window.from)
        skipped.set(log.uri, endsBefore(next, query));
      // Keep the oldest file even if it starts after the window, so that there is a nearest record.
      else if (index > 0 && shift(start, -MAX_DISORDER_MS) > query.window.to)
        skipped.set(log.uri, startsAfter(start, query));
    }
  }
  return skipped;
}

function reportsOfOtherDays(
  datedLogs: readonly DatedLog[],
  { window }: CorrelationQuery,
): Map<string, Pick<LogHits, 'landing' | 'explanation'>> {
  const skipped = new Map<string, Pick<LogHits, 'landing' | 'explanation'>>();
  for (const { log, clock } of datedLogs) {
    const { day } = log.dialect;
    if (!day) continue;
    const explanation = t(
      'skipped, because it is the report of {0}',
      new Date(day.from).toISOString().slice(0, 10),
    );
    if (clock.toInstant(day.to) < window.from) skipped.set(log.uri, { landing: 'ends-before', explanation });
    // The first row of a report covers the time since midnight or before.
    else if (clock.toInstant(day.from) - HOUR_MS > window.to)
      skipped.set(log.uri, { landing: 'starts-after', explanation });
  }
  return skipped;
}

/** Sorts a rotation set from oldest to newest. Returns undefined if the order is uncertain. */
async function sortByStart(set: readonly DatedLog[]): Promise<LogWithStart[] | undefined> {
  const sorted = byRotation(set, ({ log }) => log);
  if (!sorted) return undefined;
  const logsWithStart: LogWithStart[] = [];
  for (const datedLog of sorted) {
    const first = await firstStampOf(datedLog.log);
    if (first === undefined) return undefined;
    const start = datedLog.clock.toInstant(first);
    const previous = logsWithStart.at(-1);
    if (previous && start < previous.start) return undefined;
    logsWithStart.push({ datedLog, start });
  }
  return logsWithStart;
}

function endsBefore(
  { datedLog, start }: LogWithStart,
  { pivot, zone }: CorrelationQuery,
): Pick<LogHits, 'landing' | 'explanation'> {
  return {
    landing: 'ends-before',
    explanation: t(
      'skipped, because the next file, {0}, starts {1} earlier ({2})',
      nameOf(datedLog.log),
      formatSpan(pivot - start),
      formatMoment(start, zone),
    ),
  };
}

function startsAfter(
  start: Instant,
  { pivot, zone }: CorrelationQuery,
): Pick<LogHits, 'landing' | 'explanation'> {
  const span = formatSpan(start - pivot);
  const startText = formatMoment(start, zone);
  return {
    landing: 'starts-after',
    explanation: t('skipped, because it starts {0} later ({1})', span, startText),
  };
}
