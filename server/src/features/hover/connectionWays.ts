// Joins what tcpmon data and captures show of each direction of a connection.
import type { ConnectionSide } from '../../correlation/connections/connectionsAround.ts';
import {
  byTime,
  type CapturedSender,
  eventsInSamples,
  type SocketEvent,
} from '../../correlation/connections/socketEvents.ts';
import { formatEndpoint } from '../../log/endpoint.ts';
import type { ConnectionDetails } from './queryConnection.ts';

/** One direction of a connection. */
export interface Way {
  readonly from: string;
  readonly to: string;
  /** tcpmon's samples of the sender. */
  readonly side: ConnectionSide | undefined;
  /** The sender's packets, in each capture that has any. */
  readonly captured: readonly CapturedSender[];
  /** All events of the sender, in time order. */
  readonly events: readonly SocketEvent[];
  /** Its retransmissions, from the recording that has the most. A capture at the receiver lacks those that were lost. */
  readonly retransmissions: readonly SocketEvent[];
}

/** Both directions of a connection, beginning with that from the endpoint that was searched for. */
export type Ways = readonly [Way, Way];

export const countOf = (events: readonly SocketEvent[]): number =>
  events.reduce((sum, { count }) => sum + count, 0);

/** Lists the connections of an endpoint. */
export function waysOf({ end, connections, captures, until }: ConnectionDetails): Ways[] {
  const own = formatEndpoint(end);
  const otherOf = ({ from, to }: Pick<Way, 'from' | 'to'>): string => (from === own ? to : from);
  const sidesByPeer = new Map(connections.map(({ sides }) => [formatEndpoint(sides[1].local), sides]));
  const sendersByPeer = Map.groupBy(
    captures.flatMap(({ log, node, senders }) =>
      senders.map((sender) => ({ ...sender, host: node ?? log.uri })),
    ),
    otherOf,
  );
  const wayOf = (from: string, to: string, side: ConnectionSide | undefined): Way => {
    const captured = (sendersByPeer.get(otherOf({ from, to })) ?? []).filter(
      (sender) => sender.from === from,
    );
    const recordings = [
      ...[...Map.groupBy(captured, ({ host }) => host).values()].map((files) =>
        files.flatMap(({ events }) => events),
      ),
      side ? eventsInSamples(side) : [],
    ];
    const [retransmissions = []] = recordings
      .map((events) => events.filter(({ kind, at }) => kind === 'retransmission' && at <= until).sort(byTime))
      .sort((a, b) => countOf(b) - countOf(a));
    return { from, to, side, captured, events: recordings.flat().sort(byTime), retransmissions };
  };
  return [...new Set([...sidesByPeer.keys(), ...sendersByPeer.keys()])].map((peer) => {
    const [near, far] = sidesByPeer.get(peer) ?? [];
    return [wayOf(own, peer, near), wayOf(peer, own, far)];
  });
}
