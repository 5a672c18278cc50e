import type { RolePeriod } from './roles.ts';

const neverSynced = (period: RolePeriod | undefined): boolean =>
  (period?.role === 'following' || period?.role === 'observing') &&
  period.servingFrom === undefined &&
  !period.beganBefore;

/**
 * Whether a period is one of several consecutive attempts to sync with a leader that never completed. A
 * single attempt does not count, because its log may only lack the line that reports success.
 */
export function isUnsynced(period: RolePeriod, periods: readonly RolePeriod[]): boolean {
  if (!neverSynced(period)) return false;
  // There is an election between two attempts.
  const index = periods.indexOf(period);
  return neverSynced(periods[index - 2]) || neverSynced(periods[index + 2]);
}
