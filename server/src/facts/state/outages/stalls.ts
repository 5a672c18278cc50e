import { t } from '#translate';
import { firstIndexWhere } from '../../../log/bisect.ts';
import { type Interval, shift } from '../../../log/instant.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { type Cluster, periodAt, type Server, type ServerPause } from '../../cluster.ts';
import { serverName } from '../../names.ts';
import { keepNewest } from '../../omissions.ts';
import { explainsOutage, pausesOfGcOnlyServers } from '../../pauses/gcOnlyServers.ts';
import { hasRecordIn } from '../../pauses/logSilences.ts';
import { gcPausesOf, maxStepDownMs, pauseUntil, reportedPauses } from '../../pauses/serverPauses.ts';
import { lacksQuorumWithout } from '../../quorum.ts';
import { leadershipFollowedIn, leadershipsOf } from '../roles/leaders.ts';
import { periodsEndingAfter } from '../roles/periods.ts';
import { outagesOf, peerReportOf, type ServerOutage, withUnknownEnd } from './outages.ts';

/** How many of a standalone server's latest stalls are listed. */
const MAX_STALLS = 500;

/** Finds the outages in which a server stalled, and resumed in its role. Skips those among `knownOutages`. */
export async function findStalls(
  cluster: Cluster,
  knownOutages: readonly ServerOutage[],
): Promise<ServerOutage[]> {
  const stalls: ServerOutage[] = [];
  for (const server of cluster.servers)
    stalls.push(
      ...keepNewest(await stallsOfStandalone(server), MAX_STALLS, cluster, () =>
        t('Only the last {0} stalls of {1} are listed.', MAX_STALLS, serverName(server)),
      ),
    );
  stalls.push(...(await stallsOfLeaders(cluster, knownOutages)));
  const hasServerLogs = cluster.servers.length > 0;
  for (const pause of await pausesOfGcOnlyServers(cluster)) {
    const { server, from, to } = pause;
    // If there are server logs too, the GC log of an unknown host may belong to any program.
    if (to - from < server.timeoutMs || (hasServerLogs && server.myid === undefined)) continue;
    if ([...knownOutages, ...stalls].some((outage) => explainsOutage(pause, outage))) continue;
    const period = { from, to, role: 'unknown' } as const;
    stalls.push({ server, from, to, lostRole: period, nextRole: period, stall: { pause } });
  }
  return stalls;
}

/**
 * Finds leaders that stalled, and did not step down as they resumed. Either the followers froze too, and resumed
 * before its next quorum check, or it hardly runs, and notices late that they have left. It is then out until it rejoins.
 */
async function stallsOfLeaders(
  cluster: Cluster,
  knownOutages: readonly ServerOutage[],
): Promise<ServerOutage[]> {
  const stalls: ServerOutage[] = [];
  for (const outage of knownOutages) {
    const { server: follower, lostRole } = outage;
    const report = peerReportOf(outage);
    const timedOutAt = report?.how === 'silence' ? report.loggedAt : undefined;
    const at = timedOutAt ?? outage.from;
    const leader = leadershipAt(cluster, at - follower.timeoutMs);
    // A leader that steps down has an outage of its own.
    if (lostRole.role !== 'following' || !leader || leader.to < at + follower.timeoutMs / 2) continue;
    const { server } = leader;
    const timeoutSpan = { from: shift(at, -server.timeoutMs), to: shift(at, -server.pingMs) };
    if (
      stalls.some((stall) => stall.server === server && stall.from <= at && timeoutSpan.to <= stall.to) ||
      (await hasRecordIn(server.logs, timeoutSpan))
    )
      continue;
    const pause = await pauseUntil(at, server, cluster);
    const period = pause && periodAt(server, pause.from);
    if (!period || period.to <= pause.to + maxStepDownMs(server)) continue;
    const hasTimedOutOnResume = pause.isLowerBound === true && timedOutAt !== undefined;
    if (pause.to - pause.from <= server.timeoutMs && !hasTimedOutOnResume) continue;
    const end = isLeftAlone(pause, period, cluster)
      ? outageAfter(period, server, cluster)
      : { server, to: pause.to, lostRole: period, nextRole: period };
    stalls.push({ ...end, from: pause.from, stall: { pause } });
  }
  return stalls;
}

/** Whether a leader lost its quorum during a pause, and did not get it back in that term. */
function isLeftAlone(pause: ServerPause, term: RolePeriod, cluster: Cluster): boolean {
  const mayFollow = (period: RolePeriod): boolean =>
    period.role === 'unknown' ||
    (period.role === 'following' && (leadershipFollowedIn(period, cluster)?.period ?? term) === term);
  const lost = cluster.members.filter((member) => {
    const periods = periodsEndingAfter(member, pause.to, term.to);
    return member !== pause.server && periods.length > 0 && !periods.some(mayFollow);
  });
  return lacksQuorumWithout(lost, pause.to, cluster);
}

/** Returns the outage with which a term ends. Its end is unknown if the logs end first. */
function outageAfter(term: RolePeriod, server: Server, cluster: Cluster): ServerOutage {
  const logged = outagesOf(server).find(({ lostRole }) => lostRole === term);
  if (logged) return withUnknownEnd(logged, cluster);
  return { server, from: term.to, to: term.to, lostRole: term, nextRole: term, isEndUnknown: true };
}

const leadershipAt = (cluster: Cluster, at: number): ReturnType<typeof leadershipsOf>[number] | undefined => {
  const all = leadershipsOf(cluster);
  return all[firstIndexWhere(all, (each) => each.from > at) - 1];
};

/** Finds where a standalone server stalled for longer than the shortest session timeout, two ticks. */
async function stallsOfStandalone(server: Server): Promise<ServerOutage[]> {
  const { periods, troubles, pingMs } = server;
  const first = periods[0];
  const last = periods.at(-1);
  if (!first || !last || !periods.some(({ role }) => role === 'standalone')) return [];
  const stalls: ServerOutage[] = [];
  const add = ({ from, to }: Interval, stall: NonNullable<ServerOutage['stall']>): void => {
    const period = periodAt(server, from);
    if (period?.role !== 'standalone' || to - from < 4 * pingMs) return;
    // Skip overlapping stalls: the GC log and the pause monitor report the same pause, and a pause also
    // prolongs the fsync that it interrupts.
    if (!stalls.some((other) => other.from < to && from < other.to))
      stalls.push({ server, from, to, lostRole: period, nextRole: period, stall });
  };
  for (const pause of await gcPausesOf(server)) add(pause, { pause });
  for (const pause of reportedPauses(server, { from: first.from, to: last.to })) add(pause, { pause });
  for (const fsync of troubles)
    if (fsync.category === 'disk-slow')
      add({ from: shift(fsync.at, -(fsync.ms ?? 0)), to: fsync.at }, { fsync });
  return stalls.sort((a, b) => a.from - b.from);
}
