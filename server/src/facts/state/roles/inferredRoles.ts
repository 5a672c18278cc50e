import { isAtMost, isBelow } from '../../../log/compareKnown.ts';
import { instant, shift } from '../../../log/instant.ts';
import { SAME_EVENT_MS } from '../../../log/tolerances.ts';
import { isMemberRole } from '../../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { type PeerReport, type Server, isServing, periodAt } from '../../cluster.ts';
import {
  isSeenOnlyByFormerLeader,
  MAX_VOTE_GAP_MS,
  STATE_TOLERANCE_MS,
  unwatchedMs,
} from '../history/coverage.ts';
import type { Peer, PeerObservation } from './peerObservations.ts';
import { periodsEndingAfter } from './periods.ts';

/** In a long search for a leader, a server waits a minute before it repeats its vote. In ms, less some jitter. */
const SLOWEST_VOTES_MS = 59_000;

type InferredPeriod = { -readonly [Key in keyof RolePeriod]: RolePeriod[Key] } & { knownUntil: number };

/**
 * Builds the role periods of a server from what its peers observed, in time order. A leader's lines outrank
 * votes, only evidence of service separates two outages, and a role is known only while some log would have
 * shown its end. `initial` is the last period in the server's own log.
 */
export function periodsFrom(
  observations: readonly PeerObservation[],
  peers: readonly Peer[],
  { isObserver = false }: Server,
  initial?: InferredPeriod,
): Pick<RoleInference, 'periods' | 'peerReports'> {
  const inference = new RoleInference(peers, isObserver);
  const first = observations.find(({ onlyConfirms, role }) => !onlyConfirms || role === 'following');
  if (initial) inference.periods.push(initial);
  else if (first && wasAvailableBefore(first) && !hasNotJoined(first, peers)) {
    const from = instant(Math.min(first.reporter.periods[0]?.from ?? first.at, first.at));
    inference.periods.push({ role: 'following', from, to: first.at, knownUntil: from, beganBefore: true });
  }
  for (const observation of observations)
    if (observation.isOwnLine) inference.addOwnLine(observation);
    else if (observation.how) inference.addAbsence(observation);
    else inference.addService(observation);
  inference.finish(initial);
  for (const period of inference.slowJoins) period.startBound ??= 'earliest';
  // A leader logs the join of an observer like that of a follower.
  for (const period of inference.periods)
    if (isObserver && period.role === 'following') period.role = 'observing';
  return inference;
}

class RoleInference {
  readonly periods: InferredPeriod[] = [];
  readonly peerReports = new Map<RolePeriod, PeerReport>();
  /** The periods that began with a slow sync, and so perhaps long after their connection. */
  readonly slowJoins: InferredPeriod[] = [];
  readonly #witnesses: readonly Server[];
  /** False for an observer, or if the logger of votes is turned off. Only a leader then notices a return. */
  readonly #hasVotes: boolean;
  #lastVote: PeerObservation | undefined;
  /** The highest round in its current search for a leader. Peers receive the votes in different orders. */
  #searchRound: number | undefined;
  /** The time between its last two votes, if they belong to one search for a leader. */
  #voteGapMs = 0;
  /** The vote that showed its election, while it leads. */
  #election: PeerObservation['vote'];
  /** True if it may have served unobserved since the current outage began. */
  #mayHaveServed = false;
  /** The last time in the current outage in which it was not heard, and no log is from the leader. */
  #lastGap: { readonly period: InferredPeriod; readonly from: number } | undefined;

  constructor(peers: readonly Peer[], isObserver: boolean) {
    this.#witnesses = peers.map(({ server }) => server);
    this.#hasVotes =
      !isObserver && peers.some(({ signs }) => signs.some(({ leader }) => leader !== undefined));
  }

  addService(observation: PeerObservation): void {
    const { at, until = at, role, vote, epoch, onlyConfirms, startBound } = observation;
    const current = this.periods.at(-1);
    if (current?.role === role && isServing(current)) {
      // Neither a follower's vote nor its next join shows that it was following all the time.
      if (startBound && role === 'following') return;
      if (role === 'leading' && this.#isSameTerm(observation, current)) {
        current.knownUntil = Math.max(current.knownUntil, until);
        return;
      }
    }
    const isNews = current && !isServing(current) && this.#hasLateLeaderLog(current.knownUntil, at);
    if (onlyConfirms && (role === 'leading' || (current && !isNews))) return;
    if (startBound === 'earliest' && current && (current.role === 'down' || isServing(current))) return;
    if (current) this.#dropIfSuperseded(current, observation);
    const outage = this.periods.at(-1);
    const bound = outage && !isServing(outage) ? this.#endOutage(outage, observation) : startBound;
    this.#mayHaveServed = false;
    this.#lastGap = undefined;
    this.#election = vote;
    const period = this.#begin(observation);
    Object.assign(period, { servingFrom: period.from, startBound: bound }, epoch !== undefined && { epoch });
    if (observation.mayStillSync) this.slowJoins.push(period);
  }

  /** Whether a sign that the server leads belongs to its current term. */
  #isSameTerm({ at, vote, epoch }: PeerObservation, term: InferredPeriod): boolean {
    // Rounds begin anew when all servers restart, but the epoch in their votes has grown.
    const isElectedAgain =
      vote?.kind === 'looking' && at > term.knownUntil && Number(vote.epoch) > Number(this.#election?.epoch);
    return !isElectedAgain && !differ(vote?.round, this.#election?.round) && !differ(epoch, term.epoch);
  }

  /** Drops the current period if it has only just begun, and a better sign replaces it. */
  #dropIfSuperseded(current: InferredPeriod, { at, role }: PeerObservation): void {
    // Its last vote did not show that it had won.
    const hasWon = current.role === 'following' && current.startBound === 'latest' && role === 'leading';
    if ((hasWon || current.startBound === 'earliest') && at - current.from < STATE_TOLERANCE_MS) {
      this.periods.pop();
      this.#mayHaveServed = hasWon;
    }
  }

  /** Ends an outage at a sign of service. Returns what the time of that sign is for the start of the service. */
  #endOutage(outage: InferredPeriod, observation: PeerObservation): PeerObservation['startBound'] {
    const { at, role, reporter } = observation;
    let { startBound } = observation;
    if (startBound === 'latest' && at - outage.knownUntil <= STATE_TOLERANCE_MS)
      startBound = role === 'leading' ? undefined : 'earliest';
    // A start that no vote shows may have been followed by a join of the previous leader.
    const term = periodAt(reporter, at);
    this.#mayHaveServed ||=
      outage.role === 'down' &&
      term?.role === 'leading' &&
      term.from > outage.knownUntil + 2 * STATE_TOLERANCE_MS;
    if (startBound !== 'latest') this.#confirmOutage(outage, at);
    return this.#mayHaveServed ? 'latest' : startBound;
  }

  addAbsence(observation: PeerObservation): void {
    const { role, vote, onlyConfirms } = observation;
    const last = this.periods.at(-1);
    if (onlyConfirms && (!last || isServing(last))) return;
    if (last && isServing(last)) {
      if (this.#isQueuedVote(observation, last)) return;
      this.#endService(last, observation);
    } else if (last) this.#checkForUnseenJoin(observation, last);
    if (vote) this.#lastVote = observation;
    if (role === 'down') this.#searchRound = undefined;
    else if (vote?.round !== undefined) this.#searchRound = Math.max(vote.round, this.#searchRound ?? 0);
    const current = this.periods.at(-1);
    if (current && !isServing(current)) this.#continueOutage(current, observation);
    else this.#begin(observation);
  }

  /** Ends a period of service at a sign of absence, or drops it if that sign disproves it. */
  #endService(service: InferredPeriod, observation: PeerObservation): void {
    const { at, how, vote, reporter } = observation;
    const hasFailed = this.#disproves(observation, service);
    this.#voteGapMs = hasFailed && vote ? at - (this.#lastVote?.at ?? at) : 0;
    if (hasFailed) {
      this.periods.pop();
      return;
    }
    this.#searchRound = undefined;
    if (vote) this.#addMissedEpoch(observation, service);
    if (vote || how === 'ended') return;
    if (service.role !== 'leading' || periodAt(reporter, at)?.role !== 'leading') {
      service.knownUntil = observation.doubtfulFrom ?? at;
      return;
    }
    // A leader drops only a follower, so that server's own term had ended unseen.
    const { location } = observation;
    const following = this.#begin({ at: shift(at, -1), role: 'following', reporter, location });
    Object.assign(following, { servingFrom: following.from, startBound: 'latest' });
  }

  /** Extends an outage to a further sign of absence. A new period begins if the state of the process changed. */
  #continueOutage(outage: InferredPeriod, observation: PeerObservation): void {
    const { at, until = at, role, how, isDelayed } = observation;
    if (isDelayed) return;
    // A leader that was cut off finds its old connections closed when it returns.
    if (how === 'ended' && isSeenOnlyByFormerLeader({ from: outage.knownUntil, to: at }, this.#witnesses))
      return;
    // Only a vote shows that a server which was down or silent is running.
    const isBack = how === 'looking' && processIn(outage, this.peerReports.get(outage)) !== 'running';
    this.#confirmOutage(outage, until);
    const hasChanged = role === 'down' ? outage.role !== 'down' : isBack || isJoining(outage);
    if (hasChanged) this.#begin(observation);
  }

  /** A line that is written long after a process ended comes from a new one. */
  addOwnLine({ at, reporter }: PeerObservation): void {
    const down = this.periods.at(-1);
    if (down?.role !== 'down' || at - down.from < reporter.timeoutMs) return;
    this.#confirmOutage(down, at);
    down.to = at;
    this.periods.push({ role: 'looking', from: at, to: at, knownUntil: down.knownUntil });
  }

  /** Extends the last period to the end of the logs. */
  finish(initial: InferredPeriod | undefined): void {
    const end = instant(Math.max(...this.#witnesses.map(({ periods }) => periods.at(-1)?.to ?? 0)));
    const service = this.periods.at(-1);
    // The next vote of a server that keeps looking was not yet due.
    const dueMs = this.#voteGapMs > SAME_EVENT_MS ? 2 * this.#voteGapMs : 0;
    const isLongSearch = initial?.role === 'looking' && initial.to - initial.from > 2 * STATE_TOLERANCE_MS;
    const ownDueMs = isLongSearch && this.periods.at(-2) === initial ? STATE_TOLERANCE_MS : 0;
    const mayHaveJoined =
      service?.startBound === 'earliest' && end - service.from < Math.max(dueMs, ownDueMs);
    if (mayHaveJoined) this.periods.pop();
    const last = this.periods.at(-1);
    if (!last) return;
    if (last !== initial) last.to = instant(Math.max(last.from, end));
    const isServed = unwatchedMs({ from: end - 1, to: end }, this.#witnesses, isServing) === 0;
    const slackMs = last.role === 'leading' && isServed ? (this.#witnesses[0]?.timeoutMs ?? 0) : 0;
    const isWatched = (): boolean =>
      !mayHaveJoined &&
      !this.#mayHaveJoinedUnseen(last, end) &&
      this.#unwatchedMs(last, end) <= (isServed ? MAX_VOTE_GAP_MS : STATE_TOLERANCE_MS);
    if (isServing(last) ? end - last.knownUntil <= slackMs : !isJoining(last) && isWatched())
      last.knownUntil = Infinity;
  }

  /** Takes back the last gap of an outage if the server now has a later epoch, or newer data than when first seen. */
  #checkForUnseenJoin({ at, vote, reporter }: PeerObservation, outage: InferredPeriod): void {
    if (!vote || vote.leader !== vote.serverId) return;
    const last = this.#lastVote;
    const service = this.periods.findLast(isServing);
    if (outage === this.periods[0] && at - outage.knownUntil > reporter.timeoutMs)
      this.#mayHaveServed ||= Number(vote.zxid) > Number(last?.vote?.zxid);
    this.#noteGap(outage, at);
    const epoch = last && last.at >= (service?.to ?? 0) ? last.vote?.epoch : service?.epoch;
    if (!this.#lastGap || !(Number(vote.epoch) > Number(epoch))) return;
    this.#lastGap.period.knownUntil = this.#lastGap.from;
    this.#mayHaveServed = true;
  }

  #noteGap(period: InferredPeriod, to: number): void {
    if (this.#mayHaveServed || period.role === 'down') return;
    const from = period.knownUntil;
    if (unwatchedMs({ from, to }, this.#witnesses, isActiveLeader) > 2 * STATE_TOLERANCE_MS)
      this.#lastGap = { period, from };
  }

  /** Whether a vote was sent before its sender won an election, or before the join that was just logged. */
  #isQueuedVote({ at, vote }: PeerObservation, service: InferredPeriod): boolean {
    const isOld = isAtMost(vote?.round, this.#election?.round) || isBelow(vote?.epoch, service.epoch);
    if (service.role === 'leading' && isOld && at <= service.knownUntil) return true;
    return (
      vote !== undefined &&
      service.startBound === undefined &&
      !service.beganBefore &&
      at - service.from < SAME_EVENT_MS &&
      !isBelow(this.#searchRound, vote.round ?? 0)
    );
  }

  /** Whether an observation shows that the server never got to serve in its last period. */
  #disproves({ at, until = at, role, vote, reporter }: PeerObservation, service: InferredPeriod): boolean {
    if (role !== 'looking') return false;
    // Only a vote suggested that it had joined, and a server that has ever joined has an epoch.
    if (service.startBound && vote?.epoch === 0 && at - service.from < MAX_VOTE_GAP_MS) return true;
    if (this.periods.length < 2) return false;
    const ms = (service.role === 'leading' ? until : at) - service.from;
    const last = this.#lastVote?.vote;
    if (ms < SAME_EVENT_MS) return true;
    if (service.startBound !== 'earliest' || !vote || !last || (vote.epoch ?? 0) > (last.epoch ?? 0))
      return false;
    // A server that served has newer data. One that keeps looking doubles the time between its votes, and one
    // that fails to sync votes again after its timeout.
    const dueMs = Math.min(MAX_VOTE_GAP_MS, Math.max(3 * this.#voteGapMs, 2.5 * reporter.timeoutMs));
    // The round alone proves nothing, because a server that joins takes its leader's round again.
    const isRepeat = vote.round === last.round && SLOWEST_VOTES_MS <= ms && ms < MAX_VOTE_GAP_MS;
    return vote.zxid === last.zxid && (ms < dueMs || isRepeat);
  }

  /** Begins the outage at the first election whose epoch the sender of a vote has never been in. */
  #addMissedEpoch(observation: PeerObservation, service: InferredPeriod): void {
    const { at, reporter, vote: { epoch = 0 } = {} } = observation;
    // A server whose data was deleted has epoch 0.
    if (epoch <= 0) return;
    const missed = periodsEndingAfter(reporter, service.knownUntil, at).find(
      (period) =>
        period.from > service.knownUntil &&
        !period.beganBefore &&
        isServing(period) &&
        (period.epoch ?? 0) > epoch,
    );
    if (!missed) return;
    const how = at - missed.from < 2 * reporter.timeoutMs ? 'looking' : 'missed';
    const since = how === 'missed' ? (missed.servingFrom ?? missed.from) : shift(missed.from, -1);
    this.#begin({ ...observation, at: since, until: at, how });
  }

  /** Notes that an outage lasted until `at`, unless the server may have served in between. */
  #confirmOutage(outage: InferredPeriod, at: number): void {
    this.#noteGap(outage, at);
    // A search for a leader is repeated, but a start is announced only once.
    const maxMs = outage.role === 'down' ? 2 * STATE_TOLERANCE_MS : MAX_VOTE_GAP_MS;
    this.#mayHaveServed ||=
      (isJoining(outage) && at - outage.knownUntil > STATE_TOLERANCE_MS) ||
      this.#mayHaveJoinedUnseen(outage, at) ||
      (at - outage.knownUntil > maxMs && this.#unwatchedMs(outage, at) > maxMs);
    if (!this.#mayHaveServed) outage.knownUntil = Math.max(outage.knownUntil, at);
  }

  /** Whether a leader's log begins in a span, and so lacks the joins before that. */
  #hasLateLeaderLog(from: number, to: number): boolean {
    return this.#witnesses.some(
      ({ periods: [first] }) => first?.role === 'leading' && from < first.from && first.from < to,
    );
  }

  /** Whether a leader served without a log, or before its log begins, and no other log would show who joined it. */
  #mayHaveJoinedUnseen({ role, knownUntil: from }: InferredPeriod, to: number): boolean {
    if (role !== 'down' && this.#hasLateLeaderLog(from, to)) return true;
    if (isSeenOnlyByFormerLeader({ from, to }, this.#witnesses)) return true;
    if (this.#hasVotes) return false;
    const msWithout = (test: (period: RolePeriod) => boolean): number =>
      unwatchedMs({ from, to }, this.#witnesses, test);
    return msWithout(isActiveLeader) - msWithout(isServing) > STATE_TOLERANCE_MS;
  }

  /**
   * Any running server would notice a start, and any in the quorum the votes of one that returns. If those votes
   * just stop, only the leader's log shows whether their sender joined.
   */
  #unwatchedMs(outage: InferredPeriod, to: number): number {
    const process = processIn(outage, this.peerReports.get(outage));
    return unwatchedMs({ from: outage.knownUntil, to }, this.#witnesses, (period) =>
      outage.role === 'down'
        ? period.role !== 'down'
        : isServing(period) && (process !== 'running' || period.role === 'leading'),
    );
  }

  #begin({ at, until = at, role, how, reporter, location }: PeerObservation): InferredPeriod {
    const current = this.periods.at(-1);
    const from = current && at < current.from ? current.from : at;
    if (current) current.to = from;
    const period = { role, from, to: from, knownUntil: until, location: { ...location, byteOffset: 0 } };
    this.periods.push(period);
    if (how) this.peerReports.set(period, { how, reporter, location, loggedAt: until });
    return period;
  }
}

const isActiveLeader = (period: RolePeriod): boolean => period.role === 'leading' && isServing(period);

/** Whether a server had a role but did not serve yet. No peer logs the end of a sync, or a new leader's quorum. */
const isJoining = (period: RolePeriod): boolean => isMemberRole(period) && !isServing(period);

/** Whether two values are both known, and different. */
export const differ = (a: number | undefined, b: number | undefined): boolean => (a ?? b) !== (b ?? a);

/** What a period shows about the process. A peer's timeout shows only that the server did not respond. */
export function processIn(
  { role }: RolePeriod,
  report: PeerReport | undefined,
): 'running' | 'down' | 'unresponsive' {
  if (role === 'down' || role === 'starting') return 'down';
  return report?.how === 'silence' || report?.how === 'missed' ? 'unresponsive' : 'running';
}

/** Whether a server was available before its first observation. One that only looks for a leader may have just started. */
function wasAvailableBefore({ role, how, reporter, vote }: PeerObservation): boolean {
  if (how !== 'looking') return role === 'looking' || role === 'down';
  const [first] = reporter.periods;
  // Each process counts its elections from 1, so this log begins in the first one.
  const isFirstElection = first?.role === 'looking' && vote?.round === 1;
  return first?.beganBefore === true && !isFirstElection;
}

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
