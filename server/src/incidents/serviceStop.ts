import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { type Cluster, troublesBetween } from '../facts/cluster.ts';
import { silentSince } from '../facts/links/leaderLink.ts';
import { peerReportOf, type ServerOutage } from '../facts/outages/outages.ts';
import { instant, shift } from '../log/instant.ts';
import type { OutageGroup } from './groupOutages.ts';

/**
 * Moves the start of each outage that a timeout revealed back to when service stopped. It runs after grouping and diagnosis, which compare
 * the moments at which servers logged their losses.
 */
export function fromServiceStop(group: OutageGroup, cluster: Cluster): OutageGroup {
  const movedBack = (outage: DiagnosedOutage, earliest: number): DiagnosedOutage => {
    const { cause, from } = outage;
    const silent =
      (cause.since ?? cause.restart) === undefined
        ? (silentSince(outage, cluster) ?? lastHeardFromQuorum(outage))
        : undefined;
    const since = instant(Math.max(silent ?? Infinity, earliest));
    return since < from ? { ...outage, from: since, cause: { ...cause, since } } : outage;
  };
  const faults = new Map(
    group.outages
      .filter(({ isOwnFault }) => isOwnFault)
      .map((outage) => [outage, movedBack(outage, -Infinity)]),
  );
  // The last ping came up to one interval before the fault, and an effect cannot precede the first cause.
  const faultAt = [...faults.values()].reduce<number>((first, { from }) => Math.min(first, from), Infinity);
  const outages = group.outages.map(
    (outage) => faults.get(outage) ?? movedBack(outage, faults.size > 0 ? faultAt : -Infinity),
  );
  const from = outages.reduce<number>((earliest, outage) => Math.min(earliest, outage.from), group.from);
  return { ...group, from: instant(from), outages };
}

/** When a leader last heard from a quorum, if it stepped down after timeouts alone. A connection that was closed may have worked until then. */
function lastHeardFromQuorum({ server, lostRole, nextRole }: ServerOutage): number | undefined {
  if (lostRole.role !== 'leading' || nextRole.role !== 'looking') return undefined;
  const { timeoutMs, pingMs } = server;
  const losses = troublesBetween(server, {
    from: shift(nextRole.from, -timeoutMs - 2 * pingMs),
    to: nextRole.from,
  }).filter(({ category }) => category === 'learner-silence' || category === 'learner-hung-up');
  const last = losses.at(-1);
  if (
    !last ||
    nextRole.from - last.at > 2 * pingMs ||
    losses.some(({ category }) => category === 'learner-hung-up')
  )
    return undefined;
  return Math.max(last.at - timeoutMs, lostRole.servingFrom ?? lostRole.from);
}

/** Whether the start of an outage was calculated from a timeout. It is then off by up to one ping interval. */
export const isStartInferred = (outage: DiagnosedOutage): boolean =>
  !outage.cause.pause && (outage.from < outage.nextRole.from || peerReportOf(outage)?.how === 'silence');
