// Reads what all logs show about the connections of an address.
import {
  type ConnectionsAround,
  connectionsAround,
} from '../../correlation/connections/connectionsAround.ts';
import { type CapturedSender, readSenders } from '../../correlation/connections/socketEvents.ts';
import { zoneOfAnswers } from '../../facts/clocks/answerZone.ts';
import type { QuorumConnection } from '../../facts/links/connections.ts';
import { lostLinkIn } from '../../facts/links/traffic/lostLink.ts';
import { type Direction, trafficOn } from '../../facts/links/traffic/traffic.ts';
import type { Endpoint } from '../../log/endpoint.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { clocksByUri, type DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { type AddressOnLine, connectionAt } from '../navigation/connectionAt.ts';

export interface Capture extends Pick<DatedLog, 'log' | 'node'> {
  readonly senders: readonly CapturedSender[];
}

/** The samples and packets of an endpoint's connections. */
export interface ConnectionDetails extends ConnectionsAround {
  /** The endpoint that was searched for. Of a single connection, it is the end that connected. */
  readonly end: Endpoint;
  readonly peer: Endpoint | undefined;
  readonly captures: readonly Capture[];
  /** Present if the servers logged it. */
  readonly quorum: QuorumConnection | undefined;
  /** The measured directions of a lost connection. */
  readonly directions: readonly Direction[];
  /** Until when retransmissions are listed. Those after a loss only follow from it. */
  readonly until: number;
  /** The time zone of answers, in which the editor also shows tcpmon data and captures. */
  readonly zone: string | undefined;
  /** Names the logs that were skipped, or is ''. */
  readonly skippedNote: string;
}

export async function queryConnection(
  address: AddressOnLine,
  snapshot: Snapshot,
): Promise<ConnectionDetails> {
  const { connection, isAtLoss, query, cluster, recordings } = await connectionAt(address, snapshot);
  const logs = recordings.map(({ log }) => log);
  const around = await connectionsAround(logs, clocksByUri(recordings), query);
  const captures = await mapConcurrently(
    recordings.filter(({ log }) => log.dialect.connections?.segment),
    1,
    // An unreadable capture is already reported in the list of logs.
    async (capture): Promise<Capture> => ({
      ...capture,
      senders: await readSenders(capture, query).catch(() => []),
    }),
  );
  const lossLines = connection?.ends.flatMap(({ lines }) => lines) ?? [];
  const link = cluster && connection && isAtLoss ? lostLinkIn(lossLines, connection, cluster) : undefined;
  const traffic = cluster && link && (await trafficOn(link, cluster));
  return {
    ...around,
    end: query.end,
    peer: query.peer,
    captures,
    quorum: connection,
    directions: traffic?.directions ?? [],
    until: (isAtLoss ? connection?.loss?.to : undefined) ?? query.window.to,
    zone: zoneOfAnswers(cluster?.ensemble ?? (await snapshot.ensemble()))?.name,
    skippedNote: snapshot.skippedNote,
  };
}
