// The table of connections between leaders and learners. It is made from server logs alone, and joins their lines with
// the sockets in tcpmon data and captures.
import { cachedAsync } from '../../log/cached.ts';
import { type Endpoint, formatEndpoint, parseEndpoint } from '../../log/endpoint.ts';
import type { Span } from '../../log/instant.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { type Cluster, USUAL_TIMING } from '../cluster.ts';
import { type ConnectionEnd, connectionEndsOf, type DatedLine, otherEndOf } from './connectionEnds.ts';

/** One connection between a leader and a learner. Ports are reused, so its socket identifies it only within its span. */
export interface QuorumConnection {
  /** The ends that the logs show: one, or both. */
  readonly ends: readonly ConnectionEnd[];
  readonly leader: number | undefined;
  readonly learner: number | undefined;
  /** The learner's address and port. Only the leader logs them. */
  readonly socket: Endpoint | undefined;
  /** The line that shows when it was opened. */
  readonly start: DatedLine | undefined;
  /** From the first line about its loss to the last. Undefined if neither end logged one. */
  readonly loss: Span | undefined;
  /** How long either end waits for the other. */
  readonly timeoutMs: number;
}

/** A packet or a sample that precedes the loss of its connection by more is about its own time. */
export const MAX_LEAD_MS = 10 * MINUTE_MS;
/** The kernel retransmits for about this long after a process has closed its socket. */
const LINGER_MS = 20 * MINUTE_MS;
/** A socket may seem older than its first line by this much: the leader was slow to accept it, or a clock is wrong. */
const MAX_EARLY_MS = MINUTE_MS;

/** Finds connections by one of their lines or sockets. Two ends are paired only when they are asked for. */
export class ConnectionTable {
  readonly ends: readonly ConnectionEnd[];
  readonly #bySocket: ReadonlyMap<string | undefined, readonly ConnectionEnd[]>;
  readonly #timeoutMs: number;

  constructor(ends: readonly ConnectionEnd[], timeoutMs: number) {
    this.ends = ends;
    this.#timeoutMs = timeoutMs;
    this.#bySocket = Map.groupBy(ends, ({ address }) => {
      const socket = parseSocket(address);
      return socket && formatEndpoint(socket);
    });
  }

  /** Returns the connection that an end belongs to. */
  of(end: ConnectionEnd): QuorumConnection {
    const other = otherEndOf(end, this.ends);
    const ends = other ? [end, other] : [end];
    const onLeader = ends.find(({ side }) => side === 'leader');
    const lossTimes = ends.flatMap(({ lines, closedAt }) =>
      lines[0] && Number.isFinite(closedAt) ? closedAt : [],
    );
    return {
      ends,
      leader: onLeader?.writer,
      learner: end.learner ?? other?.learner,
      socket: parseSocket(onLeader?.address),
      start: onLeader?.start ?? ends.find(({ start }) => start)?.start,
      loss: lossTimes.length === 0 ? undefined : { from: Math.min(...lossTimes), to: Math.max(...lossTimes) },
      timeoutMs: this.#timeoutMs,
    };
  }

  /** Lists the leaders' ends of all connections from an address and port. */
  endsFrom(socket: Endpoint): readonly ConnectionEnd[] {
    return this.#bySocket.get(formatEndpoint(socket)) ?? [];
  }

  /** Finds the connection that one of some endpoints belonged to at a time. */
  withSocket(endpoints: readonly Endpoint[], at: number): QuorumConnection | undefined {
    const [nearest] = endpoints
      .flatMap((endpoint) => this.endsFrom(endpoint))
      .filter(
        ({ start, closedAt }) => at <= closedAt + LINGER_MS && (!start || at >= start.at - MAX_EARLY_MS),
      )
      // If the end of an earlier connection is not logged, both seem to be open.
      .sort((a, b) => distanceMs(a, at) - distanceMs(b, at) || openedAt(b) - openedAt(a));
    return nearest && this.of(nearest);
  }

  /** Finds the connection that a learner had at a time, unless its leader names a socket for it. */
  unnamedOf(learner: number, at: number): QuorumConnection | undefined {
    const [open] = this.ends
      .filter((end) => end.side === 'learner' && end.learner === learner)
      .filter(({ start, closedAt }) => at <= closedAt && (!start || start.at <= at))
      .sort((a, b) => a.closedAt - b.closedAt);
    const connection = open && this.of(open);
    return connection?.socket ? undefined : connection;
  }
}

export const connectionsOf = cachedAsync(
  async (cluster: Cluster): Promise<ConnectionTable> =>
    new ConnectionTable(
      await connectionEndsOf(cluster),
      cluster.servers[0]?.timeoutMs ?? USUAL_TIMING.timeoutMs,
    ),
);

/** Parses an address as a leader logs it: `zk-3/10.0.0.3:41168`. */
const parseSocket = (address: string | undefined): Endpoint | undefined =>
  address === undefined ? undefined : parseEndpoint(address.slice(address.lastIndexOf('/') + 1));

/** Returns the loss of a connection, unless that came too long after a moment to say anything about it. */
export const lossNear = ({ loss }: QuorumConnection, at: number): Span | undefined =>
  loss && loss.from - at <= MAX_LEAD_MS ? loss : undefined;

/** Returns the time in which the sockets of a connection may be seen. Either end may be infinite. */
export const spanOf = ({ start, loss }: QuorumConnection): Span => ({
  from: start ? start.at - MAX_EARLY_MS : -Infinity,
  to: loss ? loss.to + LINGER_MS : Infinity,
});

/** Without a line about its start, a connection counts as open only shortly before its loss. */
const openedAt = ({ start, closedAt }: ConnectionEnd): number => start?.at ?? closedAt - MAX_LEAD_MS;

const distanceMs = (end: ConnectionEnd, at: number): number =>
  Math.max(0, openedAt(end) - at, at - end.closedAt);
