// A leader logs a learner's connection, and not whether the learner then served.
import { firstIndexWhere, itemsBetween } from '../../../log/bisect.ts';
import { shift } from '../../../log/instant.ts';
import { SAME_EVENT_MS } from '../../../log/tolerances.ts';
import { type Server, troublesBetween } from '../../cluster.ts';
import { messagesOf } from '../../messages/messages.ts';
import { isBeforeServing } from '../../messages/stackTrace.ts';
import type { PeerObservation } from './peerObservations.ts';

/** Each join needs a stack trace to be read, so only the latest are checked. */
const MAX_JOINS = 50;

/** Drops the joins that its peers logged of a server, if either end lost that connection before it served. */
export async function withoutRefusedJoins(
  observations: readonly PeerObservation[],
  server: Server,
): Promise<PeerObservation[]> {
  const losses = server.troubles.filter(({ kind }) => kind === 'learner-lost-leader');
  const joins = observations.filter(({ role }) => role === 'following').slice(-MAX_JOINS);
  const refused = new Set(joins.filter((join) => timedOutInSync(join, server)));
  for (const [index, join] of joins.entries()) {
    const loss = losses[firstIndexWhere(losses, ({ at }) => at >= join.at)];
    // A later failure may belong to another attempt.
    const until = Math.min(joins[index + 1]?.at ?? Infinity, join.at + server.timeoutMs);
    if (loss && loss.at < until && (await isBeforeServing({ ...loss, server }))) refused.add(join);
  }
  return observations.filter((observation) => !refused.has(observation));
}

/** Marks the joins after which the leader sent a snapshot, was slow even to begin the sync, or got a late vote. */
export async function withSlowJoins(
  observations: readonly PeerObservation[],
  server: Server,
): Promise<PeerObservation[]> {
  const slow = new Set<PeerObservation>();
  for (const join of observations.filter(isConnection).slice(-MAX_JOINS))
    if (hasLateVote(join, observations, server) || (await isSlowSync(join, server))) slow.add(join);
  return observations.map((each) => (slow.has(each) ? { ...each, mayStillSync: true } : each));
}

/** A vote that only waited in a queue is logged within this time of its sender's connection, in ms. */
const QUEUED_VOTE_MS = 500;

/** Whether a vote of a learner arrived well after its connection. It then gave up, or its packets were held up. */
const hasLateVote = (
  { at, reporter }: PeerObservation,
  observations: readonly PeerObservation[],
  { timeoutMs }: Server,
): boolean =>
  itemsBetween(observations, at + QUEUED_VOTE_MS, at + timeoutMs).some(
    (other) => other.reporter === reporter && other.vote?.kind === 'looking',
  );

async function isSlowSync({ at, reporter }: PeerObservation, { myid }: Server): Promise<boolean> {
  const atOnce = { from: at, to: shift(at, SAME_EVENT_MS) };
  if ((await messagesOf(reporter, ['sending-snapshot'], atOnce)).length > 0) return true;
  const joining = {
    from: shift(at, -SAME_EVENT_MS),
    to: shift(at, reporter.joinTimeoutMs ?? reporter.timeoutMs),
  };
  const syncs = await messagesOf(reporter, ['learner-synchronising'], joining);
  const sync = syncs.find(({ fields }) => fields['peerMyid'] === myid);
  return sync !== undefined && sync.at > atOnce.to;
}

/** Whether an observation is a leader's line that a learner has connected, and not a vote. */
const isConnection = ({ role, startBound }: PeerObservation): boolean => role === 'following' && !startBound;

/** Whether a leader timed out on a learner as long after its connection as it waits for a sync. */
function timedOutInSync(join: PeerObservation, { myid }: Server): boolean {
  const { at, reporter } = join;
  const { joinTimeoutMs, timeoutMs } = reporter;
  if (!isConnection(join) || joinTimeoutMs === undefined || joinTimeoutMs <= timeoutMs) return false;
  const [loss] = troublesBetween(reporter, { from: at, to: shift(at, joinTimeoutMs + SAME_EVENT_MS) }).filter(
    ({ learnerId }) => learnerId === myid,
  );
  return loss?.category === 'learner-silence' && loss.at >= at + joinTimeoutMs;
}
