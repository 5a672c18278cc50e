import type { Diagnosed, DiagnosedOutage, OutageFinding, Repair } from '../diagnosis/rule.ts';
import { isNetworkFault, isRetried, isSlowFsync, mayDamageData } from '../diagnosis/traits.ts';
import type { Server } from '../facts/cluster.ts';
import { isStopOrKill } from '../protocol/causeTraits.ts';
import type { DiagnosedIncident, GroupedIncident } from './classify.ts';

/** The cause of an incident that the operator must act on, with the other proven causes. */
export interface MainCause {
  readonly cause: Diagnosed<OutageFinding>;
  /** The outage that `cause` explains. */
  readonly outage: DiagnosedOutage;
  readonly alsoSeen: readonly Diagnosed<OutageFinding>[];
  /** The outages of other servers that could not rejoin because of a different fault. */
  readonly otherFaults: readonly DiagnosedOutage[];
}

/**
 * Chooses the main cause of an incident. The reason why a server did not rejoin wins over the restart that
 * began the incident, and over any cause that has ended.
 */
export function mainCauseOf({
  primary,
  outages,
  stalledServers,
  faults = [],
}: GroupedIncident & Pick<DiagnosedIncident, 'stalledServers'>): MainCause {
  if (faults[0]) return { cause: faults[0], outage: primary, alsoSeen: faults.slice(1), otherFaults: [] };
  const all = [primary, ...outages];
  const withJoinCause = all.filter(({ joinFailure }) => joinFailure && !joinFailure.isSymptom);
  // A server that cannot come back matters more than its stop, even if the reason is unknown.
  const stuck = isStopOrKill(primary.cause) ? all.find(({ isStuck }) => isStuck) : undefined;
  const stillOut = withJoinCause.filter(({ isOpen }) => isOpen);
  const outage =
    stillOut.find(({ joinFailure }) => !joinFailure?.repair) ?? stillOut[0] ?? stuck ?? withJoinCause[0];
  const isOnlyTrigger = primary.cause.isSymptom ?? primary.cause.plannedRestart !== undefined;
  const { joinFailure } = outage ?? {};
  const mayBeDamageFromFirstCause = outage === primary && mayDamageData(primary.cause);
  const isStillBlocking = outage?.isOpen && joinFailure?.certainty === 'proven' && !mayBeDamageFromFirstCause;
  const prefersJoinFailure = isOnlyTrigger || primary.cause.certainty !== 'proven' || isStillBlocking;
  const main =
    outage && joinFailure && prefersJoinFailure && !isBriefRetry(joinFailure, outage, primary.cause)
      ? { cause: joinFailure, outage }
      : { cause: primary.cause, outage: primary };
  const otherFaults = [...new Set(withJoinCause)].filter(
    (other) => other !== main.outage && hasOwnFault(other, main.cause),
  );
  const others = [
    primary.cause,
    joinFailure,
    ...primary.alsoSeen,
    ...(outage?.alsoSeen ?? []),
    ...outages.flatMap(({ cause, isOwnFault }) => (isOwnFault ? cause : [])),
    ...otherFaults.map((other) => other.joinFailure),
  ].filter(
    (cause, index, causes): cause is Diagnosed<OutageFinding> =>
      cause !== undefined &&
      !cause.isSymptom &&
      cause.id !== main.cause.id &&
      causes.findIndex((other) => other?.id === cause.id) === index,
  );
  const otherStalls = outages.flatMap(({ server, cause }) =>
    cause.id === main.cause.id && !main.cause.servers.includes(server) && stalledServers?.includes(server)
      ? cause
      : [],
  );
  return { ...main, alsoSeen: [...others, ...otherStalls], otherFaults };
}

/** A server that is back within this time needed no repair, in ms. */
const MAX_RETRY_MS = 30_000;

/** Whether failed attempts to rejoin soon healed by themselves, and so say less than the cause of the dropout. */
const isBriefRetry = (
  failure: Diagnosed<OutageFinding>,
  { from, to, isOpen }: DiagnosedOutage,
  { plannedRestart, isSymptom, pause }: OutageFinding,
): boolean =>
  !isOpen &&
  plannedRestart === undefined &&
  to - (pause?.to ?? from) <= MAX_RETRY_MS &&
  (isRetried(failure) || (!isSymptom && failure.certainty !== 'proven' && !isNetworkFault(failure)));

/**
 * Whether a server is proven to be unavailable for a separate fault. A fault between two servers does not
 * count, although each logs it differently.
 */
const hasOwnFault = ({ server, joinFailure }: DiagnosedOutage, main: Diagnosed<OutageFinding>): boolean =>
  joinFailure?.certainty === 'proven' &&
  joinFailure.id !== main.id &&
  joinFailure.servers.every(({ node }) => node === server.node) &&
  !main.servers.some(({ node }) => node === server.node);

/** Returns a finding together with the findings of the same rule in the incident's other outages. */
const withSameCause = (finding: Diagnosed<OutageFinding>, { outages }: GroupedIncident): OutageFinding[] => [
  finding,
  ...outages.flatMap(({ cause, joinFailure }) =>
    [cause, joinFailure].flatMap((other) => (other?.id === finding.id ? other : [])),
  ),
];

/**
 * Returns the servers that advice for a cause should name: all in the incident that still have that cause.
 */
export function serversWithCause(finding: Diagnosed<OutageFinding>, incident: DiagnosedIncident): Server[] {
  const findings = withSameCause(finding, incident);
  const remaining = findings.filter(({ repair }) => !repair);
  const all = (remaining.length > 0 ? remaining : findings).flatMap(({ servers }) => servers);
  if (isSlowFsync(finding)) all.push(...(incident.stalledServers ?? []));
  return [...new Map(all.map((server) => [server.node, server])).values()];
}

/** Returns the last repair of a cause, if it was repaired on every server of the incident that had it. */
export function repairOf(finding: Diagnosed<OutageFinding>, incident: GroupedIncident): Repair | undefined {
  const repairs = withSameCause(finding, incident).map(({ repair }) => repair);
  return repairs.every((repair) => repair !== undefined) ? repairs.sort((a, b) => b.at - a.at)[0] : undefined;
}
