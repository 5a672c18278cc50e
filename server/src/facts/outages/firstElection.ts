import { shift } from '../../log/instant.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { type Cluster, isServing } from '../cluster.ts';
import { messagesOf } from '../messages/messages.ts';
import { signsOf } from '../roles/followedLeaders.ts';
import type { ServerOutage } from './outages.ts';
import { MAX_NORMAL_STARTUP_MS } from './statedOutages.ts';

/** Whether a log begins in a short election that the servers have just been started for, and nobody served before. */
export async function isFirstElection(wait: ServerOutage, cluster: Cluster): Promise<boolean> {
  const { server, from, to, isStartUnknown, isOpen } = wait;
  const { servers } = cluster;
  if (!isStartUnknown || isOpen) return false;
  if (servers.some(({ periods }) => (periods.find(isServing)?.from ?? Infinity) < from)) return false;
  const isJustBefore = (period: RolePeriod | undefined): boolean =>
    period?.role === 'starting' && period.from <= from && to - period.from < server.timeoutMs;
  if (servers.some(({ periods }) => isJustBefore(periods[0]))) return true;
  if (to - from >= server.timeoutMs && !(await followsStart(wait, cluster))) return false;
  // The starts may be cut off. Each process counts its elections from 1, and takes over any higher round.
  const signs = (await Promise.all(servers.map((each) => signsOf(each, {})))).flat();
  const rounds = signs.flatMap(({ at, round }) => (at <= to && round !== undefined ? round : []));
  return rounds.length > 0 && rounds.every((round) => round <= 1);
}

/** Whether a wait is no longer than a normal start of its server, or of another that started before it. */
async function followsStart({ server, from, to }: ServerOutage, { servers }: Cluster): Promise<boolean> {
  if (to - from >= MAX_NORMAL_STARTUP_MS) return false;
  for (const each of servers) {
    const span = { from: shift(to, -MAX_NORMAL_STARTUP_MS), to: each === server ? to : from };
    if ((await messagesOf(each, ['election-port-bound'], span)).length > 0) return true;
  }
  return false;
}
