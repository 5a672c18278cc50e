import { cached } from '../../log/cached.ts';
import { overlapMs } from '../../log/instant.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { type Cluster, type Server, type ServerPause, USUAL_TIMING, WITHOUT_LOGS } from '../cluster.ts';
import type { ServerOutage } from '../outages/outages.ts';
import { splitGcLogsByProcess } from './otherProcesses.ts';
import { gcPausesOf } from './serverPauses.ts';

/** Finds the long GC pauses of the servers that have only a GC log. */
export const pausesOfGcOnlyServers = cached(async (cluster: Cluster): Promise<ServerPause[]> =>
  (await mapConcurrently(serversWithoutOtherLogs(cluster), 1, (server) => gcPausesOf(server))).flat(),
);

/** Whether a pause from {@link pausesOfGcOnlyServers} explains why a server's peers did not hear from it. */
export const explainsOutage = (pause: ServerPause, outage: ServerOutage): boolean =>
  mayBeSameServer(outage.server, pause.server) && overlapMs(outage, pause) > (outage.to - outage.from) / 2;

function serversWithoutOtherLogs({ ensemble, logs, servers, omissions }: Cluster): Server[] {
  const { timeoutMs = USUAL_TIMING.timeoutMs, pingMs = 0 } = servers[0] ?? {};
  return ensemble.members.flatMap(({ node, periods }) => {
    if (periods.length > 0) return [];
    const uris = new Set(node.logs.map(({ uri }) => uri));
    const serverLogs = logs.filter(({ log }) => uris.has(log.uri));
    const hasNoServerLog = !serverLogs.some(({ log }) => log.dialect.catalogue);
    const gcLogs = hasNoServerLog ? splitGcLogsByProcess(serverLogs).own : [];
    if (gcLogs.length === 0) return [];
    const { name, myid } = node;
    return [{ ...WITHOUT_LOGS, node: name, myid, gcLogs, timeoutMs, pingMs, omissions }];
  });
}

/** Whether a GC log may belong to a server. One without an id may belong to any server that has no log. */
const mayBeSameServer = (server: Server, { node, myid }: Server): boolean =>
  server.node === node || (server.logs.length === 0 && (myid === undefined || server.myid === myid));
