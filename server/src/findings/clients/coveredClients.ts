// A client that only suffered from an incident is named in its impact, and is no finding of its own.
import { isOfVictim, suddenFaultOf } from '../../diagnosis/onsets.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import type { Span } from '../../log/instant.ts';
import { CLIENT_LEAD_MS } from '../../log/tolerances.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type { Incident, Problem } from '../../protocol/incidents.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { burstToIncident, toProtocolIncident } from '../list/protocolIncident.ts';
import { withClientImpact } from './clientImpact.ts';

/** Finds the clients' problems that only repeat the impact of incidents, each with the last of those. */
export async function findCoveredProblems(
  problems: readonly Problem[],
  all: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<Map<Problem, Incident>> {
  const { serverIncidents, expiryIncidents, cluster } = all;
  const clients = new Set(cluster.ensemble.clients?.map(({ name }) => name));
  const candidates = problems.filter((problem) => clientsIn(problem).every((name) => clients.has(name)));
  const starts = candidates.flatMap(startsOf);
  // Describing an incident reads its evidence, so only those near a candidate are described.
  const isNear = ({ from, to }: Span): boolean =>
    starts.some((at) => from - MINUTE_MS <= at && at <= to + MINUTE_MS);
  const near = [
    ...(await mapConcurrently(serverIncidents.filter(isNear), 1, (incident) =>
      toProtocolIncident(incident, cluster, control),
    )),
    ...(await mapConcurrently(expiryIncidents.filter(isNear), 1, (burst) => burstToIncident(burst, cluster))),
  ].sort((a, b) => a.from - b.from);
  const incidents = await withClientImpact(near, snapshot, all, control);
  return new Map(
    candidates.flatMap((problem) => {
      const incident = coveringIncident(problem, incidents);
      return incident ? [[problem, incident]] : [];
    }),
  );
}

const clientsIn = ({ clients, subject = '' }: Problem): string[] =>
  clients?.length ? clients.map(({ name }) => name) : [subject];

const startsOf = (problem: Problem): number[] => problem.occurrenceStarts ?? [startOf(problem)];

function coveringIncident(problem: Problem, incidents: readonly Incident[]): Incident | undefined {
  const { cause, count, harm, clientImpact = [] } = problem;
  const starts = startsOf(problem);
  if (harm === 'data' || count !== starts.length) return undefined;
  // A client's own logs cannot tell a fault of its link from one of the servers.
  const isOnlyEffect = isOfVictim(cause) || isUnknownCause(cause) || suddenFaultOf(cause) === 'link';
  const namesClients = ({ affectedClients = [] }: Incident): boolean =>
    clientsIn(problem).every((client) => affectedClients.some(({ name }) => name === client));
  const naming = incidents.filter(
    (incident) => (isOnlyEffect || cause.id === incident.cause.id) && namesClients(incident),
  );
  const covering = starts.map((at) =>
    naming.findLast(({ from, to }) => from - CLIENT_LEAD_MS <= at && at <= to),
  );
  const isStated = (sentence: string): boolean =>
    naming.some((incident) => incident.clientImpact?.includes(sentence));
  return covering.every(Boolean) && clientImpact.every(isStated) ? covering.at(-1) : undefined;
}
