import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { wasReadOnResume } from '../facts/state/history/lateNotice.ts';
import { haveOverlap } from '../facts/state/outages/allOutages.ts';
import type { OutageGroup } from './groupOutages.ts';

/** Drops the outages that repeat another one, where only their causes show that. */
export function withoutRepeats(
  allGroups: readonly OutageGroup[],
  allWaits: readonly DiagnosedOutage[],
): { groups: OutageGroup[]; waits: DiagnosedOutage[] } {
  const paused = allGroups
    .flatMap(({ outages, suspectedLeader }) => (suspectedLeader ? [suspectedLeader] : outages))
    .filter(({ pause }) => pause);
  const isStale = (outage: DiagnosedOutage): boolean =>
    (outage.cause.isSymptom === true || outage.pause !== undefined) && wasReadOnResume(outage, paused);
  const groups = allGroups.map((group) => ({
    ...group,
    outages: group.outages.filter((outage) => !isStale(outage)),
  }));
  // The error that ends a connection also looks like a failure to join.
  const waits = allWaits.filter((wait) => !groups.some((group) => isOnlyItsError(wait, group)));
  const isAttempt = (outage: DiagnosedOutage): boolean => waits.some((wait) => isJoinAttempt(outage, wait));
  return { groups: groups.filter(({ outages }) => !outages.every(isAttempt)), waits };
}

/** Whether a wait has the same cause as an outage of its server, and shows nothing before or after that. */
const isOnlyItsError = (wait: DiagnosedOutage, { from, to, outages }: OutageGroup): boolean =>
  wait.isEndUnknown === true &&
  wait.from >= from &&
  wait.to <= to + wait.server.pingMs &&
  outages.some(
    ({ server, cause }) => server === wait.server && !cause.isSymptom && cause.id === wait.cause.id,
  );

/** Whether an outage is a failed attempt to join during a wait, or the restart before it. */
function isJoinAttempt(outage: DiagnosedOutage, wait: DiagnosedOutage): boolean {
  const { server, from, cause, dropouts } = outage;
  const isRepeat = cause.isSymptom === true || (dropouts !== undefined && cause.id === wait.cause.id);
  if (server === wait.server && haveOverlap(outage, wait)) return isRepeat;
  if (!dropouts || !cause.isSymptom || wait.cause.isSymptom) return false;
  // The leader may name the server only by its address.
  const mayBeSame = server === wait.server || (server.myid === undefined && server.logs.length === 0);
  return mayBeSame && from <= wait.from && wait.from - from <= 2 * wait.server.timeoutMs;
}
