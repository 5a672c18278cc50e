import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import type { Server } from '../cluster.ts';

/**
 * The state of an unavailable server. `outside` means that it is not in the quorum, although its process may
 * still be running.
 */
export type OutageState = 'down' | 'outside' | 'read-only' | 'standalone';

/** The state of a server in one period of an outage. */
export function outageStateOf({ peerReports }: Server, period: RolePeriod | undefined): OutageState {
  if (!period || period.role === 'down' || period.role === 'starting') return 'down';
  if (period.isSplitBrain) return 'standalone';
  if (period.role === 'read-only') return 'read-only';
  const how = peerReports?.get(period)?.how;
  return how === 'ended' || how === 'silence' ? 'down' : 'outside';
}
