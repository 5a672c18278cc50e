import type { Instant } from '../../log/instant.ts';
import type { FileLocation } from '../../log/server.ts';
import type { Server } from '../cluster.ts';
import type { ClusterState, ClusterPeriod, LeadershipEnd } from './clusterPeriod.ts';

/** The state of the cluster between two consecutive changes in any server. */
export interface Piece {
  readonly from: Instant;
  readonly to: Instant;
  readonly state: ClusterState;
  /** Adjacent pieces with the same key are merged. */
  readonly key: string;
  readonly leader?: Server | undefined;
  readonly epoch?: number | undefined;
  /** How many servers vote. */
  readonly voters: number;
  /** How many voters were serving. */
  readonly servingCount?: number;
  /** How many voters are in an unknown state. */
  readonly unknownCount?: number;
  /** Set on the last piece of a leadership. */
  ended?: LeadershipEnd | undefined;
  /** Set if a reconfiguration ends it. */
  isReconfigured?: true;
  /** The voters that cannot take part in an election. */
  readonly absentVoters: readonly Server[];
  readonly location: FileLocation | undefined;
}

/** Shorter pieces are noise, because servers notice a loss one after another. */
const MIN_PERIOD_MS = 1_000;
/** When servers are stopped together, they lose their leader at most this long before the last one exits. */
const STOPPING_MS = 5_000;

/**
 * Joins pieces into periods. Drops those at either end that arise only because logs begin and end at
 * different times.
 */
export function joinPieces(pieces: readonly Piece[], shutdownAt: number): ClusterPeriod[] {
  const groups: PieceGroup[] = [];
  for (const piece of pieces) {
    // Logs begin and end a moment apart.
    const gap = groups.at(-1);
    if (gap?.state === 'unknown' && gap.ms < MIN_PERIOD_MS && groups.at(-2)?.continuesWith(piece))
      groups.pop();
    const last = groups.at(-1);
    if (last?.continuesWith(piece)) last.add(piece);
    else groups.push(new PieceGroup(piece));
  }
  const merged: PieceGroup[] = [];
  for (const group of groups) {
    const last = merged.at(-1);
    // Before the first leader, the servers were only starting.
    const isStart = merged.length === 1 && last !== undefined && isLeaderless(last) && isLeaderless(group);
    if (last && (isStart || isSameLeaderlessPeriod(last, group))) last.merge(group);
    else merged.push(group);
  }
  while (merged[0]?.state === 'unknown') merged.shift();
  const stop =
    merged.findLastIndex(
      ({ state }) => state === 'led' || (state === 'no-quorum' && shutdownAt === Infinity),
    ) + 1;
  if (stop > 0 && lengthOf(merged.slice(stop)) <= STOPPING_MS) merged.length = stop;
  if (merged.at(-1)?.state === 'unknown' && lengthOf(merged.slice(-1)) <= STOPPING_MS) merged.pop();
  return merged.map((group) => group.toPeriod());
}

const lengthOf = (groups: readonly PieceGroup[]): number => groups.reduce((sum, { ms }) => sum + ms, 0);

const isLeaderless = ({ state }: PieceGroup): boolean => state === 'no-leader' || state === 'no-quorum';

/** Whether two adjacent groups are both leaderless, and have the same state or one is too short to report. */
const isSameLeaderlessPeriod = (group: PieceGroup, next: PieceGroup): boolean =>
  isLeaderless(group) &&
  isLeaderless(next) &&
  (group.state === next.state || Math.min(group.ms, next.ms) < MIN_PERIOD_MS);

/** Accumulates pieces into one period. */
class PieceGroup {
  readonly #first: Piece;
  readonly #absentVoters = new Set<Server>();
  #last: Piece;
  #location: FileLocation | undefined;
  #state: ClusterState;
  /** How many voters were or may have been serving, and how long that count has lasted. */
  #possible = { count: 0, ms: 0 };
  #fewestPossible = Infinity;
  #maxServing = 0;
  #fewestUnknown = Infinity;

  constructor(piece: Piece) {
    this.#first = this.#last = piece;
    this.#state = piece.state;
    this.add(piece);
  }

  /**
   * Whether a piece extends this period. A reconfiguration that changes the number of voters begins a new
   * period, even under the same leader.
   */
  continuesWith({ key, voters }: Piece): boolean {
    const last = this.#last;
    return key === last.key && !(last.isReconfigured && voters !== last.voters);
  }

  get state(): ClusterState {
    return this.#state;
  }

  get ms(): number {
    return this.#last.to - this.#first.from;
  }

  add(piece: Piece): void {
    const { servingCount = 0, unknownCount = 0, from, to, location, absentVoters } = piece;
    this.#last = piece;
    this.#location ??= location;
    for (const member of absentVoters) this.#absentVoters.add(member);
    const count = servingCount + unknownCount;
    this.#possible = { count, ms: to - from + (count === this.#possible.count ? this.#possible.ms : 0) };
    if (this.#possible.ms >= MIN_PERIOD_MS) this.#fewestPossible = Math.min(this.#fewestPossible, count);
    this.#maxServing = Math.max(this.#maxServing, servingCount);
    this.#fewestUnknown = Math.min(this.#fewestUnknown, unknownCount);
  }

  /** Merges the next group into this one, keeping the state of the longer. */
  merge(next: PieceGroup): void {
    if (next.ms > this.ms) this.#state = next.state;
    this.#last = next.#last;
    this.#location ??= next.#location;
    for (const member of next.#absentVoters) this.#absentVoters.add(member);
  }

  /**
   * The fewest and the most voters that served at once, and the number in an unknown state (`untold`).
   * Servers without any log do not count as serving, but one whose log begins later or ends earlier does.
   */
  get #served(): NonNullable<ClusterPeriod['served']> {
    const fewest = Math.min(this.#fewestPossible - this.#fewestUnknown, this.#maxServing);
    return { fewest, most: this.#maxServing, untold: this.#fewestUnknown };
  }

  toPeriod(): ClusterPeriod {
    const { from, leader, epoch } = this.#first;
    const { to, ended, voters, isReconfigured } = this.#last;
    const isLed = this.#state === 'led';
    return {
      from,
      to,
      state: this.#state,
      voters,
      ...(isReconfigured && { isReconfigured }),
      ...(leader && { leader }),
      ...(epoch !== undefined && { epoch }),
      ...(isLed && { served: this.#served }),
      ...(ended && { ended }),
      absentVoters: isLed ? [] : [...this.#absentVoters].sort((a, b) => (a.myid ?? 0) - (b.myid ?? 0)),
      ...(this.#location && { location: this.#location }),
    };
  }
}
