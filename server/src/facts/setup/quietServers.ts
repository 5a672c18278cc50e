import { cached } from '../../log/cached.ts';
import type { Cluster, Server } from '../cluster.ts';

/** Lists the servers whose pod or host was collected without a record at level INFO. */
export const quietServersOf = cached(
  ({ members, servers, ensemble: { roster }, otherLogs = [] }: Cluster): Server[] => {
    const outputs = [
      ...roster.attachments.filter(({ kind }) => kind === 'output'),
      ...otherLogs.map(({ log }) => log),
    ];
    const withOutput = new Set(outputs.map(({ uri }) => roster.owners.get(uri)?.node?.name));
    const collected = new Set(roster.nodes.flatMap((node) => (node.collected ? node.name : [])));
    const lacksInfo = ({ node, logs }: Server): boolean =>
      logs.length === 0
        ? servers.length === 0 || withOutput.has(node)
        : logs.every(({ log }) => roster.factsByLog.get(log.uri)?.hasOnlyWarnings);
    return members.filter((server) => collected.has(server.node) && lacksInfo(server));
  },
);
