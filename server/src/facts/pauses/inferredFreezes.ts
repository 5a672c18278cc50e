import { t } from '#translate';
import { countBelow, firstIndexWhere } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { type Instant, instant, type Interval, shift } from '../../log/instant.ts';
import { PAUSE_TOLERANCE_MS, RESUME_MS } from '../../log/tolerances.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { NETWORK_FAILURES } from '../../zookeeper/exceptions/networkFailures.ts';
import {
  type Cluster,
  isPartlyLogged,
  isServing,
  MAX_UNLOGGED_MS,
  periodAt,
  type Server,
  type ServerPause,
  shortestTimeoutOf,
  timeoutAt,
  troublesBetween,
} from '../cluster.ts';
import { failedWith } from '../messages/stackTrace.ts';
import type { TroubleCategory, TroubleMessage } from '../messages/troubleMessage.ts';
import { serverName } from '../names.ts';
import { isQuorumWithout } from '../quorum.ts';
import { STATE_TOLERANCE_MS } from '../state/history/coverage.ts';
import {
  lossSeenByNextLeader,
  lastHeardByWitness,
  type Witness,
  witnessAfter,
  witnessBefore,
} from '../state/roles/witnesses.ts';
import { slowFsyncBefore } from '../storage/slowFsync.ts';
import type { LogSilence } from './logSilences.ts';

type Inference = Pick<ServerPause, 'from' | 'how' | 'isLowerBound'>;

/** Finds the silences in a server's log during which the others timed out waiting for it. */
export function inferFreezes(
  server: Server,
  silences: readonly LogSilence[],
  span: Interval,
  cluster: Cluster,
): ServerPause[] {
  const candidates = [
    ...silenceBeforeLog(server, span, cluster),
    ...silences,
    ...silencesBeforeEnds(server, span),
  ];
  return candidates.flatMap((silence): ServerPause[] => {
    if (waitsForDisk(server, silence)) return [];
    const inference =
      inferFromTimeout(server, silence, cluster) ?? inferFromLateLoss(server, silence, cluster);
    // A quiet log may have been silent long before its server froze.
    return inference && inference.from <= span.to
      ? [{ server, ...inference, to: silence.to, cause: 'process', isOnlySilence: true }]
      : [];
  });
}

/**
 * Finds the silences between a process's last record and the time when its peers saw it end. A process that
 * hangs is often killed, so it never logs again.
 */
const silencesBeforeEnds = ({ periods }: Server, span: Interval): LogSilence[] =>
  periods
    .slice(
      firstIndexWhere(periods, (each) => each.from >= span.from),
      firstIndexWhere(periods, (each) => each.from > span.to) + 1,
    )
    .flatMap(({ silentSince: from, from: to }) =>
      from !== undefined && from <= span.to ? { from, to, isUnusual: false } : [],
    );

/**
 * Finds a silence that ended with the first line of a log. That line, on which the server lost its role, may
 * have triggered the log rotation. Only the peers then show when the server fell silent.
 */
function silenceBeforeLog(server: Server, span: Interval, cluster: Cluster): LogSilence[] {
  const [first, next] = server.periods;
  // An excerpt begins wherever it was cut.
  if (cluster.coverage.isSparse) return [];
  if (!first?.beganBefore || !next || next.from - first.from > server.timeoutMs || first.from < span.from)
    return [];
  const timeout = witnessBefore(first.from, server, cluster)?.trouble ?? lossSeenByNextLeader(first, cluster);
  if (!timeout || timeout.at > first.from || first.from - timeout.at > MAX_UNLOGGED_MS) return [];
  // It may have timed out too, on a line just before its log begins.
  if (first.from - timeout.at <= 2 * server.pingMs) return [];
  // If it lost its role together with a server that took one since, it had rejoined too.
  const isLaterRole = ({ servingFrom, to }: RolePeriod): boolean =>
    servingFrom !== undefined && servingFrom > timeout.at && Math.abs(to - next.from) <= STATE_TOLERANCE_MS;
  if (cluster.servers.some((other) => other !== server && other.periods.slice(0, -1).some(isLaterRole)))
    return [];
  const from = shift(timeout.at, -server.timeoutMs);
  return from <= span.to ? [{ from, to: first.from, isUnusual: false }] : [];
}

/** Infers a freeze from another server that timed out waiting for this one while its log was silent. */
function inferFromTimeout(server: Server, silence: LogSilence, cluster: Cluster): Inference | undefined {
  const witness = witnessAfter(silence.from, server, cluster);
  if (!witness || witness.trouble.at > silence.to + PAUSE_TOLERANCE_MS)
    return inferFromResume(server, silence, cluster);
  const { peer, trouble } = witness;
  if (
    loggedWhileAwaited(silence, witness) ||
    timedOutToo(server, silence, witness) ||
    noticedTimeout(server, trouble) ||
    mayBeRetransmission(silence, trouble, trouble.category === 'leader-silence' ? server : peer, cluster) ||
    wasSyncing(server, silence, trouble) ||
    hadDropped(server, silence, witness) ||
    keptOtherLearners(server, silence, trouble, cluster)
  )
    return undefined;
  return {
    from: instant(Math.max(silence.from, lastHeardByWitness(witness))),
    how: t('its log is silent, and {0} timed out waiting for it', serverName(peer)),
  };
}

/**
 * Whether a server logged while its peer was already waiting for it, which shows that it was running. This
 * also avoids blaming the learners when a frozen leader resumes and times out on them.
 */
function loggedWhileAwaited({ from }: LogSilence, { peer, trouble }: Witness): boolean {
  const waitedMs = Math.min(timeoutAt(peer, trouble.at), shortestTimeoutOf(peer));
  return from > trouble.at - waitedMs + Math.min(2 * peer.pingMs + PAUSE_TOLERANCE_MS, waitedMs / 2);
}

/**
 * Whether the silent server timed out as well, which shows that it was cut off. A learner that froze finds
 * the leader's pings in its socket instead.
 */
function timedOutToo(server: Server, { to }: LogSilence, { peer, trouble }: Witness): boolean {
  // On a lossy link, the leader's last packets still arrive after it gave up.
  const maxLaterMs = trouble.category === 'learner-silence' ? 2 * server.timeoutMs : 2 * peer.pingMs;
  return to - trouble.at <= maxLaterMs && timedOutAt(server, to);
}

/** Three retransmissions delay a packet by up to this long, in ms. */
const RETRANSMISSIONS_MS = 1_500;
/** Other failures within this time show that a link loses packets, in ms. */
const LOSSY_MS = 120_000;

/** Whether a lost packet explains why a server noticed a timeout late, because its leader's links keep failing. */
function mayBeRetransmission(
  { to }: LogSilence,
  { at }: TroubleMessage,
  leader: Server,
  cluster: Cluster,
): boolean {
  if (to - at > RETRANSMISSIONS_MS) return false;
  const times = linkFailuresOf(leader, cluster);
  return countBelow(times, at + LOSSY_MS) - countBelow(times, at - LOSSY_MS) >= 2;
}

/** Returns when a leader's links timed out although both ends were running. */
const linkFailuresOf = cached((leader: Server, { servers }: Cluster): Float64Array => {
  const failures = servers.flatMap((learner) => [
    ...learner.troubles.filter(({ category, at }) => {
      const term =
        category === 'leader-silence' ? periodAt(leader, shift(at, -learner.timeoutMs)) : undefined;
      return term?.role === 'leading' && term.to > at + leader.timeoutMs + RETRANSMISSIONS_MS;
    }),
    ...leader.troubles.filter(
      (loss) =>
        loss.category === 'learner-silence' &&
        loss.learnerId === learner.myid &&
        noticedTimeout(learner, loss),
    ),
  ]);
  return Float64Array.from(failures, ({ at }) => at).sort();
});

/**
 * Whether a learner was syncing. It logs nothing while it receives a snapshot, and the leader gives up after
 * initLimit.
 */
function wasSyncing(server: Server, { from }: LogSilence, { category, at }: TroubleMessage): boolean {
  const period = periodAt(server, shift(from, 1));
  if (category !== 'learner-silence' || !period || period.role === 'leading') return false;
  return !isServing(period) || (period.servingFrom ?? period.from) > at;
}

/**
 * Whether a leader had dropped a learner before it fell silent. It sends that learner no more pings, so the
 * learner's timeout says nothing about the leader. On a slow link, that timeout can come much later.
 */
function hadDropped(leader: Server, { from }: LogSilence, { peer, trouble }: Witness): boolean {
  if (trouble.category !== 'leader-silence' || peer.myid === undefined || isPartlyLogged(peer)) return false;
  const period = periodAt(peer, from);
  if (!period || !isServing(period) || period.to < trouble.at) return false;
  return troublesBetween(leader, { from: instant(period.servingFrom ?? period.from), to: from }).some(
    ({ learnerId, replacedAt }) => learnerId === peer.myid && replacedAt === undefined,
  );
}

/** Whether a leader kept any of its learners. One that froze for longer than the timeout loses them all. */
function keptOtherLearners(
  server: Server,
  { to }: LogSilence,
  { category, at }: TroubleMessage,
  { servers }: Cluster,
): boolean {
  const until = at + 2 * server.pingMs;
  if (category !== 'leader-silence' || to <= until) return false;
  return servers.some((other) => {
    const period = isPartlyLogged(other) ? undefined : periodAt(other, shift(at, -server.timeoutMs));
    if (period?.role !== 'following' || !isServing(period)) return false;
    // A follower that froze as well loses its role only when it resumes.
    const followedUntil = Math.min(period.to, period.knownUntil ?? period.to);
    const resumedAt = period === other.periods.at(-1) ? at : to;
    return followedUntil > resumedAt + server.timeoutMs;
  });
}

/** Infers the freeze of a follower that lost its leader far later than its timeout allows. */
function inferFromLateLoss(server: Server, silence: LogSilence, cluster: Cluster): Inference | undefined {
  const { periods, timeoutMs, pingMs } = server;
  const rolePeriod = periodAt(server, shift(silence.to, -1)) ?? periods[0];
  if (
    rolePeriod?.role !== 'following' ||
    rolePeriod.to > silence.to + RESUME_MS ||
    rolePeriod === periods.at(-1)
  )
    return undefined;
  const loss = lossSeenByNextLeader(rolePeriod, cluster);
  if (!loss || loss.at < silence.from) return undefined;
  const lateMs = silence.to - loss.at - 4 * pingMs;
  // If the next leader only timed out, the old one may have kept pinging this follower. The follower then
  // counts as late only if it reports a timeout too.
  const isLate =
    loss.category === 'leader-silence' ? lateMs > 0 && timedOutAt(server, silence.to) : lateMs > timeoutMs;
  const how = t('its log is silent, although it should have timed out waiting for the leader');
  return isLate ? { from: loss.at, how, isLowerBound: true } : undefined;
}

/** Infers a leader's freeze without the logs of its peers: when it logs again, they have given up on it. */
function inferFromResume(
  server: Server,
  { from, to, isUnusual }: LogSilence,
  cluster: Cluster,
): Inference | undefined {
  if (to - from < server.timeoutMs || periodAt(server, from)?.role !== 'leading') return undefined;
  const lookingPeers = cluster.members.filter(({ periods, peerReports }) =>
    periods.some(
      (period) =>
        peerReports?.has(period) && period.role === 'looking' && Math.abs(period.from - to) < RESUME_MS,
    ),
  );
  const hasElection = !isQuorumWithout(lookingPeers, to, cluster);
  if (!hasElection && !foundLearnersGone(server, to, cluster)) return undefined;
  const how = hasElection
    ? t('its log is silent, and the other servers started a leader election')
    : t('its log is silent, and afterwards it found that its followers had closed their connections');
  // A quiet log may have been silent before the freeze, so only the peers' timeout counts as frozen.
  return isUnusual ? { from, how } : { from: shift(to, -server.timeoutMs), how, isLowerBound: true };
}

/**
 * Whether a leader timed out on one learner and saw another close its connection, both at one moment, and so
 * lost its quorum. A running leader sees each when it happens, and a broken network delivers no close.
 */
function foundLearnersGone(server: Server, at: Instant, cluster: Cluster): boolean {
  const losses = troublesBetween(server, { from: at, to: shift(at, IMMEDIATE_MS) });
  const { closed, reset } = NETWORK_FAILURES;
  const gone = cluster.members.filter(({ myid }) =>
    losses.some(({ learnerId }) => myid !== undefined && learnerId === myid),
  );
  // A follower of a frozen leader times out. One that lost its connection otherwise shows that the leader ran.
  const hasLostOtherwise = (learner: Server): boolean =>
    troublesBetween(learner, { from: shift(at, -server.pingMs), to: shift(at, server.pingMs) }).some(
      ({ category }) => category === 'leader-hung-up',
    ) && !timedOutAt(learner, shift(at, -server.pingMs));
  const closers = gone.filter(({ myid }) =>
    losses.some(({ category, learnerId }) => category === 'learner-hung-up' && learnerId === myid),
  );
  if (closers.length > 0 && closers.every(hasLostOtherwise)) return false;
  const hasSteppedDown = periodAt(server, shift(at, server.timeoutMs))?.role !== 'leading';
  return (
    losses.some(({ category, lacksAck }) => category === 'learner-silence' && !lacksAck) &&
    losses.some((loss) => loss.category === 'learner-hung-up' && failedWith(loss, closed, reset)) &&
    (hasSteppedDown || !isQuorumWithout(gone, at, cluster))
  );
}

/**
 * Whether a server logged again while an fsync was still running. That indicates a slow disk: after a freeze,
 * the fsync would end at once.
 */
function waitsForDisk(server: Server, { to }: LogSilence): boolean {
  const fsync = slowFsyncBefore(to, server);
  return fsync !== undefined && fsync.at > to + PAUSE_TOLERANCE_MS;
}

/** A server was running if it logs within this time that its leader closed the connection. */
const IMMEDIATE_MS = 100;

/**
 * Returns how soon after a timeout the other end must react, to show that it was running. The shorter the timeout,
 * the likelier a freeze ends just after it.
 */
export const atOnceMs = (server: Server, at: Instant): number =>
  Math.min(RESUME_MS, timeoutAt(server, at) / 10);

/** Whether a server saw a connection close at a moment, or within `ms` after it. */
const sawClose = (server: Server, close: TroubleCategory, at: Instant, ms = IMMEDIATE_MS): boolean =>
  troublesBetween(server, { from: shift(at, -IMMEDIATE_MS), to: shift(at, ms) }).some(
    ({ category }) => category === close,
  );

/** Whether a server noticed at once that it was dropped for a write that it did not acknowledge. */
export const noticedAtOnce = (server: Server, { at, lacksAck }: TroubleMessage): boolean =>
  lacksAck === true && sawClose(server, 'leader-hung-up', at);

/**
 * Whether a server saw its connection close just as the other end timed out on it. That makes a freeze
 * unlikely, because it would have had to end at that very moment.
 */
const noticedTimeout = (server: Server, { category, at, lacksAck }: TroubleMessage): boolean =>
  category === 'leader-silence'
    ? sawClose(server, 'learner-hung-up', at)
    : sawClose(
        server,
        'leader-hung-up',
        at,
        lacksAck ? IMMEDIATE_MS : Math.max(IMMEDIATE_MS, atOnceMs(server, at)),
      );

/** Whether a server itself timed out waiting for others when it logged again, or just after. */
const timedOutAt = (server: Server, at: Instant): boolean =>
  troublesBetween(server, { from: shift(at, -PAUSE_TOLERANCE_MS), to: shift(at, 3 * server.pingMs) }).some(
    ({ category }) => category === 'leader-silence' || category === 'learner-silence',
  );
