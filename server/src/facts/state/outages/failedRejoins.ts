// A learner logs a failed attempt to rejoin like the loss of its leader. Only the stack trace distinguishes them.
import { shift } from '../../../log/instant.ts';
import { ELECTION_RETRY_MS, SAME_EVENT_MS } from '../../../log/tolerances.ts';
import { type Cluster, troublesBetween } from '../../cluster.ts';
import type { Dropout } from '../../links/dropouts.ts';
import { isBeforeServing } from '../../messages/stackTrace.ts';
import { isInOwnLog, type ServerOutage } from './outages.ts';

/** Each attempt needs a stack trace to be read, so only the latest are checked. */
const MAX_ATTEMPTS = 200;

/** Drops the connections that a learner lost before it had rejoined after an earlier dropout. */
export async function withoutFailedRejoins(
  dropouts: readonly Dropout[],
  { servers }: Cluster,
): Promise<Dropout[]> {
  const latest = new Map<string | undefined, Dropout>();
  const repeats: Dropout[] = [];
  for (const dropout of dropouts) {
    const node = dropout.learnerLines[0]?.node;
    const previous = node === undefined ? undefined : latest.get(node);
    if (previous && !previous.rejoin && dropout.at - previous.at <= ELECTION_RETRY_MS) repeats.push(dropout);
    latest.set(node, dropout);
  }
  const attempts = new Set<Dropout>();
  for (const dropout of repeats.slice(-MAX_ATTEMPTS)) {
    const [line] = dropout.learnerLines;
    const server = servers.find(({ node }) => node === line?.node);
    // The line that shows its return must not be lost.
    if (line && server && !dropout.rejoin && (await isBeforeServing({ ...line, server })))
      attempts.add(dropout);
  }
  return dropouts.filter((dropout) => !attempts.has(dropout));
}

/** Marks an outage whose log begins during a sync that then failed. The server had left the quorum earlier. */
export async function withEarlierStart(outage: ServerOutage): Promise<ServerOutage> {
  const { server, lostRole, nextRole } = outage;
  if (!isInOwnLog(outage) || lostRole !== server.periods[0] || !lostRole.beganBefore) return outage;
  const untilLoss = { from: shift(nextRole.from, -SAME_EVENT_MS), to: nextRole.from };
  const loss = troublesBetween(server, untilLoss).findLast(({ kind }) => kind === 'learner-lost-leader');
  return loss && (await isBeforeServing({ ...loss, server })) ? { ...outage, isStartUnknown: true } : outage;
}
