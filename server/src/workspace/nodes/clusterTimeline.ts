import type { Instant, Interval } from '../../log/instant.ts';
import type { ClusterPeriod, LeadershipEnd } from './clusterPeriod.ts';
import { joinPieces, type Piece } from './clusterPieces.ts';
import { type Ensemble, isObserver, type Member } from './ensemble.ts';
import { isOnlyInWrongList, membershipOf } from './membership.ts';
import { isMemberRole, type QuorumMember, Quorums } from './quorums.ts';
import type { RolePeriod } from './roles.ts';
import { isSplitBrain } from './splitBrain.ts';
import { type Absences, TOLERANCE_MS, VoterHistory } from './voterHistory.ts';

/** The leaders of the cluster over time. */
export interface ClusterTimeline {
  /** Servers that vote when the logs end, in order of their ids. */
  readonly voters: readonly Member[];
  /** In time order, without gaps. Empty if no log shows an ensemble. */
  readonly periods: readonly ClusterPeriod[];
}

/**
 * Derives the cluster's leaders over time from the roles of its servers. A leadership lasts while a quorum
 * follows its epoch, or until the leader's own log ends it. Assumes that the ensemble's clocks are right.
 */
export function clusterTimeline(ensemble: Ensemble, absences?: Absences): ClusterTimeline {
  const { members } = ensemble;
  const peers = members
    .filter((member) => isInEnsemble(member, ensemble) && !members.some((other) => supersedes(other, member)))
    .map((member) => ({
      member,
      myid: member.node.myid,
      periods: member.periods,
      isObserver: isObserver(member),
    }));
  const quorums = new Quorums(peers, ensemble);
  const changes = membershipOf(ensemble).reconfigurations.map(({ at }) => at);
  const piecesWith = (ledSpans: readonly Interval[]): Piece[] =>
    piecesOf(peers, quorums, { absences, changes, ledSpans });
  const pieces = piecesWith([]);
  const ledSpans = leaderlessSpans(pieces).flatMap((span) => quorums.spansWithQuorum(span));
  return {
    voters: quorums.votersAt(Infinity).map(({ member }) => member),
    periods: joinPieces(ledSpans.length > 0 ? piecesWith(ledSpans) : pieces),
  };
}

interface MemberPeer extends QuorumMember {
  readonly member: Member;
}

interface TimelineFacts {
  readonly absences: Absences | undefined;
  /** When the ensemble was reconfigured. */
  readonly changes: readonly Instant[];
  /** Spans in which the leader is known to have had a quorum. */
  readonly ledSpans: readonly Interval[];
}

/** Whether the given voters form a quorum at the current instant. */
type IsQuorum = (histories: readonly VoterHistory[]) => boolean;

/** Splits the timeline at every change in any voter, and finds the cluster's state in each piece. */
function piecesOf(
  peers: readonly MemberPeer[],
  quorums: Quorums<MemberPeer>,
  { absences, changes, ledSpans }: TimelineFacts,
): Piece[] {
  const histories = new Map(
    peers.map((peer) => [peer, new VoterHistory(peer.member, absences?.get(peer.myid))]),
  );
  const all = [...histories.values()];
  const votingHistories = all.filter(
    ({ voter }) => !voter.periods.some(({ role }) => role === 'observing') || hasVoted(voter),
  );
  const bounds = [...new Set([...votingHistories.flatMap((history) => history.bounds()), ...changes])].sort(
    (a, b) => a - b,
  );
  const leaderEpochs = new Set(
    peers.flatMap(({ periods }) => periods.flatMap(({ role, epoch }) => (role === 'leading' ? epoch : []))),
  );
  const { isSizeKnown } = quorums;
  const pieces: Piece[] = [];
  for (const [index, from] of bounds.entries()) {
    const to = bounds[index + 1];
    if (to === undefined) break;
    for (const history of all) history.moveTo(from);
    const voters = quorums.votersAt(from).flatMap((peer) => histories.get(peer) ?? []);
    const isProven = ledSpans.some((span) => span.from <= from && from < span.to);
    const isQuorum: IsQuorum = (subset) =>
      isProven || quorums.isQuorum(({ member }) => subset.some(({ voter }) => voter === member), from);
    const piece: Piece = {
      from,
      to,
      voters: voters.length,
      ...stateOf(voters, leaderEpochs, isQuorum, isSizeKnown),
    };
    const last = pieces.at(-1);
    if (last?.state === 'led' && changes.includes(from)) last.isReconfigured = true;
    if (last?.state === 'led' && last.key !== piece.key) last.ended = endOf(last, all);
    pieces.push(piece);
  }
  return pieces;
}

/** Whether a server was ever a follower or the leader. */
const hasVoted = ({ periods }: Member): boolean =>
  periods.some(({ role }) => role === 'following' || role === 'leading');

function leaderlessSpans(pieces: readonly Piece[]): Interval[] {
  const spans: { from: Instant; to: Instant }[] = [];
  for (const { from, to } of pieces.filter(({ state }) => state !== 'led')) {
    const last = spans.at(-1);
    if (last?.to === from) last.to = to;
    else spans.push({ from, to });
  }
  return spans;
}

/**
 * Whether a server belongs to the ensemble. It does not if it has no id, appears only in a wrong server list,
 * or is an unrelated standalone server.
 */
function isInEnsemble(member: Member, ensemble: Ensemble): boolean {
  const { node, periods } = member;
  if (node.myid === undefined || isOnlyInWrongList(member, ensemble)) return false;
  return (
    periods.every(({ role }) => role !== 'standalone') ||
    periods.some((period) => isMemberRole(period) || isSplitBrain(period, member, ensemble))
  );
}

/**
 * Whether `other` has the same id and a longer history. One of the two is then a copy, or from another
 * ensemble.
 */
function supersedes(other: Member, { node, periods }: Member): boolean {
  if (other.node === node || other.node.myid !== node.myid) return false;
  const [long, short] = [coveredMs(other.periods), coveredMs(periods)];
  return long > short || (long === short && other.node.name < node.name);
}

const coveredMs = (periods: readonly RolePeriod[]): number =>
  (periods.at(-1)?.to ?? 0) - (periods[0]?.from ?? 0);

type PieceState = Omit<Piece, 'from' | 'to' | 'voters'>;

function stateOf(
  histories: readonly VoterHistory[],
  leaderEpochs: ReadonlySet<number | undefined>,
  isQuorum: IsQuorum,
  isSizeKnown: boolean,
): PieceState {
  const leaders = histories.filter(({ current, isServing }) => current?.role === 'leading' && isServing);
  leaders.sort(
    (a, b) =>
      (b.current?.epoch ?? 0) - (a.current?.epoch ?? 0) || (b.current?.from ?? 0) - (a.current?.from ?? 0),
  );
  for (const leader of leaders) {
    // The leader's epoch is unknown if it began before its log. Servers in another leader's epoch are then
    // excluded from its followers.
    const followsOther = ({ current }: VoterHistory): boolean =>
      leader.current?.epoch === undefined && current?.epoch !== undefined && leaderEpochs.has(current.epoch);
    const state =
      leader.current &&
      ledState(
        histories.filter((history) => !followsOther(history)),
        leader.current,
        isQuorum,
        leader,
      );
    if (state) return state;
  }
  // A leader without a log is inferred from its followers.
  const followers = histories.filter(
    ({ current, isServing, isUnknown }) =>
      isServing && !isUnknown && current?.role === 'following' && !leaderEpochs.has(current.epoch),
  );
  const follower = followers.find(({ current }) => current?.epoch !== undefined) ?? followers[0];
  const isLeaderUnknown =
    leaders.length === 0 && (!isSizeKnown || histories.some(({ isUnknown }) => isUnknown));
  const state =
    follower?.current &&
    isLeaderUnknown &&
    ledState(histories, follower.current, isSizeKnown ? isQuorum : () => true);
  if (state) return state;
  const mayFollow = histories.filter(({ isUnknown, isServing }) => isUnknown || isServing);
  if (histories.some(({ mayStillLead }) => mayStillLead) && isQuorum(mayFollow)) return UNKNOWN;
  const leaderless = leaderlessState(histories, isQuorum);
  return isSizeKnown || leaderless.state !== 'no-quorum' ? leaderless : UNKNOWN;
}

const UNKNOWN: PieceState = { state: 'unknown', key: 'unknown', absentVoters: [], location: undefined };

/**
 * Returns the `led` state if enough servers follow the leader. Servers in an unknown state count as possible
 * followers.
 */
function ledState(
  histories: readonly VoterHistory[],
  leadership: RolePeriod,
  isQuorum: IsQuorum,
  leader?: VoterHistory,
): PieceState | undefined {
  const followers = histories.filter(
    (history) => history === leader || isFollowing(history.current, leadership, leader?.current),
  );
  const unknownVoters = histories.filter((history) => history.isUnknown && !followers.includes(history));
  if (!isQuorum([...followers, ...unknownVoters])) return undefined;
  // An election in a log that continues outweighs followers whose logs have ended.
  const isElecting = histories.some(({ isUnknown, current }) => !isUnknown && current?.role === 'looking');
  if (isElecting && followers.every(({ isUnknown }) => isUnknown)) return undefined;
  const { epoch, location } = leadership;
  return {
    state: 'led',
    key: `${leader?.voter.node.myid ?? '?'} ${epoch ?? '?'} ${leader?.current?.from ?? ''}`,
    leader: leader?.voter,
    epoch,
    servingCount: followers.filter(({ isServing }) => isServing).length,
    unknownCount: unknownVoters.length,
    absentVoters: [],
    location,
  };
}

/**
 * Whether a server's current period follows the given leader. If an epoch is unknown, the times decide,
 * because the server may still be following an earlier leader.
 */
function isFollowing(
  now: RolePeriod | undefined,
  { epoch }: RolePeriod,
  leading: RolePeriod | undefined,
): boolean {
  if (now?.role !== 'following') return false;
  if (now.epoch !== undefined && epoch !== undefined) return now.epoch === epoch;
  if (!leading) return true;
  return now.to >= leading.from && (leading.beganBefore === true || now.from >= leading.from - TOLERANCE_MS);
}

function leaderlessState(histories: readonly VoterHistory[], isQuorum: IsQuorum): PieceState {
  const leaderVanishedAt = Math.max(...histories.flatMap(({ vanishedAsLeader }) => vanishedAsLeader ?? []));
  const isAble = ({ canElect, current }: VoterHistory): boolean =>
    canElect || (current?.role === 'following' && current.from <= leaderVanishedAt);
  const electors = histories.filter((history) => !history.isUnknown && isAble(history));
  const unknownVoters = histories.filter(({ isUnknown }) => isUnknown);
  const state = isQuorum(unknownVoters)
    ? 'unknown'
    : isQuorum([...electors, ...unknownVoters])
      ? 'no-leader'
      : 'no-quorum';
  const absent = histories.filter((history) => !history.isUnknown && !isAble(history));
  // The evidence is the latest election that began, because a process that died logs nothing until its next
  // start.
  const looking = histories.flatMap(({ current }) => (current?.role === 'looking' ? current : []));
  const location = looking.sort((a, b) => b.from - a.from)[0]?.location;
  return { state, key: state, absentVoters: absent.map(({ voter }) => voter), location };
}

function endOf({ leader }: Piece, histories: readonly VoterHistory[]): LeadershipEnd | undefined {
  const history = histories.find(({ voter }) => voter === leader);
  if (!history) return undefined;
  if (history.isUnresponsive) return 'left';
  if (history.isEnding) return 'down';
  return history.current?.role === 'leading' && !history.canElect ? 'left' : 'gave-up';
}
