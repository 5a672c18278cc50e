import { t } from '#translate';
import { diagnoseOutage, diagnoseTogether, diagnoseWait } from '../diagnosis/diagnose.ts';
import { inKubernetes } from '../diagnosis/inKubernetes.ts';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';
import { withoutCutEdges } from '../facts/cutExports.ts';
import { enclosingSpan, type Omission } from '../facts/omissions.ts';
import { readCluster, clusterOfRoles } from '../facts/readCluster.ts';
import { buildHistory, type BuiltHistory } from '../facts/state/history/buildHistory.ts';
import { type History, historyOfRoles } from '../facts/state/history/history.ts';
import { historyOf, selectOutages, stateOf, WHOLE_TIME } from '../facts/state/history/historyOf.ts';
import { isWait } from '../facts/state/outages/joining.ts';
import { leaderOutageOf } from '../facts/state/outages/lostConnections.ts';
import { withStaticMembership } from '../facts/state/roles/staticMembership.ts';
import { hasTransactions, writerBefore } from '../facts/storage/writes.ts';
import { cachedAsync } from '../log/cached.ts';
import { instant, type Span } from '../log/instant.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { type TaskControl, Yielder } from '../reading/yielder.ts';
import type { Ensemble } from '../workspace/nodes/ensemble.ts';
import { readServerLogs } from '../workspace/readServerLogs.ts';
import { skippedFileNotes } from '../workspace/skippedFiles.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type DiagnosedIncident, incidentsFrom, type GroupedIncident } from './classify.ts';
import { containerNotes } from './containerNotes.ts';
import { findExpiredSessions, type ExpiredSessions } from './expiredSessions.ts';
import { groupOutages, type OutageGroup } from './groupOutages.ts';
import { joinToCauses } from './joinToCauses.ts';
import { splitOffLateReturns } from './lateReturns.ts';
import { notJoinedIncidents } from './notJoined.ts';
import { withPlannedWork } from './plannedWork.ts';
import { withoutRepeats } from './repeatedOutages.ts';
import { withSecondStopAdvice } from './secondStop.ts';
import { withImpact } from './writeImpact.ts';

/** The result of analysing one ensemble. */
export interface ClusterIncidents {
  readonly cluster: Cluster;
  /** The states of the servers and of the quorum over time. No rule changes it. */
  readonly history: History;
  /** The incidents in which servers were unavailable, in time order. */
  readonly serverIncidents: readonly DiagnosedIncident[];
  /** Bursts of expired sessions that no server incident explains. */
  readonly expiryIncidents: readonly ExpiredSessions[];
  /** Sentences for the user about what is unknown, and what was corrected. */
  readonly notes: readonly string[];
  /**
   * The outages that were left out because of a limit. Evidence that was left out is in `cluster.omissions`.
   */
  readonly omissions: readonly Omission[];
  /** How many outages there are, if only the latest were analysed. */
  readonly totalOutages?: number;
  /** Repeats the analysis for one span, which may have incidents that are too old to be listed here. */
  within(span: Partial<Span>): Promise<ClusterIncidents>;
}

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
    search = { ensemble, result: analyseSnapshot(snapshot, ensemble) };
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

/** Finds the history of a snapshot. While large logs are being read, it has only the roles known so far. */
export async function findHistory(snapshot: Snapshot, { signal }: TaskControl): Promise<History> {
  const known = await snapshot.ensemble(signal);
  if (known.partlyReadLogs.length > 0) return historyOfRoles(clusterOfRoles(known));
  await readServerLogs(snapshot);
  const history = await historyOf(await clusterToDiagnose(await snapshot.ensemble(signal), snapshot));
  signal?.throwIfAborted();
  return history;
}

/** Returns the incidents of a snapshot if they have been found already. */
export const incidentsIfReady = (snapshot: Snapshot): ClusterIncidents | undefined =>
  searches.get(snapshot)?.incidents;

/** Builds the servers and their roles, which {@link findIncidents} goes on to diagnose. */
export const clusterToDiagnose = cachedAsync(
  async (ensemble: Ensemble, snapshot: Snapshot): Promise<Cluster> => {
    const cluster = await withStaticMembership(
      await readCluster(ensemble, await snapshot.datedLogs(), snapshot),
    );
    for (const note of await skippedFileNotes(snapshot)) cluster.omissions.add(note);
    return cluster;
  },
);

async function analyseSnapshot(snapshot: Snapshot, ensemble: Ensemble): Promise<ClusterIncidents> {
  const cluster = await clusterToDiagnose(ensemble, snapshot);
  const { outages, notes, latest } = await stateOf(cluster);
  /** The cached result for the most recently requested span. */
  let lastSpanResult: { readonly key: string; readonly result: Promise<ClusterIncidents> } | undefined;
  const analyseSpan = async (requestedSpan: Span): Promise<ClusterIncidents> => {
    const { selected, omitted, count } = selectOutages(requestedSpan, outages);
    const note = t(
      'The logs show {0} outages. Only the last {1} are listed. Choose an earlier time range to see the others.',
      count,
      count - omitted.length,
    );
    const built = requestedSpan === WHOLE_TIME ? latest : await buildHistory(selected, outages, cluster);
    const { losses, ...analysed } = await analyse(built, cluster);
    return {
      ...analysed,
      expiryIncidents: await findExpiredSessions(cluster, losses, snapshot),
      cluster,
      notes: [...ensemble.notes, ...notes, ...(await containerNotes(cluster, outages))],
      omissions: omitted.length > 0 ? [{ note, span: enclosingSpan(omitted) }] : [],
      ...(omitted.length > 0 && { totalOutages: count }),
      within,
    };
  };
  async function within({ from = -Infinity, to = Infinity }: Partial<Span>): Promise<ClusterIncidents> {
    if (unrestricted.totalOutages === undefined || (from === -Infinity && to === Infinity))
      return unrestricted;
    const key = `${from} ${to}`;
    if (lastSpanResult?.key !== key) lastSpanResult = { key, result: analyseSpan({ from, to }) };
    return lastSpanResult.result;
  }
  const unrestricted = await analyseSpan(WHOLE_TIME);
  return unrestricted;
}

/** Diagnoses and groups the outages that a history has dated. */
async function analyse(
  { history, outages }: BuiltHistory,
  cluster: Cluster,
): Promise<Pick<ClusterIncidents, 'history' | 'serverIncidents'> & { losses: readonly GroupedIncident[] }> {
  const yielder = new Yielder();
  const diagnosed: DiagnosedOutage[] = [];
  for (const { outage, stoppedAt } of outages) {
    const result = await (isWait(outage)
      ? diagnoseWait(outage, cluster)
      : diagnoseOutage({ outage, stoppedAt }, history));
    if (result) diagnosed.push({ ...result, stoppedAt });
  }
  diagnosed.reverse();
  const lostRoles = diagnosed.filter((outage) => !isWait(outage));
  const joined = joinToCauses(groupOutages(lostRoles, cluster), diagnosed.filter(isWait), cluster);
  const allGroups = await mapConcurrently(joined.groups, 1, async (group) =>
    withSuspectedLeader(await withSharedCause(group, cluster), history),
  );
  allGroups.sort((a, b) => a.from - b.from);
  const { groups, waits } = withoutRepeats(allGroups, joined.waits);
  await yielder.yieldIfDue();
  const separate = await mapConcurrently(groups, 1, (group) => splitOffLateReturns(group, cluster));
  const losses = await withWriters(incidentsFrom(separate.flat(), cluster), cluster);
  const incidents = [...losses, ...notJoinedIncidents(waits, cluster)];
  incidents.sort((a, b) => a.from - b.from);
  return {
    history,
    serverIncidents: (
      await withPlannedWork(withImpact(await withoutCutEdges(incidents, cluster), history), cluster)
    ).map(withSecondStopAdvice),
    losses,
  };
}

/** Finds a shared cause by the times at which outages were noticed. From then on, they begin when service stopped. */
async function withSharedCause(group: OutageGroup, cluster: Cluster): Promise<OutageGroup> {
  const outages = inKubernetes(await diagnoseTogether(group.outages, cluster), cluster).map((outage) => ({
    ...outage,
    from: outage.stoppedAt ?? outage.from,
  }));
  const from = outages.reduce<number>((earliest, outage) => Math.min(earliest, outage.from), group.from);
  return { from: instant(from), to: group.to, outages };
}

/**
 * Suspects the leader if an excerpt shows half of the voters losing it at once. Learners with a fault of
 * their own do not count.
 */
async function withSuspectedLeader(group: OutageGroup, history: History): Promise<OutageGroup> {
  const { cluster } = history;
  const dropouts = group.outages[0]?.dropouts;
  const unexplained = group.outages.filter(({ isOwnFault }) => !isOwnFault).length;
  // `joinToCauses` has found the leader, or the cause.
  if (group.outages.some((outage) => outage.dropouts !== dropouts)) return group;
  if (!dropouts || unexplained < 2 || unexplained * 2 < cluster.size) return group;
  const outage = leaderOutageOf(dropouts, cluster);
  const suspectedLeader = await diagnoseOutage({ outage, stoppedAt: outage.from }, history);
  return { ...group, from: instant(Math.min(group.from, suspectedLeader.from)), suspectedLeader };
}

/** The write load is counted only for this many of the latest incidents. */
const MAX_INCIDENTS_WITH_WRITER = 100;

/** Adds the session that wrote most just before each incident. */
const withWriters = (incidents: readonly GroupedIncident[], cluster: Cluster): Promise<GroupedIncident[]> =>
  mapConcurrently([...incidents.entries()], 1, async ([index, incident]) => {
    const isCounted = incidents.length - index <= MAX_INCIDENTS_WITH_WRITER;
    if (!isCounted && hasTransactions(incident, cluster))
      cluster.omissions.add(
        t('The write load was counted for only {0} incidents.', MAX_INCIDENTS_WITH_WRITER),
        incident,
      );
    const busiestWriter = isCounted ? await writerBefore(incident.from, cluster) : undefined;
    return busiestWriter ? { ...incident, busiestWriter } : incident;
  });
