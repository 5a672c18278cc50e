import { cached } from '../../log/cached.ts';
import { shift } from '../../log/instant.ts';
import { type Cluster, type ServerPause } from '../cluster.ts';
import { processEndOf } from '../ends/processEnd.ts';
import { capturedFreeze, capturedSilences } from '../links/capturedSilence.ts';
import { trafficOf } from '../links/traffic/traffic.ts';
import { messagesOf } from '../messages/messages.ts';
import { NEAR_MS } from '../state/outages/failures.ts';
import { isInOwnLog, type ServerOutage } from '../state/outages/outages.ts';
import { findCausingSlowFsync } from '../storage/slowFsync.ts';
import { withMonitorCause } from './gcEvidence.ts';
import { explainsOutage, pausesOfGcOnlyServers } from './gcOnlyServers.ts';
import { freezeByLateNotice } from './lateNotice.ts';
import { isBrokenOneWay } from './measuredFreeze.ts';
import { gcPausesOf, pauseUntil, reportedPauses } from './serverPauses.ts';

/**
 * Finds the pause or freeze that made a server unavailable. The evidence is its GC log, the pause monitor, a
 * silence in its log, or captured packets.
 */
export const findCausingPause = cached(
  async (outage: ServerOutage, cluster: Cluster): Promise<ServerPause | undefined> => {
    if (outage.stall) return outage.stall.pause && withMonitorCause(outage.stall.pause);
    const end = await processEndOf(outage, cluster);
    let loggedPause: ServerPause | undefined;
    if (!isInOwnLog(outage)) loggedPause = await pauseWithoutOwnLog(outage, cluster);
    else if (end) loggedPause = end.pause;
    else loggedPause = await pauseUntil(outage.from, outage.server, cluster);
    if (loggedPause?.location) return withMonitorCause(loggedPause);
    if (loggedPause && (await wasSyncing(loggedPause, outage))) return undefined;
    if (end || findCausingSlowFsync(outage, cluster)) return loggedPause;
    const traffic = await trafficOf(outage, cluster);
    if (traffic && isBrokenOneWay(traffic)) return undefined;
    // Silence towards several learners proves what the silence of a leader's log only suggests.
    const capturedPause = (await capturedSilences(outage, cluster))
      .map((silence) => capturedFreeze(silence, cluster))
      .find((freeze) => freeze?.server === outage.server);
    return capturedPause ?? loggedPause;
  },
);

/** If a learner logs the end of a sync this soon after a silence, the silence was the sync. */
const SYNC_LOGGED_WITHIN_MS = 500;

/** A learner logs nothing while it receives a snapshot, so that silence is not a freeze. */
async function wasSyncing({ to }: ServerPause, { server, nextRole }: ServerOutage): Promise<boolean> {
  const resumed = { from: to, to: shift(to, SYNC_LOGGED_WITHIN_MS) };
  return (await messagesOf(server, ['epoch-accepted'], resumed)).some(({ at }) => at < nextRole.from);
}

/**
 * Finds the pause behind an outage that no complete log shows. Silence proves nothing in an excerpt, so this
 * needs a line that reports the pause, or a late reaction to a timeout.
 */
async function pauseWithoutOwnLog(outage: ServerOutage, cluster: Cluster): Promise<ServerPause | undefined> {
  const { server, from } = outage;
  if (server.coverage === 'none')
    return (await pausesOfGcOnlyServers(cluster)).findLast((pause) => explainsOutage(pause, outage));
  const span = { from: shift(from, -NEAR_MS), to: shift(from, NEAR_MS) };
  const pauses = [...(await gcPausesOf(server, span)), ...reportedPauses(server, span)];
  // A shorter pause causes no timeout.
  const reportedPause = pauses.find((pause) => pause.to - pause.from >= server.timeoutMs - 2 * server.pingMs);
  return reportedPause ?? freezeByLateNotice(outage, cluster);
}
