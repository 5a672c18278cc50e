import { t } from '@vscode/l10n';
import { diagnoseOutage, diagnoseTogether } from '../diagnosis/diagnose.ts';
import type { Cluster } from '../facts/cluster.ts';
import { findExcerptOutages, leaderOutageOf } from '../facts/links/excerptOutages.ts';
import { hullOf, type Omission } from '../facts/omissions.ts';
import { withUnloggedElection } from '../facts/outages/elections.ts';
import { outagesOf, type ServerOutage, withoutTheEnd, withUnknownEnd } from '../facts/outages/outages.ts';
import { findStalls } from '../facts/outages/stalls.ts';
import { type Clusters, readCluster } from '../facts/readCluster.ts';
import { allServers } from '../facts/roles/leaders.ts';
import { hasTransactions, writerBefore } from '../facts/storage/writes.ts';
import { instant, type Span } from '../log/instant.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { type TaskControl, Yielder } from '../reading/yielder.ts';
import type { Ensemble } from '../workspace/nodes/ensemble.ts';
import { partlyReadNotes } from '../workspace/partlyRead.ts';
import { readServerLogs } from '../workspace/readServerLogs.ts';
import { skippedFileNotes } from '../workspace/skippedFiles.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type FoundIncident, incidentsFrom, withCommits } from './classify.ts';
import { findExpiredSessions, type ExpiredSessions } from './expiredSessions.ts';
import { groupOutages, type OutageGroup } from './groupOutages.ts';
import { withoutLateNotices } from './lateNotices.ts';
import { withNotJoined } from './notJoined.ts';
import { mergeRollingRestarts } from './rollingRestarts.ts';
import { fromServiceStop } from './serviceStop.ts';

/** The incidents of a cluster and its servers. */
export interface ClusterIncidents {
  readonly cluster: Cluster;
  /** Losses of service, in time order. */
  readonly losses: readonly FoundIncident[];
  readonly expired: readonly ExpiredSessions[];
  /** What is unknown and what was corrected, as whole sentences. */
  readonly notes: readonly string[];
  /** What was left out of this list. The cluster has the omissions of its facts. */
  readonly omissions: readonly Omission[];
  /** How many outages there are, if only the latest were analysed. */
  readonly totalOutages?: number;
  /** The same, with the limit applied to one span: it may have incidents that are too old to be listed here. */
  within(span: Partial<Span>): Promise<ClusterIncidents>;
}

/** The limit on outages that are diagnosed. An unstable cluster has thousands. */
const MAX_OUTAGES = 2_000;

/** A finished or running analysis, with the ensemble that it is based on. */
interface IncidentSearch {
  readonly ensemble: Ensemble;
  readonly result: Promise<ClusterIncidents>;
  incidents?: ClusterIncidents;
}

const searches = new WeakMap<Snapshot, IncidentSearch>();

/**
 * Finds the incidents of a snapshot. Callers share one analysis, which is repeated when more is known about
 * the servers. Rejects with the signal's reason.
 */
export async function findIncidents(
  snapshot: Snapshot,
  { signal }: TaskControl = {},
): Promise<ClusterIncidents> {
  await readServerLogs(snapshot);
  signal?.throwIfAborted();
  const ensemble = await snapshot.ensemble(signal);
  let search = searches.get(snapshot);
  if (search?.ensemble !== ensemble) {
    search = { ensemble, result: incidentsAmong(snapshot, ensemble) };
    searches.set(snapshot, search);
  }
  try {
    search.incidents = await search.result;
  } catch (error) {
    searches.delete(snapshot);
    throw error;
  }
  signal?.throwIfAborted();
  return search.incidents;
}

/** Returns the incidents of a snapshot if they have been found already. */
export const incidentsKnown = (snapshot: Snapshot): ClusterIncidents | undefined =>
  searches.get(snapshot)?.incidents;

async function incidentsAmong(snapshot: Snapshot, ensemble: Ensemble): Promise<ClusterIncidents> {
  const clusters = await clusterOf(snapshot);
  const { complete: cluster } = clusters;
  const outages = withoutTheEnd(allServers(cluster).flatMap(outagesOf), cluster).sort((a, b) => a.to - b.to);
  for (const note of [...partlyReadNotes(snapshot), ...(await skippedFileNotes(snapshot))])
    cluster.omissions.add(note);
  /** The answer for the span that was asked for last. */
  let recent: { readonly key: string; readonly result: Promise<ClusterIncidents> } | undefined;
  const analyse = async (requestedSpan: Span): Promise<ClusterIncidents> => {
    const found = await incidentsWithin(requestedSpan, outages, clusters);
    return { ...found, notes: [...ensemble.notes, ...found.notes], within };
  };
  async function within({ from = -Infinity, to = Infinity }: Partial<Span>): Promise<ClusterIncidents> {
    if (all.totalOutages === undefined || (from === -Infinity && to === Infinity)) return all;
    const key = `${from} ${to}`;
    if (recent?.key !== key) recent = { key, result: analyse({ from, to }) };
    return recent.result;
  }
  const all = await analyse({ from: -Infinity, to: Infinity });
  return all;
}

/** Outages this near to a span may belong to an incident in it, in ms. */
const MARGIN_MS = 300_000;

/** Finds the incidents of the latest outages in a span. `all` are in the order of their ends. */
async function incidentsWithin(
  requestedSpan: Span,
  all: readonly ServerOutage[],
  { all: withExcerpts, complete: cluster }: Clusters,
): Promise<Omit<ClusterIncidents, 'within'>> {
  const byRoles = newestIn(requestedSpan, all);
  const lost = await incidentsOf([...byRoles.analysed, ...(await findStalls(cluster, all))], cluster);
  const excerpts = await findExcerptOutages(
    withExcerpts,
    lost.flatMap(({ outages }) => outages),
  );
  const inExcerpts = newestIn(requestedSpan, excerpts.outages);
  const dropped = withoutLateNotices(await incidentsOf(inExcerpts.analysed, withExcerpts), lost);
  const losses = await withNotJoined([...mergeRollingRestarts(lost), ...dropped], withExcerpts);
  const left = [...byRoles.left, ...inExcerpts.left];
  const totalOutages = byRoles.count + inExcerpts.count;
  const note = t(
    'The logs show {0} outages. Only the last {1} are listed. Choose an earlier time range to see the others.',
    totalOutages,
    totalOutages - left.length,
  );
  return {
    cluster: withExcerpts,
    losses: losses.sort((a, b) => a.from - b.from),
    expired: await findExpiredSessions(cluster, [...lost, ...dropped]),
    notes: excerpts.notes,
    omissions: left.length > 0 ? [{ note, span: hullOf(left) }] : [],
    ...(left.length > 0 && { totalOutages }),
  };
}

/** Chooses the outages to analyse for a span. `count` are in the span, and `left` are those of them that are too old. */
function newestIn(
  requestedSpan: Span,
  all: readonly ServerOutage[],
): { analysed: ServerOutage[]; left: ServerOutage[]; count: number } {
  const near = (marginMs: number): ServerOutage[] =>
    all.filter(({ from, to }) => to >= requestedSpan.from - marginMs && from <= requestedSpan.to + marginMs);
  const inside = near(0);
  const left = inside.slice(0, -MAX_OUTAGES);
  const analysed = left.length > 0 ? inside.slice(-MAX_OUTAGES) : near(MARGIN_MS);
  return { analysed: analysed.sort((a, b) => a.from - b.from), left, count: inside.length };
}

/** Diagnoses outages, groups them, and counts their impact. */
async function incidentsOf(outages: readonly ServerOutage[], cluster: Cluster): Promise<FoundIncident[]> {
  const yielder = new Yielder();
  // The newest come first, because some evidence is read only for a limited number of outages.
  const diagnosed = await mapConcurrently(outages.toReversed(), 1, async (outage) =>
    diagnoseOutage(withUnknownEnd(await withUnloggedElection(outage), cluster), cluster),
  );
  const groups = await mapConcurrently(groupOutages(diagnosed.reverse(), cluster), 1, async (group) =>
    withSuspectedLeader(fromServiceStop(await withSharedCause(group, cluster), cluster), cluster),
  );
  groups.sort((a, b) => a.from - b.from);
  await yielder.yieldIfDue();
  return withWriters(incidentsFrom(groups, cluster), cluster);
}

async function withSharedCause(group: OutageGroup, cluster: Cluster): Promise<OutageGroup> {
  const outages = await diagnoseTogether(group.outages, cluster);
  return { from: instant(Math.min(group.from, outages[0]?.from ?? Infinity)), to: group.to, outages };
}

/** Suspects the leader if an excerpt shows half the voters losing it at once. Learners that fail by themselves do not count. */
async function withSuspectedLeader(group: OutageGroup, cluster: Cluster): Promise<OutageGroup> {
  const simultaneous = group.outages[0]?.dropout?.simultaneous;
  const unexplained = group.outages.filter(({ isOwnFault }) => !isOwnFault).length;
  if (!simultaneous || unexplained < 2 || unexplained * 2 < cluster.voters) return group;
  const suspect = await diagnoseOutage(leaderOutageOf(simultaneous, cluster), cluster);
  return { ...group, from: instant(Math.min(group.from, suspect.from)), suspect };
}

/** Incidents for which writes are counted: the latest. */
const MAX_COUNTED = 100;

/** Adds the session that wrote most just before each incident. */
const withWriters = (found: readonly FoundIncident[], cluster: Cluster): Promise<FoundIncident[]> =>
  mapConcurrently([...found.entries()], 1, async ([index, incident]) => {
    const isCounted = found.length - index <= MAX_COUNTED;
    if (!isCounted && hasTransactions(incident, cluster))
      cluster.omissions.add(t('The write load was counted for only {0} incidents.', MAX_COUNTED), incident);
    const writer = isCounted ? await writerBefore(incident.from, cluster) : undefined;
    return withCommits(writer ? { ...incident, writer } : incident, cluster);
  });

/** Returns the servers of a snapshot, with the trouble that they logged. */
const clusterOf = async (snapshot: Snapshot): Promise<Clusters> =>
  readCluster(await snapshot.ensemble(), await snapshot.dated(), snapshot.nameOf);
