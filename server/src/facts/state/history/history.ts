// The state of every server and of the quorum over time. Incidents, Nodes, the timeline and advice read it.
// Correlate, the status bar and hovers use each server's own log until it is built.
//
// There was a quorum only while a log shows a leader or a serving follower. There was none only if the
// servers that are known to be out leave too few, or still wait for a lost leader. In the last timeout before a
// leader steps down or a follower without a log leaves, a quorum must be seen serving if a server is out.
import { firstIndexWhere } from '../../../log/bisect.ts';
import { cached } from '../../../log/cached.ts';
import { type Span, instant } from '../../../log/instant.ts';
import type { Known } from '../../../log/known.ts';
import { only } from '../../../log/lists.ts';
import { membershipOf } from '../../../workspace/nodes/membership.ts';
import type { QuorumMember } from '../../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { type Cluster, type Server, isServing, MAX_UNLOGGED_MS } from '../../cluster.ts';
import { hasFailedAtEnd } from '../../containers/finalEnds.ts';
import { isQuorum, lacksQuorumWithout, quorumsOf } from '../../quorum.ts';
import { type ServerOutage, outagesOf, withUnknownEnd, withoutFinalShutdown } from '../outages/outages.ts';
import { leadershipFollowedIn, leadershipsOf } from '../roles/leaders.ts';
import { periodsInRole } from '../roles/periods.ts';
import { type Absence, absenceOf, mayTimeOutFrom } from './absence.ts';
import { STATE_TOLERANCE_MS } from './coverage.ts';
import {
  earliestElection,
  isSilentAt,
  quietFrom,
  quorumProvenUntil,
  ServerHistory,
  type State,
  syncedBy,
} from './serverHistory.ts';
import { withStalledWrites } from './stalledWrites.ts';
import { type UnseenEnd, unseenEnds } from './unseenEnds.ts';

/** The state of the ensemble at one moment. */
export interface Moment {
  readonly states: readonly State[];
  /** Whether a quorum followed a leader. */
  readonly quorum: Known;
  /** Whether writes were possible. A slow fsync stops them, and not the quorum. */
  readonly writes: Known;
  /** The servers whose disks held up all writes. */
  readonly stalled?: readonly Server[];
  /** For an unknown quorum: true if the answer is `no` once the servers that are presumed out count as out. */
  readonly isPresumedStopped: boolean;
  /** The leader or, if that is not known, a follower whose log proves that there was one. */
  readonly witness: State | undefined;
}

/** A time in which no state changed. */
export interface Phase extends Moment, Span {}

/**
 * The history of one ensemble: which servers served, who led, and whether writes were possible.
 * Whatever the logs do not prove is `unknown`.
 */
export class History {
  readonly cluster: Cluster;
  readonly #servers: readonly ServerHistory[];
  readonly #absences: readonly Absence[];
  readonly #unseenEnds: readonly UnseenEnd[];
  readonly #isSizeKnown: boolean;
  /** If only one server had an earlier pod: when that ended. It may have served by itself until then. */
  readonly #loneUntil: number;
  /** Spans in which a leader is proven to have had a quorum, whatever the list of voters suggests. */
  #spansWithQuorum: readonly Span[];
  #phases: readonly Phase[] | undefined;

  constructor(cluster: Cluster, outages: readonly ServerOutage[], spansWithWrites: readonly Span[] = []) {
    this.cluster = cluster;
    this.#absences = outages.map((outage) => absenceOf(outage, cluster));
    const byServer = Map.groupBy(this.#absences, ({ outage }) => outage.server.node);
    this.#servers = cluster.members.map(
      (server) => new ServerHistory(server, byServer.get(server.node) ?? [], cluster),
    );
    this.#spansWithQuorum = spansWithWrites;
    this.#unseenEnds = unseenEnds(outages, cluster);
    this.#isSizeKnown = isSizeKnown(cluster);
    this.#loneUntil =
      only(this.#servers.map(({ ranUntil }) => ranUntil).filter(Number.isFinite)) ?? -Infinity;
  }

  stateAt({ node }: Server, at: number): State | undefined {
    return this.at(at).states.find(({ server }) => server.node === node);
  }

  /** The state of a server when the logs end, or just before the whole ensemble was shut down. */
  finalStateOf(server: Server): State | undefined {
    const end = this.cluster.span?.to ?? 0;
    const last = this.stateAt(server, end);
    return last?.absence ? last : this.stateAt(server, Math.min(end, outagesIn(this.cluster).shutdownAt - 1));
  }

  at(at: number): Moment {
    const phase = { ...this.#withoutDisksAt(at), from: at, to: at + 1 };
    return this.#withDisks([phase])[0] ?? phase;
  }

  #withDisks(phases: readonly Phase[]): readonly Phase[] {
    return this.#isSizeKnown ? withStalledWrites(phases, this.cluster) : phases;
  }

  /** Combines the states of all servers by ZooKeeper's laws. */
  #withoutDisksAt(at: number): Moment {
    const own = withoutUnwatchedAbsence(
      this.#servers.map((history) => history.stateAt(at)),
      at,
    );
    // Of two servers that believe to lead, the one that was elected later does.
    const [leader] = own
      .filter(({ server }) => !isStray(server, this.cluster))
      .filter(
        ({ serving, period }) =>
          serving === 'yes' && (period?.role === 'leading' || period?.role === 'standalone'),
      )
      .sort((a, b) => electedAt(b) - electedAt(a) || 0);
    const isUnproven =
      leader?.isLogged !== true &&
      (this.#unseenEnds.some(
        ({ term, from, to }) => (!leader || term === leader.period) && from <= at && at < to,
      ) ||
        (leader !== undefined && isPastItsLog(leader, at) && hasOnlySilentWitnesses(own, at)));
    const states = own
      .map((state) => this.#underLeader(state, leader, own, at))
      .map((state): State =>
        isUnproven && state.serving === 'yes' ? { ...state, serving: 'unknown', process: 'unknown' } : state,
      );
    const witness = isUnproven
      ? undefined
      : (leader ?? states.find(({ serving, isLogged }) => serving === 'yes' && isLogged));
    const isStoppedBy = (isOut: (state: State) => boolean): boolean => {
      const out = states.filter((state) => isOut(state) && !mayLead(state, witness));
      if (out.length === 0 || (at < this.#loneUntil && out.every(({ absence }) => !absence))) return false;
      if (!witness && out.some(({ absence }) => absence && at < earliestElection(absence))) return true;
      if (
        !this.#isSizeKnown ||
        !lacksQuorumWithout(
          out.map(({ server }) => server),
          at,
          this.cluster,
        )
      )
        return false;
      return !this.#spansWithQuorum.some(({ from, to }) => from <= at && at < to);
    };
    // Before the first leader, a server whose log begins with a start was not running yet.
    const isStartup = !witness && at < (leadershipsOf(this.cluster)[0]?.from ?? Infinity);
    const isStopped = isStoppedBy(
      ({ serving, isPresumedOut, absence }) => serving === 'no' || (isStartup && isPresumedOut && !absence),
    );
    const isPresumedStopped =
      !isStopped &&
      isStoppedBy(
        ({ serving, isPresumedOut, absence }) =>
          serving === 'no' || (isPresumedOut && (!witness || absence !== undefined)),
      );
    const mayLackQuorum =
      leader?.period !== undefined &&
      (at >= quorumProvenUntil(leader.server, leader.period) || mayOneBeTimingOut(states, at)) &&
      states.some(({ serving, absence }) => serving === 'no' && absence) &&
      !isQuorum(
        states.filter((state) => isSeenServing(state, leader)).map(({ server }) => server),
        at,
        this.cluster,
      );
    const isLed =
      (witness !== undefined && !mayLackQuorum) ||
      this.#spansWithQuorum.some(({ from, to }) => from <= at && at < to);
    const unlessStopped = isLed && !isPresumedStopped ? 'yes' : 'unknown';
    const quorum = isStopped ? 'no' : unlessStopped;
    return { states, witness, isPresumedStopped, quorum, writes: quorum };
  }

  /** Nobody serves without its leader, and the leader's log would show the loss of a follower. */
  #underLeader(state: State, leader: State | undefined, states: readonly State[], at: number): State {
    const { period, serving, absence, isLogged } = state;
    if (period?.role === 'leading' && serving === 'yes' && leader && leader.server.myid !== state.server.myid)
      // Before its log begins, it may have followed the other one.
      return { ...state, serving: at < period.from ? 'unknown' : 'no' };
    if (!period || absence || !isServing(period) || period.role === 'leading' || period.role === 'standalone')
      return state;
    if (!isLogged && at < syncedBy(state.server, period)) return { ...state, serving: 'unknown' };
    if (!isLogged && leader && isKeptBy(leader, period, at))
      return { ...state, serving: 'yes', process: 'running' };
    // Without its leader's log, a quiet learner may as well be frozen.
    const isUnwatched = (leader?.server.quietUntil ?? -Infinity) <= at;
    if (serving === 'yes' && isUnwatched && at >= quietFrom(state.server))
      return { ...state, serving: 'unknown', process: 'unknown' };
    if (serving !== 'yes' || !this.#hasLostLeader(period, states)) return state;
    return { ...state, serving: isLogged ? 'no' : 'unknown' };
  }

  /** Whether the leader that a learner followed in a period is out, or in another term. */
  #hasLostLeader(period: RolePeriod, states: readonly State[]): boolean {
    const followed = leadershipFollowedIn(period, this.cluster);
    const leader = followed && states.find(({ server }) => server === followed.server);
    if (!leader) return false;
    // Nobody joins a leader that is out, so the learner has another one.
    if (leader.absence && leader.absence.certain.from + STATE_TOLERANCE_MS < period.from) return false;
    return leader.serving === 'no' || (leader.serving === 'yes' && leader.period !== followed.period);
  }

  /** The whole history in time order, without gaps. */
  get phases(): readonly Phase[] {
    if (this.#phases) return this.#phases;
    const phases = this.#findPhases();
    const proven = runsWhere(
      phases,
      ({ quorum, witness, states, from }) =>
        quorum !== 'yes' && witness !== undefined && !mayOneBeTimingOut(states, from),
    ).flatMap((run): Span[] => {
      const term = run.phases.at(-1)?.witness?.period;
      const goesOn = this.at(run.to).states.some(
        ({ period, serving }) => period === term && serving === 'yes',
      );
      const from = term?.role === 'leading' || term?.role === 'following' ? term.servingFrom : undefined;
      // A server begins to serve only with a quorum, even if the others log that much later, or have no log.
      return from !== undefined && from >= run.from && run.to - from > STATE_TOLERANCE_MS && goesOn
        ? [{ from, to: run.to }]
        : quorumsOf(this.cluster).spansWithQuorum({ from: instant(run.from), to: instant(run.to) });
    });
    this.#spansWithQuorum = [...this.#spansWithQuorum, ...proven];
    return (this.#phases = this.#withDisks(proven.length > 0 ? this.#findPhases() : phases));
  }

  #findPhases(): Phase[] {
    const { span, ensemble } = this.cluster;
    if (!span) return [];
    const start = this.#absences.reduce<number>((first, { from }) => Math.min(first, from), span.from);
    const changes = new Set([
      start,
      span.to,
      ...this.#servers.flatMap((history) => history.changes()),
      ...membershipOf(ensemble).reconfigurations.map(({ at }) => at),
      ...[
        ...this.#spansWithQuorum,
        ...this.#unseenEnds,
        ...(this.cluster.memberSpans?.values() ?? []),
      ].flatMap(({ from, to }) => [from, to]),
    ]);
    const times = [...changes].filter((at) => start <= at && at <= span.to).sort((a, b) => a - b);
    return times
      .slice(0, -1)
      .map((from, index) => ({ from, to: times[index + 1] ?? from, ...this.#withoutDisksAt(from) }));
  }

  /** The phases that overlap a span, cut to it. */
  phasesIn({ from, to }: Span): Phase[] {
    const { phases } = this;
    return phases
      .slice(
        firstIndexWhere(phases, (each) => each.to > from),
        firstIndexWhere(phases, (each) => each.from >= to),
      )
      .map((phase) => ({ ...phase, from: Math.max(from, phase.from), to: Math.min(to, phase.to) }));
  }
}

/** A log that begins with a start says nothing about the time long before, unless a running server missed it. */
const withoutUnwatchedAbsence = (states: State[], at: number): State[] =>
  states.some(({ process }) => process === 'running')
    ? states
    : states.map((state) =>
        state.isPresumedOut && !state.absence && (state.server.periods[0]?.from ?? at) - at > MAX_UNLOGGED_MS
          ? { ...state, isPresumedOut: false, process: 'unknown' }
          : state,
      );

/** Whether a server's log has ended. One that lacks the loss of its role may have been cut at any time before. */
const isPastItsLog = ({ server, nextAbsence }: State, at: number): boolean =>
  at >= (server.quietUntil ?? at) || nextAbsence?.outage.nextRole.role === 'looking';

/** Whether every logged server that could vouch for a leader may have been frozen. */
const hasOnlySilentWitnesses = (states: readonly State[], at: number): boolean =>
  states.some(({ serving, nextAbsence }) => serving === 'unknown' && isSilentAt(nextAbsence?.outage, at)) &&
  !states.some(({ serving, isLogged }) => serving === 'yes' && isLogged);

/** Whether a learner that is not yet out may already be waiting in vain for its leader. */
const mayOneBeTimingOut = (states: readonly State[], at: number): boolean =>
  states.some(({ absence, nextAbsence }) => !absence && nextAbsence && at >= mayTimeOutFrom(nextAbsence));

/** Whether a server served, and was not about to leave this leader at an unknown time. */
const isSeenServing = ({ serving, nextAbsence }: State, { period }: State): boolean =>
  serving === 'yes' && !(nextAbsence?.start === 'latest' && nextAbsence.from <= (period?.to ?? Infinity));

/** Whether a server was last seen before a follower joined a leader that no line identifies. */
const mayLead = ({ isLogged, period }: State, witness: State | undefined): boolean =>
  !isLogged &&
  witness?.period?.role === 'following' &&
  period !== undefined &&
  period.from < witness.period.from;

/** Whether another server has the same id and a longer log. This one is then a copy, or from another ensemble. */
export const isStray = cached((server: QuorumMember, { servers }: Cluster): boolean => {
  const coveredMs = ({ periods }: QuorumMember): number =>
    (periods.at(-1)?.to ?? 0) - (periods[0]?.from ?? 0);
  const [longest = server] = servers
    .filter(({ myid }) => myid !== undefined && myid === server.myid)
    .sort((a, b) => coveredMs(b) - coveredMs(a));
  return longest !== server;
});

const electedAt = ({ period }: State): number => (!period || period.beganBefore ? -Infinity : period.from);

/** Whether the only known servers are those that excerpts happen to quote. */
const hasOnlyQuotedServers = ({ coverage, ensemble, members, servers }: Cluster): boolean =>
  coverage.isSparse && members.length === servers.length && !membershipOf(ensemble).isListed;

/** Whether all voters are known. A single one that does not run standalone is rarely the whole ensemble. */
export const isSizeKnown = (cluster: Cluster): boolean =>
  cluster.voters > 1
    ? quorumsOf(cluster).isSizeKnown && !hasOnlyQuotedServers(cluster)
    : cluster.servers.some((server) => periodsInRole(server, 'standalone').some(isServing));

/** Joins consecutive phases that pass a test. */
export function runsWhere(
  phases: readonly Phase[],
  passes: (phase: Phase) => boolean,
): (Span & { phases: Phase[] })[] {
  const runs: { from: number; to: number; phases: Phase[] }[] = [];
  for (const phase of phases.filter(passes)) {
    const run = runs.at(-1);
    if (run?.to === phase.from) {
      run.to = phase.to;
      run.phases.push(phase);
    } else runs.push({ from: phase.from, to: phase.to, phases: [phase] });
  }
  return runs;
}

/**
 * The outages that the roles of all servers show, sorted by their ends. `shutdownAt` is when the whole ensemble
 * was stopped at the end of the logs, which is no outage.
 */
export const outagesIn = cached((cluster: Cluster): { outages: ServerOutage[]; shutdownAt: number } => {
  const all = cluster.members.flatMap(outagesOf);
  const failures = all.filter(({ server }) => hasFailedAtEnd(server));
  const kept = new Set([...withoutFinalShutdown(all, cluster), ...failures]);
  return {
    outages: [...kept].map((outage) => withUnknownEnd(outage, cluster)).sort((a, b) => a.to - b.to),
    shutdownAt: Math.min(...all.filter((outage) => !kept.has(outage)).map(({ from }) => from)),
  };
});

/** Builds a history from the roles alone, for a view that cannot wait. Its outages begin when they were noticed. */
export const historyOfRoles = (cluster: Cluster): History => new History(cluster, outagesIn(cluster).outages);

/** Whether a learner has joined this leader, whose log would show its loss. */
function isKeptBy(leader: State, period: RolePeriod, at: number): boolean {
  const { quietUntil } = leader.server;
  if (!leader.period || quietUntil === undefined || at >= quietUntil) return false;
  return (
    period.from >= electedAt(leader) - STATE_TOLERANCE_MS ||
    (period.knownUntil ?? period.to) > electedAt(leader) + STATE_TOLERANCE_MS
  );
}
