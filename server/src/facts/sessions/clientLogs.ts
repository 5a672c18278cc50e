import { type Thrown, thrownIn } from '../../zookeeper/exceptions/readException.ts';
import { cached } from '../../log/cached.ts';
import { nameOfText } from '../../protocol/documentUris.ts';
import type { ClientLog, ClientNotice } from '../../workspace/clients/clientLog.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { Cluster } from '../cluster.ts';

export type { ClientEvent, ClientSession } from '../../workspace/clients/clientSessions.ts';
export { countWithRepeats } from '../../workspace/clients/repeats.ts';
export type { ClientLog, ClientNotice };

/** Whether a log of any server is present. Without one, a client's own lines are the only evidence. */
export const hasServerLogs = ({ servers, coverage }: Cluster): boolean =>
  servers.length + coverage.partial.length > 0;

/** Whether neither a file nor a host gives a client's log a name. */
export const isUnnamedClient = ({ name, log }: ClientLog): boolean =>
  name === log.placeholderName || name.replace(/#application$/, '') === nameOfText(log.uri);

export const clientsOf = ({ ensemble }: Cluster): readonly ClientLog[] => ensemble.clients ?? [];

/** Returns the client logs if there is no server log, and otherwise an empty list. */
export const clientsWithoutServerLogs = (cluster: Cluster): readonly ClientLog[] =>
  hasServerLogs(cluster) ? [] : clientsOf(cluster);

/** Finds the applications' logs with lines of a ZooKeeper client. Rejects with the signal's reason. */
export async function clientLogsOf(snapshot: Snapshot, signal?: AbortSignal): Promise<readonly ClientLog[]> {
  return (await snapshot.ensemble(signal)).clients ?? [];
}

const readThrown = cached(({ thrown }: ClientNotice) =>
  thrown === undefined ? undefined : thrownIn(thrown),
);

/** Returns the exception that gives the reason for a client's failure, if its log has one. */
export const thrownAt = (line: ClientNotice | undefined): Thrown | undefined => line && readThrown(line);
