// What a rollout means for an incident: its blind period, its harm, and its advice.
import { t } from '#translate';
import { reviewRollout, undoRolloutFirst } from '../advice/rollouts.ts';
import type { Advice } from '../advice/step.ts';
import type { Diagnosed, OutageFinding } from '../diagnosis/rule.ts';
import { isProbeKill } from '../diagnosis/traits.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { REPORT_SLACK_MS } from '../facts/ends/endReport.ts';
import {
  hasStuckPod,
  MAX_STEP_MS,
  type Rollout,
  rolloutAt,
  rolloutsOf,
  serversOfRollout,
} from '../facts/kubernetes/rollouts.ts';
import { serverName } from '../facts/names.ts';
import { clientsOf } from '../facts/sessions/clientLogs.ts';
import { isWait } from '../facts/state/outages/joining.ts';
import type { Span } from '../log/instant.ts';
import type { DiagnosedIncident } from './classify.ts';
import { type MainCause, mainCauseOf, serversWithCause } from './mainCause.ts';

/**
 * Adds to planned work what only the events and the clients show. A replaced pod takes its log with it, so the
 * quorum is unknown unless other logs show each step.
 */
export function withWholeRollout(work: DiagnosedIncident, cluster: Cluster): DiagnosedIncident {
  const stops = work.outages.filter(({ isOwnFault }) => isOwnFault);
  const replaced = stops.flatMap((stop) => serversOfRollout(stop, cluster));
  if (replaced.length === 0) return work;
  const rollout = rolloutAt(work.from, cluster);
  const isSeen = (server: Server): boolean => stops.some((stop) => stop.server === server);
  const [first] = rollout?.servers ?? [];
  const beginsUnseen = first && !isSeen(first) && rollout?.deletions[0]?.isExact;
  const from = beginsUnseen ? rollout.from : work.from;
  const whole: DiagnosedIncident = replaced.every(isSeen)
    ? work
    : { ...work, from, hasBlindPeriod: true, isQuorumUnknown: true, noWritesMs: 0 };
  if (!rollout || !hasLostSession({ from: rollout.from, to: work.to }, cluster)) return whole;
  const { looksPlanned: _looksPlanned, ...harmful } = whole;
  return { ...harmful, harmfulRollout: rollout };
}

const hasLostSession = ({ from, to }: Span, cluster: Cluster): boolean =>
  clientsOf(cluster).some(({ events }) =>
    events.some(({ kind, at }) => kind.startsWith('expir') && from <= at && at <= to),
  );

/** Links a rollout that looked planned to the failure that began with it. */
export function withLaterFailure(
  work: DiagnosedIncident,
  all: readonly DiagnosedIncident[],
  cluster: Cluster,
): DiagnosedIncident {
  const rollout = work.kind === 'rolling-restart' && rolloutAt(work.from, cluster);
  if (!rollout) return work;
  const laterFailure = all.find(
    (other) => other.from > work.from && findBreakingRollout(mainCauseOf(other), cluster) === rollout,
  );
  const { looksPlanned: _looksPlanned, ...harmful } = work;
  return laterFailure ? { ...harmful, laterFailure } : work;
}

export function laterFailureText({ laterFailure }: DiagnosedIncident): string | undefined {
  if (!laterFailure) return undefined;
  const { cause, outage } = mainCauseOf(laterFailure);
  return t('Then {0} {1}.', serverName(outage.server), cause.verbPhrase);
}

/** Returns the advice for a cause of an incident. For the main cause, that begins with the rollout behind it. */
export function adviceFor(
  cause: Diagnosed<OutageFinding>,
  incident: DiagnosedIncident,
  cluster: Cluster,
): Advice {
  if (rolloutsOf(cluster).length === 0) return cause.fix;
  const main = mainCauseOf(incident);
  if (cause !== main.cause) return cause.fix;
  const { harmfulRollout, laterFailure } = incident;
  if (laterFailure) {
    const later = mainCauseOf(laterFailure).cause;
    return (deployment) =>
      adviceFor(later, laterFailure, cluster)(deployment, serversWithCause(later, laterFailure));
  }
  if (harmfulRollout) return () => reviewRollout(harmfulRollout, cluster);
  const rollout = findBreakingRollout(main, cluster);
  if (!rollout) return cause.fix;
  return (deployment, servers) => undoRolloutFirst(rollout, cause.fix(deployment, servers), cluster);
}

/** Finds the last rollout, if a server still fails and a pod of that rollout has never become healthy. */
function findBreakingRollout({ cause, outage }: MainCause, cluster: Cluster): Rollout | undefined {
  const rollout = rolloutsOf(cluster).at(-1);
  if (!rollout || outage.from < rollout.from - REPORT_SLACK_MS) return undefined;
  const isSoonAfter = outage.from <= rollout.to + MAX_STEP_MS;
  // A rollout does not go on past a pod whose probes fail.
  const hasStoppedHere = rollout.servers.length < cluster.size && rollout.servers.at(-1) === outage.server;
  if (isProbeKill(cause)) return hasStoppedHere && isSoonAfter ? rollout : undefined;
  const cannotJoin = cause === outage.joinFailure || isWait(outage);
  if (!cannotJoin || !outage.isOwnFault || !(outage.isOpen || outage.isCrashLoop)) return undefined;
  return hasStuckPod(rollout, outage) ? rollout : undefined;
}
