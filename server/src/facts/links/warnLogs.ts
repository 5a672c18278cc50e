// Facts about a lost connection from logs at level WARN. These logs show no roles, but unlike other excerpts
// they have every error.
import { type Instant, shift } from '../../log/instant.ts';
import type { Cluster } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { stackTraceOf } from '../messages/stackTrace.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import type { Dropout } from './dropouts.ts';

/** The lines of one event are this close together, in ms. */
const RELATED_WARNINGS_MS = 1_500;

/**
 * Whether a learner was still registering or syncing when it lost its leader at `at`. A timeout may then only
 * mean that one end was busy.
 */
export async function wasJoiningAt(at: Instant, { servers }: Cluster): Promise<boolean> {
  const span = { from: shift(at, -RELATED_WARNINGS_MS), to: shift(at, RELATED_WARNINGS_MS) };
  const losses: Message[] = [];
  for (const server of servers) losses.push(...(await messagesOf(server, ['learner-lost-leader'], span)));
  const traces = await Promise.all(losses.map((loss) => stackTraceOf(loss)));
  return traces.some((trace) => /(?:sync|register)WithLeader/.test(trace));
}

/**
 * Whether leader and learner both timed out at about the same time, on every connection lost in an outage.
 */
export async function timedOutAtBothEnds(
  { server, dropouts }: ServerOutage,
  cluster: Cluster,
): Promise<boolean> {
  const isMutual = async ({ leaderLines: [leader], learnerLines: [learner] }: Dropout): Promise<boolean> =>
    leader?.kind === 'timeout' &&
    learner?.kind === 'timeout' &&
    Math.abs(leader.at - learner.at) <= 2 * server.pingMs &&
    [leader, learner].every(({ uri }) => cluster.coverage.of(uri) === 'warnings') &&
    !(await wasJoiningAt(learner.at, cluster));
  for (const connection of dropouts ?? []) if (!(await isMutual(connection))) return false;
  return dropouts !== undefined;
}
