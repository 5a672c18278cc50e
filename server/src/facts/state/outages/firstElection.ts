import { shift } from '../../../log/instant.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { type Cluster, isServing } from '../../cluster.ts';
import { type Message, messagesOf } from '../../messages/messages.ts';
import { signsOf } from '../roles/followedLeaders.ts';
import type { ServerOutage } from './outages.ts';
import { MAX_NORMAL_STARTUP_MS } from './statedOutages.ts';

/** Whether a log begins in a short election that its server has just been started for. */
export async function isFirstElection(wait: ServerOutage, cluster: Cluster): Promise<boolean> {
  const { server, from, to, isStartUnknown, isOpen } = wait;
  const { servers } = cluster;
  if (!isStartUnknown || isOpen) return false;
  const hasOneServed = servers.some(({ periods }) => (periods.find(isServing)?.from ?? Infinity) < from);
  const isJustBefore = (period: RolePeriod | undefined): boolean =>
    period?.role === 'starting' && period.from <= from && to - period.from < server.timeoutMs;
  if (!hasOneServed && servers.some(({ periods }) => isJustBefore(periods[0]))) return true;
  if (to - from >= server.timeoutMs && !(await followsStart(wait, cluster))) return false;
  // The starts may be cut off. Each process counts its elections from 1, and takes over any higher round.
  const signs = (await Promise.all(servers.map((each) => signsOf(each, {})))).flat();
  const votes = signs.filter(({ at, round }) => at <= to && round !== undefined);
  // Servers that have a leader answer with the round in which they found it.
  const isRoundShown = hasOneServed
    ? votes.some(({ kind, at }) => kind === 'looking' && at >= from)
    : votes.length > 0;
  return isRoundShown && votes.every(({ round = 0 }) => round <= 1);
}

/** Whether a wait is no longer than a normal start of its server, or of another that started before it. */
async function followsStart({ server, from, to }: ServerOutage, { servers }: Cluster): Promise<boolean> {
  if (to - from >= MAX_NORMAL_STARTUP_MS) return false;
  const [timeout] = await messagesOf(server, ['election-waiting'], { from, to });
  if (timeout && to - timeout.at + waitedMs(timeout) < MAX_NORMAL_STARTUP_MS) return true;
  for (const each of servers) {
    const span = { from: shift(to, -MAX_NORMAL_STARTUP_MS), to: each === server ? to : from };
    if ((await messagesOf(each, ['election-port-bound'], span)).length > 0) return true;
  }
  return false;
}

/**
 * Estimates how long an election has lasted. Its timeout doubles each time, so the total is about the logged
 * timeout.
 */
export const waitedMs = ({ text }: Message): number =>
  Number(/^Notification time out: (\d+)/.exec(text)?.[1] ?? 0);
