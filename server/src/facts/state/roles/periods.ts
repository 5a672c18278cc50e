import { bisect, firstIndexWhere } from '../../../log/bisect.ts';
import { cached } from '../../../log/cached.ts';
import { type Instant, instant, type Interval } from '../../../log/instant.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { isServing, type Server } from '../../cluster.ts';

// These lookups use bisection: an unstable server has thousands of role periods, and each outage needs some.

interface HasPeriods {
  /** In time order. */
  readonly periods: readonly RolePeriod[];
  readonly quietUntil?: number;
}

type PeriodRole = RolePeriod['role'];

const byRole = cached((periods: readonly RolePeriod[]) => Map.groupBy(periods, ({ role }) => role));

/** Whether a period is a time that no log covers, or that was not read. */
export const isGap = ({ role, note, hasSecondStart }: RolePeriod): boolean =>
  role === 'unknown' && note !== undefined && !hasSecondStart;

/** The periods of a server in one role. */
export const periodsInRole = ({ periods }: HasPeriods, role: PeriodRole): readonly RolePeriod[] =>
  byRole(periods).get(role) ?? [];

const countBegunBefore = (periods: readonly RolePeriod[], at: number): number =>
  firstIndexWhere(periods, (each) => each.from >= at);

const countBegunBy = (periods: readonly RolePeriod[], at: number): number =>
  firstIndexWhere(periods, (each) => each.from > at);

/** The periods in a role that begin in a span, including both ends. */
export function periodsBegunIn(
  server: HasPeriods,
  role: PeriodRole,
  { from, to }: { readonly from: number; readonly to: number },
): RolePeriod[] {
  const periods = periodsInRole(server, role);
  return periods.slice(countBegunBefore(periods, from), countBegunBy(periods, to));
}

/** The first period in a role that begins at or after `at`. */
export function nextPeriod(server: HasPeriods, role: PeriodRole, at: number): RolePeriod | undefined {
  const periods = periodsInRole(server, role);
  return periods[countBegunBefore(periods, at)];
}

/** The last period in a role that begins at or before `at`. */
export function lastPeriod(server: HasPeriods, role: PeriodRole, at: number): RolePeriod | undefined {
  const periods = periodsInRole(server, role);
  return periods[countBegunBy(periods, at) - 1];
}

/** The last period that begins at or before `at`, even if it ends earlier. */
export const periodBegunBy = ({ periods }: HasPeriods, at: number): RolePeriod | undefined =>
  periods[countBegunBy(periods, at) - 1];

/** The periods that end after `at`, and begin by `until`. */
export const periodsEndingAfter = ({ periods }: HasPeriods, at: number, until = Infinity): RolePeriod[] =>
  periods.slice(
    firstIndexWhere(periods, (each) => each.to > at),
    countBegunBy(periods, until),
  );

/** Until when a period is proven. The last one of a complete log lasts while that log may only be quiet. */
export const provenUntil = ({ periods, quietUntil }: HasPeriods, period: RolePeriod): number =>
  period === periods.at(-1)
    ? (period.knownUntil ?? quietUntil ?? period.to)
    : Math.min(period.to, period.knownUntil ?? period.to);

/** The last record of a complete log, or the earlier time at which its last role is known to have ended. */
export const loggedUntil = ({ periods, quietUntil = Infinity }: HasPeriods): number =>
  Math.min(periods.at(-1)?.to ?? -Infinity, quietUntil);

const withServiceStart = cached((periods: readonly RolePeriod[]) =>
  periods.filter(({ servingFrom }) => servingFrom !== undefined),
);

/** The first period in which a server starts serving at or after `at`. */
export function nextServing(server: HasPeriods, at: number): RolePeriod | undefined {
  const periods = withServiceStart(server.periods);
  return periods[bisect(periods.length, (index) => (periods[index]?.servingFrom ?? Infinity) >= at)];
}

/** Finds when a server was lost sight of during an outage, although a later line shows it as out again. */
export const lostSightAt = (server: Server, { from, to }: Interval): Instant | undefined => {
  const { knownUntil } =
    periodsEndingAfter(server, from, to).find(
      (period) =>
        !isServing(period) &&
        period.to < to &&
        period.knownUntil !== undefined &&
        period.to - period.knownUntil > server.timeoutMs,
    ) ?? {};
  return knownUntil === undefined ? undefined : instant(Math.max(from, knownUntil));
};
