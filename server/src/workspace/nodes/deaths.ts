import { t } from '@vscode/l10n';
import { type Instant, instant } from '../../log/instant.ts';
import type { RolePeriod } from './roles.ts';

/**
 * Moves the start of each silent `down` period to when other servers lost their connections to the server. A
 * dying process closes all its connections, between its last record and its next start. Without such
 * evidence, the period is unchanged.
 */
export function withDeaths(periods: readonly RolePeriod[], lostByOthers: readonly Instant[]): RolePeriod[] {
  return moveDownStarts(periods, (period) => {
    const diedAt = lostByOthers.find((at) => at > period.from && at <= period.to);
    return diedAt === undefined
      ? undefined
      : {
          from: diedAt,
          silentSince: period.from,
          note: t('killed, stopped or crashed (the other servers lost their connections to it at this time)'),
        };
  });
}

/**
 * Moves the start of overlapping silent `down` periods to the last record of any of those servers. Until
 * then, the last server had not lost the others.
 */
export function stoppedTogether(histories: readonly (readonly RolePeriod[])[]): RolePeriod[][] {
  const silentPeriods = histories.flatMap((periods) =>
    periods.filter(({ startsAtLastRecord }) => startsAtLastRecord),
  );
  return histories.map((periods) =>
    moveDownStarts(periods, ({ from, to, note }) => {
      const last = Math.max(
        ...silentPeriods
          .filter((period) => period.from <= to && period.to >= from)
          .map((period) => period.from),
      );
      return last > from
        ? { from: instant(last), startsAtLastRecord: true, ...(note !== undefined && { note }) }
        : undefined;
    }),
  );
}

/** Moves the start of each silent `down` period to the result of `begins`, unless that is undefined. */
function moveDownStarts(
  periods: readonly RolePeriod[],
  findStart: (
    period: RolePeriod,
  ) => Pick<RolePeriod, 'from' | 'note' | 'startsAtLastRecord' | 'silentSince'> | undefined,
): RolePeriod[] {
  const all = periods.map((period) => ({ ...period }));
  for (const [index, period] of all.entries()) {
    const previous = all[index - 1];
    const start = period.startsAtLastRecord && previous ? findStart(period) : undefined;
    if (!start || !previous) continue;
    previous.to = start.from;
    delete period.startsAtLastRecord;
    Object.assign(period, start);
  }
  return all;
}
