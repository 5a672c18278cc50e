import { cached } from '../../log/cached.ts';
import { overlapMs } from '../../log/instant.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { type Cluster, type Server, type ServerPause, USUAL_TIMING, WITHOUT_LOGS } from '../cluster.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { splitGcLogsByProcess } from './otherProcesses.ts';
import { gcPausesOf } from './serverPauses.ts';

/** Finds the long GC pauses of the servers that have only a GC log. */
export const pausesOfGcOnlyServers = cached(async (cluster: Cluster): Promise<ServerPause[]> =>
  (await mapConcurrently(gcOnlyServers(cluster), 1, (server) => gcPausesOf(server))).flat(),
);

/** Whether a pause from {@link pausesOfGcOnlyServers} explains why a server's peers did not hear from it. */
export const explainsOutage = (pause: ServerPause, outage: ServerOutage): boolean =>
  mayBeSameServer(outage.server, pause.server) && overlapMs(outage, pause) > (outage.to - outage.from) / 2;

/** Whether the logs have pauses of JVMs, and no line of a ZooKeeper server or client. */
export const isOnlyGcLogs = ({ logs, ensemble }: Cluster): boolean =>
  logs.some(({ log }) => log.dialect.hasPauses) &&
  !logs.some(({ log }) => log.dialect.catalogue) &&
  !ensemble.clients?.length;

/** Lists the writers of GC logs that have no server log. Without any line of ZooKeeper, only a myid shows a server. */
function gcOnlyServers(cluster: Cluster): Server[] {
  const servers = serversWithoutOtherLogs(cluster);
  if (!isOnlyGcLogs(cluster)) return servers;
  const all = [...servers, ...unassignedJvms(cluster)];
  return all.map((server) =>
    server.myid === undefined ? { ...server, isAnyJvm: true, isUnnamed: all.length === 1 } : server,
  );
}

/** Lists the writers of the GC lines that belong to no host, such as pasted ones. */
function unassignedJvms({ ensemble, logs, omissions }: Cluster): Server[] {
  const uris = new Set(ensemble.roster.unassignedLogs.map(({ uri }) => uri));
  const unassigned = logs.filter(({ log }) => log.dialect.hasPauses && uris.has(log.uri));
  const byWriter = Map.groupBy(
    unassigned,
    ({ log, node }) => log.placeholderName ?? node ?? log.uri.slice(log.uri.lastIndexOf('/') + 1),
  );
  const { timeoutMs } = USUAL_TIMING;
  return Array.from(byWriter, ([node, gcLogs]) => ({
    ...WITHOUT_LOGS,
    node,
    myid: undefined,
    gcLogs,
    timeoutMs,
    omissions,
  }));
}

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
  server.node === node ||
  (!server.isAnyJvm && server.logs.length === 0 && (myid === undefined || server.myid === myid));
