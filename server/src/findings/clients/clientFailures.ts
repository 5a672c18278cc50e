import { t } from '#translate';
import { isOrdinaryForClients } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { reachMsOf } from '../../facts/excerpts/shortExcerpts.ts';
import { capitalised } from '../../facts/names.ts';
import { firstStartsOf, lastStopsOf, MOVE_MS, neverConnectedAfter } from '../../facts/sessions/aftermath.ts';
import {
  type ClientLog,
  clientsOf,
  hasServerLogs,
  isUnnamedClient,
} from '../../facts/sessions/clientLogs.ts';
import type { Disruption } from '../../facts/sessions/disruption.ts';
import { fileOf } from '../../files/partAt.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { cached } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import type { AffectedClient, Harm, IncidentCause } from '../../protocol/incidents.ts';

/** A client may notice an outage this much earlier than the servers, or this much later. */
const CLIENT_NOTICE_MS = 10_000;

const disturbedSpans = cached(({ serverIncidents, cluster }: ClusterIncidents): Span[] => [
  ...serverIncidents.flatMap(({ outages, noWritesMs, isQuorumUnknown }) =>
    outages.map(({ from, to, isOpen }) => {
      const end = isOpen ? to + reachMsOf(cluster) : to;
      const hasQuorum = !isQuorumUnknown && noWritesMs < MOVE_MS;
      return {
        from: from - CLIENT_NOTICE_MS,
        to: (hasQuorum ? Math.min(end, from + MOVE_MS) : end) + CLIENT_NOTICE_MS,
      };
    }),
  ),
  ...cluster.servers.flatMap((server) => lastStopsOf(server)),
]);

/** Whether an outage, a stop or a start accounts for a failure. A start does so only if `client` then connects. */
export function wereClientsDisturbed(at: number, incidents: ClusterIncidents, client?: ClientLog): boolean {
  const isAround = ({ from, to }: Span): boolean => from <= at && at <= to;
  if (disturbedSpans(incidents).some(isAround)) return true;
  const isAtStart = incidents.cluster.servers.some((server) => firstStartsOf(server).some(isAround));
  return isAtStart && !(client && neverConnectedAfter(at, client));
}

/** From this many failures on, a client keeps failing. */
const MIN_REPEATS = 3;

/** Rates what a client suffered `count` times. `isLasting` if it lost its session, or got no connection. */
export function harmToClient(cause: Pick<IncidentCause, 'id'>, count: number, isLasting: boolean): Harm {
  return !isOrdinaryForClients(cause) && (isLasting || count >= MIN_REPEATS) ? 'clients' : 'other';
}

const isAmongOthers = (cluster: Cluster): boolean => hasServerLogs(cluster) || clientsOf(cluster).length > 1;

/** Whether a headline says which client it is about. The only log, or a paste, is named after its folder or file. */
export const isWorthNaming = (client: ClientLog | undefined, cluster: Cluster): boolean =>
  client !== undefined &&
  !isUnnamedClient(client) &&
  isAmongOthers(cluster) &&
  !cluster.coverage.isSparse &&
  ((Boolean(client.host) && client.host !== client.id) ||
    client.log.stated?.host !== undefined ||
    !cluster.logs.some(({ log }) => fileOf(log.uri) === fileOf(client.log.uri)));

/** Begins a sentence with a client's name, unless it has that. The name replaces "The client" or "The application". */
export function withClientName(sentence: string, name: string): string {
  if (sentence.includes(name)) return sentence;
  const subject = [t('the client'), t('the application')]
    .map(capitalised)
    .find((words) => sentence.startsWith(words));
  return subject
    ? name + sentence.slice(subject.length)
    : t(
        '{0}: {1}',
        name,
        sentence.replace(/^(?:An?|The) /, (article) => article.toLowerCase()),
      );
}

/** Names a client, unless its log is the only one. */
export const whichClientText = (client: ClientLog | undefined, cluster: Cluster): string | undefined =>
  client && !isUnnamedClient(client) && isAmongOthers(cluster)
    ? t('This concerns {0}.', client.name)
    : undefined;

/** Lists the clients of some disruptions, each once. */
export const clientsOfLosses = (disruptions: readonly Disruption[]): AffectedClient[] =>
  [...Map.groupBy(disruptions, ({ client }) => client)].flatMap(([client, own]) =>
    client ? { name: client.name, lostSession: own.some(({ outcome }) => outcome === 'expired') } : [],
  );
