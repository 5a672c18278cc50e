import { instant, type Interval, shift } from '../../log/instant.ts';
import { NARROW_CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { peerIdOf } from '../peers/joinLog.ts';
import type { ServerOutage } from '../state/outages/outages.ts';

/** The votes that a server received from another one in a span. */
export const votesFrom = async (sender: Server, receiver: Server, span: Interval): Promise<Message[]> =>
  (await messagesOf(receiver, ['vote-received'], span)).filter(
    ({ fields }) => fields['peerMyid'] === sender.myid,
  );

/** The first vote in each direction after a server lost its leader. A leader answers each vote at once. */
export interface VoteExchange {
  /** The server's vote, as received in the leader's log. */
  readonly request: Message | undefined;
  /** The leader's answer, as received in the server's log. */
  readonly reply: Message | undefined;
}

/** Finds the votes between a server and its leader within one timeout after it lost that leader. */
export async function votesAfterLoss(
  { server, from, to }: ServerOutage,
  leader: Server,
): Promise<VoteExchange> {
  const span = {
    from: shift(from, -NARROW_CLOCK_TOLERANCE_MS),
    to: instant(Math.min(to, from + server.timeoutMs)),
  };
  const [request] = await votesFrom(server, leader, span);
  const [reply] = await votesFrom(leader, server, span);
  return { request, reply };
}

const ELECTION_MESSAGE_KINDS = [
  'vote-received',
  'peer-unreachable',
  'peer-connection-broken',
  'peer-connection-yielded',
  'peer-connecting',
  'election-handshake-failed',
] as const;

/**
 * Returns the last vote that a server received from itself while it heard nothing from a peer. Undefined if
 * it logged anything about that peer, or about a connection that may be the peer's.
 */
export async function lastUnansweredVote(
  server: Server,
  peer: Server,
  span: Interval,
): Promise<Message | undefined> {
  const lines = await messagesOf(server, ELECTION_MESSAGE_KINDS, span);
  if (lines.isSample || lines.some((line) => (peerIdOf(line) ?? peer.myid) === peer.myid)) return undefined;
  const votes = lines.filter((line) => line.kind === 'vote-received' && peerIdOf(line) === server.myid);
  // The vote must repeat, which shows that the server was not frozen.
  const last = votes.at(-1);
  return last && last.at - span.from >= server.timeoutMs / 2 && votes.length > 2 ? last : undefined;
}
