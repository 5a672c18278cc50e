import { joinPieces, type Piece } from './clusterPieces.ts';
import type { ClusterStretch, LeadershipEnd } from './clusterStretch.ts';
import { type Ensemble, isObserver, type Member } from './ensemble.ts';
import type { RolePeriod } from './roles.ts';
import { type Absences, APART_MS, VoterStory } from './voterStory.ts';

/** Who led the cluster when. */
export interface ClusterTimeline {
  /** Servers that vote, in order of their ids: more than half of them are a quorum. */
  readonly voters: readonly Member[];
  /** In time order, without holes; empty where no log tells of a cluster. */
  readonly stretches: readonly ClusterStretch[];
}

/**
 * Finds who led the cluster when, from what each server was when. A leadership lasts as long as a majority follows its epoch, or until the
 * leader's own log ends it. Takes the clocks of the ensemble for right.
 */
export function clusterTimeline(
  { members }: Pick<Ensemble, 'members'>,
  absences?: Absences,
): ClusterTimeline {
  const voters = members.filter(
    (member) => isVoter(member) && !members.some((one) => hidesTwin(one, member)),
  );
  const stories = voters.map((voter) => new VoterStory(voter, absences?.get(voter.node.myid)));
  const bounds = [...new Set(stories.flatMap((story) => story.bounds()))].sort((a, b) => a - b);
  const epochsTold = new Set(
    voters.flatMap(({ periods }) => periods.flatMap((one) => (one.role === 'leading' ? one.epoch : []))),
  );
  const pieces: Piece[] = [];
  for (const [index, from] of bounds.entries()) {
    const to = bounds[index + 1];
    if (to === undefined) break;
    for (const story of stories) story.moveTo(from);
    const now: Piece = { from, to, ...stateOf(stories, epochsTold) };
    const last = pieces.at(-1);
    if (last?.state === 'led' && last.key !== now.key) last.ended = endOf(last, stories);
    pieces.push(now);
  }
  return { voters, stretches: joinPieces(pieces) };
}

/** Whether a server has a vote: one with an id that never only observed, nor served by itself. */
const isVoter = (member: Member): boolean =>
  member.node.myid !== undefined &&
  !isObserver(member) &&
  !member.periods.some(({ role }) => role === 'standalone');

/** Whether another server of the same id has the longer story: of two such, one is a copy, or a stranger. */
function hidesTwin(one: Member, { node, periods }: Member): boolean {
  if (one.node === node || one.node.myid !== node.myid) return false;
  const [long, short] = [toldMs(one.periods), toldMs(periods)];
  return long > short || (long === short && one.node.name < node.name);
}

const toldMs = (periods: readonly RolePeriod[]): number =>
  (periods.at(-1)?.to ?? 0) - (periods[0]?.from ?? 0);

type State = Omit<Piece, 'from' | 'to'>;

function stateOf(stories: readonly VoterStory[], epochsTold: ReadonlySet<number | undefined>): State {
  const majority = Math.floor(stories.length / 2) + 1;
  const leaders = stories.filter(({ now, serves }) => now?.role === 'leading' && serves);
  leaders.sort(
    (a, b) => (b.now?.epoch ?? 0) - (a.now?.epoch ?? 0) || (b.now?.from ?? 0) - (a.now?.from ?? 0),
  );
  for (const leader of leaders) {
    // A leader whose epoch began before its log has no followers in the epoch of another.
    const isOfOther = ({ now }: VoterStory): boolean =>
      leader.now?.epoch === undefined && now?.epoch !== undefined && epochsTold.has(now.epoch);
    const state =
      leader.now &&
      ledState(
        stories.filter((one) => !isOfOther(one)),
        leader.now,
        majority,
        leader,
      );
    if (state) return state;
  }
  // A leader without a log is known by those that follow it.
  const follower = stories.find(
    ({ now, serves, isUntold }) =>
      serves && !isUntold && now?.role === 'following' && !epochsTold.has(now.epoch),
  );
  const isLeaderUntold = leaders.length === 0 && stories.some(({ isUntold }) => isUntold);
  const state = follower?.now && isLeaderUntold && ledState(stories, follower.now, majority);
  return state || leaderlessState(stories, majority);
}

/** The state under a leader, if enough servers follow it; those of which nothing is told may. */
function ledState(
  stories: readonly VoterStory[],
  tenure: RolePeriod,
  majority: number,
  leader?: VoterStory,
): State | undefined {
  const following = stories.filter((story) => story === leader || isUnder(story.now, tenure, leader?.now));
  const untold = stories.filter((story) => story.isUntold && !following.includes(story));
  if (following.length + untold.length < majority) return undefined;
  // Logs that have ended do not outvote those that go on.
  const isSought = stories.some(({ isUntold, now }) => !isUntold && now?.role === 'looking');
  if (isSought && following.every(({ isUntold }) => isUntold)) return undefined;
  const { epoch, at } = tenure;
  return {
    state: 'led',
    key: `${leader?.voter.node.myid ?? '?'} ${epoch ?? '?'} ${leader?.now?.from ?? ''}`,
    leader: leader?.voter,
    epoch,
    served: following.filter(({ serves }) => serves).length,
    untold: untold.length,
    out: [],
    at,
  };
}

/** Whether a server follows in a tenure. One that does not know its epoch may have followed somebody before. */
function isUnder(
  now: RolePeriod | undefined,
  { epoch }: RolePeriod,
  leading: RolePeriod | undefined,
): boolean {
  if (now?.role !== 'following') return false;
  if (now.epoch !== undefined && epoch !== undefined) return now.epoch === epoch;
  if (!leading) return true;
  return now.to >= leading.from && (leading.beganBefore === true || now.from >= leading.from - APART_MS);
}

function leaderlessState(stories: readonly VoterStory[], majority: number): State {
  const vanished = Math.max(...stories.flatMap(({ vanishedAsLeader }) => vanishedAsLeader ?? []));
  const isAble = ({ canElect, now }: VoterStory): boolean =>
    canElect || (now?.role === 'following' && now.from <= vanished);
  const able = stories.filter((story) => !story.isUntold && isAble(story)).length;
  const untold = stories.filter(({ isUntold }) => isUntold).length;
  const state = untold >= majority ? 'unknown' : able + untold < majority ? 'no-quorum' : 'no-leader';
  const out = stories.filter((story) => !story.isUntold && !isAble(story));
  // What shows it is the latest election that began: of a process that died, only the next start is told.
  const looking = stories.flatMap(({ now }) => (now?.role === 'looking' ? now : []));
  const at = looking.sort((a, b) => b.from - a.from)[0]?.at;
  return { state, key: state, out: out.map(({ voter }) => voter), at };
}

function endOf({ leader }: Piece, stories: readonly VoterStory[]): LeadershipEnd | undefined {
  const story = stories.find(({ voter }) => voter === leader);
  if (!story) return undefined;
  if (story.isUnheard) return 'left';
  if (story.isEnding) return 'down';
  return story.now?.role === 'leading' && !story.canElect ? 'left' : 'gave-up';
}
