import type { Cluster, Server } from '../cluster.ts';
import { isQuorum, isQuorumWithout } from '../quorum.ts';
import { periodsBegunIn } from '../roles/periods.ts';
import { failsToStartNow } from './failedStarts.ts';
import type { ServerOutage } from './outages.ts';

/**
 * Whether a server cannot recover when the logs end. It fails to start, or does not join although enough
 * servers are running for a quorum.
 */
export function isStuck(outage: ServerOutage, cluster: Cluster): boolean {
  const { server, to, isOpen, isEndUnknown } = outage;
  const isDown = ({ periods }: Server): boolean => periods.at(-1)?.role === 'down';
  if (failsToStartNow(outage)) return true;
  if (!isOpen || isEndUnknown || isDown(server)) return false;
  // After a restart, peers without a log are assumed to be up. Without a restart, one of them may be the
  // reason for the missing quorum.
  return periodsBegunIn(server, 'starting', outage).length > 0
    ? isQuorumWithout([...cluster.servers, ...cluster.serversWithoutLogs].filter(isDown), to, cluster)
    : isQuorum(
        cluster.servers.filter((other) => !isDown(other)),
        to,
        cluster,
      );
}
