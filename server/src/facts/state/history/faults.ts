import { cachedAsync } from '../../../log/cached.ts';
import type { Instant } from '../../../log/instant.ts';
import type { Cluster } from '../../cluster.ts';
import { processEndOf } from '../../ends/processEnd.ts';
import { findCausingPause } from '../../pauses/causingPause.ts';
import { findSilencingGc } from '../../pauses/ongoingGc.ts';
import type { ServerOutage } from '../outages/outages.ts';
import { findLateNotice } from './lateNotice.ts';

/** What a server's own evidence adds to the logged start of its outage. */
export type Fault = Pick<ServerOutage, 'from' | 'pause' | 'silentSince' | 'isSilenceSuspect'> & {
  /** True if a pause or the end of its process dates the outage, so that no timeout needs to. */
  readonly isDated: boolean;
};

/** Finds when the process of a server paused or ended, if it logged its outage only later. */
export const faultOf = cachedAsync(async (outage: ServerOutage, cluster: Cluster): Promise<Fault> => {
  const pause = await findCausingPause(outage, cluster);
  const from = pause?.from ?? (await endedAt(outage, cluster));
  const fault = { from: from ?? outage.from, isDated: from !== undefined, ...(pause && { pause }) };
  return { ...fault, ...(await findLateNotice({ ...outage, ...fault }, cluster)) };
});

/** Finds when a process ended or stopped responding for good. Undefined if it went on. */
async function endedAt(outage: ServerOutage, cluster: Cluster): Promise<Instant | undefined> {
  const end = await processEndOf(outage, cluster);
  if (!end) return (await findSilencingGc(outage, cluster))?.since;
  // The last lines are of a second process that failed to start, so only the GC log shows when this one ended.
  const exitAt = outage.lostRole.hasSecondStart ? end.jvmEnd?.at : undefined;
  return end.silentSince ?? exitAt ?? outage.from;
}
