import type { Span } from '../../log/instant.ts';
import type { Cluster } from '../cluster.ts';
import { noteExpiredEvents, noteRotatedPodLogs } from './kubernetesGaps.ts';

/** Records, as omissions, the sources that were collected but lack the start of an outage. */
export async function noteGaps(cluster: Cluster, outages: readonly Span[]): Promise<void> {
  await noteRotatedPodLogs(cluster, outages);
  noteExpiredEvents(cluster, outages);
}
