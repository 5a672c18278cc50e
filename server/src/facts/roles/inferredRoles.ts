import { countBelow } from '../../log/bisect.ts';
import { type Instant, instant, shift } from '../../log/instant.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import {
  type FollowedLeader,
  isSameEpoch,
  isServing,
  type PeerReport,
  periodAt,
  type Server,
  troublesBetween,
} from '../cluster.ts';
import type { DatedPeerSign } from './followedLeaders.ts';

/** The role of a server without a log, as one line of a peer shows it. */
export interface PeerObservation {
  readonly at: Instant;
  readonly role: 'leading' | 'following' | 'looking' | 'down';
  readonly reporter: Server;
  readonly location: LineLocation;
  readonly how?: PeerReport['how'];
}

/** A server that has a log, with what it logged about other servers. */
export interface Peer {
  readonly server: Server;
  readonly signs: readonly DatedPeerSign[];
  readonly followed: readonly FollowedLeader[];
}

/** The lines of one event are logged within this time, in ms. */
const SAME_EVENT_MS = 1_000;

/** All observations about a server, in time order. */
export const observationsOf = (myid: number, peers: readonly Peer[]): PeerObservation[] =>
  [
    ...inferFromVotes(myid, peers),
    ...peers.flatMap((peer) => [...inferFromLeader(myid, peer, peers), ...inferFromFollower(myid, peer)]),
  ].sort((a, b) => a.at - b.at);

/** Derives observations from the votes that a server sent, and from its closed election connections. */
function inferFromVotes(myid: number, peers: readonly Peer[]): PeerObservation[] {
  const ownSigns = peers
    .flatMap(({ server, signs }) =>
      signs.filter(({ serverId }) => serverId === myid).map((sign) => ({ reporter: server, ...sign })),
    )
    .filter(
      ({ kind, at, reporter }) =>
        kind !== 'ended' ||
        !(hasJustStarted(reporter, at) || isEnding(reporter, at) || staysInQuorum(myid, at, peers)),
    )
    .sort((a, b) => a.at - b.at);
  const votes = ownSigns.filter(
    ({ kind, at, reporter }) =>
      kind === 'looking' &&
      !hasJustStarted(reporter, at) &&
      !hasMissedElection(reporter, at, peers) &&
      !isFollowed(myid, at, peers),
  );
  const indexOfVote = new Map(votes.map((vote, index) => [vote, index]));
  const timesOfVotes = votes.map(({ at }) => at);
  const joins = ownSigns.filter(({ kind }) => kind === 'joined');
  // Finding a leader does not mean joining it: the leader's own log takes precedence.
  const joinsLeader = (after: Instant): boolean =>
    joins.some(({ at, reporter }) => at >= after && periodAt(reporter, at) === periodAt(reporter, after));
  return ownSigns.flatMap((sign): PeerObservation[] => {
    const { kind, at, reporter, uri, line } = sign;
    const base = { at, reporter, location: { uri, line } };
    switch (kind) {
      case 'joined':
      case 'following':
        return [{ ...base, role: 'following' }];
      case 'leading':
        // After a pause, a leader believes for a while that it still leads.
        return [];
      case 'ended':
        return (timesOfVotes[countBelow(timesOfVotes, at)] ?? Infinity) - at < SAME_EVENT_MS
          ? []
          : [{ ...base, role: 'down', how: 'ended' }];
      case 'looking': {
        const index = indexOfVote.get(sign) ?? -1;
        const next = votes[index + 1];
        const asksAgain = index >= 0 && next !== undefined && next.at - at < SEARCH_MS;
        const foundAt = asksAgain || joinsLeader(at) ? undefined : availableFrom(reporter, at);
        const rejoinedAt =
          foundAt !== undefined && missesJoin(myid, at, foundAt, peers) ? undefined : foundAt;
        return [
          ...(index < 0 ? [] : [{ ...base, role: 'looking' as const, how: 'looking' as const }]),
          // It keeps sending votes until it finds a leader.
          ...(rejoinedAt === undefined ? [] : [{ ...base, at: rejoinedAt, role: 'following' as const }]),
        ];
      }
    }
  });
}

/** A server that is still looking for a leader resends its vote, at first within this time, in ms. */
const SEARCH_MS = 7_000;

/** Whether a server's process started recently. It then receives old votes again. */
function hasJustStarted({ periods }: Server, at: Instant): boolean {
  const startIndex = periods.findLastIndex(({ role, from }) => role === 'starting' && from <= at);
  const serving = startIndex < 0 ? undefined : periods.slice(startIndex).find(isServing);
  return startIndex >= 0 && at < (serving?.servingFrom ?? serving?.from ?? Infinity) + SAME_EVENT_MS;
}

/**
 * Whether a server missed the election of a new leader a while ago. Its log is then misleading: it processes
 * stale votes and, if it was the leader, times out on followers that have already moved to the new one.
 */
function hasMissedElection({ periods }: Server, at: Instant, peers: readonly Peer[]): boolean {
  const rolePeriod = periods.findLast(
    (period, index) => isServing(period) && (period.from <= at - SAME_EVENT_MS || index === 0),
  );
  return (
    rolePeriod !== undefined &&
    peers.some(({ server }) => {
      const other = periodAt(server, at);
      if (other?.servingFrom === undefined || other.servingFrom > at || server.periods === periods)
        return false;
      if (other.role === 'leading' && other.from > rolePeriod.from + SAME_EVENT_MS) return true;
      return rolePeriod.epoch === undefined
        ? server.periods.some(
            (period) =>
              isSameEpoch(period, rolePeriod) && period.to < other.from && other.from < rolePeriod.to,
          )
        : (other.epoch ?? NaN) > rolePeriod.epoch;
    })
  );
}

/** Whether two servers follow this one before and after a moment. A leader that starts an election has dropped its followers. */
const isFollowed = (myid: number, at: Instant, peers: readonly Peer[]): boolean =>
  peers.filter(({ server, followed }) =>
    followed.some(
      ({ leader, period }) =>
        leader === myid &&
        period.from < at &&
        (period.to > at + SAME_EVENT_MS || period === server.periods.at(-1)),
    ),
  ).length >= 2;

/**
 * Whether the leader's log shows that server `myid` did not rejoin after its vote at `votedAt`. Checks the
 * server that was leading at `foundAt`, and is false if that server has no log.
 */
const missesJoin = (myid: number, votedAt: Instant, foundAt: Instant, peers: readonly Peer[]): boolean =>
  peers.some(
    ({ server, signs }) =>
      periodAt(server, foundAt)?.role === 'leading' &&
      !isDeposed(server, foundAt, peers) &&
      !signs.some(
        ({ kind, serverId, at }) => kind === 'joined' && serverId === myid && at >= votedAt - SAME_EVENT_MS,
      ),
  );

/**
 * Whether a server kept its quorum connection when its election connections closed, as they do in a reconfiguration. A process that ends
 * loses both.
 */
const staysInQuorum = (myid: number, at: Instant, peers: readonly Peer[]): boolean =>
  peers.some(({ server, signs, followed }) => {
    const period = periodAt(server, at);
    if (!period || period.to - at < SAME_EVENT_MS) return false;
    if (period.role !== 'leading')
      return followed.some((entry) => entry.period === period && entry.leader === myid);
    const join = signs.findLast((sign) => sign.kind === 'joined' && sign.serverId === myid && sign.at <= at);
    return (
      join !== undefined &&
      join.at >= period.from &&
      !troublesBetween(server, { from: join.at, to: shift(at, SAME_EVENT_MS) }).some(
        ({ category, learnerId }) => category.startsWith('learner-') && (learnerId ?? myid) === myid,
      )
    );
  });

/** Whether a leader has missed an election, and is about to give up. */
const isDeposed = (server: Server, at: Instant, peers: readonly Peer[]): boolean =>
  (periodAt(server, at)?.to ?? at) - at < server.timeoutMs && hasMissedElection(server, at, peers);

/** Whether the process of a server is about to end: it then ends all its connections. */
const isEnding = ({ periods }: Server, at: Instant): boolean =>
  periods.some(({ role, from, to }) => role === 'down' && from - at < SAME_EVENT_MS && at <= to);

/** The first time, at or after a moment, at which a server was available, so that there was a leader to find. */
function availableFrom({ periods }: Server, at: Instant): Instant | undefined {
  const serving = periods.find((period) => isServing(period) && period.to > at);
  return serving && instant(Math.max(at, serving.servingFrom ?? serving.from));
}

/** Derives observations from a leader's lines about a server that followed it. */
function inferFromLeader(myid: number, { server }: Peer, peers: readonly Peer[]): PeerObservation[] {
  return server.troubles.flatMap(({ category, learnerId, at, uri, line }): PeerObservation[] => {
    if (learnerId !== myid || (category !== 'learner-silence' && category !== 'learner-hung-up')) return [];
    if (isDeposed(server, at, peers)) return [];
    const base = { reporter: server, location: { uri, line }, role: 'looking' as const };
    if (category === 'learner-silence')
      return [{ ...base, at: shift(at, -server.timeoutMs), how: 'silence' }];
    const current = periodAt(server, at);
    if (current?.role !== 'leading' || current.to - at < SAME_EVENT_MS + 2 * server.pingMs) return [];
    return [{ ...base, at, how: 'hung-up' }];
  });
}

/** Derives observations from a follower's lines about its leader. */
function inferFromFollower(myid: number, { server, followed }: Peer): PeerObservation[] {
  return followed.flatMap(({ period, leader, keptLeading }): PeerObservation[] => {
    if (leader !== myid) return [];
    const { from, servingFrom, to, location: began } = period;
    const around = { from: shift(to, -SAME_EVENT_MS), to: shift(to, SAME_EVENT_MS) };
    const loss = troublesBetween(server, around).find(({ category }) => category.startsWith('leader-'));
    const location = { uri: began?.uri ?? '', line: began?.line ?? 0 };
    // The log of a quiet follower may begin with the loss of its leader. That leader must have been leading
    // more than a timeout earlier, so its period is extended to before the log.
    const since =
      period.beganBefore && loss ? instant(Math.min(from, to - server.timeoutMs - 2 * SAME_EVENT_MS)) : from;
    const all: PeerObservation[] = [
      { at: servingFrom ?? since, role: 'leading', reporter: server, location },
    ];
    if (loss && keptLeading === false) {
      const isSilent = loss.category === 'leader-silence';
      all.push({
        at: isSilent ? shift(loss.at, -server.timeoutMs) : loss.at,
        role: 'looking',
        reporter: server,
        location: { uri: loss.uri, line: loss.line },
        how: isSilent ? 'silence' : 'hung-up',
      });
    }
    return all;
  });
}

/** Builds the role periods of a server from observations in time order. */
export function periodsFrom(
  observations: readonly PeerObservation[],
  peers: readonly Peer[],
  initialPeriod?: InferredPeriod,
): {
  periods: InferredPeriod[];
  peerReports: ReadonlyMap<RolePeriod, PeerReport>;
} {
  const periods: InferredPeriod[] = [];
  const peerReports = new Map<RolePeriod, PeerReport>();
  const [first] = observations;
  if (initialPeriod) periods.push(initialPeriod);
  else if (first && wasAvailableBefore(first) && !hasNotJoined(first, peers)) {
    const from = instant(Math.min(first.reporter.periods[0]?.from ?? Infinity, first.at));
    periods.push({ role: 'following', from, to: first.at, beganBefore: true });
  }
  for (const { at, role, reporter, location, how } of observations) {
    const current = periods.at(-1);
    const moment = current && at < current.from ? current.from : at;
    if (current) current.to = moment;
    if (current?.role === role || (current?.role === 'down' && role === 'looking')) continue;
    // A server that has just joined may need a second attempt.
    const isJoining = current?.servingFrom !== undefined && moment - current.from < SAME_EVENT_MS;
    if (isJoining && role === 'looking' && periods.length > 1) {
      periods.pop();
      continue;
    }
    const service = role === 'leading' || role === 'following' ? { servingFrom: moment } : {};
    const period: InferredPeriod = {
      role,
      from: moment,
      to: moment,
      location: { ...location, byteOffset: 0 },
      ...service,
    };
    periods.push(period);
    if (how) peerReports.set(period, { how, reporter, location });
  }
  const last = periods.at(-1);
  if (last && last !== initialPeriod)
    last.to = instant(Math.max(...peers.map(({ server }) => server.periods.at(-1)?.to ?? 0)));
  return { periods, peerReports };
}

type InferredPeriod = { -readonly [Key in keyof RolePeriod]: RolePeriod[Key] };

/** Whether a server was available before its first observation. One that only looks for a leader may have just started. */
const wasAvailableBefore = ({ role, how, reporter }: PeerObservation): boolean =>
  (role === 'looking' || role === 'down') && (how !== 'looking' || reporter.periods[0]?.beganBefore === true);

/**
 * Whether a server that is first observed as its process ends had never joined the leader. If the leader's log
 * covers its whole term and shows joins, it would have shown this server's join too.
 */
const hasNotJoined = ({ at, how }: PeerObservation, peers: readonly Peer[]): boolean =>
  how === 'ended' &&
  peers.some(({ server, signs }) => {
    const period = periodAt(server, at);
    return period?.role === 'leading' && !period.beganBefore && signs.some(({ kind }) => kind === 'joined');
  });
