import type { FileLocation } from '../../../log/server.ts';
import { STOPPING_MS } from '../../../log/tolerances.ts';
import type { Server } from '../../cluster.ts';
import type { ClusterState, ClusterPeriod, LeadershipEnd } from './clusterPeriod.ts';

/** The state of the cluster between two consecutive changes in any server. */
export interface Piece extends Pick<ClusterPeriod, 'from' | 'to' | 'state' | 'voters' | 'absentVoters'> {
  /** Adjacent pieces with the same key are merged. */
  readonly key: string;
  readonly leader?: Server | undefined;
  readonly epoch?: number | undefined;
  /** How many voters were serving. */
  readonly servingCount?: number;
  /** How many voters are in an unknown state. */
  readonly unknownCount?: number;
  /** Set on the last piece of a leadership. */
  ended?: LeadershipEnd | undefined;
  /** Set if a reconfiguration ends it. */
  isReconfigured?: true;
  readonly location: FileLocation | undefined;
}

/** The pieces of one period. */
interface PieceGroup {
  state: ClusterState;
  pieces: [Piece, ...Piece[]];
}

/** Shorter pieces are noise, because servers notice a loss one after another. */
const MIN_PIECE_MS = 1_000;

/**
 * Joins pieces into periods. Drops those at either end that arise only because logs begin and end at
 * different times.
 */
export function joinPieces(pieces: readonly Piece[], shutdownAt: number): ClusterPeriod[] {
  const groups: PieceGroup[] = [];
  for (const piece of pieces) {
    // Logs begin and end a moment apart.
    const gap = groups.at(-1);
    if (gap?.state === 'unknown' && lengthOf(gap) < MIN_PIECE_MS && continues(groups.at(-2), piece))
      groups.pop();
    if (continues(groups.at(-1), piece)) groups.at(-1)?.pieces.push(piece);
    else groups.push({ state: piece.state, pieces: [piece] });
  }
  const merged: PieceGroup[] = [];
  for (const group of groups) {
    const last = merged.at(-1);
    // Before the first leader, the servers were only starting.
    const isStart = merged.length === 1 && last !== undefined && isLeaderless(last) && isLeaderless(group);
    if (last && (isStart || isSameLeaderlessPeriod(last, group))) {
      if (lengthOf(group) > lengthOf(last)) last.state = group.state;
      for (const piece of group.pieces) last.pieces.push(piece);
    } else merged.push(group);
  }
  while (merged[0]?.state === 'unknown') merged.shift();
  const stop =
    merged.findLastIndex(
      ({ state }) => state === 'led' || (state === 'no-quorum' && shutdownAt === Infinity),
    ) + 1;
  const isBrief = (last: readonly PieceGroup[]): boolean =>
    last.reduce((sum, group) => sum + lengthOf(group), 0) <= STOPPING_MS;
  if (stop > 0 && isBrief(merged.slice(stop))) merged.length = stop;
  if (merged.at(-1)?.state === 'unknown' && isBrief(merged.slice(-1))) merged.pop();
  return merged.map(toPeriod);
}

const lengthOf = ({ pieces }: PieceGroup): number => (pieces.at(-1) ?? pieces[0]).to - pieces[0].from;

const isLeaderless = ({ state }: PieceGroup): boolean => state === 'no-leader' || state === 'no-quorum';

/** Whether two adjacent groups are both leaderless, and have the same state or one is too short to report. */
const isSameLeaderlessPeriod = (group: PieceGroup, next: PieceGroup): boolean =>
  isLeaderless(group) &&
  isLeaderless(next) &&
  (group.state === next.state || Math.min(lengthOf(group), lengthOf(next)) < MIN_PIECE_MS);

/** A reconfiguration that changes the number of voters begins a new period, even under the same leader. */
function continues(group: PieceGroup | undefined, { key, voters }: Piece): boolean {
  const last = group?.pieces.at(-1);
  return key === last?.key && !(last.isReconfigured && voters !== last.voters);
}

function toPeriod({ state, pieces }: PieceGroup): ClusterPeriod {
  const [{ from, leader, epoch }] = pieces;
  const { to, ended, voters, isReconfigured } = pieces.at(-1) ?? pieces[0];
  const { location } = pieces.find((piece) => piece.location) ?? {};
  const absent = new Set(pieces.flatMap(({ absentVoters }) => absentVoters));
  return {
    from,
    to,
    state,
    voters,
    ...(isReconfigured && { isReconfigured }),
    ...(leader && { leader }),
    ...(epoch !== undefined && { epoch }),
    ...(state === 'led' && { served: servedIn(pieces) }),
    ...(ended && { ended }),
    absentVoters: [...absent].sort((a, b) => (a.myid ?? 0) - (b.myid ?? 0)),
    ...(location && { location }),
  };
}

/** Servers without any log do not count as serving, but one whose log begins later or ends earlier does. */
function servedIn(pieces: readonly Piece[]): NonNullable<ClusterPeriod['served']> {
  let fewest = Infinity;
  let most = 0;
  let untold = Infinity;
  let mostPossible = 0;
  // How many voters were or may have been serving, and how long that count has lasted.
  let possible = { count: 0, ms: 0 };
  for (const { servingCount = 0, unknownCount = 0, from, to } of pieces) {
    const count = servingCount + unknownCount;
    possible = { count, ms: to - from + (count === possible.count ? possible.ms : 0) };
    if (possible.ms >= MIN_PIECE_MS)
      [fewest, mostPossible] = [Math.min(fewest, count), Math.max(mostPossible, count)];
    most = Math.max(most, servingCount);
    untold = Math.min(untold, unknownCount);
  }
  return { fewest: Math.min(fewest - untold, most), most, untold: Math.max(untold, mostPossible - most) };
}
