import { cached } from '../../../log/cached.ts';
import { instant } from '../../../log/instant.ts';
import { membershipOf } from '../../../workspace/nodes/membership.ts';
import { type QuorumMember, isMemberRole } from '../../../workspace/nodes/quorums.ts';
import { type Cluster, type Server, isServing } from '../../cluster.ts';
import { isQuorumWithout, quorumsOf } from '../../quorum.ts';
import { leadershipFollowedIn } from '../roles/leaders.ts';
import { periodsEndingAfter } from '../roles/periods.ts';
import type { ClusterPeriod, LeadershipEnd } from './clusterPeriod.ts';
import { type Piece, joinPieces } from './clusterPieces.ts';
import { STATE_TOLERANCE_MS } from './coverage.ts';
import { type History, type Phase, outagesIn, isStray } from './history.ts';
import type { State } from './serverHistory.ts';

/** Summarises a history as periods with one leader, or without one. Empty if no log shows an ensemble. */
export function clusterTimeline(history: History): ClusterPeriod[] {
  const { cluster } = history;
  if (!cluster.span || votersAt(Infinity, cluster).length === 0) return [];
  const changes = new Set<number>(membershipOf(cluster.ensemble).reconfigurations.map(({ at }) => at));
  const pieces: Piece[] = [];
  for (const phase of history.phasesIn(cluster.span)) {
    const last = pieces.at(-1);
    const piece = pieceOf(phase, cluster);
    if (last?.state === 'led' && changes.has(phase.from)) last.isReconfigured = true;
    if (last?.leader && last.key !== piece.key) last.ended = endOf(last.leader, phase);
    pieces.push(piece);
  }
  return joinPieces(pieces, outagesIn(cluster).shutdownAt);
}

/** The voters that have an id, without servers that only ever ran standalone. */
export const votersAt = (at: number, cluster: Cluster): QuorumMember[] =>
  quorumsOf(cluster)
    .votersAt(at)
    .filter((voter) => isInEnsemble(voter) && !isStray(voter, cluster));

const isInEnsemble = cached(
  ({ myid, periods }: QuorumMember): boolean =>
    myid !== undefined &&
    (periods.every(({ role }) => role !== 'standalone') ||
      periods.some((period) => isMemberRole(period) || period.isSplitBrain)),
);

function pieceOf({ from, to, states, quorum, isPresumedStopped, witness }: Phase, cluster: Cluster): Piece {
  const members = votersAt(from, cluster);
  const voters = states.filter(({ server }) => members.includes(server));
  const base = {
    from: instant(from),
    to: instant(to),
    voters: voters.length,
    absentVoters: [],
    location: undefined,
  };
  if (quorum === 'yes') {
    const term =
      witness?.period?.role === 'leading'
        ? witness
        : witness?.period && leadershipFollowedIn(witness.period, cluster);
    const { epoch, location, from: electedAt } = (term ?? witness)?.period ?? {};
    const leader = term?.server;
    return {
      ...base,
      state: 'led',
      key: leader ? `${leader.node} ${electedAt}` : 'led',
      leader,
      epoch,
      location,
      servingCount: voters.filter(({ serving }) => serving === 'yes').length,
      unknownCount: voters.filter(({ serving }) => serving === 'unknown').length,
    };
  }
  const isElecting = voters.some(({ period, isLogged }) => isLogged && period?.role === 'looking');
  if (
    quorum === 'unknown' &&
    (!isPresumedStopped || (!isElecting && voters.some(({ isUnseen }) => isUnseen)))
  )
    return { ...base, state: 'unknown', key: 'unknown' };
  // A server that keeps its old role while others vote takes no part either.
  const keepsRole = ({ period, isLogged, absence }: State): boolean =>
    isElecting &&
    isLogged &&
    !absence &&
    period !== undefined &&
    isServing(period) &&
    period.from < from - STATE_TOLERANCE_MS &&
    period.to > from + STATE_TOLERANCE_MS;
  const absentVoters = voters
    .filter(
      (voter) =>
        voter.period?.isSplitBrain ??
        (keepsRole(voter) || (voter.process !== 'running' && voter.process !== 'unknown')),
    )
    .map(({ server }) => server);
  const state = isQuorumWithout(absentVoters, from, cluster) ? 'no-leader' : 'no-quorum';
  // The evidence is the latest election that began, because a process that died logs nothing.
  const elections = voters.flatMap(({ period, isLogged }) =>
    isLogged && period?.role === 'looking' ? period : [],
  );
  return {
    ...base,
    state,
    key: state,
    absentVoters,
    location: elections.sort((a, b) => b.from - a.from)[0]?.location,
  };
}

function endOf(leader: Server, { from, states }: Phase): LeadershipEnd | undefined {
  const state = states.find(({ server }) => server === leader);
  if (!state || state.process === 'unknown') return undefined;
  const soon = periodsEndingAfter(leader, from - 1, from + STATE_TOLERANCE_MS);
  if (soon.some(({ role }) => role === 'down')) return 'down';
  return state.isLogged && state.process === 'running' && soon.some(({ role }) => role === 'looking')
    ? 'gave-up'
    : 'left';
}
