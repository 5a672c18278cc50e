import type { LogFile } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import { type Endpoint, formatEndpoint, parseEndpoint } from '../../log/endpoint.ts';
import type { Ensemble } from './ensemble.ts';
import { factsAtEnds, type LogFacts } from './logFacts.ts';

/** Returns the id of the server that connected to a leader from an address and port, if that is certain. */
export type LearnerAt = (endpoint: Endpoint) => number | undefined;

/**
 * Finds the learners of a leader's log by the ids that they gave when they connected. A host proves nothing, since
 * a health check may run there too. Until the ensemble is known, only the ends of this file are read.
 */
export async function findLearners(log: LogFile, ensemble: Ensemble | undefined): Promise<LearnerAt> {
  const parts = (log.parts ?? [log]).filter(({ dialect }) => dialect.catalogue);
  const ownFacts = await Promise.all(parts.map((part) => factsAtEnds(part)));
  const serverLogs = parts.flatMap(({ uri }) => ensemble?.memberOf(uri)?.node.logs ?? []);
  const serverFacts = serverLogs.flatMap(({ uri }) => ensemble?.roster.factsByLog.get(uri) ?? []);
  return (endpoint) => {
    const eventsIn = (facts: readonly LogFacts[]): LogFacts['peerAddresses'] =>
      facts.flatMap((ofLog) => eventsByAddress(ofLog).get(formatEndpoint(endpoint)) ?? []);
    const known = eventsIn(serverFacts);
    // The file may have grown since the ensemble was read.
    return onlyServer(known.length > 0 ? known : eventsIn(ownFacts));
  };
}

/** A handshake has the learner's id, and a GOODBYE has none. */
const eventsByAddress = cached(({ peerAddresses }: LogFacts) =>
  Map.groupBy(peerAddresses, ({ address }) => {
    const endpoint = parseEndpoint(address.slice(address.lastIndexOf('/') + 1));
    return endpoint ? formatEndpoint(endpoint) : address;
  }),
);

/** Ports are reused. More GOODBYEs than handshakes show a connection from this port that gave no id. */
function onlyServer(events: LogFacts['peerAddresses']): number | undefined {
  const handshakes = events.flatMap(({ serverId }) => serverId ?? []);
  const goodbyes = events.length - handshakes.length;
  return new Set(handshakes).size === 1 && goodbyes <= handshakes.length ? handshakes[0] : undefined;
}
