import { categoryOf, isOfClients, isOrdinaryForClients, losesData } from '../../diagnosis/traits.ts';
import { type Cluster, USUAL_TIMING } from '../../facts/cluster.ts';
import { maskedText } from '../../facts/messages/repeatedWarnings.ts';
import { type ClientLog, clientsOf } from '../../facts/sessions/clientLogs.ts';
import type { Disruption } from '../../facts/sessions/disruption.ts';
import { findCausingOutages, outlastsOutages, wasNoticedLate } from '../../facts/sessions/serverTrouble.ts';
import { isInconclusive } from '../../findings/clients/expiredSessions.ts';
import {
  type ClientEpisode,
  diagnoseEpisodes,
  asDisruptedSession,
  episodesAt,
  isLogOf,
} from '../../findings/clients/lineDisruption.ts';
import { withOtherClients } from '../../findings/clients/sharedLosses.ts';
import { distanceTo, listedAs, type Occurrence, occurrencesAt } from '../../findings/list/occurrences.ts';
import { type FoundProblems, problemsAround } from '../../findings/list/problems.ts';
import { burstToIncident, toProtocolIncident } from '../../findings/list/protocolIncident.ts';
import type { DiagnosedIncident } from '../../incidents/classify.ts';
import { type DiagnosedDisruption, incidentBehind } from '../../incidents/disruptions.ts';
import type { ExpiredSessions } from '../../incidents/expiredSessions.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import type { Span } from '../../log/instant.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { PivotHit } from '../../protocol/correlation.ts';
import { isInPivot } from '../../protocol/correlationLayout.ts';
import type { FindingAtLine } from '../../protocol/incidents.ts';
import { pageTargetOf } from '../../protocol/page.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { originOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { formatSessionId } from '../../zookeeper/ids.ts';
import { disruptionOfNamedSession } from './namedSession.ts';

/** The effects of an incident are still logged for this long after it. */
export const INCIDENT_EFFECTS_MS = 10_000;
/** A line this close to the start or end of an incident counts as part of it. */
const INCIDENT_EDGE_MS = 500;
/** After this long, an incident that goes on says less about a line than a finding that is about to begin. */
const FRESH_MS = 60_000;
/** Other programs react to a client's trouble for this long after it began, or ended its session. */
const ONSET_MS = 30_000;
/** The same for programs on the client's host. */
const HOST_ONSET_MS = 300_000;
/** A lost connection matters to other programs until it is back, but for at most this long. */
const MAX_LOSS_MS = 3_600_000;

type IncidentOrBurst = DiagnosedIncident | ExpiredSessions;

/** Diagnoses the trouble of the session that a pivot is about. Rejects with the signal's reason. */
export async function disruptionAt(
  pivot: PivotHit,
  all: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<DiagnosedDisruption | undefined> {
  const episodes = episodesOfPivot(pivot, clientsOfPivot(pivot, all.cluster, snapshot));
  const ofClient = await diagnoseEpisodes(episodes, pivot.instant, all, snapshot);
  return ofClient ?? disruptionOfNamedSession(pivot, all, snapshot, control);
}

/**
 * Finds the occurrence of an incident or problem that a pivot belongs to: the one that cites its line, that of
 * its client, host, session or server, or else the nearest in time. Others that apply are added to its `alsoSeen`. Rejects with
 * the signal's reason.
 */
export async function findingAt(
  pivot: PivotHit,
  disruption: DiagnosedDisruption | undefined,
  all: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<FindingAtLine | undefined> {
  const { cluster } = all;
  const at = pivot.instant;
  const to = at + (pivot.resolutionMs ?? 0);
  const timeoutMs =
    Math.max(0, ...cluster.servers.map((server) => server.timeoutMs)) || USUAL_TIMING.timeoutMs;
  const { serverIncidents, expiryIncidents } = await all.within({ from: at, to });
  const sorted = [...serverIncidents, ...expiryIncidents].sort((a, b) => startOf(a) - startOf(b));
  const hasBegun = (found: IncidentOrBurst): boolean => startOf(found) <= Math.max(to, at + INCIDENT_EDGE_MS);
  const describe = (candidates: readonly (IncidentOrBurst | undefined)[]): Promise<FindingAtLine[]> =>
    mapConcurrently(
      candidates.filter((found) => found !== undefined),
      1,
      (found) =>
        'outages' in found ? toProtocolIncident(found, cluster, control) : burstToIncident(found, cluster),
    );
  const ongoing = await describe(
    sorted.filter((found) => hasBegun(found) && at <= found.to + INCIDENT_EDGE_MS).reverse(),
  );
  const neighbours = await describe([
    sorted.findLast((found) => found.to + INCIDENT_EDGE_MS < at),
    sorted.find((found) => !hasBegun(found)),
    // Evidence such as a setting may be logged long before.
    serverIncidents.find(({ outages }) =>
      outages.some(({ cause, joinFailure }) =>
        [...cause.evidence, ...(joinFailure?.evidence ?? [])].some((line) => isInPivot(line, pivot)),
      ),
    ),
  ]);
  const window = { from: at - INCIDENT_EDGE_MS, to: to + timeoutMs };
  const listed = await problemsAround(window, all, snapshot, control);
  const occurrences = await occurrencesAt(pivot, listed, cluster, control);
  const clients = clientsOfPivot(pivot, cluster, snapshot);
  const occasion = [...listed.disruptions.values()]
    .flat()
    .find((members) => disruption && members.some((member) => isSameDisruption(member, disruption)));
  const own = disruption && {
    ...(await withOtherClients(
      await asDisruptedSession(disruption, cluster),
      disruption,
      occasion ?? [],
      cluster,
    )),
    ...rowOf(disruption, listed, serverIncidents, cluster),
  };
  const isNear = (span: Span): boolean => span.from - timeoutMs <= to && at <= span.to + INCIDENT_EFFECTS_MS;
  const near = [
    ...neighbours.map((incident): Occurrence => ({ incident, present: [incident], onsets: [incident.from] })),
    ...occurrences,
  ]
    .flatMap((found) =>
      found.present.filter(isNear).map((span) => ({ ...found, ms: distanceTo(pivot, span) })),
    )
    .sort((a, b) => Number(isMinor(a)) - Number(isMinor(b)) || a.ms - b.ms);
  const incidentsOf = (found: readonly Occurrence[]): FindingAtLine[] =>
    found.map(({ incident }) => incident);
  const citing = [
    ...[...ongoing, ...neighbours, ...incidentsOf(occurrences)].filter((found) => cites(found, pivot)),
    ...incidentsOf(occurrences.filter(({ incident, hasPivot }) => hasPivot ?? isRepeatOf(incident, pivot))),
  ];
  // An outage that only triggered the client's trouble does not explain it.
  const isOnlyTrigger =
    disruption !== undefined && (outlastsOutages(disruption, cluster) || wasNoticedLate(disruption));
  const fresh = isOnlyTrigger ? [] : ongoing.filter(({ from }) => at - from < FRESH_MS);
  const ownServer = pivot.uri === undefined ? undefined : cluster.ensemble.memberOf(pivot.uri)?.node.name;
  const ofOwnServer = ongoing.filter(
    ({ outages }) => !isOnlyTrigger && outages.some(({ node }) => node === ownServer),
  );
  // A fault of the servers says more than a guess from the client's side.
  const faults =
    disruption && isInconclusive(disruption)
      ? [
          ...fresh,
          ...incidentsOf(
            near.filter(({ client, incident }) => !client && !(isOnlyTrigger && incident.outages.length > 0)),
          ).filter(({ cause }) => !isOfClients(cause) || categoryOf(cause) === categoryOf(disruption.cause)),
        ]
      : [];
  // An outage or a burst may cite an expiry that it did not cause.
  const hasOwnReason =
    disruption &&
    isInPivot(disruption.end, pivot) &&
    !isInconclusive(disruption) &&
    findCausingOutages(disruption, cluster).length === 0 &&
    !citing.some(({ cause }) => categoryOf(cause) === categoryOf(disruption.cause));
  const [best, ...others] = [
    ...(own && hasOwnReason ? [own] : []),
    ...citing.filter(({ kind, cause }) => kind !== own?.kind && cause.id !== own?.cause.id),
    ...faults,
    ...(own ? [own] : []),
    ...incidentsOf(near.filter((found) => concerns(found, pivot, clients) && !isMinor(found))),
    ...ofOwnServer,
    ...fresh,
    ...incidentsOf(near.filter((found) => !isBackground(found, pivot, clients))),
    ...ongoing,
  ];
  // A victim's finding has all that its outage would add.
  const behind = best === own && disruption && incidentBehind(disruption);
  return (
    best &&
    withOthers(
      best,
      others.filter(({ from, outages }) => !(behind && outages.length > 0 && from === behind.from)),
    )
  );
}

/** Returns the clients in a pivot's log and on its host. On a server's host, the other logs are the server's. */
function clientsOfPivot({ uri }: PivotHit, cluster: Cluster, snapshot: Snapshot): ClientLog[] {
  if (uri === undefined || clientsOf(cluster).length === 0) return [];
  const { host } = originOf(uri, snapshot);
  const isClientHost = host !== '' && !cluster.servers.some(({ node }) => node === host);
  return clientsOf(cluster).filter(
    (client) => isLogOf(client, uri) || (isClientHost && originOf(client.log.uri, snapshot).host === host),
  );
}

/** Finds the episodes at a pivot in its own log, or else the recent ones on its host. */
function episodesOfPivot(
  { uri = '', line = -1, instant: at }: PivotHit,
  clients: readonly ClientLog[],
): ClientEpisode[] {
  const ofLog = clients.filter((client) => isLogOf(client, uri));
  // A program with a client of its own does not depend on its neighbour's.
  return ofLog.length > 0
    ? episodesAt({ uri, line, at }, ofLog)
    : episodesAt({ uri, line, at }, clients).filter(({ episode }) => at - episode.from <= HOST_ONSET_MS);
}

/** Whether an occurrence is in the pivot's log, recent on its host, or of a session that its line names. */
function concerns(
  { client, session, onsets }: Occurrence,
  { uri, text, instant }: PivotHit,
  clients: readonly ClientLog[],
): boolean {
  if (session !== undefined && text.includes(formatSessionId(session))) return true;
  if (!client || !clients.includes(client)) return false;
  return isLogOf(client, uri) || onsets.some((onset) => instant - onset <= HOST_ONSET_MS);
}

const isMinor = ({ incident, onsets }: Occurrence): boolean =>
  onsets.length === 0 && isOrdinaryForClients(incident.cause);

/** Whether some client's trouble merely goes on while a line is logged. A question about a time excludes nothing. */
function isBackground(
  found: Occurrence & { readonly ms: number },
  pivot: PivotHit,
  clients: readonly ClientLog[],
): boolean {
  const { incident, client, onsets, loss, ms } = found;
  const isOfClient =
    client !== undefined || (incident.findingType === 'occurrence' && isOfClients(incident.cause));
  if (pivot.uri === undefined || !isOfClient) return false;
  // An application reacts at once to its own failed request.
  if (concerns(found, pivot, clients) && ms <= INCIDENT_EDGE_MS) return false;
  if (loss && loss.from <= pivot.instant && pivot.instant <= Math.min(loss.to, loss.from + MAX_LOSS_MS))
    return false;
  return !onsets.some(
    (onset) => onset - INCIDENT_EFFECTS_MS <= pivot.instant && pivot.instant - onset <= ONSET_MS,
  );
}

const isSameDisruption = (a: Disruption, b: Disruption): boolean =>
  a.id === b.id && a.events[0] === b.events[0];

/** Finds the row of the list that has a disruption, or else the outage that caused it. */
function rowOf(
  disruption: DiagnosedDisruption,
  listed: FoundProblems,
  incidents: readonly DiagnosedIncident[],
  cluster: Cluster,
): Pick<FindingAtLine, 'listedAs'> {
  const { cause, from, to } = disruption;
  const behind = incidentBehind(disruption);
  const rowOfIncident = ({ from: began }: DiagnosedIncident): Pick<FindingAtLine, 'listedAs'> => ({
    listedAs: { is: 'incident', began, ensemble: cluster.ensemble.name },
  });
  if (behind) return rowOfIncident(behind);
  const problem = [...listed.problems, ...listed.covered.keys()].find(
    (row) =>
      listed.disruptions
        .get(row)
        ?.flat()
        .some((member) => isSameDisruption(member, disruption)) ??
      (categoryOf(row.cause) === categoryOf(cause) && row.from <= to && row.to >= from - SAME_EVENT_MS),
  );
  if (problem) return listedAs(problem, listed);
  const causes = findCausingOutages(disruption, cluster);
  const incident = incidents.findLast(({ outages }) =>
    outages.some((outage) =>
      causes.some((known) => known.server === outage.server && known.from === outage.from),
    ),
  );
  return incident ? rowOfIncident(incident) : {};
}

const startOf = (found: IncidentOrBurst): number =>
  'cause' in found ? (found.cause.since ?? found.from) : found.from;

/** Whether the evidence of a finding has the pivot's record. */
const cites = ({ cause, lines }: FindingAtLine, pivot: PivotHit): boolean =>
  [cause.at, ...lines].some((line) => isInPivot(line, pivot));

/** Whether the pivot is one of the similar lines that a line of evidence stands for. */
const isRepeatOf = ({ from, to, lines }: FindingAtLine, pivot: PivotHit): boolean =>
  from - INCIDENT_EFFECTS_MS <= pivot.instant &&
  pivot.instant <= to + INCIDENT_EDGE_MS &&
  lines.some(
    ({ uri, node, text, count = 1 }) =>
      count > 1 &&
      (uri === pivot.uri || (node !== undefined && node === pivot.node)) &&
      maskedText(pivot.text).includes(maskedText(text)),
  );

/** The most findings that are named besides the main one, which may all be the same fault of many clients. */
const MAX_OTHERS = 5;

/** Names other findings of the same time in `alsoSeen`, by their titles. */
function withOthers(main: FindingAtLine, others: readonly FindingAtLine[]): FindingAtLine {
  const isCoveredClient = ({ listedAs: row }: FindingAtLine): boolean =>
    main.findingType === 'incident' && row?.is === 'incident' && row.began === main.from;
  const wasOver = ({ outages, to, endUnknown }: FindingAtLine): boolean =>
    main.outages.length > 0 && outages.length > 0 && !endUnknown && to < main.from;
  const separate = others.filter((other) => !isCoveredClient(other) && !wasOver(other));
  const byTitle = new Map(
    separate.map(({ title, cause }) => [title, { ...cause, words: title, servers: [] }]),
  );
  byTitle.delete(main.title);
  const loss = losesData(main.cause) ? undefined : others.find(({ cause }) => losesData(cause));
  return {
    ...main,
    alsoSeen: [...main.alsoSeen, ...[...byTitle.values()].slice(0, MAX_OTHERS)],
    ...(loss && { dataLoss: { title: loss.title, page: pageTargetOf(loss) } }),
  };
}
