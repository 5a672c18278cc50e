import { t } from '#translate';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { blockAt } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { cached, cachedByKey } from '../../log/cached.ts';
import type { Clock } from '../../log/clock.ts';
import { type Span, type Stamp, stamp } from '../../log/instant.ts';
import { DAY_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { restampedLog } from './restampedLog.ts';

const YEAR_MS = 365 * DAY_MS;
/** Rotated files that were joined in the wrong order go back by less than this. */
const MAX_STEP_BACK_MS = 45 * DAY_MS;

const yearOf = (at: number): number => new Date(at).getUTCFullYear();

/** Shifts a timestamp by whole years. */
export function addYears(at: number, years: number): Stamp {
  if (years === 0 || !Number.isFinite(at)) return stamp(at);
  const date = new Date(at);
  return stamp(date.setUTCFullYear(date.getUTCFullYear() + years));
}

/**
 * Chooses how many years to add to a log without years, so that it overlaps other logs or comes closest to them.
 * Among equals, its end decides. It never ends after both today and those logs.
 */
export function yearsToAdd({ from, to }: Span, others: readonly Span[]): number {
  const now = Date.now();
  const latest = Math.max(now, ...others.map((other) => other.to));
  const candidates = (others.length > 0 ? others : [{ from: now, to: now }]).flatMap((other) =>
    [-1, 0, 1].map((shift) => {
      const years = yearOf(other.to) - yearOf(to) + shift;
      const start = addYears(from, years);
      const end = addYears(to, years);
      const gap = Math.max(DAY_MS, start - other.to, other.from - end);
      const isFuture = (gap > DAY_MS ? start : end - YEAR_MS / 2) > latest + DAY_MS;
      return { years, gap: isFuture ? Number.MAX_VALUE : gap, distance: Math.abs(end - other.to) };
    }),
  );
  return candidates.sort((a, b) => a.gap - b.gap || a.distance - b.distance)[0]?.years ?? 0;
}

/** Returns a clock that adds whole years to the stamps. */
export const withYears = (clock: Clock, years: number): Clock =>
  years === 0
    ? clock
    : {
        ...clock,
        toInstant: (at) => clock.toInstant(addYears(at, years)),
        toStamp: (at) => addYears(clock.toStamp(at), -years),
      };

/** Says which years were assumed for a log that covers `span`. */
export function yearReason({ from, to }: Span, isFromLogs: boolean): string {
  const years = [...new Set([yearOf(from), yearOf(to)])].join('–');
  return isFromLogs
    ? t('its dates have no year, so {0} is assumed from the other logs', years)
    : t("its dates have no year, so {0} is assumed from today's date", years);
}

/** yum writes a few lines a month, so its log need not reach the time of the others. */
const isSparse = ({ uri }: LogFile): boolean => /\byum\.log[^/]*$/.test(uri);

/** Chooses the last year in which a log can have been collected with the others. */
function yearsToEndBy({ to }: Span, others: readonly Span[]): number {
  const last = others.length > 0 ? Math.max(...others.map((other) => other.to)) : Date.now();
  const limit = Math.min(last + MAX_STEP_BACK_MS, Math.max(last, Date.now()) + DAY_MS);
  const years = yearOf(limit) - yearOf(to);
  return addYears(to, years) > limit ? years - 1 : years;
}

/** Whether a log may outlast the twelve months that its dialect can tell apart. */
export const needsYearCount = (log: LogFile, samples: readonly Stamp[]): boolean =>
  isSparse(log) ||
  samples.some((at, index) => {
    const stepMs = at - (samples[index - 1] ?? at);
    return stepMs < -MAX_STEP_BACK_MS || stepMs > 300 * DAY_MS;
  });

/** Finds the lines at which the stamps of a log wrap around, with the years to add from there on. */
const countYears = cached(async (log: LogFile) => {
  const { count, min, max } = await log.timeIndex();
  const wraps: { readonly line: number; readonly years: number }[] = [];
  const span = { from: Infinity, to: -Infinity };
  let previous = NaN;
  let afterGap = NaN;
  let years = 0;
  let beforeGap = { at: NaN, years, to: span.to };
  const add = (at: number, line: number): void => {
    if (!Number.isFinite(at)) return;
    if (Math.abs(at - previous) > MAX_STEP_BACK_MS) {
      // A gap of months goes forward. But a host that booted with a wrong date soon goes on where it was.
      if (!isSparse(log) && Math.abs(at - beforeGap.at) < DAY_MS && Math.abs(previous - afterGap) < DAY_MS) {
        [years, span.to] = [beforeGap.years, beforeGap.to];
        beforeGap = { ...beforeGap, at: NaN };
      } else {
        [beforeGap, afterGap] = [{ at: previous, years, to: span.to }, at];
        years += Math.ceil((previous - at - MAX_STEP_BACK_MS) / YEAR_MS);
      }
      wraps.push({ line, years });
    }
    span.from = Math.min(span.from, addYears(at, years));
    span.to = Math.max(span.to, addYears(at, years));
    previous = at;
  };
  for (let index = 0; index < count; index++) {
    const ends = [min[index] ?? NaN, max[index] ?? NaN];
    if (ends.every((at) => Math.abs(at - previous) < MAX_STEP_BACK_MS / 2))
      for (const at of ends) add(at, NaN);
    else {
      const { stamps, headerLines, firstLine } = (await blockAt(log, index)).block;
      for (const [record, at] of stamps.entries()) add(at, firstLine + (headerLines[record] ?? 0));
    }
  }
  return { wraps, span };
});

const countedLogs = cachedByKey<LogFile>();

/** Counts the years along a log, and returns it with those years in its stamps. Rejects with an I/O error. */
export async function withCountedYears(log: LogFile, others: readonly Span[]): Promise<LogFile> {
  const { wraps, span } = await countYears(log);
  const years = (isSparse(log) ? yearsToEndBy : yearsToAdd)(span, others);
  const restamp = (at: Stamp, line: number): Stamp =>
    addYears(at, years + (wraps.findLast((wrap) => wrap.line <= line)?.years ?? 0));
  return countedLogs(log, String(years), () => Promise.resolve(restampedLog(log, restamp)));
}

const CONCURRENCY = 8;
const MAX_REFERENCES = 50;

export const hasFullDates = ({ dialect }: LogFile): boolean =>
  !dialect.isYearless && (dialect.timeBase === 'local' || dialect.timeBase === 'utc');

const lacksYears = ({ dialect }: LogFile): boolean => dialect.isYearless === true && !dialect.restamp;

/** Gives the server logs that a syslog dated the years of the other logs, or else the latest possible. Never rejects. */
export async function withAssumedYears(
  logs: readonly LogFile[],
  otherLogs: readonly LogFile[],
): Promise<readonly LogFile[]> {
  if (!logs.some(lacksYears)) return logs;
  const references = [...logs, ...otherLogs].filter(hasFullDates).slice(0, MAX_REFERENCES);
  const starts = await mapConcurrently(references, CONCURRENCY, (log) =>
    firstStampOf(log).catch(() => undefined),
  );
  const others = starts.flatMap((at) => (at === undefined ? [] : { from: at, to: at }));
  return mapConcurrently(logs, CONCURRENCY, async (log) =>
    lacksYears(log) ? withCountedYears(log, others).catch(() => log) : log,
  );
}
