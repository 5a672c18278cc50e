import { t } from '@vscode/l10n';
import { blockAt } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { cached, cachedByKey } from '../../log/cached.ts';
import type { Clock } from '../../log/clock.ts';
import { type Span, type Stamp, stamp } from '../../log/instant.ts';
import { DAY_MS } from '../../protocol/units.ts';
import { restampedLog } from './restampedLog.ts';

const YEAR_MS = 365 * DAY_MS;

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
      const [start, end] = [addYears(from, years), addYears(to, years)];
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

/** Whether samples of a log show that it outlasts the twelve months that its dialect can tell apart. */
export const needsYearCount = (samples: readonly Stamp[]): boolean =>
  samples.some((at, index) => {
    const days = (at - (samples[index - 1] ?? at)) / DAY_MS;
    return days < -45 || days > 300;
  });

/** Finds the lines at which the stamps of a log wrap around, with the years to add from there on. */
const countYears = cached(async (log: LogFile) => {
  const { count, min, max } = await log.timeIndex();
  const wraps: { readonly line: number; readonly years: number }[] = [];
  const span = { from: Infinity, to: -Infinity };
  let [previous, years] = [NaN, 0];
  const add = (at: number, line: number): void => {
    if (!Number.isFinite(at)) return;
    // A record is in the year that puts it closest to the one above.
    const step = Math.round((previous - at) / YEAR_MS);
    if (step) {
      years += step;
      wraps.push({ line, years });
    }
    span.from = Math.min(span.from, addYears(at, years));
    span.to = Math.max(span.to, addYears(at, years));
    previous = at;
  };
  for (let index = 0; index < count; index++) {
    const ends = [min[index] ?? NaN, max[index] ?? NaN];
    if (ends.every((at) => Math.abs(at - previous) < YEAR_MS / 4)) for (const at of ends) add(at, NaN);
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
  const years = yearsToAdd(span, others);
  const restamp = (at: Stamp, line: number): Stamp =>
    addYears(at, years + (wraps.findLast((wrap) => wrap.line <= line)?.years ?? 0));
  return countedLogs(log, String(years), () => Promise.resolve(restampedLog(log, restamp)));
}
