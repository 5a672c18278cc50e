// Chooses the line of a connection in tcpmon data or a capture.
import {
  type FollowedConnection,
  hasSockets,
  readConnectionIn,
} from '../../correlation/connections/followConnection.ts';
import { closeAmong, troublesOf } from '../../correlation/connections/socketEvents.ts';
import { findLogOrDataFile } from '../../files/captures/dataFilesAround.ts';
import { isDecodedFormat } from '../../log/decodedFormats.ts';
import { endpointsIn, isSameEndpoint } from '../../log/endpoint.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { Hit, LogHits } from '../../protocol/correlation.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/**
 * Finds the first trouble of a lost connection, or else its end, or its nearest line. Only a file that the correlation
 * has read already is searched. A `cause` on that connection outweighs a single retransmission.
 */
export async function lineOfConnection(
  log: LogHits,
  followed: FollowedConnection,
  cause: Hit | undefined,
  snapshot: Snapshot,
): Promise<LineLocation | undefined> {
  if (log.provisional || !isDecodedFormat(log.format) || isOfThirdServer(log, followed)) return undefined;
  const dated = findLogOrDataFile(await snapshot.datedLogs(), log.uri);
  if (!dated || !hasSockets(dated.log.dialect)) return undefined;
  const { connection, isAtLoss, query } = followed;
  // An unreadable file is already reported in its row.
  const found = await readConnectionIn(dated, query).catch(() => undefined);
  if (!found) return undefined;
  const troubles = connection && isAtLoss ? troublesOf(found.events, query.at, connection.timeoutMs) : [];
  const [first] = troubles.filter(({ at }) => at <= query.at + CLOCK_TOLERANCE_MS);
  if (first && (!cause || troubles.length > 1)) return first;
  if (cause && !isOfOtherSocket(cause, followed)) return undefined;
  if (troubles[0]) return troubles[0];
  return (isAtLoss ? closeAmong(found.events) : undefined) ?? found.nearest;
}

function isOfThirdServer({ member }: LogHits, { connection }: FollowedConnection): boolean {
  const myids = [member?.myid, connection?.leader, connection?.learner];
  return !myids.includes(undefined) && new Set(myids).size === myids.length;
}

/** Whether a line names the socket that identifies a connection. */
export const namesSocket = ({ text }: Hit, { query }: FollowedConnection): boolean =>
  endpointsIn(text).some(({ endpoint }) => isSameEndpoint(endpoint, query.end));

const isOfOtherSocket = (hit: Hit, followed: FollowedConnection): boolean =>
  endpointsIn(hit.text).length > 0 && !namesSocket(hit, followed);
