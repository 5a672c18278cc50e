import { type Diagnosed, type DiagnosedOutage, type OutageFinding, firstAtFault } from '../diagnosis/rule.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import type { Rollout } from '../facts/kubernetes/rollouts.ts';
import { lacksQuorumWithout } from '../facts/quorum.ts';
import { absenceOf } from '../facts/state/history/absence.ts';
import type { Margin } from '../facts/state/history/margin.ts';
import { peerReportOf } from '../facts/state/outages/outages.ts';
import { countBelow } from '../log/bisect.ts';
import { instant, type Interval } from '../log/instant.ts';
import type { Writer } from '../protocol/correlation.ts';
import type { OutageGroup } from './groupOutages.ts';

/** An incident with what the history shows about writes meanwhile, before its texts are built. */
export interface DiagnosedIncident extends GroupedIncident {
  /** The bounds of the time in which the ensemble could not write. */
  readonly noWrites: { readonly atLeastMs: number; readonly atMostMs: number };
  /** That time as one figure. 0 if `isQuorumUnknown`. */
  readonly noWritesMs: number;
  /** True if missing logs leave the bounds far apart. */
  readonly isQuorumUnknown: boolean;
  /** The server whose log would best narrow them. */
  readonly missingWitness: Server | undefined;
  /** True if writes are still impossible when the logs end. */
  readonly areWritesStopped: boolean;
  /** True if a later incident cost the quorum, or may have, before this one was over. */
  readonly isQuorumLostLater: boolean;
  /** Set on the last incident that is not over, if one more failure would stop writes. */
  readonly margin?: Margin | undefined;
  /** The servers whose fsyncs held up writes, or stalled together with that of the first server. */
  readonly stalledServers?: readonly Server[];
}

/** The outages that make up an incident. */
export interface GroupedIncident extends Interval {
  readonly kind:
    | 'leader-lost'
    | 'quorum-lost'
    | 'follower-lost'
    | 'flapping'
    | 'rolling-restart'
    | 'planned-work'
    | 'not-joined';
  /** The outage of the server at fault, or else the earliest outage. */
  readonly primary: DiagnosedOutage;
  readonly outages: readonly DiagnosedOutage[];
  /** Outages of earlier incidents that were not over when this one began. */
  readonly stillOut: readonly DiagnosedOutage[];
  /** How often a flapping server dropped out. */
  readonly dropoutCount?: number;
  /** For a series of restarts: sentences that say what happened. */
  readonly work?: readonly string[];
  /** True if nothing in that work points to a fault. */
  readonly looksPlanned?: true;
  /** The rollout that this work was, if clients lost their sessions in it. */
  readonly harmfulRollout?: Rollout;
  /** For a rollout: the incident in which one of its new pods then failed. */
  readonly laterFailure?: DiagnosedIncident;
  /** True if no log shows a step of a rollout. */
  readonly hasBlindPeriod?: true;
  /** The steps of that series. */
  readonly restarts?: readonly GroupedIncident[];
  /** The faults that explain the series, best first. Without them, it is planned work. */
  readonly faults?: readonly Diagnosed<OutageFinding>[];
  /** The session that caused most of the write load just before. */
  readonly busiestWriter?: Writer;
}

/** Turns groups of outages into incidents, in time order. */
export function incidentsFrom(groups: readonly OutageGroup[], cluster: Cluster): GroupedIncident[] {
  const separate = groups.toSorted((a, b) => a.from - b.from);
  // An excerpt may end before it shows what became of the leader.
  const reportable = cluster.coverage.isSparse ? separate : separate.filter(isReportable);
  const starts = reportable.map(({ from }) => from).sort((a, b) => a - b);
  // For speed, keep only the outages that may still be open when another group begins. Of thousands, few are.
  const outages = reportable
    .flatMap((group) => group.outages)
    .filter(
      (outage) =>
        outage.isOpen === true || countBelow(starts, outage.to) > countBelow(starts, outage.from + 1),
    );
  const all = reportable.map((group) => incidentFrom(group, stillOutAt(group, outages, cluster), cluster));
  return mergeFlapping(all);
}

/**
 * Whether a group is an incident of its own. A server without a log that only lost its leader belongs to the
 * leader's incident.
 */
const isReportable = ({ outages }: OutageGroup): boolean =>
  outages.some((outage) => outage.isOwnFault || outage.server.logs.length > 0 || !peerReportOf(outage));

/** Returns the outages of other servers that certainly last when a group begins. */
const stillOutAt = (
  group: OutageGroup,
  all: readonly DiagnosedOutage[],
  cluster: Cluster,
): DiagnosedOutage[] =>
  all.filter((outage) => {
    const { from, to } = absenceOf(outage, cluster).certain;
    return (
      from < group.from && group.from < to && !group.outages.some(({ server }) => server === outage.server)
    );
  });

function incidentFrom(
  { outages, from, to, suspectedLeader }: OutageGroup,
  stillOut: readonly DiagnosedOutage[],
  cluster: Cluster,
): GroupedIncident {
  const primary = suspectedLeader ?? firstAtFault(outages);
  const faults = [...outages, ...stillOut].filter(({ isOwnFault }) => isOwnFault);
  const lastFaultAt = Math.max(...faults.map((fault) => fault.from));
  const firstEnd = Math.min(...faults.map((fault) => fault.to).filter((end) => end >= lastFaultAt));
  // `withImpact` takes this back if the history shows that writes went on.
  const lacksQuorum =
    primary.knownUntil === undefined &&
    faults.length > 0 &&
    lacksQuorumWithout(
      faults.map(({ server }) => server),
      (lastFaultAt + firstEnd) / 2,
      cluster,
    );
  return { kind: lacksQuorum ? 'quorum-lost' : kindByRole(primary), primary, outages, stillOut, from, to };
}

export const kindByRole = ({ lostRole }: DiagnosedOutage): GroupedIncident['kind'] =>
  lostRole.role === 'leading' ? 'leader-lost' : 'follower-lost';

/** The minimum number of outages that count as flapping. */
const MIN_FLAPS = 3;
/** The longest time that a flapping server is available between two outages. */
const MAX_FLAP_GAP_MS = 15_000;

/** Kubernetes waits up to five minutes before it restarts a process that keeps crashing. */
const MAX_RESTART_DELAY_MS = 330_000;

/** For how long a process may have gone on serving after it was last seen. */
const unseenMs = ({ nextRole: { startsAtLastRecord, from, to, downBy = to } }: DiagnosedOutage): number =>
  startsAtLastRecord ? downBy - from : 0;

/** Merges consecutive incidents in which one server drops out again and again. */
function mergeFlapping(all: readonly GroupedIncident[]): GroupedIncident[] {
  const merged: GroupedIncident[] = [];
  for (let index = 0; index < all.length;) {
    let end = index + 1;
    while (
      end < all.length &&
      continuesFlapping(all[end - 1] as GroupedIncident, all[end] as GroupedIncident)
    )
      end++;
    if (end - index >= MIN_FLAPS) merged.push(flappingIncident(all.slice(index, end)));
    else merged.push(...all.slice(index, end));
    index = Math.max(end, index + 1);
  }
  return merged;
}

const continuesFlapping = (incident: GroupedIncident, next: GroupedIncident): boolean =>
  incident.primary.server === next.primary.server &&
  // In an excerpt, the server at fault is only a guess if several learners dropped out together.
  ![incident, next].some(({ primary, outages }) => primary.dropouts && outages.length > 1) &&
  next.primary.cause.kind === incident.primary.cause.kind &&
  next.from - incident.to <= MAX_FLAP_GAP_MS &&
  [incident, next].every(({ primary }) => unseenMs(primary) <= MAX_RESTART_DELAY_MS) &&
  incident.kind === next.kind;

function flappingIncident(parts: readonly GroupedIncident[]): GroupedIncident {
  const [start] = parts as [GroupedIncident];
  const outages = parts.flatMap((part) => part.outages);
  const to = instant(Math.max(...parts.map((part) => part.to)));
  const serverOutages = outages.filter(({ server }) => server === start.primary.server);
  return {
    kind: 'flapping',
    primary: start.primary,
    outages,
    stillOut: start.stillOut,
    from: start.from,
    to,
    dropoutCount: serverOutages.reduce((sum, { dropouts }) => sum + (dropouts?.length ?? 1), 0),
  };
}
