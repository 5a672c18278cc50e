import { t } from '#translate';
import { countBelow } from '../../../log/bisect.ts';
import { type Instant, instant, type Interval } from '../../../log/instant.ts';
import { ELECTION_RETRY_MS } from '../../../log/tolerances.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { type Cluster, isPartlyLogged, isServing, type Server, shortestTimeoutOf } from '../../cluster.ts';
import type { LogMessage } from '../../messages/logMessage.ts';
import { ALL_TIME, type Message, type MessageKind, messagesOf } from '../../messages/messages.ts';
import type { TroubleMessage } from '../../messages/troubleMessage.ts';
import { serverName } from '../../names.ts';
import { keepNewest } from '../../omissions.ts';
import { STATE_TOLERANCE_MS } from '../history/coverage.ts';
import { impliedLeaderships } from '../roles/impliedLeader.ts';
import { isGap, lostSightAt } from '../roles/periods.ts';
import { failedJoins, failedStarts, lastFailure } from './failedStarts.ts';
import { isFirstElection, waitedMs } from './firstElection.ts';
import { failuresIn, outagesOf, type ServerOutage } from './outages.ts';
import { MAX_NORMAL_STARTUP_MS, statedOutages } from './statedOutages.ts';

/** A period in which a server has not yet joined, as opposed to an outage after it lost a role. */
export interface JoinWait extends ServerOutage {
  /** The evidence that it was unavailable: its roles, messages that only such a server logs, or nothing. */
  readonly shownBy: 'roles' | 'messages' | 'nothing';
  /** True if it is reported only if a rule finds a cause. */
  readonly needsCause?: true;
}

export const isWait = (outage: ServerOutage): outage is JoinWait => 'shownBy' in outage;

/** Whether a wait is too long to be normal, or ends in a failure. */
export function isNotableWait(wait: JoinWait): boolean {
  const { server, from, to, isOpen, isStartUnknown, shownBy, nextRole } = wait;
  if (shownBy === 'nothing') return false;
  if (isOpen ? lastFailure(wait) : failedStarts(wait)[0]) return true;
  if ((isOpen ?? shownBy === 'messages') && failuresIn(server, wait).length > 0) return true;
  if (shownBy === 'messages' && isOpen) return true;
  if (shownBy === 'roles' && isStartUnknown) return nextRole.beganBefore ?? to - from >= server.timeoutMs;
  // On a busy host, a start alone may take several timeouts.
  const startedAt = nextRole.role === 'starting' ? nextRole.to : from;
  return to - from >= MAX_NORMAL_STARTUP_MS || (isOpen === true && to - startedAt >= 2 * server.timeoutMs);
}

/** Finds the times in which a server may have been failing to start or to join. */
export async function waitsToJoin(server: Server, cluster: Cluster): Promise<JoinWait[]> {
  if (server.logs.length === 0) return waitsByVotes(server);
  const hasRoles = !isPartlyLogged(server) && server.periods.some(({ role }) => role !== 'unknown');
  if (!hasRoles) return waitsByMessages(server, cluster);
  const outages = outagesOf(server);
  const waits: JoinWait[] = [];
  for (const part of coveredParts(server)) {
    const wait = waitByRoles(server, part, outages);
    if (!wait || (await isFirstElection(wait, cluster))) continue;
    const { isOpen, ...rest } = wait;
    // No log shows how an open wait in an earlier part ended.
    waits.push(isOpen && part.at(-1) !== server.periods.at(-1) ? { ...rest, isEndUnknown: true } : wait);
  }
  return waits;
}

/** Splits a server's roles at each time that no log covers. */
function coveredParts({ periods }: Server): RolePeriod[][] {
  const parts: RolePeriod[][] = [[]];
  for (const period of periods)
    if (isGap(period)) parts.push([]);
    else parts.at(-1)?.push(period);
  return parts;
}

/** Finds the wait of a server without a log, which kept voting although its peer had a leader. */
function waitsByVotes(server: Server): JoinWait[] {
  const [nextRole, next] = server.periods;
  if (
    !nextRole ||
    server.peerReports?.get(nextRole)?.how !== 'looking' ||
    (nextRole.knownUntil ?? 0) < nextRole.to ||
    (next && !isServing(next))
  )
    return [];
  const { from, to } = nextRole;
  const lostRole = { role: 'unknown', from, to: from } as const;
  return [{ server, lostRole, nextRole, from, to, shownBy: 'roles', ...(!next && { isOpen: true }) }];
}

const ACTIVE_ROLES: ReadonlySet<RolePeriod['role']> = new Set(['following', 'leading', 'observing']);

/** Finds the wait from the first role in a part of a server's logs until the server was first available. */
function waitByRoles(
  server: Server,
  part: readonly RolePeriod[],
  outages: readonly ServerOutage[],
): JoinWait | undefined {
  const { timeoutMs } = server;
  const [first, second] = part;
  const periods = part.slice(first?.role === 'unknown' ? 1 : 0);
  const serving = periods.find(isServing);
  const beforeServing = serving ? periods.slice(0, periods.indexOf(serving)) : periods;
  const nextRole = beforeServing[0];
  const last = beforeServing.at(-1);
  if (!first || !nextRole || !last || beforeServing.some(({ role }) => role === 'unknown')) return undefined;
  if (outages.some(({ from, to }) => from <= last.to && to >= first.from)) return undefined;
  // The lines just before the first role, or before the exit, often say what is wrong.
  const from =
    nextRole === second && nextRole.from - first.from < timeoutMs && nextRole.role !== 'starting'
      ? first.from
      : nextRole.from;
  const wait: JoinWait = {
    server,
    lostRole: { role: 'unknown', from, to: from },
    nextRole,
    from,
    to: serving?.servingFrom ?? last.to,
    shownBy: 'roles',
    ...(nextRole.role !== 'starting' &&
      nextRole.role !== 'down' &&
      from === first.from && { isStartUnknown: true }),
  };
  const knownUntil = lostSightAt(server, wait);
  if (knownUntil !== undefined) return { ...wait, to: knownUntil, knownUntil, isEndUnknown: true };
  // Some versions and log levels never say that a server is available in its role.
  const attempts = beforeServing.filter(({ role }) => ACTIVE_ROLES.has(role));
  const mayHaveBeenAvailable = attempts.some((period) => period.to - period.from > 3 * timeoutMs);
  const hasFailed =
    serving !== undefined ||
    !ACTIVE_ROLES.has(last.role) ||
    attempts.length > 2 ||
    failedJoins(wait).length > 0;
  if (!mayHaveBeenAvailable && hasFailed) return serving ? wait : { ...wait, isOpen: true };
  return serving || (!mayHaveBeenAvailable && attempts.length < 2)
    ? undefined
    : { ...wait, shownBy: 'nothing', isEndUnknown: true, knownUntil: nextRole.from };
}

/** The messages that only an available server logs. */
const AVAILABLE: readonly MessageKind[] = [
  'serving-began',
  'session-established',
  'session-expired',
  'session-tracked',
  'zxid-expected-after-joining',
];

/**
 * Whether a message shows an available server. An unexpected zxid does not count if the class `Learner` logs
 * it, because that also happens during a sync.
 */
const showsAvailable = ({ kind, fields }: Message): boolean =>
  kind !== undefined &&
  AVAILABLE.includes(kind) &&
  (kind !== 'zxid-expected-after-joining' || fields['class'] !== 'Learner');

/** The messages that only an unavailable server logs. */
const UNAVAILABLE: readonly MessageKind[] = [
  'database-unreadable',
  'election-started',
  'election-waiting',
  'leader-unreachable',
  'quorum-port-taken',
  'role-lost',
  'server-not-ready',
  'start-failed',
  'unrecoverable-error',
];

const refusesClient = ({ kind, text, exceptions }: LogMessage): boolean =>
  kind === 'server-not-ready' ||
  [text, exceptions[0]?.message].some((message) => message?.includes('ZooKeeperServer not running'));

const showsUnavailable = (message: Message): boolean =>
  (message.kind !== undefined && UNAVAILABLE.includes(message.kind)) || refusesClient(message);

/**
 * Adjusts a server's messages for the times when its followers' logs show that it was the leader. It adds
 * those followers' lines, and removes refusals of clients, which are normal with leaderServes=no.
 */
async function withLeaderships(
  messages: readonly Message[],
  server: Server,
  cluster: Cluster,
): Promise<Message[]> {
  if (!messages.some(showsUnavailable)) return [...messages];
  const leaderships = await impliedLeaderships(server, cluster);
  const isLeading = (at: number): boolean =>
    leaderships.some(({ firstWrite, to }) => firstWrite.at <= at && at < to);
  return [
    ...messages.filter((message) => !(refusesClient(message) && isLeading(message.at))),
    ...leaderships.map(({ firstWrite }) => firstWrite),
  ].sort((a, b) => a.at - b.at);
}

/** Only this many of a server's latest waits are analysed. */
const MAX_WAITS = 100;

/** A server logs these as it loses its leader or a learner, so it had a role until then. */
const LOSSES = ['learner-lost-leader', 'leader-gave-up', 'leader-lost-learner'];

/** A server logs these once for each election, so they show nothing of the time between two of them. */
const marksElection = ({ kind }: Message): boolean => kind === 'election-started' || kind === 'role-lost';

/** The first timeout of an election is shorter than this, in ms. */
const FIRST_WAIT_MS = 1_000;

const beginsElection = (message: Message): boolean =>
  marksElection(message) || (message.kind === 'election-waiting' && waitedMs(message) < FIRST_WAIT_MS);

/**
 * Splits messages into runs. A run ends at a sign that the server was available, at a long silence, or some
 * time after the end of an election. A new election also shows that the previous one had ended.
 */
function runsOf(messages: readonly Message[], server: Server, electedAt: readonly number[]): Message[][] {
  const timeoutMs = shortestTimeoutOf(server);
  const runs: Message[][] = [[]];
  // Searching the run for it each time would take quadratic time in a flood of warnings.
  let lastSign: Message | undefined;
  for (const message of messages) {
    const { at, kind = '' } = message;
    const run = runs.at(-1) ?? [];
    // Failed attempts to join follow each other quickly. A loss long after the last one means that the server
    // had joined in between.
    const wasInRole = LOSSES.includes(kind) && at - (lastSign?.at ?? 0) > timeoutMs;
    const elected = electedAt[countBelow(electedAt, (lastSign ?? run[0])?.at ?? at)] ?? Infinity;
    if (showsAvailable(message)) runs.push([]);
    else if (wasInRole || at - elected > timeoutMs || at - (run.at(-1)?.at ?? at) > ELECTION_RETRY_MS)
      runs.push([message]);
    else if (beginsElection(message) && at - (lastSign?.at ?? at) > timeoutMs)
      // The failed connections just before it belong to the new election.
      runs.push([...run.splice(run.findLastIndex((other) => at - other.at > FIRST_WAIT_MS) + 1), message]);
    else run.push(message);
    if (runs.at(-1) !== run) lastSign = runs.at(-1)?.findLast(showsUnavailable);
    else if (showsUnavailable(message)) lastSign = message;
  }
  return runs;
}

/**
 * Finds the messages of a run that show the server as unavailable. `shownMs` is the duration that they prove.
 */
function signsIn(run: readonly Message[]): { signs: Message[]; shownMs: number } {
  // Failed connections count only if they go to several peers. A server that has a leader connects only to
  // the one peer that asks for its vote.
  const failedConnects = run.filter(({ kind }) => kind === 'peer-unreachable');
  const triesSeveralPeers = new Set(failedConnects.map(({ fields }) => fields['peerMyid'])).size > 1;
  const signs = run.filter(
    (message) => showsUnavailable(message) || (triesSeveralPeers && message.kind === 'peer-unreachable'),
  );
  // Signs must come from three different seconds. Two may be separate short outages, because a log of
  // warnings does not show the time in between.
  const seconds = new Set(signs.map(({ at }) => Math.floor(at / 1_000)));
  const spanMs = seconds.size > 2 ? (signs.at(-1)?.at ?? 0) - (signs[0]?.at ?? 0) : 0;
  return { signs, shownMs: Math.max(spanMs, ...signs.slice(-10).map(waitedMs)) };
}

/** Finds the waits in a log without roles by its warnings. */
async function waitsByMessages(server: Server, cluster: Cluster): Promise<JoinWait[]> {
  const { span } = cluster;
  const { timeoutMs } = server;
  const stateMessages = await messagesOf(server, [...AVAILABLE, ...UNAVAILABLE], ALL_TIME);
  const messages = [...(await messagesOf(server, 'warnings', ALL_TIME)), ...stateMessages].sort(
    (a, b) => a.at - b.at,
  );
  const electedAt = (await messagesOf(server, ['election-won', 'election-decided'], ALL_TIME)).map(
    ({ at }) => at,
  );
  const runs = runsOf(await withLeaderships(messages, server, cluster), server, electedAt);
  const wasAvailable = stateMessages.some(showsAvailable);
  const logSpan = loggedSpan(server, messages);
  const joins = await Promise.all(
    cluster.servers.map((peer) => messagesOf(peer, ['zxid-expected-after-joining'])),
  );
  // Enough followers for a quorum logged their first write, and this server may be their leader.
  const hasEpochBegun = (after: number): boolean =>
    joins.filter((lines) => (lines.at(-1)?.at ?? 0) > after).length * 2 >= Math.max(1, cluster.voters);
  // The logs of its peers outrank its warnings.
  const observed = server.peerReports && server.periods.at(-1);
  const stated = statedOutages(cluster).findLast(
    (outage) => outage.server === server && outage.stated.nextRole,
  );
  const joinedAt = observed?.role === 'leading' ? observed.servingFrom : stated?.to;
  const lastElectedAt = electedAt.at(-1);
  const hasJoinedSince = (lastSign: number): boolean =>
    (joinedAt !== undefined && lastSign < joinedAt + STATE_TOLERANCE_MS) ||
    (lastElectedAt !== undefined && lastSign <= lastElectedAt);
  const isStillRefusing = (lastSign: number, times: readonly number[]): boolean => {
    const usualGapMs = lastSign - (times.findLast((at) => at < lastSign) ?? lastSign);
    return (span?.to ?? lastSign) - lastSign <= STATE_TOLERANCE_MS + usualGapMs && !hasEpochBegun(lastSign);
  };
  const waits = runs.flatMap((run): JoinWait[] => {
    const first = run[0];
    const last = run.at(-1);
    if (!first || !last || run.every(marksElection)) return [];
    const { signs, shownMs } = signsIn(run);
    // A second process that failed to bind its port did not end the server, if the log continues.
    const failures = failuresIn(server, { from: first.at, to: last.at }).filter(
      (failure) =>
        !isCausedByLostLeader(failure) && (run === runs.at(-1) || !failure.text.includes('BindException')),
    );
    const isProven = failures.length > 0 || shownMs >= timeoutMs;
    const isLast = run === runs.at(-1) && (span?.to ?? last.at) - last.at <= ELECTION_RETRY_MS;
    // Any server warns now and then, for example about peers that are starting.
    if (!isProven && (!isLast || (wasAvailable && signs.length === 0))) return [];
    const times = [...signs, ...failures].map(({ at }) => at).sort((a, b) => a - b);
    const [firstSign = first.at, lastSign = last.at] = isProven ? [times[0], times.at(-1)] : [];
    // The warnings just before the first sign often say what is wrong.
    const startedAt = run.find(({ at }) => firstSign - at <= timeoutMs)?.at ?? first.at;
    const isFromStart =
      run === runs.find(({ length }) => length > 0) && !wasAvailable && startedAt - logSpan.from <= timeoutMs;
    const from = isFromStart ? logSpan.from : startedAt;
    // Warnings also end when the trouble does. Refused clients count only while they keep coming.
    const isFailing = [...signs, ...failures].some(
      (sign) => last.at - sign.at <= timeoutMs && !refusesClient(sign) && sign.kind !== 'role-lost',
    );
    // In a filtered log, an error proves only its own moment, unless its exception shows a lasting fault.
    const isLasting =
      shownMs >= timeoutMs || (isProven && !isPartlyLogged(server)) || failures.some(isKnownThreadDeath);
    const goesOn = last.at - lastSign <= timeoutMs && (isFailing || isStillRefusing(lastSign, times));
    const isOpen = isLast && isLasting && goesOn && !hasJoinedSince(lastSign);
    const to = isOpen ? logSpan.to : lastSign;
    return [
      {
        server,
        lostRole: { role: 'unknown', from, to: from },
        nextRole: { role: failures.length > 0 ? 'down' : 'looking', from, to },
        from,
        to,
        shownBy: isProven ? 'messages' : 'nothing',
        ...(isOpen ? { isOpen } : { isEndUnknown: true, knownUntil: from }),
        ...(isFromStart && failures.length === 0 && { isStartUnknown: true }),
      },
    ];
  });
  const provenWaits = waits.filter(({ shownBy }) => shownBy !== 'nothing');
  const newest = keepNewest(provenWaits, MAX_WAITS, server, () =>
    t('Only the last {0} periods in which {1} was unavailable were analysed.', MAX_WAITS, serverName(server)),
  );
  return [...newest, ...waits.filter(({ shownBy }) => shownBy === 'nothing')];
}

/**
 * Whether a thread died only because its connection to the leader ended. The server then rejoins as usual.
 */
const isCausedByLostLeader = ({ kind, text }: TroubleMessage): boolean =>
  kind === 'critical-thread-died' && text.includes('java.net.Socket');

const isKnownThreadDeath = ({ kind, exceptions }: TroubleMessage): boolean =>
  kind === 'critical-thread-died' && exceptions.length > 0;

function loggedSpan({ periods }: Server, messages: readonly { readonly at: Instant }[]): Interval {
  return {
    from: instant(Math.min(periods[0]?.from ?? Infinity, messages[0]?.at ?? Infinity)),
    to: instant(Math.max(periods.at(-1)?.to ?? -Infinity, messages.at(-1)?.at ?? -Infinity)),
  };
}
