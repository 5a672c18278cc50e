// A leader that stalls for less than the timeout keeps its role, so no outage shows it. Its followers do: they cannot
// take over a session without its answer.
import { type Interval, shift } from '../../log/instant.ts';
import { PAUSE_TOLERANCE_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import { type Cluster, periodAt, type Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { hasRecordIn } from '../pauses/logSilences.ts';
import { sessionIdOf } from './expiries.ts';

/** A time in which a leader answered no follower, and did not notice that one of its clients had left. */
export interface LeaderStall extends Interval {
  readonly leader: Server;
  /** The line on which it found that connection closed. */
  readonly hangUp: Message;
}

/** A client goes on to another server only if it got no answer. */
const MIN_REQUESTS = 2;
/** A stall that explains a loss begins before it, so only the beginning of a long span is searched. */
const MAX_SEARCHED_MS = 60_000;
const MAX_HANG_UPS = 20;

/** Finds the first stall of the leader that overlaps a span. The leader's link may have failed instead. */
export async function findLeaderStall(
  span: Interval,
  { servers }: Cluster,
): Promise<LeaderStall | undefined> {
  const complete = servers.filter(({ coverage }) => coverage === 'complete');
  const leader = complete.find((server) => periodAt(server, span.from)?.role === 'leading');
  if (!leader || complete.length < 2) return undefined;
  const until = shift(span.from, Math.min(span.to - span.from, MAX_SEARCHED_MS));
  const searched = { from: span.from, to: shift(until, leader.timeoutMs) };
  const hangUps = (await messagesOf(leader, ['client-hung-up'], searched)).filter(sessionIdOf);
  const followers = complete.filter((server) => server !== leader);
  for (const hangUp of hangUps.slice(0, MAX_HANG_UPS)) {
    const stall = await stallBefore(hangUp, followers);
    if (stall && stall.from <= until) return stall;
  }
  return undefined;
}

async function stallBefore(hangUp: Message, followers: readonly Server[]): Promise<LeaderStall | undefined> {
  const { server: leader, at } = hangUp;
  const silentUntil = shift(at, -PAUSE_TOLERANCE_MS);
  if (await hasRecordIn(leader.logs, { from: shift(at, -SAME_EVENT_MS), to: silentUntil })) return undefined;
  const before = { from: shift(at, -leader.timeoutMs), to: silentUntil };
  const requests = await Promise.all(
    followers.map((follower) => messagesOf(follower, ['session-moved-here'], before)),
  );
  const unanswered = requests
    .flat()
    .filter((request) => sessionIdOf(request) === sessionIdOf(hangUp))
    .sort((a, b) => a.at - b.at)
    .at(-MIN_REQUESTS);
  if (!unanswered || (await hasRecordIn(leader.logs, { from: unanswered.at, to: silentUntil })))
    return undefined;
  return { leader, from: unanswered.at, to: at, hangUp };
}
