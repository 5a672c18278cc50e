import { isAggravating } from '../../diagnosis/traits.ts';
import { formatServerList } from '../../facts/names.ts';
import { isPlannedWork, isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Incident, IncidentCause, ServerName } from '../../protocol/incidents.ts';
import { isUnnoticedStop, onlyWitnessOf } from '../harm.ts';

export const MIN_OCCURRENCES = 3;

/** All unknown causes count as one. */
export const causeKey = (cause: Pick<IncidentCause, 'id'>): string =>
  isUnknownCause(cause) ? 'unknown' : cause.id;

export const distinctServers = (servers: readonly ServerName[]): ServerName[] => [
  ...new Map(servers.map((server) => [server.node, server])).values(),
];

export const formatServers = (servers: readonly ServerName[]): string =>
  formatServerList(distinctServers(servers).map(({ node, myid }) => ({ node, myid })));

export const hasServer = (servers: readonly ServerName[], { node }: ServerName): boolean =>
  servers.some((server) => server.node === node);

/** Groups incidents with the same ensemble, cause and server. All planned work counts as one cause. */
export const groupRepeats = (all: readonly Incident[]): Incident[][] =>
  [...Map.groupBy(all, repeatKey).values()].flatMap((same) =>
    same.every(blamesNoServer) ? [same] : groupByServer(same),
  );

function repeatKey(incident: Incident): string {
  const { ensemble, cause } = incident;
  if (isPlannedWork(incident) && !incident.open) return `${ensemble}\nplanned`;
  const traits = [
    isUnnoticedStop(incident),
    blamesNoServer(incident),
    !onlyWitnessOf(incident),
    incident.outages.length > 0,
  ];
  return [ensemble, causeKey(cause), ...traits].join('\n');
}

/** Whichever server leads expires the sessions, and a wrong setting of the ensemble affects each server in turn. */
function blamesNoServer(incident: Incident): boolean {
  const { kind, cause, open } = incident;
  if (isPlannedWork(incident)) return !open;
  return kind === 'sessions-expired'
    ? cause.servers.length === 0
    : cause.servers.length > 2 && !isUnknownCause(cause);
}

/** Groups incidents by the server that failed. If several did, the one that fails most often counts. */
export function groupByServer(incidents: readonly Incident[]): Incident[][] {
  const failures = Map.groupBy(incidents.flatMap(failedServersOf), ({ node }) => node);
  const countOf = ({ node }: ServerName): number => failures.get(node)?.length ?? 0;
  const byCount = (a: ServerName, b: ServerName): number =>
    countOf(b) - countOf(a) || (a.node < b.node ? -1 : 1);
  return [...Map.groupBy(incidents, (incident) => failedServersOf(incident).sort(byCount)[0]?.node).values()];
}

/** Returns the servers that had the fault of an incident. Its cause may name more, such as a link's other end. */
export function failedServersOf(incident: Incident): ServerName[] {
  const { cause, first, outages, kind } = incident;
  const witness = onlyWitnessOf(incident);
  if (witness) return [witness];
  const blamed = cause.servers.filter((server) => hasServer(outages, server));
  if (blamed.length > 0 && !hasServer(blamed, first) && !isUnknownCause(cause)) return blamed;
  if (kind === 'flapping' || isAggravating(cause)) return [first];
  return distinctServers([
    first,
    ...outages.filter(({ fault }) => fault && causeKey(fault) === causeKey(cause)),
  ]);
}

/** Returns the servers that failed in every one of some incidents. */
export const commonServersOf = (incidents: readonly Incident[]): ServerName[] =>
  incidents
    .map(failedServersOf)
    .reduce((common, failed) => common.filter((server) => hasServer(failed, server)));
