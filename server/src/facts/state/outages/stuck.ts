import { isQuorumWithout } from '../../quorum.ts';
import type { History } from '../history/history.ts';
import { periodsBegunIn } from '../roles/periods.ts';
import { failsToStartNow } from './failedStarts.ts';
import type { ServerOutage } from './outages.ts';

/**
 * Whether a server cannot recover when the logs end. It fails to start, or does not join although enough
 * servers are running for a quorum.
 */
export function isStuck(outage: ServerOutage, history: History): boolean {
  const { server, to, isOpen, isEndUnknown } = outage;
  if (failsToStartNow(outage)) return true;
  if (!isOpen || isEndUnknown || server.periods.at(-1)?.role === 'down') return false;
  // After a restart, peers in an unknown state are assumed to run. Without a restart, one of them may be the
  // reason for the missing quorum.
  const wasRestarted = periodsBegunIn(server, 'starting', outage).length > 0;
  const absent = history
    .at(to)
    .states.filter(
      (state) =>
        state.server !== server &&
        (state.process === 'down' || (!wasRestarted && state.process !== 'running')),
    );
  return isQuorumWithout(
    absent.map((state) => state.server),
    to,
    history.cluster,
  );
}
