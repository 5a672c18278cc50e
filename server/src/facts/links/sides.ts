// Who could still reach whom. A server without a leader sends its vote to all others, and each answers at once.
import { type Instant, instant, shift } from '../../log/instant.ts';
import { type Cluster, isServing, isVoter, periodAt, type Server } from '../cluster.ts';
import { messagesOf } from '../messages/messages.ts';
import { peerIdOf } from '../peers/joinLog.ts';
import { isQuorum } from '../quorum.ts';
import { isInOwnLog, type ServerOutage } from '../state/outages/outages.ts';
import { votesFrom } from './votes.ts';

/** The two sides of a partition. */
export interface Sides {
  /** The servers that reached only each other, and stayed out together. There are at least two. */
  readonly cutOff: readonly Server[];
  /** The servers that had a quorum without them. */
  readonly quorum: readonly Server[];
}

/** Finds the sides, if the server of an outage was cut off together with others. */
export async function findSides(outage: ServerOutage, cluster: Cluster): Promise<Sides | undefined> {
  const { server, nextRole } = outage;
  if (!isInOwnLog(outage) || nextRole.role !== 'looking' || server.coverage !== 'complete') return undefined;
  // A vote is repeated several times within half a timeout.
  const election = { from: nextRole.from, to: shift(nextRole.from, server.timeoutMs / 2) };
  if (outage.to <= election.to) return undefined;
  const votes = await messagesOf(server, ['vote-received'], election);
  const heard = new Set(votes.map(peerIdOf));
  const voters = cluster.members.filter(isVoter);
  const cutOff = voters.filter((other) => other === server || heard.has(other.myid));
  if (votes.isSample || cutOff.length < 2) return undefined;
  // By then, the other side has had time for its own election.
  const settledAt = instant(Math.min(outage.to - server.pingMs, election.from + 2 * server.timeoutMs));
  const quorum = voters.filter((other) => isServingAt(other, settledAt));
  if (cutOff.some((other) => quorum.includes(other)) || !isQuorum(quorum, settledAt, cluster))
    return undefined;
  // A vote that got through shows a loss in one direction, which other rules describe.
  for (const receiver of quorum)
    if ((await votesFrom(server, receiver, election)).length > 0) return undefined;
  return { cutOff, quorum };
}

function isServingAt(server: Server, at: Instant): boolean {
  const period = periodAt(server, at);
  return period !== undefined && isServing(period) && (period.servingFrom ?? period.from) <= at;
}
