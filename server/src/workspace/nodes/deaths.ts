import { t } from '@vscode/l10n';
import { type Instant, instant } from '../../log/instant.ts';
import type { RolePeriod } from './roles.ts';

/**
 * Dates each unlogged death of a process by when other servers lost their connections to it.
 *
 * Such a `down` period initially starts at the process's last record. A dying process closes all its
 * connections, between that record and its next start. Without such evidence, the period is unchanged.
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
 * Gives servers whose unlogged deaths overlap the same time of death: the last record of any of them. Until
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

/**
 * Applies the result of `findStart`, if any, to each `down` period that starts at the process's last record.
 */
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
