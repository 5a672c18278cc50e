import type { Diagnosed, DiagnosedOutage, Finding, Repair } from '../diagnosis/rule.ts';
import { mayDamageData } from '../diagnosis/traits.ts';
import type { Server } from '../facts/cluster.ts';
import { isStopOrKill } from '../protocol/causeTraits.ts';
import type { FoundIncident } from './classify.ts';

/** What the operator must act on, and what else is proven. */
export interface MainCause {
  readonly cause: Diagnosed<Finding>;
  /** The outage that it explains. */
  readonly outage: DiagnosedOutage;
  readonly alsoSeen: readonly Diagnosed<Finding>[];
  /** The outages of other servers that stayed out for a different fault. */
  readonly otherFaults: readonly DiagnosedOutage[];
}

/** Chooses the cause of an incident. Why a server did not rejoin comes before a restart, and before any cause that is over. */
export function mainCauseOf({ first, outages }: FoundIncident): MainCause {
  const all = [first, ...outages];
  const explained = all.filter(({ joinFailure }) => joinFailure && !joinFailure.isSymptom);
  // A server that cannot come back matters more than its stop, even if the reason is unknown.
  const stuck = isStopOrKill(first.cause) ? all.find(({ isStuck }) => isStuck) : undefined;
  const open = explained.filter(({ isOpen }) => isOpen);
  const outage = open.find(({ joinFailure }) => !joinFailure?.repair) ?? open[0] ?? stuck ?? explained[0];
  const isTrigger = first.cause.isSymptom ?? first.cause.restart !== undefined;
  const { joinFailure } = outage ?? {};
  const isItsDamage = outage === first && mayDamageData(first.cause);
  const isWorse = outage?.isOpen && joinFailure?.certainty === 'proven' && !isItsDamage;
  const wins = isTrigger || first.cause.certainty !== 'proven' || isWorse;
  const main =
    outage && joinFailure && wins ? { cause: joinFailure, outage } : { cause: first.cause, outage: first };
  const otherFaults = [...new Set(explained)].filter(
    (other) => other !== main.outage && hasOwnFault(other, main.cause),
  );
  const others = [
    first.cause,
    joinFailure,
    ...first.alsoSeen,
    ...(outage?.alsoSeen ?? []),
    ...otherFaults.map((other) => other.joinFailure),
  ].filter(
    (cause, index, causes): cause is Diagnosed<Finding> =>
      cause !== undefined &&
      !cause.isSymptom &&
      cause.id !== main.cause.id &&
      causes.findIndex((other) => other?.id === cause.id) === index,
  );
  return { ...main, alsoSeen: others, otherFaults };
}

/** Whether a server is proven to stay out for a fault of its own. Both ends of one fault also report it, each in its own way. */
const hasOwnFault = ({ server, joinFailure }: DiagnosedOutage, main: Diagnosed<Finding>): boolean =>
  joinFailure?.certainty === 'proven' &&
  joinFailure.id !== main.id &&
  joinFailure.servers.every(({ node }) => node === server.node) &&
  !main.servers.some(({ node }) => node === server.node);

/** A finding, and those of the same rule for the other outages of its incident. */
const withSameCause = (finding: Diagnosed<Finding>, { outages }: FoundIncident): Finding[] => [
  finding,
  ...outages.flatMap(({ cause, joinFailure }) =>
    [cause, joinFailure].flatMap((other) => (other?.id === finding.id ? other : [])),
  ),
];

/** The servers to act on for a cause: those of every outage of the incident that still has it, so that advice names them all. */
export function serversWithCause(finding: Diagnosed<Finding>, found: FoundIncident): Server[] {
  const findings = withSameCause(finding, found);
  const remaining = findings.filter(({ repair }) => !repair);
  const all = (remaining.length > 0 ? remaining : findings).flatMap(({ servers }) => servers);
  return [...new Map(all.map((server) => [server.node, server])).values()];
}

/** The last repair of a cause, if it was repaired for every outage of the incident that has it. */
export function repairOf(finding: Diagnosed<Finding>, found: FoundIncident): Repair | undefined {
  const repairs = withSameCause(finding, found).map(({ repair }) => repair);
  return repairs.every((repair) => repair !== undefined) ? repairs.sort((a, b) => b.at - a.at)[0] : undefined;
}
