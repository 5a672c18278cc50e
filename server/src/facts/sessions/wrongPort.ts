import { cached } from '../../log/cached.ts';
import type { LocatedFact } from '../../log/server.ts';
import { type Cluster, isServing } from '../cluster.ts';
import { periodBegunBy } from '../state/roles/periods.ts';
import { addressesOf, failedAttempts, hasWorked, splitAddress } from './attempts.ts';
import type { Disruption } from './disruption.ts';

/** A client that never connected was refused on a port that no server opened. */
export interface WrongPort {
  /** The client ports of the servers. */
  readonly listeners: readonly LocatedFact[];
  /** Whether a server was seen running at about that time. */
  readonly wasRunning: boolean;
}

const SEEN_RUNNING_MS = 60_000;

/** Finds the client ports of all servers. Empty if that of any is unknown. */
const listenersOf = cached(({ ensemble: { members }, size }: Cluster): LocatedFact[] => {
  const byServer = members.map(({ node }) =>
    node.facts.filter(({ trait, value }) => trait === 'client' && splitAddress(value).port),
  );
  return byServer.filter((facts) => facts.length > 0).length >= size ? byServer.flat() : [];
});

/** Compares the ports that refused a client with those of the servers, unless a server is known to have been out. */
export const findWrongPort = cached((disruption: Disruption, cluster: Cluster): WrongPort | undefined => {
  const { id, outcome, from } = disruption;
  const listeners = listenersOf(cluster);
  if (id !== undefined || outcome !== 'refused' || listeners.length === 0) return undefined;
  const attempts = failedAttempts(disruption);
  const addresses = addressesOf(attempts);
  const isOpen = (address: string): boolean =>
    listeners.some(({ value }) => splitAddress(value).port === splitAddress(address).port);
  if (addresses.length === 0 || addresses.some(isOpen) || hasWorked(addresses, disruption)) return undefined;
  if (attempts.some(({ how }) => how !== 'refused')) return undefined;
  const lastSeen = cluster.servers.map((server) => {
    const period = periodBegunBy(server, from);
    if (period?.startsAtLastRecord) return from < (period.downBy ?? period.to) ? period.from : undefined;
    return period && isServing(period) ? period.to : undefined;
  });
  if (lastSeen.length === 0 || lastSeen.includes(undefined)) return undefined;
  return { listeners, wasRunning: lastSeen.some((at) => at !== undefined && from - at <= SEEN_RUNNING_MS) };
});
