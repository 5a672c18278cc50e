import { type DiagnosedOutage, firstAtFault } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';
import { isAmong, isQuorumWithout, quorumsOf } from '../facts/quorum.ts';
import { periodsInRole } from '../facts/roles/periods.ts';
import { writersIn } from '../facts/storage/writes.ts';
import { countBelow } from '../log/bisect.ts';
import { instant, type Interval, shift } from '../log/instant.ts';
import type { Writer } from '../protocol/incidents.ts';
import { type OutageGroup, timeWithoutWrites } from './groupOutages.ts';

/** One incident before it is put into words. */
export interface FoundIncident extends Interval {
  readonly kind:
    | 'leader-lost'
    | 'quorum-lost'
    | 'follower-lost'
    | 'flapping'
    | 'rolling-restart'
    | 'not-joined';
  /** The outage at fault, or the first one. */
  readonly first: DiagnosedOutage;
  readonly outages: readonly DiagnosedOutage[];
  /** Outages of earlier incidents that were not over when this one began. */
  readonly stillOut: readonly DiagnosedOutage[];
  readonly noWritesMs: number;
  /** How often a flapping server dropped out. */
  readonly times?: number;
  /** The steps of a rolling restart. */
  readonly restarts?: readonly FoundIncident[];
  /** True if it is unknown whether the other servers could write: their logs are missing, and all servers with logs were unavailable. */
  readonly isQuorumUnknown?: true;
  /** True if no server led from its start until the logs end. */
  readonly isLeaderless?: true;
  /** True if a later incident cost the quorum before this one was over. */
  readonly isWorsened?: true;
  /** The session that caused most of the write load just before. */
  readonly writer?: Writer;
}

/** Turns groups of outages into incidents, in time order. */
export function incidentsFrom(groups: readonly OutageGroup[], cluster: Cluster): FoundIncident[] {
  const reportable = groups.filter(isReportable);
  const starts = reportable.map(({ from }) => from).sort((a, b) => a - b);
  // There may be thousands of outages, but few last until another group begins.
  const outages = reportable
    .flatMap((group) => group.outages)
    .filter(
      (outage) => hasExited(outage) || countBelow(starts, outage.to) > countBelow(starts, outage.from + 1),
    );
  const all = reportable.map((group) => incidentFrom(group, stillOutAt(group, outages), cluster));
  const worsened = new Set(all.filter(hadNoQuorum).flatMap(({ stillOut }) => stillOut));
  return joinFlapping(all, cluster).map((incident) =>
    incident.outages.some((outage) => worsened.has(outage)) ? { ...incident, isWorsened: true } : incident,
  );
}

/** Writes that stop for longer than an election show a lost quorum too, even if the logs do not show which servers were at fault. */
const hadNoQuorum = ({ kind, noWritesMs, first }: FoundIncident): boolean =>
  kind === 'quorum-lost' || noWritesMs > first.server.timeoutMs;

/** Whether a group shows more than a server without a log losing its leader, which belongs to the leader's incident. */
const isReportable = ({ outages }: OutageGroup): boolean =>
  outages.some(({ isOwnFault, server, dropout }) => isOwnFault || server.logs.length > 0 || dropout);

/** The outages that are still open when a group begins. That is uncertain without a complete log, or if a server died unnoticed. */
function stillOutAt(group: OutageGroup, all: readonly DiagnosedOutage[]): DiagnosedOutage[] {
  // A log that ends with an exit may only be older than the others. A leader that then lacks followers confirms it.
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
  { outages, from, to, suspect }: OutageGroup,
  stillOut: readonly DiagnosedOutage[],
  cluster: Cluster,
): FoundIncident {
  const first = suspect ?? firstAtFault(outages);
  const faults = [...outages, ...stillOut].filter(({ isOwnFault }) => isOwnFault);
  const isShort = !first.dropout && cluster.servers.length > 0 && costTheQuorum(faults, cluster);
  // Two servers, one of them without a log, are rarely the whole ensemble.
  const isPair = cluster.voters === 2 && cluster.servers.length < 2 && first.server.logs.length === 0;
  const isSizeUnknown = isPair
    ? first.lostRole.role !== 'leading'
    : isShort &&
      !quorumsOf(cluster).isSizeKnown &&
      outages.every(({ lostRole }) => lostRole.role !== 'leading');
  const isQuorumUnknown =
    isSizeUnknown ||
    outages.some(({ isEndUnknown, dropout }) => isEndUnknown ?? dropout) ||
    areOthersUnobserved(outages, cluster);
  const isHeld = outages.every(({ lostRole }) => cluster.followed.get(lostRole)?.keptLeading === true);
  const noWritesMs =
    isQuorumUnknown || isHeld ? 0 : timeWithoutWrites({ from, to }, [...outages, ...stillOut], cluster);
  const kind =
    isShort && !isSizeUnknown
      ? 'quorum-lost'
      : first.lostRole.role === 'leading'
        ? 'leader-lost'
        : 'follower-lost';
  return {
    kind,
    first,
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
function costTheQuorum(faults: readonly DiagnosedOutage[], cluster: Cluster): boolean {
  const servers = faults.map(({ server }) => server);
  const { from, to } = commonSpan(faults);
  if (faults.length === 0 || isQuorumWithout(servers, (from + to) / 2, cluster)) return false;
  const led = quorumsOf(cluster).ledThrough({ from, to }, (peer) => !isAmong(servers)(peer));
  return !led.some((span) => span.to >= to);
}

/** The time from the start of the last outage until the first of those still open then is over. */
function commonSpan(outages: readonly Interval[]): Interval {
  const from = instant(Math.max(...outages.map((outage) => outage.from)));
  return { from, to: instant(Math.min(...outages.map(({ to }) => to).filter((to) => to >= from))) };
}

/**
 * Withdraws the loss of the quorum if no leader is known to have failed, and a transaction log shows writes
 * in that time.
 */
export async function withCommits(incident: FoundIncident, cluster: Cluster): Promise<FoundIncident> {
  const { kind, outages, stillOut, isQuorumUnknown: _unknown, ...rest } = incident;
  const all = [...outages, ...stillOut];
  if (kind !== 'quorum-lost' || all.some(({ lostRole }) => lostRole.role === 'leading')) return incident;
  const { from, to } = quorumsOf(cluster).afterStepDown(commonSpan(all));
  // A server that is syncing may complete the quorum just before it logs that it is available.
  const span = { from, to: shift(to, -incident.first.server.pingMs) };
  if (span.from >= span.to || (await writersIn(span, cluster.logs)).length === 0) return incident;
  return { ...rest, kind: 'follower-lost', outages, stillOut, noWritesMs: 0 };
}

/** Whether some servers have no logs, and all servers with logs were unavailable and so could not observe them. */
function areOthersUnobserved(
  outages: readonly DiagnosedOutage[],
  { servers, size, voters, followed }: Cluster,
): boolean {
  const isAlone = servers.every((server) => periodsInRole(server, 'standalone').length > 0);
  if (servers.length >= size && (isAlone || voters > 1)) return false;
  const isLeaderLossObserved = outages.some(
    ({ lostRole, nextRole }) => lostRole.role === 'leading' && nextRole.role === 'looking',
  );
  return servers.every((server) =>
    outages.some(({ server: out, nextRole, lostRole, cause }) => {
      if (out !== server) return false;
      const { keptLeading } = followed.get(lostRole) ?? {};
      const couldObserve = nextRole.role === 'looking' && cause.pause === undefined && isLeaderLossObserved;
      return !couldObserve && keptLeading !== true;
    }),
  );
}

/** How many outages make a server unstable. */
const MIN_FLAPS = 3;
/** Longest time for which it is available in between, in ms. */
const MAX_FLAP_GAP_MS = 15_000;

/** Joins the incidents of one server that drops out again and again, while nothing else happens. */
function joinFlapping(all: readonly FoundIncident[], cluster: Cluster): FoundIncident[] {
  const joined: FoundIncident[] = [];
  for (let at = 0; at < all.length;) {
    let end = at + 1;
    while (end < all.length && continuesFlapping(all[end - 1] as FoundIncident, all[end] as FoundIncident))
      end++;
    if (end - at >= MIN_FLAPS) joined.push(flapping(all.slice(at, end), cluster));
    else joined.push(...all.slice(at, end));
    at = Math.max(end, at + 1);
  }
  return joined;
}

const continuesFlapping = (incident: FoundIncident, next: FoundIncident): boolean =>
  incident.first.server === next.first.server &&
  // In an excerpt, the first of several learners or their leader is only a suspect.
  ![...incident.outages, ...next.outages].some(({ dropout }) => dropout?.isOneOfSeveral) &&
  next.first.cause.kind === incident.first.cause.kind &&
  next.from - incident.to <= MAX_FLAP_GAP_MS &&
  incident.kind === next.kind;

function flapping(parts: readonly FoundIncident[], cluster: Cluster): FoundIncident {
  const [start] = parts as [FoundIncident];
  const outages = parts.flatMap((part) => part.outages);
  const to = instant(Math.max(...parts.map((part) => part.to)));
  const isQuorumUnknown = parts.some((part) => part.isQuorumUnknown);
  const serverOutages = outages.filter(({ server }) => server === start.first.server);
  return {
    kind: 'flapping',
    first: start.first,
    outages,
    stillOut: start.stillOut,
    from: start.from,
    to,
    noWritesMs: isQuorumUnknown
      ? 0
      : timeWithoutWrites({ from: start.from, to }, [...outages, ...start.stillOut], cluster),
    times: serverOutages.reduce(
      (sum, { dropout }) => sum + (dropout && !dropout.isOneOfSeveral ? dropout.simultaneous.length : 1),
      0,
    ),
    ...(isQuorumUnknown && { isQuorumUnknown }),
  };
}
