import type { RolePeriod } from './roles.ts';

const neverSynced = (period: RolePeriod | undefined): boolean =>
  (period?.role === 'following' || period?.role === 'observing') &&
  period.servingFrom === undefined &&
  !period.beganBefore;

/** Whether a period is one of repeated attempts to sync with a leader. A single one may only lack the line that ends it. */
export function isUnsynced(period: RolePeriod, periods: readonly RolePeriod[]): boolean {
  if (!neverSynced(period)) return false;
  // There is an election between two attempts.
  const index = periods.indexOf(period);
  return neverSynced(periods[index - 2]) || neverSynced(periods[index + 2]);
}
