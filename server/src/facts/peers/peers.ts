import { cached } from '../../log/cached.ts';
import { type Instant, shift } from '../../log/instant.ts';
import { type Cluster, type Server, WITHOUT_LOGS } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { lastPeriod, periodBegunBy, provenUntil } from '../state/roles/periods.ts';
import { type PeerAddress, lastAddressIn, WILDCARD } from './addresses.ts';

const placeholders = cached(() => new Map<number, Server>());

/** The server with an id. If the logs only mention the id, returns a placeholder without roles. */
export function serverWithId(myid: number, cluster: Cluster): Server {
  const server = cluster.members.find((other) => other.myid === myid) ??
    placeholders(cluster).get(myid) ?? { ...WITHOUT_LOGS, node: `server ${myid}`, myid };
  placeholders(cluster).set(myid, server);
  return server;
}

/** The server on the host of an address, if that is known. */
export function serverOnHost({ name, ip }: PeerAddress, cluster: Cluster): Server | undefined {
  const [owner] = [ip, name].flatMap((host) => (host && cluster.ensemble.addresses.serverAt(host)) || []);
  return owner && serverWithId(owner.myid, cluster);
}

/** Whether a server that has a log was running; undefined if its roles do not prove either. */
export function isRunning(server: Server | undefined, at: Instant): boolean | undefined {
  if (!server || server.logs.length === 0) return undefined;
  const period = periodBegunBy(server, at);
  if (!period) return server.periods[0]?.role === 'starting' ? false : undefined;
  if (period.role === 'down') return false;
  const isProven = at <= provenUntil(server, period) || at < (server.quietUntil ?? at);
  return isProven && period.role !== 'unknown' ? period.role !== 'starting' : undefined;
}

/** The election port opens within this time after the first election begins, in ms. */
const LISTENING_MS = 10_000;

/** Finds the startup messages about ports and settings of the process that ran at an instant. */
export async function startupOf(server: Server, at: Instant): Promise<Message[]> {
  const start = lastPeriod(server, 'starting', at);
  // A log may begin in the middle of a start.
  const from = (start ?? server.periods[0])?.from;
  if (from === undefined) return [];
  const span = { from, to: shift(start?.to ?? from, LISTENING_MS) };
  return messagesOf(server, ['election-port-bound', 'client-port-bound', 'setting', 'timing-setting'], span);
}

/** A line in which a server names the address of its election port. */
export type Listener = Message & { readonly address: PeerAddress };

/** Finds the line with the election address of the process that ran at an instant. */
export async function listenerOf(server: Server | undefined, at: Instant): Promise<Listener | undefined> {
  const line = server && (await startupOf(server, at)).findLast(({ kind }) => kind === 'election-port-bound');
  const address = line && lastAddressIn(line.text);
  return address && { ...line, address };
}

/** Whether a peer had successfully bound exactly the address that was dialed. */
export async function isListening({
  peer,
  at,
  address,
}: {
  readonly peer: Server | undefined;
  readonly at: Instant;
  readonly address: PeerAddress;
}): Promise<boolean> {
  const listener = await listenerOf(peer, at);
  if (!listener || listener.at > at || listener.address.port !== address.port) return false;
  const failures = await messagesOf(listener.server, ['election-listener-failed'], {
    from: listener.at,
    to: shift(listener.at, 1_000),
  });
  return failures.length === 0 && [WILDCARD, address.ip].includes(listener.address.ip);
}
