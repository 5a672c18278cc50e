import type { Cluster, Server } from '../cluster.ts';
import { isQuorum, isQuorumWithout } from '../quorum.ts';
import { periodsBegunIn } from '../roles/periods.ts';
import { failsToStartNow } from './failedStarts.ts';
import type { ServerOutage } from './outages.ts';

/** Whether a server cannot come back when the logs end: it fails to start, or runs without joining although enough servers run for a quorum. */
export function isStuck(outage: ServerOutage, cluster: Cluster): boolean {
  const { server, to, isOpen, isEndUnknown } = outage;
  const isDown = ({ periods }: Server): boolean => periods.at(-1)?.role === 'down';
  if (failsToStartNow(outage)) return true;
  if (!isOpen || isEndUnknown || isDown(server)) return false;
  // A server that was started again is not waiting for its own start. For any other, a peer without a log may be the one that is missing.
  return periodsBegunIn(server, 'starting', outage).length > 0
    ? isQuorumWithout([...cluster.servers, ...cluster.serversWithoutLogs].filter(isDown), to, cluster)
    : isQuorum(
        cluster.servers.filter((other) => !isDown(other)),
        to,
        cluster,
      );
}
