import { byProcess } from '../correlation/pauses/otherProcesses.ts';
import { type Interval, stamp } from '../log/instant.ts';
import { causeOf } from './causes.ts';
import type { ExplainedOutage } from './explainedOutage.ts';
import type { Cluster, Server } from './cluster.ts';
import type { ServerOutage } from './outages.ts';
import { type FoundStandstill, longPauses } from './standstills.ts';

/** How long servers wait for a silent one where none of them has a log, in ms. */
const USUAL_TIMEOUT_MS = 10_000;
/** Blocks of a GC log that are read at once. */
const BLOCKS_AT_ONCE = 200;

/**
 * Adds what GC logs tell of servers that have no other log: a long collection explains why others heard nothing of one, and is an outage
 * where nobody else tells of it.
 */
export async function withGcLogsAlone(
  outages: readonly ExplainedOutage[],
  cluster: Cluster,
): Promise<ExplainedOutage[]> {
  const all = [...outages];
  for (const server of serversWithoutOtherLogs(cluster)) {
    // Beside the logs of servers, the GC log of an unknown host may be of any program.
    const isServer = server.myid !== undefined || cluster.servers.length === 0;
    for (const pause of await pausesOf(server)) {
      const place = all.findIndex((one) => isSame(one.server, server) && isMostly(one, pause));
      const told = all[place];
      if (told) all[place] = { ...outageOf(told), ...blameOf(pause) };
      else if (isServer && pause.to - pause.from >= server.timeoutMs)
        all.push({ ...outageBy(pause), ...blameOf(pause) });
    }
  }
  return all;
}

function serversWithoutOtherLogs({ ensemble, logs, servers }: Cluster): Server[] {
  const { timeoutMs = USUAL_TIMEOUT_MS, pingMs = 0 } = servers[0] ?? {};
  return ensemble.members.flatMap(({ node, periods }) => {
    if (periods.length > 0) return [];
    const uris = new Set(node.logs.map(({ uri }) => uri));
    const own = logs.filter(({ log }) => uris.has(log.uri));
    const isAlone = !own.some(({ log }) => log.dialect.troubles);
    const gcLogs = isAlone ? byProcess(own).own : [];
    if (gcLogs.length === 0) return [];
    const { name, myid } = node;
    return [{ node: name, myid, periods, logs: [], gcLogs, troubles: [], pauses: [], timeoutMs, pingMs }];
  });
}

/** All long pauses in the GC logs of a server, which are read part by part. */
export async function pausesOf(server: Server): Promise<FoundStandstill[]> {
  const all: FoundStandstill[] = [];
  for (const one of server.gcLogs) {
    // A log that cannot be read is named among the others.
    const fences = await one.log.fences().catch(() => undefined);
    for (let first = 0; fences && first < fences.count; first += BLOCKS_AT_ONCE) {
      const last = Math.min(first + BLOCKS_AT_ONCE, fences.count);
      const from = Math.min(...fences.least.subarray(first, last));
      const to = Math.max(...fences.greatest.subarray(first, last));
      if (from > to) continue;
      const span = { from: one.clock.toInstant(stamp(from)), to: one.clock.toInstant(stamp(to)) };
      all.push(...(await longPauses({ ...server, gcLogs: [one] }, span)));
    }
  }
  return all;
}

/** Whether a GC log may be of a server: one without an id may be of any that has no log. */
const isSame = (told: Server, { node, myid }: Server): boolean =>
  told.node === node || (told.logs.length === 0 && (myid === undefined || told.myid === myid));

/** Whether a pause lasted for most of an outage. */
const isMostly = (outage: Interval, pause: Interval): boolean =>
  Math.min(outage.to, pause.to) - Math.max(outage.from, pause.from) > (outage.to - outage.from) / 2;

export const blameOf = (
  pause: FoundStandstill,
): Pick<ExplainedOutage, 'isOwnFault' | 'cause' | 'standstill'> => ({
  isOwnFault: true,
  cause: causeOf(pause),
  standstill: pause,
});

/** An outage without what was thought to be its cause. */
const outageOf = ({ server, from, to, was, by, isOpen }: ExplainedOutage): ServerOutage => ({
  server,
  from,
  to,
  was,
  by,
  ...(isOpen && { isOpen }),
});

/** A server that stood still for longer than others wait served nobody. */
function outageBy({ server, from, to }: FoundStandstill): ServerOutage {
  const period = { from, to, role: 'unknown' } as const;
  return { server, from, to, was: period, by: period };
}
