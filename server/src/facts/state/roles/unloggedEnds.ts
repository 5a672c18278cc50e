// A process that is killed logs nothing, and one that hangs may go on logging without giving up its role.
import { instant } from '../../../log/instant.ts';
import type { TaskControl } from '../../../reading/yielder.ts';
import { isServing, type Server, timeoutAt } from '../../cluster.ts';
import { messagesOf } from '../../messages/messages.ts';
import { lastAddressIn } from '../../peers/addresses.ts';
import { failureOf } from '../../peers/dials.ts';
import { peerIdOf } from '../../peers/joinLog.ts';
import { isListening } from '../../peers/peers.ts';
import { MAX_VOTE_GAP_MS } from '../history/coverage.ts';
import { signsOf } from './followedLeaders.ts';

/** Finds the servers whose last role ended without a line in their own log, and until when that log proves it. */
export async function unloggedEnds(
  servers: readonly Server[],
  control: TaskControl,
): Promise<Map<Server, number>> {
  const ends = new Map<Server, number>();
  for (const server of servers) {
    for (const peer of await refusingPeers(server, servers))
      if (!ends.has(peer)) ends.set(peer, peer.periods.at(-1)?.to ?? 0);
    for (const [learner, at] of await droppedLearners(server, servers, control)) ends.set(learner, at);
  }
  return ends;
}

/** The peers whose election port refuses a server that is still looking for a leader, after their logs end. */
async function refusingPeers(server: Server, servers: readonly Server[]): Promise<Server[]> {
  const last = server.periods.at(-1);
  if (last?.role !== 'looking') return [];
  const span = { from: instant(Math.max(last.from, last.to - MAX_VOTE_GAP_MS)), to: last.to };
  const dials = await messagesOf(server, ['peer-unreachable'], span);
  const peers: Server[] = [];
  for (const [myid, dial] of new Map(dials.map((line) => [peerIdOf(line), line]))) {
    const peer = servers.find((other) => other.myid === myid && (other.periods.at(-1)?.to ?? 0) < span.from);
    const address = lastAddressIn(dial.text);
    if (!peer || !address || failureOf(dial) !== 'refused') continue;
    if (await isListening({ peer, at: dial.at, address })) peers.push(peer);
  }
  return peers;
}

/** The learners that the last leader dropped for good while their logs went on, and when it last heard each. */
async function droppedLearners(
  leader: Server,
  servers: readonly Server[],
  control: TaskControl,
): Promise<[Server, number][]> {
  const term = leader.periods.at(-1);
  if (term?.role !== 'leading') return [];
  const dropped: [Server, number][] = [];
  for (const server of servers) {
    const { myid, periods } = server;
    const last = periods.at(-1);
    if (!last || !isServing(last) || last.role === 'leading' || myid === undefined) continue;
    const drop = leader.troubles.findLast(
      ({ category, learnerId }) => category === 'learner-silence' && learnerId === myid,
    );
    if (!drop || drop.at < term.from || last.to <= drop.at) continue;
    const heardAt = drop.at - timeoutAt(leader, drop.at) - 1;
    if (heardAt <= (last.servingFrom ?? last.from)) continue;
    const signs = await signsOf(leader, control);
    if (!signs.some(({ kind, serverId, at }) => kind === 'joined' && serverId === myid && at > heardAt))
      dropped.push([server, heardAt]);
  }
  return dropped;
}
