import { cached } from '../../../log/cached.ts';
import type { Span } from '../../../log/instant.ts';
import { type Cluster, timeoutAt } from '../../cluster.ts';
import { type ServerOutage, peerReportOf } from '../outages/outages.ts';
import { lostSightAt, periodBegunBy, periodsBegunIn } from '../roles/periods.ts';
import { lastHeardByWitness, witnessAfter } from '../roles/witnesses.ts';
import { STATE_TOLERANCE_MS } from './coverage.ts';

/** An outage with what is certain about its ends. `to` is infinite if it lasts when the logs end. */
export interface Absence extends Span {
  readonly outage: ServerOutage;
  /** The part in which the server certainly did not serve. */
  readonly certain: Span;
  /**
   * What `from` is: a logged time, only the `earliest` or the `latest` possible one, or calculated from a
   * timeout. That is an `estimate` to one ping, unless the length of the timeout is only `assumed`.
   */
  readonly start: 'exact' | 'earliest' | 'latest' | 'estimate' | 'assumed';
  readonly end: 'exact' | 'earliest' | 'latest';
}

/** Finds the bounds of an outage. */
export const absenceOf = cached((outage: ServerOutage, cluster: Cluster): Absence => {
  const { server, from, knownUntil, isOpen, isEndUnknown, pause } = outage;
  const to = isOpen && !isEndUnknown ? Infinity : Math.max(outage.to, pause?.to ?? from);
  const start = startOf(outage);
  const next = isOpen ? undefined : periodBegunBy(server, outage.to);
  const boundIfEnded = knownUntil === undefined ? (next?.startBound ?? 'exact') : 'latest';
  const end = isOpen || isEndUnknown || outage.stated?.mayBeLonger ? 'earliest' : boundIfEnded;
  const last = periodBegunBy(server, to - 1);
  const seenUntil =
    knownUntil ?? lostSightAt(server, outage) ?? (isOpen || end === 'latest' ? last?.knownUntil : undefined);
  const certainFrom = (): number => {
    if (start === 'earliest') return provenDownFrom(outage, cluster);
    return start === 'assumed' || outage.isStartUnknown ? noticedAt(outage) : from;
  };
  const certain = {
    from: certainFrom(),
    to: Math.min(to, Math.max(seenUntil ?? to, pause?.to ?? from)),
  };
  return { outage, from, to, certain, start, end };
});

function startOf(outage: ServerOutage): Absence['start'] {
  const { server, from, nextRole, isStartUnknown, silentSince, pause } = outage;
  if (isStartUnknown || silentSince !== undefined || pause?.isLowerBound) return 'latest';
  if (nextRole.startsAtLastRecord) {
    // A start after the last record was calculated from a peer's timeout.
    if (from > nextRole.from && nextRole.downBy === undefined && !server.isTimeoutAssumed) return 'estimate';
    return nextRole.downBy === from ? 'exact' : 'earliest';
  }
  if (pause || outage.stall) return 'exact';
  if (isReportedLate(outage)) return 'latest';
  if (from === noticedAt(outage)) return 'exact';
  return restsOnAssumedTimeout(outage) ? 'assumed' : 'estimate';
}

/** Whether a peer's report shows only that the outage had begun by then. */
function isReportedLate(outage: ServerOutage): boolean {
  const how = peerReportOf(outage)?.how;
  if (how === 'looking' || how === 'missed') return true;
  // A learner that hangs up while its process goes on has usually waited for its timeout first.
  return (
    how === 'hung-up' &&
    outage.lostRole.role !== 'leading' &&
    !outage.isOpen &&
    periodsBegunIn(outage.server, 'down', outage).length === 0
  );
}

/** Whether the start was calculated from a timeout whose length no log or configuration states. */
function restsOnAssumedTimeout(outage: ServerOutage): boolean {
  const { server, from, nextRole } = outage;
  const report = peerReportOf(outage);
  const { isTimeoutAssumed, timeoutMs } = report?.reporter ?? server;
  if (!isTimeoutAssumed) return false;
  return report?.how === 'silence' || Math.abs(nextRole.from - from - timeoutMs) <= STATE_TOLERANCE_MS;
}

/** Whether an outage may not have begun yet at a moment, and its start is too vague to be shown as one time. */
export const mayNotHaveBegun = (absence: Absence | undefined, at: number): boolean =>
  absence !== undefined &&
  at < absence.certain.from &&
  absence.certain.from - absence.from > STATE_TOLERANCE_MS;

/** From when a learner whose loss a peer reported late may have been waiting in vain for its leader. */
export function mayTimeOutFrom({ outage, from }: Absence): number {
  const isLateReport = outage.lostRole.role !== 'leading' && isReportedLate(outage);
  return isLateReport ? from - timeoutAt(outage.server, from) : Infinity;
}

/** When the first line about an outage was logged. */
export const noticedAt = (outage: ServerOutage): number =>
  peerReportOf(outage)?.loggedAt ?? outage.nextRole.from;

/** A process that died without a line is known to be down from when a peer missed it, or it was first seen dead. */
function provenDownFrom({ server, from, nextRole }: ServerOutage, cluster: Cluster): number {
  const witness = witnessAfter(from, server, cluster);
  return Math.min(
    nextRole.downBy ?? nextRole.to,
    witness ? Math.max(from, lastHeardByWitness(witness)) : Infinity,
  );
}
