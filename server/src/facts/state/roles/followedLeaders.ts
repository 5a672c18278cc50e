import { countBelow, firstIndexWhere } from '../../../log/bisect.ts';
import { isAtMost, isBelow } from '../../../log/compareKnown.ts';
import type { Instant } from '../../../log/instant.ts';
import { only } from '../../../log/lists.ts';
import type { PeerSign } from '../../../log/server.ts';
import { SAME_EVENT_MS } from '../../../log/tolerances.ts';
import type { LineLocation } from '../../../protocol/incidents.ts';
import type { TaskControl } from '../../../reading/yielder.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import {
  type FollowedLeader,
  isSameEpoch,
  MAX_UNLOGGED_MS,
  periodAt,
  type Server,
  isServing,
  USUAL_TIMING,
} from '../../cluster.ts';
import type { ScannedKind } from '../../messages/logMessage.ts';
import { scannedRows } from '../../messages/scannedRows.ts';
import { periodsInRole, periodBegunBy } from './periods.ts';

/** A line that shows the state of a peer, such as a vote or a closed connection, with its true time. */
export interface DatedPeerSign extends PeerSign, LineLocation {
  readonly at: Instant;
}

const PEER_KINDS: readonly ScannedKind[] = [
  'learner-connected',
  'learner-outside-configuration',
  'learner-synchronised',
  'peer-connection-broken',
  'vote-received',
];

/** Reads the lines of a server that show the states of its peers, in time order. */
export async function signsOf(server: Server, control: TaskControl): Promise<DatedPeerSign[]> {
  const { logs, omissions } = server;
  const all: DatedPeerSign[] = [];
  const lastJoins = new Map<number, DatedPeerSign>();
  const failedJoins = new Set<DatedPeerSign>();
  const retries = new Set<DatedPeerSign>();
  for (const datedLog of logs) {
    const { log, clock } = datedLog;
    for (const row of await scannedRows(datedLog, PEER_KINDS, omissions)) {
      const { line, stamp } = row;
      const sign = log.dialect.servers?.peerSign(row);
      if (!sign) continue;
      const isJoin = ({ kind, serverId }: PeerSign): boolean =>
        kind === 'joined' && serverId === sign.serverId;
      // Where the end of a sync is logged, it dates the join better than the start.
      const start =
        row.kind === 'learner-synchronised'
          ? all.findLastIndex((other) => other.uri === log.uri && isJoin(other))
          : -1;
      if (start >= 0) all.splice(start, 1);
      const dated = { uri: log.uri, line, at: clock.toInstant(stamp), ...sign };
      all.push(dated);
      if (sign.kind !== 'joined') continue;
      // A learner that connects again at once has not served. In a flood, the line about that loss may not be kept.
      const previous = lastJoins.get(sign.serverId);
      lastJoins.set(sign.serverId, dated);
      if (!previous || Math.abs(dated.at - previous.at) >= SAME_EVENT_MS) continue;
      failedJoins.add(previous);
      const isSeries = retries.has(previous);
      retries.add(dated);
      // The leader's role or log ended before it could show the outcome of this attempt.
      const isCutOff = isBelow(periodAt(server, dated.at)?.to, dated.at + SAME_EVENT_MS);
      if (isCutOff && isSeries && row.kind !== 'learner-synchronised') failedJoins.add(dated);
    }
    control.signal?.throwIfAborted();
  }
  return all.filter((sign) => !failedJoins.has(sign)).sort((a, b) => a.at - b.at);
}

/** A followed leader, with the time from which the follower's role proves nothing. */
export interface FollowedTerm extends FollowedLeader {
  /** Set if the follower noticed the loss of this leader late. This is the time of its previous record. */
  readonly silentSince?: Instant;
}

/** How long after a role change the votes that caused it may still be logged, in ms. */
const LATE_VOTE_MS = 50;

/**
 * Identifies the leaders that a server followed from the votes in its own log, for leaders that have no log.
 */
export function followedLeaders(
  periods: readonly RolePeriod[],
  signs: readonly DatedPeerSign[],
  myid: number | undefined,
): FollowedLeader[] {
  const votes = signs.filter(({ leader }) => leader !== undefined);
  const times = votes.map(({ at }) => at);
  const between = (from: number, to: number): DatedPeerSign[] =>
    votes.slice(
      countBelow(times, from),
      firstIndexWhere(times, (each) => each > to + LATE_VOTE_MS),
    );
  return periods.flatMap((period, index): FollowedLeader[] => {
    if (period.role !== 'following' && period.role !== 'observing') return [];
    const previous = periods[index - 1];
    const vote =
      previous?.role === 'looking' ? decidingVote(between(previous.from, period.from), myid) : undefined;
    const next = periods[periods[index + 1]?.role === 'looking' ? index + 2 : index + 1];
    const laterVotes = next ? between(period.to, next.from) : [];
    const round = laterVotes.find(({ serverId }) => serverId === myid)?.round;
    // A peer whose vote is from an older round still has the old leader, and took part in no new election.
    const oldRoundVotes = laterVotes.filter((sign) => sign.kind !== 'looking' && isBelow(sign.round, round));
    const isAlone = laterVotes.every(({ serverId }) => serverId === myid);
    // After a pause, a leader believes for a while that it still leads.
    const isReplaced =
      next?.role === 'leading' || laterVotes.some((sign) => isLeader(sign) && isAtMost(round, sign.round));
    // An observer has no round. Voters that answer it while they are looking have lost the leader too.
    const isKnown =
      !isAlone &&
      (round !== undefined ||
        (period.role === 'observing' && laterVotes.every(({ kind }) => kind === 'looking')));
    // All followers lose a silent leader together. If one goes on following it, only this link may have failed.
    const followers = oldRoundVotes.filter(({ kind }) => kind === 'following');
    const followedMs = (followers.at(-1)?.at ?? 0) - (followers[0]?.at ?? 0);
    const hasKept = followedMs > USUAL_TIMING.timeoutMs || (!isReplaced && oldRoundVotes.some(isLeader));
    const keptLeading = isKnown && (hasKept || followedMs < REPLACEMENT_MS) ? hasKept : undefined;
    return [{ period, vote, leader: vote?.leader ?? oldRoundVotes[0]?.leader, keptLeading }];
  });
}

/**
 * Fills in the leaders that votes do not identify. Such a leader is a server whose log ends while it leads,
 * or else the only server of unknown role that sent no vote.
 */
export function withLostLeaders(
  followed: readonly FollowedLeader[],
  signs: readonly DatedPeerSign[],
  servers: readonly Pick<Server, 'myid' | 'periods'>[],
): FollowedLeader[] {
  const leading = servers.flatMap(({ periods }) => periods.filter(({ role }) => role === 'leading'));
  const times = signs.map(({ at }) => at);
  const leaderOfEpoch = new Map(
    servers.flatMap((server) =>
      periodsInRole(server, 'leading')
        .filter(isServing)
        .map(({ epoch }) => [epoch, server.myid]),
    ),
  );
  return followed.map((byVotes) => {
    // An epoch has one leader, whose own log outranks any vote.
    const { epoch } = byVotes.period;
    const ownLeader = epoch === undefined ? undefined : leaderOfEpoch.get(epoch);
    const entry = { ...byVotes, leader: ownLeader ?? byVotes.leader };
    const { from, to, beganBefore } = entry.period;
    // If a new leader was elected while this server was still following (frozen, for example), its next votes
    // show that new leader. They say nothing about the leader that it lost.
    const since = beganBefore ? from - MAX_UNLOGGED_MS : from + REPLACEMENT_MS;
    const isLate = leading.some(
      (leadership) =>
        !leadership.beganBefore && leadership.from > since && leadership.from < to - REPLACEMENT_MS,
    );
    if (isLate) return { ...entry, keptLeading: undefined, ...(beganBefore && { leader: undefined }) };
    if (entry.keptLeading) return entry;
    const isReplaced = leading.some(
      (leadership) => leadership.from >= to && leadership.from - to < REPLACEMENT_MS,
    );
    if (!isReplaced && entry.keptLeading === undefined) return entry;
    if (!isReplaced && isOutlasted(entry.period, servers)) return { ...entry, keptLeading: true };
    const electionSigns = signs.slice(
      countBelow(times, to - REPLACEMENT_MS),
      countBelow(times, to + REPLACEMENT_MS),
    );
    return {
      ...entry,
      leader: entry.leader ?? lostLeader(entry.period, servers, electionSigns),
      keptLeading: false,
    };
  });
}

/** Whether another server went on following the same leader for long, and nobody found a new one meanwhile. */
function isOutlasted(lost: RolePeriod, servers: readonly Pick<Server, 'periods'>[]): boolean {
  const later = lost.to + USUAL_TIMING.timeoutMs + REPLACEMENT_MS;
  const roles = servers
    .flatMap((server) => periodBegunBy(server, later) ?? [])
    .filter((period) => isServing(period) && period.to > later);
  return (
    roles.length > 0 &&
    roles.every((period) => period.role === 'following' && period.from < lost.to && isSameEpoch(period, lost))
  );
}

/**
 * Finds the only server that can have been the leader that a follower lost. `signs` are from the following
 * election.
 */
function lostLeader(
  followed: RolePeriod,
  servers: readonly Pick<Server, 'myid' | 'periods'>[],
  signs: readonly DatedPeerSign[],
): number | undefined {
  const withRole = (wanted: RolePeriod['role']): typeof servers =>
    servers.filter((server) => roleBefore(server, followed.to) === wanted);
  const leaders = withRole('leading');
  const hasLog = servers.some(({ periods }) =>
    periods.some((period) => period.role === 'leading' && isSameEpoch(period, followed)),
  );
  if (leaders.length > 0 || hasLog) return only(leaders)?.myid;
  const unknownServers = withRole('unknown');
  const withoutVotes = unknownServers.filter(
    ({ myid }) => !signs.some(({ kind, serverId }) => kind === 'looking' && serverId === myid),
  );
  return (only(unknownServers) ?? only(withoutVotes))?.myid;
}

/** A leader elected within this time after a follower lost its leader counts as the replacement, in ms. */
const REPLACEMENT_MS = 3_000;

/**
 * Returns a server's last known role before `at`. If its log begins later, the first role counts if it began
 * before the log.
 */
function roleBefore({ periods }: Pick<Server, 'periods'>, at: Instant): RolePeriod['role'] {
  const [first] = periods;
  const period = periods.findLast(({ from }) => from < at - LATE_VOTE_MS) ?? (first?.beganBefore && first);
  // If `down` begins at the process's last record, use the role before it: the process may have ended or
  // fallen silent just before the others lost it.
  const previous =
    period?.role === 'down' && period.startsAtLastRecord ? periods[periods.indexOf(period) - 1] : period;
  return previous?.role ?? 'unknown';
}

/**
 * Finds the vote that ended an election: that of a leader which has a follower, or else the server's own last
 * vote. A better vote of a peer may have come too late, and a server that merely claims to lead may be alone.
 */
function decidingVote(votes: readonly DatedPeerSign[], myid: number | undefined): DatedPeerSign | undefined {
  const lastOfEach = new Map(votes.map((vote) => [vote.serverId, vote]));
  const latest = votes.filter((vote) => lastOfEach.get(vote.serverId) === vote && vote.leader !== myid);
  const hasFollower = ({ serverId }: DatedPeerSign): boolean =>
    latest.some(({ kind, leader }) => kind === 'following' && leader === serverId);
  return (
    latest.findLast((vote) => isLeader(vote) && hasFollower(vote)) ??
    latest.find(({ serverId }) => serverId === myid) ??
    latest.findLast(isLeader) ??
    latest.findLast(({ kind }) => kind === 'looking')
  );
}

const isLeader = ({ kind, serverId, leader }: DatedPeerSign): boolean =>
  kind === 'leading' && serverId === leader;
