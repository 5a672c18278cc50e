import { cached } from '../../log/cached.ts';
import { NETWORK_FAILURES } from '../../zookeeper/exceptions/networkFailures.ts';
import { type Cluster, isServing, periodAt, type Server } from '../cluster.ts';
import type { Message } from '../messages/messages.ts';
import { thrownBy } from '../messages/stackTrace.ts';
import { lastRecordOf } from '../pauses/logSilences.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { periodBegunBy } from '../state/roles/periods.ts';
import { type PeerAddress, isLoopback, lastAddressIn } from './addresses.ts';
import {
  isFromLeader,
  isOnlySuspected,
  neverJoined,
  joinLogOf,
  filterByKind,
  peerIdOf,
  persists,
} from './joinLog.ts';
import { isRunning, serverOnHost, serverWithId } from './peers.ts';

/** One server's failed attempt to connect to another. */
export interface Dial extends Message {
  /** Undefined if the leader that was dialed cannot be identified. */
  readonly peer: Server | undefined;
  readonly address: PeerAddress;
  /** `unresolved` is a DNS failure. `blocked` is a timeout, or no route. */
  readonly failure: 'unresolved' | 'blocked' | 'refused' | 'other';
}

/** The failed connections of an outage, in time order. */
export interface Dials {
  /** From the server to the election ports of others. */
  readonly election: readonly Dial[];
  /** From the server to the quorum port of the leader. */
  readonly quorum: readonly Dial[];
  /** From available servers back to its election port. They dial only a server that has just dialed them. */
  readonly callbacks: readonly Dial[];
}

/** Classifies a connection failure. The JVM prints operating system errors in the host's language. */
export function failureOf(message: Message): Dial['failure'] {
  const { failure } = thrownBy(message) ?? {};
  const { unresolved, noRoute, connectTimeout, linkTimeout, refused } = NETWORK_FAILURES;
  if (failure === unresolved) return 'unresolved';
  if (failure === noRoute || failure === connectTimeout || failure === linkTimeout) return 'blocked';
  return failure === refused ? 'refused' : 'other';
}

/** How long DNS may stay stale without a fault, in ms. The JVM and Kubernetes each cache for up to 30 s. */
export const DNS_SETTLING_MS = 40_000;

/** Whether a dial may have failed only because its target had just started, and DNS had not caught up. */
function isSettling({ peer, address, failure, at }: Dial, outage: ServerOutage): boolean {
  const start = peer?.periods.findLast(({ role, from }) => role === 'starting' && from <= at)?.from;
  const since = start ?? (peer?.node === outage.server.node ? outage.from : -Infinity);
  return (
    address.name !== undefined &&
    !isLoopback(address.ip) &&
    failure !== 'other' &&
    at - since < DNS_SETTLING_MS
  );
}

/**
 * The maximum time from an incoming election connection to the failure of the callback to its sender, in ms.
 * ZooKeeper's connect timeout is 5 s.
 */
const CALLBACK_MS = 6_000;

export const dialsOf = cached(async (outage: ServerOutage, cluster: Cluster): Promise<Dials> => {
  const { own, others, votes } = await joinLogOf(outage, cluster);
  const leaderVotes = votes.filter(isFromLeader);
  const toDial = (message: Message): Dial[] => {
    const address = lastAddressIn(message.text);
    // `Failed connect to` repeats the line before it.
    if (!address || message.text.startsWith('Failed')) return [];
    // If the line has no server id, assume that the target is the server that last sent a vote as leader,
    // unless that vote is old and the latest vote is for another server.
    const vote = votes.findLast(({ at }) => at <= message.at);
    const leaderVote = leaderVotes.findLast(({ at }) => at <= message.at);
    const isOutdated =
      leaderVote &&
      message.at - leaderVote.at > outage.server.timeoutMs &&
      vote?.fields['votedMyid'] !== leaderVote.fields['votedMyid'];
    const id = peerIdOf(message) ?? (leaderVote && !isOutdated ? peerIdOf(leaderVote) : undefined);
    // A logged address outranks that assumption, unless nobody has voted for its server of late.
    const addressee = peerIdOf(message) === undefined ? serverOnHost(address, cluster) : undefined;
    const isCandidate = (other: Message): boolean =>
      other.fields['votedMyid'] === addressee?.myid &&
      Math.abs(message.at - other.at) <= outage.server.timeoutMs;
    const peer =
      id === undefined || (addressee && votes.some(isCandidate)) ? addressee : serverWithId(id, cluster);
    const dial = { ...message, peer, address, failure: failureOf(message) };
    return neverJoined(outage) || !isSettling(dial, outage) ? [dial] : [];
  };
  // The election connections that the other servers received.
  const calls = filterByKind(others, 'peer-connecting');
  const isCallback = (dial: Message): boolean => {
    if (peerIdOf(dial) !== outage.server.myid || isRunning(outage.server, dial.at) === false) return false;
    if (neverJoined(outage) && leaderVotes.some(({ at }) => at > dial.at)) return false;
    const role = periodAt(dial.server, dial.at);
    if (role && role.role !== 'unknown') return isServing(role);
    return calls.some(
      ({ server, at }) => server === dial.server && at <= dial.at && dial.at - at < CALLBACK_MS,
    );
  };
  return {
    election: filterByKind(own, 'peer-unreachable').flatMap(toDial),
    quorum: filterByKind(own, 'leader-unreachable').flatMap(toDial),
    callbacks: filterByKind(others, 'peer-unreachable')
      .filter(isCallback)
      .flatMap(toDial)
      .sort((a, b) => a.at - b.at),
  };
});

export const peersOf = (dials: readonly Dial[]): Server[] => [
  ...new Set(dials.flatMap(({ peer }) => peer ?? [])),
];

/**
 * How long an election round takes to dial all missing peers, in ms. Up to 3.5, they are dialed one by one.
 */
const ROUND_MS = 16_000;

/**
 * Finds the dials to election ports that kept failing with `failure`, and cost the server its quorum or
 * leader. Peers that were down do not count. Peers without logs count only if the server never joined:
 * otherwise they may have started late.
 */
export async function blockingDials(
  outage: ServerOutage,
  cluster: Cluster,
  failure: Dial['failure'],
): Promise<Dial[]> {
  const { election } = await dialsOf(outage, cluster);
  const { votes } = await joinLogOf(outage, cluster);
  const latest = new Map(election.map((dial) => [dial.peer, dial]));
  const lastAt = election.at(-1)?.at ?? 0;
  for (const [peer, { at }] of latest) {
    const hasVoted =
      neverJoined(outage) && votes.some((vote) => vote.at > at && peerIdOf(vote) === peer?.myid);
    if (hasVoted || lastAt - at > ROUND_MS) latest.delete(peer);
  }
  const dials = election.filter(
    (dial) =>
      dial.failure === failure &&
      latest.get(dial.peer)?.failure === failure &&
      (isRunning(dial.peer, dial.at) ?? neverJoined(outage)),
  );
  // If the outage is only inferred from warnings, assume at least three voters, so that one unreachable peer
  // does not count as a lost quorum.
  const voters = Math.max(cluster.voters, latest.size + 1, isOnlySuspected(outage) ? 3 : 0);
  const missesLeader = dials.some(
    ({ peer, at }) => peer && isRunning(peer, at) && periodBegunBy(peer, at)?.role === 'leading',
  );
  return (latest.size >= voters / 2 || missesLeader) && persists(dials, outage) ? dials : [];
}

/** A single failed callback is normal when a server stops. */
const MIN_CALLBACKS = 3;

/** Finds the dials back to the server's election port that kept failing with `failure`. */
export async function failedCallbacks(
  outage: ServerOutage,
  cluster: Cluster,
  failure: Dial['failure'],
): Promise<Dial[]> {
  const dials = (await dialsOf(outage, cluster)).callbacks.filter((dial) => dial.failure === failure);
  return dials.length >= MIN_CALLBACKS && persists(dials, outage) ? dials : [];
}

/** Finds the dials in either direction that kept failing although their target was not down. */
export async function dialsToLivePeers(outage: ServerOutage, cluster: Cluster): Promise<Dial[]> {
  const { election, quorum, callbacks } = await dialsOf(outage, cluster);
  return [quorum, election, callbacks]
    .map((dials) =>
      dials.filter(({ failure, peer, at }) => failure !== 'other' && isRunning(peer, at) !== false),
    )
    .flatMap((dials) => (persists(dials, outage) ? dials : []));
}

/**
 * Finds the election connections that a server opened and dropped, if no peer ever called back. Of two
 * servers, only the one with the higher id keeps the connection that it opened.
 */
export async function unansweredCalls(outage: ServerOutage, cluster: Cluster): Promise<Message[]> {
  const { own, votes } = await joinLogOf(outage, cluster);
  const calls = filterByKind(own, 'peer-connection-yielded').filter(
    (call) =>
      !hasGoneSilent(call, cluster) &&
      !votes.some((vote) => peerIdOf(vote) === peerIdOf(call) && (neverJoined(outage) || vote.at < call.at)),
  );
  const isRepeated = new Set(calls.map(peerIdOf)).size < calls.length;
  const [firstCall] = calls;
  const hasWaited = firstCall !== undefined && outage.to - firstCall.at >= outage.server.timeoutMs;
  return isRepeated && hasWaited && persists(calls, outage) ? calls : [];
}

/**
 * Whether the peer's log, which must not be an excerpt, ends before the connection to it was opened. A frozen
 * process accepts connections too, but neither logs them nor calls back.
 */
function hasGoneSilent(call: Message, cluster: Cluster): boolean {
  const peer = cluster.servers.find(
    ({ myid, coverage }) => myid === peerIdOf(call) && coverage === 'complete',
  );
  return peer !== undefined && lastRecordOf(peer, cluster) < call.at - CALLBACK_MS;
}
