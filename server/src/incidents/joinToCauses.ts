import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { isSlowFsync, mayDamageData } from '../diagnosis/traits.ts';
import type { Cluster } from '../facts/cluster.ts';
import { isUnidentified, mayFollowFrom } from '../facts/state/outages/excerptOutages.ts';
import { MAX_DROPOUT_GAP_MS } from '../facts/state/outages/lostConnections.ts';
import { findCausingSlowFsync, spanOfFsync } from '../facts/storage/slowFsync.ts';
import { instant } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { OutageGroup } from './groupOutages.ts';

/**
 * Joins the dropouts in excerpts to the cause that another excerpt shows, or else to the leader that stepped down.
 * Such outages are single moments, so `groupOutages` cannot see them overlap. For example:
 *
 *     11:20:41 [myid:1] Exception when following the leader … Read timed out
 *     11:20:58 [myid:3] fsync-ing the write ahead log in SyncThread:3 took 27480ms
 *     11:20:58 [myid:3] ******* GOODBYE /10.44.0.11:44120 ********
 *
 * A wait that is joined to others is no longer among `waits`.
 */
export function joinToCauses(
  groups: readonly OutageGroup[],
  waits: readonly DiagnosedOutage[],
  cluster: Cluster,
): { groups: readonly OutageGroup[]; waits: readonly DiagnosedOutage[] } {
  if (!cluster.coverage.isSparse) return { groups, waits };
  // Without a role before it, a fatal error counts as a failure to join.
  const failures = waits.filter(({ cause }) => cause.certainty === 'proven' && mayDamageData(cause));
  const all = [...groups, ...failures.map((wait) => ({ from: wait.from, to: wait.to, outages: [wait] }))];
  const joined: OutageGroup[] = [];
  for (const group of all.toSorted((a, b) => weightOf(b.outages) - weightOf(a.outages) || a.from - b.from)) {
    const index = joined.findLastIndex((earlier) => belongsTo(group, earlier, cluster));
    const earlier = joined[index];
    if (earlier) joined[index] = merged(earlier, group);
    else joined.push(group);
  }
  const result = joined.filter(({ outages }) => !outages.every((outage) => failures.includes(outage)));
  return {
    // Unless a server is at fault, an incident is told from its first outage.
    groups: result.map((group) => ({
      ...group,
      outages: group.outages.toSorted((a, b) => Number(wasLeader(b)) - Number(wasLeader(a))),
    })),
    waits: waits.filter((wait) => !result.some(({ outages }) => outages.includes(wait))),
  };
}

const hasCause = ({ cause, isOwnFault }: DiagnosedOutage): boolean => isOwnFault && !isUnknownCause(cause);
const wasLeader = ({ lostRole }: DiagnosedOutage): boolean => lostRole.role === 'leading';

/** A known cause explains most, and the loss of the leader explains its learners. */
const weightOf = (outages: readonly DiagnosedOutage[]): number =>
  outages.some(hasCause) ? 2 : Number(outages.some(wasLeader));

/** Whether each outage of a group follows from one in another group, or has the same cause at the same time. */
const belongsTo = (group: OutageGroup, { outages }: OutageGroup, cluster: Cluster): boolean =>
  group.outages.every((outage) =>
    outages.some((other) => {
      if (!isNoticedAfter(outage, other, cluster)) return false;
      if (hasCause(outage)) return outage.cause.id === other.cause.id && outage.server !== other.server;
      return weightOf([other]) > weightOf([outage]) && mayFollowFrom(outage, other.server, cluster);
    }),
  );

/** Whether an outage began within a timeout of a fault. A server that stalled logs its losses when it resumes. */
function isNoticedAfter({ from }: DiagnosedOutage, fault: DiagnosedOutage, cluster: Cluster): boolean {
  const slackMs = fault.server.timeoutMs + MAX_DROPOUT_GAP_MS;
  const fsync = isSlowFsync(fault.cause) ? findCausingSlowFsync(fault, cluster) : undefined;
  const stall = fault.cause.pause ?? (fsync && spanOfFsync(fsync));
  // A leader steps down only after it has lost its followers.
  const earliest = stall?.from ?? fault.from - (wasLeader(fault) ? fault.server.timeoutMs : 0);
  if (from < earliest - MAX_DROPOUT_GAP_MS) return false;
  return from <= fault.from + slackMs || (stall !== undefined && from <= stall.to + MAX_DROPOUT_GAP_MS);
}

function merged(first: OutageGroup, second: OutageGroup): OutageGroup {
  const all = [...first.outages, ...second.outages];
  const named = all.filter((outage) => !wasLeader(outage) && !isUnidentified(outage.server));
  // The addresses that the leader logged at another moment may be those of the learners that are named.
  const repeats = all.filter(
    ({ server, dropouts }) => isUnidentified(server) && named.every((other) => other.dropouts !== dropouts),
  );
  return {
    from: instant(Math.min(first.from, second.from)),
    to: instant(Math.max(first.to, second.to)),
    outages: repeats.length <= named.length ? all.filter((outage) => !repeats.includes(outage)) : all,
  };
}
