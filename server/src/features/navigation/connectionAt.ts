// Identifies the connection of an address on a line, for its hover and its references.
import {
  followConnection,
  type FollowedConnection,
  hasSockets,
} from '../../correlation/connections/followConnection.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { findLogOrDataFile } from '../../files/captures/dataFilesAround.ts';
import { clusterToDiagnose } from '../../incidents/incidents.ts';
import type { Instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { Token } from '../../log/token.ts';
import { type SearchTarget, searchTargetOf } from '../../search/searchTarget.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { distinctLogs } from '../../workspace/copies/distinctLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

export interface AddressOnLine {
  readonly token: Extract<Token, { kind: 'endpoint' }>;
  readonly uri: string;
  readonly at: Instant;
}

export interface ConnectionOfAddress extends FollowedConnection {
  readonly cluster: Cluster | undefined;
  /** The end that identifies it, which may be the other one than was asked for. */
  readonly target: SearchTarget | undefined;
  /** All tcpmon data and captures, without copies. */
  readonly recordings: readonly DatedLog[];
}

/** Looks an address up in the table of connections of its ensemble. */
export async function connectionAt(
  { token, uri, at }: AddressOnLine,
  snapshot: Snapshot,
): Promise<ConnectionOfAddress> {
  const { roster } = await snapshot.ensemble();
  const cluster = await clusterOfLog(uri, snapshot);
  const withSockets = (await snapshot.datedLogs()).filter(({ log }) => hasSockets(log.dialect));
  const source = findLogOrDataFile(withSockets, uri);
  const followed = await followConnection({ end: token.endpoint, peer: token.peer, at, source }, cluster);
  const target = searchTargetOf({ ...token, endpoint: followed.query.end });
  return { ...followed, cluster, target, recordings: distinctLogs(withSockets, roster.copies) };
}

/** Builds the cluster of a log. It does not wait for large logs that are still being read. */
async function clusterOfLog(uri: string, snapshot: Snapshot): Promise<Cluster | undefined> {
  await snapshot.ensemble();
  const own = only(snapshot.forLog(uri).knownEnsembles);
  const ensemble = await own?.ensemble();
  return own && ensemble?.partlyReadLogs.length === 0 ? clusterToDiagnose(ensemble, own) : undefined;
}
