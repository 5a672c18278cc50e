import { cachedAsync } from '../../log/cached.ts';
import { type Instant, overlapMs, shift } from '../../log/instant.ts';
import { type Cluster, type Server, timeoutAt } from '../cluster.ts';
import { peerReportOf, type ServerOutage } from '../state/outages/outages.ts';
import { gcLogSpans } from './gcEvidence.ts';
import { lastRecordOf } from './logSilences.ts';
import { gcPausesOf } from './serverPauses.ts';
import type { UnfinishedGc } from './unfinishedGc.ts';

/** Allows for a timeout that is logged late, and for clocks that differ too little to be corrected, in ms. */
const SLACK_MS = 500;

/** Finds the pause in which the newest GC log of a server ends, unless the server logged anything later. */
export async function findOngoingGc(server: Server, cluster: Cluster): Promise<UnfinishedGc | undefined> {
  const gc = (await gcLogSpans(server.gcLogs)).sort((a, b) => b.to - a.to)[0]?.unfinished;
  return gc && lastRecordOf(server, cluster) <= gc.at + 1 ? gc : undefined;
}

/** Finds such a pause that began just when a server stopped responding. It has not run `since`. */
export const findSilencingGc = cachedAsync(
  async (
    outage: ServerOutage,
    cluster: Cluster,
  ): Promise<(UnfinishedGc & { since: Instant }) | undefined> => {
    const { server, isOpen } = outage;
    const report = peerReportOf(outage);
    if (!isOpen || report?.how !== 'silence') return undefined;
    const gc = await findOngoingGc(server, cluster);
    if (!gc) return undefined;
    const { reporter, loggedAt } = report;
    // After its last answer, it can have run only until the next ping. Other pauses may have come first.
    const unheard = { from: shift(loggedAt, -timeoutAt(reporter, loggedAt)), to: gc.at };
    if (gc.at < unheard.from - SLACK_MS || gc.at > loggedAt) return undefined;
    const earlier = await gcPausesOf(server, unheard, { minMs: 0 });
    const pausedMs = earlier.reduce((sum, pause) => sum + overlapMs(pause, unheard), 0);
    if (gc.at - unheard.from - pausedMs > server.pingMs + SLACK_MS) return undefined;
    return { ...gc, since: pausedMs > server.pingMs ? unheard.from : gc.at };
  },
);
