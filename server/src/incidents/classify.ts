import { type DiagnosedOutage, firstAtFault } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';
import { isAmong, isQuorumWithout, quorumsOf } from '../facts/quorum.ts';
import { periodsInRole } from '../facts/roles/periods.ts';
import { writersIn } from '../facts/storage/writes.ts';
import { countBelow } from '../log/bisect.ts';
import { instant, type Interval, shift } from '../log/instant.ts';
import type { Writer } from '../protocol/correlation.ts';
import { type OutageGroup, timeWithoutWrites } from './groupOutages.ts';

/** An incident with its diagnosed outages, before its texts are built. */
export interface DiagnosedIncident extends Interval {
  readonly kind:
    | 'leader-lost'
    | 'quorum-lost'
    | 'follower-lost'
    | 'flapping'
    | 'rolling-restart'
    | 'not-joined';
  /** The outage of the server at fault, or else the earliest outage. */
  readonly primary: DiagnosedOutage;
  readonly outages: readonly DiagnosedOutage[];
  /** Outages of earlier incidents that were not over when this one began. */
  readonly stillOut: readonly DiagnosedOutage[];
  /** How long the ensemble could not write. */
  readonly noWritesMs: number;
  /** How often a flapping server dropped out. */
  readonly dropoutCount?: number;
  /** The steps of a rolling restart. */
  readonly restarts?: readonly DiagnosedIncident[];
  /** True if it is unknown whether the other servers could write: their logs are missing, and all servers with logs were unavailable. */
  readonly isQuorumUnknown?: true;
  /** True if there was no leader from the start of the incident until the logs end. */
  readonly isLeaderless?: true;
  /** True if a later incident cost the quorum before this one was over. */
  readonly isQuorumLostLater?: true;
  /** The session that caused most of the write load just before. */
  readonly busiestWriter?: Writer;
}

/** Turns groups of outages into incidents, in time order. */
export function incidentsFrom(groups: readonly OutageGroup[], cluster: Cluster): DiagnosedIncident[] {
  const reportable = groups.filter(isReportable);
  const starts = reportable.map(({ from }) => from).sort((a, b) => a - b);
  // For speed, keep only the outages that may still be open when another group begins. Of thousands, few are.
  const outages = reportable
    .flatMap((group) => group.outages)
    .filter(
      (outage) => hasExited(outage) || countBelow(starts, outage.to) > countBelow(starts, outage.from + 1),
    );
  const all = reportable.map((group) => incidentFrom(group, stillOutAt(group, outages), cluster));
  const openDuringQuorumLoss = new Set(all.filter(hadNoQuorum).flatMap(({ stillOut }) => stillOut));
  return mergeFlapping(all, cluster).map((incident) =>
    incident.outages.some((outage) => openDuringQuorumLoss.has(outage))
      ? { ...incident, isQuorumLostLater: true }
      : incident,
  );
}

/**
 * Whether the quorum was lost. Writes that stop for longer than an election show that too, even if the
 * servers at fault are unknown.
 */
const hadNoQuorum = ({ kind, noWritesMs, primary }: DiagnosedIncident): boolean =>
  kind === 'quorum-lost' || noWritesMs > primary.server.timeoutMs;

/**
 * Whether a group is an incident of its own. A server without a log that only lost its leader belongs to the
 * leader's incident.
 */
const isReportable = ({ outages }: OutageGroup): boolean =>
  outages.some(({ isOwnFault, server, dropout }) => isOwnFault || server.logs.length > 0 || dropout);

/**
 * Returns the outages that are still open when a group begins. Leaves out uncertain ones: those without a
 * complete log, and those of a server that died unnoticed.
 */
function stillOutAt(group: OutageGroup, all: readonly DiagnosedOutage[]): DiagnosedOutage[] {
  // A log that ends with an exit may just have been collected earlier than the others. A leader that later
  // lacks followers confirms that the server stayed down.
  const hasLeaderLackedFollowers = group.outages.some(
    ({ lostRole, isOwnFault }) => lostRole.role === 'leading' && !isOwnFault,
  );
  return all.filter(
    (outage) =>
      outage.from < group.from &&
      (outage.to > group.from || (hasLeaderLackedFollowers && hasExited(outage))) &&
      outage.server.logs.length > 0 &&
      !outage.nextRole.startsAtLastRecord &&
      !outage.dropout &&
      !group.outages.some(({ server }) => server === outage.server),
  );
}

/** Whether an outage ends with its server's log, because the process exited and was not started again. */
const hasExited = ({ isOpen, server }: DiagnosedOutage): boolean =>
  isOpen === true && server.periods.at(-1)?.role === 'down';

function incidentFrom(
  { outages, from, to, suspectedLeader }: OutageGroup,
  stillOut: readonly DiagnosedOutage[],
  cluster: Cluster,
): DiagnosedIncident {
  const primary = suspectedLeader ?? firstAtFault(outages);
  const faults = [...outages, ...stillOut].filter(({ isOwnFault }) => isOwnFault);
  const lacksQuorum = !primary.dropout && cluster.servers.length > 0 && causedQuorumLoss(faults, cluster);
  // Two servers, one of them without a log, are rarely the whole ensemble.
  const isPair = cluster.voters === 2 && cluster.servers.length < 2 && primary.server.logs.length === 0;
  const isSizeUnknown = isPair
    ? primary.lostRole.role !== 'leading'
    : lacksQuorum &&
      !quorumsOf(cluster).isSizeKnown &&
      outages.every(({ lostRole }) => lostRole.role !== 'leading');
  const isQuorumUnknown =
    isSizeUnknown ||
    outages.some(({ isEndUnknown, dropout }) => isEndUnknown ?? dropout) ||
    areOthersUnobserved(outages, cluster);
  const hasLeaderKeptLeading = outages.every(
    ({ lostRole }) => cluster.followedLeaders.get(lostRole)?.keptLeading === true,
  );
  const noWritesMs =
    isQuorumUnknown || hasLeaderKeptLeading
      ? 0
      : timeWithoutWrites({ from, to }, [...outages, ...stillOut], cluster);
  const kind =
    lacksQuorum && !isSizeUnknown
      ? 'quorum-lost'
      : primary.lostRole.role === 'leading'
        ? 'leader-lost'
        : 'follower-lost';
  return {
    kind,
    primary,
    outages,
    stillOut,
    from,
    to,
    noWritesMs,
    ...(isQuorumUnknown && { isQuorumUnknown }),
  };
}

/**
 * Whether the servers at fault left no quorum, and no leader kept leading until the first of them was back.
 */
function causedQuorumLoss(faults: readonly DiagnosedOutage[], cluster: Cluster): boolean {
  const servers = faults.map(({ server }) => server);
  const { from, to } = commonSpan(faults);
  if (faults.length === 0 || isQuorumWithout(servers, (from + to) / 2, cluster)) return false;
  const leaderSpans = quorumsOf(cluster).spansWithQuorum({ from, to }, (peer) => !isAmong(servers)(peer));
  return !leaderSpans.some((span) => span.to >= to);
}

/** Returns the span from the latest outage start to the first outage end after it. */
function commonSpan(outages: readonly Interval[]): Interval {
  const from = instant(Math.max(...outages.map((outage) => outage.from)));
  return { from, to: instant(Math.min(...outages.map(({ to }) => to).filter((to) => to >= from))) };
}

/**
 * Downgrades a quorum loss to a follower loss if no leader failed, and a transaction log shows writes in that
 * time.
 */
export async function withoutDisprovedQuorumLoss(
  incident: DiagnosedIncident,
  cluster: Cluster,
): Promise<DiagnosedIncident> {
  const { kind, outages, stillOut, isQuorumUnknown: _unknown, ...rest } = incident;
  const all = [...outages, ...stillOut];
  if (kind !== 'quorum-lost' || all.some(({ lostRole }) => lostRole.role === 'leading')) return incident;
  const { from, to } = quorumsOf(cluster).afterStepDown(commonSpan(all));
  // A server that is syncing may complete the quorum just before it logs that it is available.
  const span = { from, to: shift(to, -incident.primary.server.pingMs) };
  if (span.from >= span.to || (await writersIn(span, cluster.logs)).length === 0) return incident;
  return { ...rest, kind: 'follower-lost', outages, stillOut, noWritesMs: 0 };
}

/** Whether some servers have no logs, and all servers with logs were unavailable and so could not observe them. */
function areOthersUnobserved(
  outages: readonly DiagnosedOutage[],
  { servers, size, voters, followedLeaders }: Cluster,
): boolean {
  const areAllStandalone = servers.every((server) => periodsInRole(server, 'standalone').length > 0);
  if (servers.length >= size && (areAllStandalone || voters > 1)) return false;
  const isLeaderLossObserved = outages.some(
    ({ lostRole, nextRole }) => lostRole.role === 'leading' && nextRole.role === 'looking',
  );
  return servers.every((server) =>
    outages.some(({ server: outageServer, nextRole, lostRole, cause }) => {
      if (outageServer !== server) return false;
      const { keptLeading } = followedLeaders.get(lostRole) ?? {};
      const couldObserve = nextRole.role === 'looking' && cause.pause === undefined && isLeaderLossObserved;
      return !couldObserve && keptLeading !== true;
    }),
  );
}

/** The minimum number of outages that count as flapping. */
const MIN_FLAPS = 3;
/** The longest time that a flapping server is available between two outages. */
const MAX_FLAP_GAP_MS = 15_000;

/** Merges consecutive incidents in which one server drops out again and again. */
function mergeFlapping(all: readonly DiagnosedIncident[], cluster: Cluster): DiagnosedIncident[] {
  const merged: DiagnosedIncident[] = [];
  for (let index = 0; index < all.length;) {
    let end = index + 1;
    while (
      end < all.length &&
      continuesFlapping(all[end - 1] as DiagnosedIncident, all[end] as DiagnosedIncident)
    )
      end++;
    if (end - index >= MIN_FLAPS) merged.push(flappingIncident(all.slice(index, end), cluster));
    else merged.push(...all.slice(index, end));
    index = Math.max(end, index + 1);
  }
  return merged;
}

const continuesFlapping = (incident: DiagnosedIncident, next: DiagnosedIncident): boolean =>
  incident.primary.server === next.primary.server &&
  // In an excerpt, the server at fault is only a guess if several learners dropped out together.
  ![...incident.outages, ...next.outages].some(({ dropout }) => dropout?.isOneOfSeveral) &&
  next.primary.cause.kind === incident.primary.cause.kind &&
  next.from - incident.to <= MAX_FLAP_GAP_MS &&
  incident.kind === next.kind;

function flappingIncident(parts: readonly DiagnosedIncident[], cluster: Cluster): DiagnosedIncident {
  const [start] = parts as [DiagnosedIncident];
  const outages = parts.flatMap((part) => part.outages);
  const to = instant(Math.max(...parts.map((part) => part.to)));
  const isQuorumUnknown = parts.some((part) => part.isQuorumUnknown);
  const serverOutages = outages.filter(({ server }) => server === start.primary.server);
  return {
    kind: 'flapping',
    primary: start.primary,
    outages,
    stillOut: start.stillOut,
    from: start.from,
    to,
    noWritesMs: isQuorumUnknown
      ? 0
      : timeWithoutWrites({ from: start.from, to }, [...outages, ...start.stillOut], cluster),
    dropoutCount: serverOutages.reduce(
      (sum, { dropout }) => sum + (dropout && !dropout.isOneOfSeveral ? dropout.simultaneous.length : 1),
      0,
    ),
    ...(isQuorumUnknown && { isQuorumUnknown }),
  };
}
