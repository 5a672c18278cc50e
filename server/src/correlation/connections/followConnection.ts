// Identifies the connection that a packet, a sample or an address belongs to, and the time in which to read it.
import type { Cluster } from '../../facts/cluster.ts';
import { connectionsOf, lossNear, type QuorumConnection } from '../../facts/links/connections.ts';
import { quorumPortsOf } from '../../facts/links/quorumPorts.ts';
import { type Endpoint, formatEndpoint, isSameEndpoint } from '../../log/endpoint.ts';
import type { Dialect } from '../../log/format.ts';
import { type Instant, instant } from '../../log/instant.ts';
import { isQuorumPort } from '../../log/ports.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { connectionsAround, connectionWindowAround } from './connectionsAround.ts';
import type { SocketQuery } from './readSockets.ts';
import { byTime, eventsInSamples, readSenders, type Sighting, type SocketEvent } from './socketEvents.ts';

/** An address on a line, with the other end of its connection if the line has that too. */
export interface NamedSockets {
  readonly end: Endpoint;
  readonly peer?: Endpoint | undefined;
  readonly at: Instant;
  /** The log of that line. */
  readonly source?: DatedLog | undefined;
}

/** A connection, and the query that reads it from tcpmon data and captures. */
export interface FollowedConnection {
  /** Its row in the table, if it is between a leader and a learner. */
  readonly connection: QuorumConnection | undefined;
  /** Whether the query is about the time of its loss, and not about that of the line. */
  readonly isAtLoss: boolean;
  readonly query: SocketQuery;
}

/** Whether a dialect is that of tcpmon data or of a capture. */
export const hasSockets = ({ connections }: Dialect): boolean =>
  (connections?.reader ?? connections?.segment) !== undefined;

/** Looks some sockets up in the table of connections. It reads no file but their own, and that only if no leader names them. */
export async function followConnection(
  sockets: NamedSockets,
  cluster: Cluster | undefined,
): Promise<FollowedConnection> {
  const connection = cluster && (await findConnection(sockets, cluster));
  const { end, peer, at } = sockets;
  // The end that connected identifies the connection. It usually has the higher port.
  const isPeerCaller =
    peer && (connection?.socket ? isSameEndpoint(peer, connection.socket) : peer.port > end.port);
  return follow(connection, isPeerCaller ? { end: peer, peer: end, at } : { end, peer, at });
}

/** Chooses the time in which to read a connection: around its loss, if that is near, or else around the line. */
export function follow(
  connection: QuorumConnection | undefined,
  { end, peer, at }: NamedSockets,
): FollowedConnection {
  const loss = connection && lossNear(connection, at);
  const moment = instant(loss?.from ?? at);
  const around = connectionWindowAround(moment);
  // An end that was frozen closes its socket late.
  const lateMs = loss ? Math.min(loss.to - loss.from, MINUTE_MS) : 0;
  const window = { from: around.from, to: instant(around.to + lateMs) };
  return { connection, isAtLoss: loss !== undefined, query: { end, peer, at: moment, window } };
}

async function findConnection(
  sockets: NamedSockets,
  cluster: Cluster,
): Promise<QuorumConnection | undefined> {
  const { end, peer, at, source } = sockets;
  const table = await connectionsOf(cluster);
  const named = table.withSocket(peer ? [end, peer] : [end], at);
  if (named || !peer) return named;
  const { ensemble } = cluster;
  const isOnLeader = ({ port }: Endpoint): boolean => isQuorumPort(port, quorumPortsOf(ensemble));
  if (isOnLeader(end) === isOnLeader(peer)) return undefined;
  const [socket, leaderSocket] = isOnLeader(peer) ? [end, peer] : [peer, end];
  const learner = ensemble.addresses.serverAt(formatEndpoint(socket))?.myid;
  if (learner === undefined) return undefined;
  // A closed socket lingers while its server has connected again, so the time when it was first seen decides.
  const query = { end, peer, at, window: connectionWindowAround(at) };
  const seen = source && (await readConnectionIn(source, query).catch(() => undefined));
  const connection = table.unnamedOf(learner, Math.min(at, seen?.first?.at ?? at));
  const leader = ensemble.addresses.serverAt(formatEndpoint(leaderSocket))?.myid;
  return connection && { ...connection, socket, leader };
}

/** What one file shows of a connection. */
export interface ConnectionInFile {
  /** In time order. */
  readonly events: readonly SocketEvent[];
  readonly first: Sighting | undefined;
  /** The last packet or sample up to the moment of the query, or else the first one. */
  readonly nearest: Sighting | undefined;
}

/** Reads a connection from a capture, or from the tcpmon data of one host. Rejects with an I/O error. */
export async function readConnectionIn(dated: DatedLog, query: SocketQuery): Promise<ConnectionInFile> {
  const { events, sightings } = dated.log.dialect.connections?.segment
    ? await readPackets(dated, query)
    : await readSamples(dated, query);
  const [first] = sightings.sort(byTime);
  return {
    events: events.sort(byTime),
    first,
    nearest: sightings.findLast(({ at }) => at <= query.at) ?? first,
  };
}

interface Observed {
  readonly events: SocketEvent[];
  readonly sightings: Sighting[];
}

async function readPackets(capture: DatedLog, query: SocketQuery): Promise<Observed> {
  const senders = await readSenders(capture, query);
  return {
    events: senders.flatMap(({ events }) => events),
    sightings: senders.flatMap(({ first, last }) => (last ? [first, last] : [first])),
  };
}

async function readSamples({ log, clock }: DatedLog, query: SocketQuery): Promise<Observed> {
  const { connections } = await connectionsAround([log], new Map([[log.uri, clock]]), query);
  const sides = connections.flatMap((connection) => connection.sides);
  return {
    events: sides.flatMap(eventsInSamples),
    sightings: sides.flatMap(({ local, samples }) =>
      samples.map(({ uri, line, at }) => ({ uri, line, at, from: formatEndpoint(local) })),
    ),
  };
}
