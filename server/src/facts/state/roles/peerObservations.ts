import { countBelow, firstIndexWhere } from '../../../log/bisect.ts';
import { isBelow } from '../../../log/compareKnown.ts';
import { type Instant, instant, type Interval, shift } from '../../../log/instant.ts';
import type { PeerSign } from '../../../log/server.ts';
import { SAME_EVENT_MS } from '../../../log/tolerances.ts';
import type { LineLocation } from '../../../protocol/incidents.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import {
  isSameEpoch,
  isServing,
  MAX_UNLOGGED_MS,
  type PeerReport,
  periodAt,
  type Server,
  troublesBetween,
  timeoutAt,
} from '../../cluster.ts';
import { STATE_TOLERANCE_MS } from '../history/coverage.ts';
import type { DatedPeerSign, FollowedTerm } from './followedLeaders.ts';
import { periodsEndingAfter, lastPeriod, loggedUntil } from './periods.ts';

/** The role of a server, as one line outside its own complete log shows it. */
export interface PeerObservation {
  readonly at: Instant;
  readonly role: 'leading' | 'following' | 'looking' | 'down';
  readonly reporter: Server;
  readonly location: LineLocation;
  readonly how?: PeerReport['how'];
  /** Until when the line proves the role, if that is later than `at`. */
  readonly until?: Instant;
  /** For a leader's silence: set if another follower stopped hearing it earlier. Its role is unknown from then. */
  readonly doubtfulFrom?: Instant;
  /** For a leader's silence: when the reporter began to follow it. */
  readonly followedFrom?: Instant;
  /** Set if `at` is only the earliest or the latest time at which it can have begun to serve. */
  readonly startBound?: RolePeriod['startBound'];
  /** True if a slow sync followed. No line shows when that ended. */
  readonly mayStillSync?: boolean;
  /** True if the line may be stale, so that it can confirm a state but not change it. */
  readonly onlyConfirms?: boolean;
  /** True if a vote was sent at an unknown earlier time, so that it does not prolong an outage. */
  readonly isDelayed?: boolean;
  /** True if it is the server's own line, which shows only that a process ran. */
  readonly isOwnLine?: boolean;
  readonly vote?: PeerSign | undefined;
  readonly epoch?: number | undefined;
}

/** A server that has a log, with what it logged about other servers. */
export interface Peer {
  readonly server: Server;
  readonly signs: readonly DatedPeerSign[];
  readonly followed: readonly FollowedTerm[];
}

/** All that its peers observed of a server, in time order. */
export function observationsOf(server: Server, allPeers: readonly Peer[]): PeerObservation[] {
  const { myid = NaN, coverage, periods } = server;
  // Skip the votes from the time that the server's own log covers, which are most of them.
  const from = coverage === 'complete' ? ((periods[1] ?? periods[0])?.to ?? 0) + MAX_UNLOGGED_MS : Infinity;
  const to = loggedUntil(server) - MAX_UNLOGGED_MS;
  const peers = allPeers.map((peer) => ({
    ...peer,
    signs: peer.signs.filter(({ at }) => at <= from || at >= to),
  }));
  const all = [
    ...inferFromVotes(myid, periods[0]?.role === 'starting' ? periods[0].from : undefined, peers),
    ...peers.flatMap((peer) => [...inferFromLeader(myid, peer, peers), ...inferFromFollower(myid, peer)]),
  ];
  return withLastSilences(all.sort((a, b) => a.at - b.at));
}

/** A leader that one follower still hears is not silent. The follower that lost it earlier may have a fault of its own. */
function withLastSilences(observations: readonly PeerObservation[]): PeerObservation[] {
  const replaced = new Map<PeerObservation, PeerObservation | undefined>();
  let previous: PeerObservation[] = [];
  for (const silence of observations) {
    const { at, followedFrom } = silence;
    if (followedFrom === undefined) continue;
    previous = previous.filter((other) => other.at > followedFrom);
    const early = previous.filter((other) => other.at < at - STATE_TOLERANCE_MS);
    for (const other of early) replaced.set(other, undefined);
    if (early[0]) replaced.set(silence, { ...silence, doubtfulFrom: early[0].at });
    previous.push(silence);
  }
  return observations.flatMap((observation) =>
    replaced.has(observation) ? (replaced.get(observation) ?? []) : observation,
  );
}

/**
 * Derives observations from the votes that a server sent, and from its closed election connections. `startedAt` is
 * the start with which its own log begins.
 */
function inferFromVotes(
  myid: number,
  startedAt: Instant | undefined,
  peers: readonly Peer[],
): PeerObservation[] {
  const allSigns = peers
    .flatMap(({ server, signs }) =>
      signs.filter(({ serverId }) => serverId === myid).map((sign) => ({ reporter: server, ...sign })),
    )
    .sort((a, b) => a.at - b.at);
  // A new process closes connections that are double. But one that was not heard again until its start did end.
  const lastBeforeStart = allSigns.findLast(({ at }) => startedAt !== undefined && at < startedAt);
  const ownSigns = allSigns.filter((sign) => {
    const { kind, at, reporter } = sign;
    if (kind !== 'ended') return true;
    const isLastSign = sign === lastBeforeStart && (periodAt(reporter, at)?.servingFrom ?? Infinity) < at;
    if (hasJustStarted(reporter, at) && !isLastSign) return false;
    return !isEnding(reporter, at) && !staysInQuorum(myid, at, peers);
  });
  const votes = ownSigns.filter(
    ({ kind, at, reporter }) =>
      kind === 'looking' &&
      !hasJustStarted(reporter, at) &&
      !hasMissedElection(reporter, at, peers) &&
      !isFollowed(myid, at, peers) &&
      !isKeptByLeader(myid, at, peers),
  );
  const freshVotes = new Set(votes);
  // No process restarts and votes within a second, so a vote shows that only its connection ended.
  const timesOfVotes = ownSigns.flatMap((sign) =>
    freshVotes.has(sign) || sign.kind === 'leading' || sign.kind === 'following' ? sign.at : [],
  );
  return ownSigns.flatMap((sign, index): PeerObservation[] => {
    const { kind, at, reporter, uri, line } = sign;
    const base = { at, reporter, location: { uri, line } };
    const joins = (startBound: RolePeriod['startBound']): PeerObservation[] => {
      const foundAt = leaderFoundAt(reporter, at);
      // Finding a leader does not mean joining it, so the leader's own log decides if there is one.
      return foundAt === undefined || (kind === 'looking' && hasLoggedLeader(foundAt, peers))
        ? []
        : [{ ...base, at: foundAt, role: 'following', startBound }];
    };
    switch (kind) {
      case 'joined': {
        const period = periodAt(reporter, at);
        // Nobody serves before the leader does.
        return period?.role === 'leading' && !isServing(period)
          ? [{ ...base, role: 'looking', how: 'looking' }]
          : [{ ...base, at: instant(Math.max(at, period?.servingFrom ?? at)), role: 'following' }];
      }
      case 'following':
        return joins('latest').map((join) => ({ ...join, onlyConfirms: hasLoggedLeader(join.at, peers) }));
      case 'leading':
        // After a pause, a leader believes for a while that it still leads.
        return periodsEndingAfter(reporter, at - 1, at + SAME_EVENT_MS).some(
          ({ epoch = 0 }) => epoch > (sign.epoch ?? epoch),
        )
          ? []
          : [{ ...base, role: 'leading', vote: sign, onlyConfirms: true }];
      case 'ended':
        return (timesOfVotes[countBelow(timesOfVotes, at)] ?? Infinity) - at < SAME_EVENT_MS
          ? []
          : [{ ...base, role: 'down', how: 'ended' }];
      case 'looking': {
        // An election that ended without the reporter may have taken place while it was cut off.
        const period = periodAt(reporter, at);
        const isDelayed = ownSigns
          .slice(index, index + MAX_BURST)
          .some(
            (next) =>
              next.reporter === reporter &&
              next.round === sign.round &&
              next.kind !== 'looking' &&
              (next.at - at < FINALIZE_MS || (period?.role === 'looking' && next.at <= period.to)),
          );
        return [
          {
            ...base,
            role: 'looking',
            how: 'looking',
            vote: sign,
            onlyConfirms: !freshVotes.has(sign),
            isDelayed,
          },
          ...(isDelayed ? [] : joins('earliest')),
        ];
      }
    }
  });
}

/** A server waits 200 ms for better votes. If its decision arrives sooner, its vote was delayed. In ms. */
const FINALIZE_MS = 100;
/** How many later lines about a server are searched for that decision. */
const MAX_BURST = 16;

/** An election ends within this time of the last vote of each server that takes part, in ms. */
const AFTER_LAST_VOTE_MS = 7_000;

/** When the sender of a vote can have found an active leader: the reporter had one, or was about to. */
function leaderFoundAt(reporter: Server, at: Instant): Instant | undefined {
  const period = periodsEndingAfter(reporter, at - 1, at + AFTER_LAST_VOTE_MS).find(
    (role) =>
      isServing(role) &&
      (role.to > at + SAME_EVENT_MS + reporter.pingMs || role.from > at || role === reporter.periods.at(-1)),
  );
  if (!period) return undefined;
  const { role, from, servingFrom = from } = period;
  // Others may have joined long before a learner finished a slow sync.
  return instant(
    Math.max(at, role !== 'leading' && servingFrom - from > STATE_TOLERANCE_MS ? from : servingFrom),
  );
}

const hasLoggedLeader = (at: Instant, peers: readonly Peer[]): boolean =>
  peers.some(({ server }) => periodAt(server, at)?.role === 'leading' && !isDeposed(server, at, peers));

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
        : isBelow(rolePeriod.epoch, other.epoch);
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
 * Whether a server kept its quorum connection when its election connections closed, as they do in a reconfiguration. A process that ends
 * loses both.
 */
const staysInQuorum = (myid: number, at: Instant, peers: readonly Peer[]): boolean =>
  peers.some(({ server, signs, followed }) => {
    const period = periodAt(server, at);
    if (!period || period.to - at < SAME_EVENT_MS) return false;
    if (period.role !== 'leading')
      return followed.some((entry) => entry.period === period && entry.leader === myid);
    return keepsLearner({ server, signs }, myid, { from: at, to: shift(at, SAME_EVENT_MS) });
  });

/** Whether a leader kept a learner for longer than its timeout after a vote. That vote is then old, or another host's. */
const isKeptByLeader = (myid: number, at: Instant, peers: readonly Peer[]): boolean =>
  peers.some((peer) =>
    keepsLearner(peer, myid, { from: at, to: shift(at, peer.server.timeoutMs + 2 * STATE_TOLERANCE_MS) }),
  );

/** Whether a server led throughout a span, and logged no loss of a learner that had joined it before. */
function keepsLearner(
  { server, signs }: Pick<Peer, 'server' | 'signs'>,
  myid: number,
  span: Interval,
): boolean {
  const period = periodAt(server, span.from);
  if (period?.role !== 'leading' || period.to < span.to) return false;
  const join = signs.findLast(
    ({ kind, serverId, at }) => kind === 'joined' && serverId === myid && at <= span.from,
  );
  if (!join || join.at < period.from) return false;
  return !troublesBetween(server, { from: join.at, to: span.to }).some(
    ({ category, learnerId }) => category.startsWith('learner-') && (learnerId ?? myid) === myid,
  );
}

/** Whether a leader has been replaced: a later epoch has begun, or it missed an election and is about to give up. */
function isDeposed(server: Server, at: Instant, peers: readonly Peer[]): boolean {
  const { to = at, epoch = Infinity } = periodAt(server, at) ?? {};
  return (
    peers.some((peer) => (periodAt(peer.server, at)?.epoch ?? 0) > epoch) ||
    (to - at < server.timeoutMs && hasMissedElection(server, at, peers))
  );
}

/** Whether the process of a server is about to end: it then ends all its connections. */
const isEnding = ({ periods }: Server, at: Instant): boolean =>
  periods.some(({ role, from, to }) => role === 'down' && from - at < SAME_EVENT_MS && at <= to);

/** Derives observations from a leader's lines about a server that followed it. */
function inferFromLeader(myid: number, { server, signs }: Peer, peers: readonly Peer[]): PeerObservation[] {
  const joins = signs.filter(({ kind }) => kind === 'joined');
  const times = joins.map(({ at }) => at);
  // A learner that hangs up in its sync may be unnamed. It connected just before, and is the next to connect.
  const failedToSync = (at: Instant): boolean => {
    const index = countBelow(times, at);
    const last = joins[index - 1];
    const next = joins[index];
    return (
      last?.serverId === myid &&
      next?.serverId === myid &&
      at - last.at < SAME_EVENT_MS &&
      periodAt(server, last.at) === periodAt(server, next.at)
    );
  };
  return server.troubles.flatMap(({ category, learnerId, at, uri, line, replacedAt }): PeerObservation[] => {
    const isOwn =
      learnerId === undefined ? category === 'learner-hung-up' && failedToSync(at) : learnerId === myid;
    if (!isOwn || (category !== 'learner-silence' && category !== 'learner-hung-up')) return [];
    // The followers of a server that never got to lead may have found another leader long before.
    const term = lastPeriod(server, 'leading', at);
    if ((term && !isServing(term)) || isDeposed(server, at, peers)) return [];
    const base = { reporter: server, location: { uri, line }, role: 'looking' as const };
    if (category === 'learner-silence')
      return [{ ...base, at: shift(at, -timeoutAt(server, at)), until: at, how: 'silence' }];
    const current = periodAt(server, at);
    if (current?.role !== 'leading' || current.to - at < SAME_EVENT_MS + 2 * server.pingMs) return [];
    // The end of an old connection says nothing about the new one.
    if (replacedAt !== undefined) return [{ ...base, at: shift(replacedAt, -1), how: 'hung-up' }];
    // A join is dated to when the leader began to serve, and its failure must not come before it.
    const servesAt = instant(Math.max(at, current.servingFrom ?? at));
    const isLastTry = failedToSync(at) && countBelow(times, at) === countBelow(times, servesAt);
    return [{ ...base, at: isLastTry ? servesAt : at, how: 'hung-up' }];
  });
}

/** Derives observations from a follower's lines about its leader. */
function inferFromFollower(myid: number, { server, followed, signs }: Peer): PeerObservation[] {
  const votes = Map.groupBy(
    signs.filter(({ zxid }) => zxid !== undefined),
    ({ serverId }) => serverId === server.myid,
  );
  const voteAfter = (at: number, isOwn: boolean): DatedPeerSign | undefined => {
    const all = votes.get(isOwn) ?? [];
    return all[firstIndexWhere(all, (each) => each.at >= at)];
  };
  return followed.flatMap(({ period, leader, vote, keptLeading, silentSince }): PeerObservation[] => {
    if (leader !== myid || !isServing(period)) return [];
    const { from, servingFrom, to, location: began } = period;
    const around = { from: shift(to, -SAME_EVENT_MS), to: shift(to, SAME_EVENT_MS) };
    const loss = troublesBetween(server, around).find(({ category }) => category.startsWith('leader-'));
    const location = { uri: began?.uri ?? '', line: began?.line ?? 0 };
    // The log of a quiet follower may begin with the loss of its leader. That leader must have been leading
    // more than a timeout earlier, so its period is extended to before the log.
    const since =
      period.beganBefore && loss ? instant(Math.min(from, to - server.timeoutMs - 2 * SAME_EVENT_MS)) : from;
    const isSilent = loss?.category === 'leader-silence';
    const lostAt = isSilent
      ? shift(loss.at, -timeoutAt(server, loss.at))
      : (loss?.at ?? Math.min(to, loggedUntil(server)));
    const at = servingFrom ?? since;
    const until = instant(Math.max(at, silentSince ?? lostAt));
    const startBound = vote?.kind === 'leading' ? 'latest' : undefined;
    const all: PeerObservation[] = [
      { at, until, role: 'leading', reporter: server, location, vote, epoch: period.epoch, startBound },
    ];
    // A follower that hears from nobody, and then of writes that it missed, may itself have been cut off.
    const answer = voteAfter(to - STATE_TOLERANCE_MS, false);
    const isAlone =
      isSilent &&
      answer &&
      answer.at > to + STATE_TOLERANCE_MS &&
      Number(answer.zxid) > Number(voteAfter(to, true)?.zxid);
    if (loss && keptLeading === false && silentSince === undefined && !isAlone)
      all.push({
        at: until,
        until: loss.at,
        role: 'looking',
        reporter: server,
        location: { uri: loss.uri, line: loss.line },
        how: isSilent ? 'silence' : 'hung-up',
        ...(isSilent && { followedFrom: at }),
      });
    return all;
  });
}
