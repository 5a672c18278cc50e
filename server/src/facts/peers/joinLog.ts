import { cached } from '../../log/cached.ts';
import { instant, shift } from '../../log/instant.ts';
import { NARROW_CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import { withEnglishErrors } from '../../zookeeper/exceptions/systemErrors.ts';
import type { Cluster, Server } from '../cluster.ts';
import { type Message, type MessageKind, messagesOf } from '../messages/messages.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { lastPeriod } from '../state/roles/periods.ts';
import { type PeerAddress, lastAddressIn, WILDCARD } from './addresses.ts';

/** The messages that servers log as they start, connect to each other, vote and sync. */
const KINDS: readonly MessageKind[] = [
  'client-port-bound',
  'duplicate-myid',
  'election-handshake-failed',
  'election-listener-failed',
  'election-port-bound',
  'epoch-accepted',
  'getting-diff',
  'getting-snapshot',
  'host-name-unverified',
  'init-limit-too-small',
  'leader-connected',
  'leader-gave-up',
  'leader-lost-learner',
  'leader-unknown',
  'leader-unreachable',
  'learner-accept-failed',
  'learner-authentication-failed',
  'learner-connected',
  'learner-lost-leader',
  'peer-authentication-failed',
  'peer-connecting',
  'peer-connection-broken',
  'peer-connection-yielded',
  'peer-id-invalid',
  'peer-unreachable',
  'quorum-port-taken',
  'sending-snapshot',
  'snapshot-started',
  'start-failed',
  'tls-mode-detected',
  'tls-settings-wrong',
  'vote-ignored',
  'vote-proposed',
  'vote-received',
];

/** The messages about joining during an outage. Those of one server are in time order. */
export interface JoinLog {
  readonly own: readonly Message[];
  readonly others: readonly Message[];
  /** The votes that the server received from others. */
  readonly votes: readonly Message[];
}

/** A role ends within this time after the error that ends it, in ms. */
const ERROR_TO_ROLE_END_MS = 200;

/** A fault that lasts is logged again within this time, in ms. */
const repeatMsOf = ({ timeoutMs }: Server): number => 3 * timeoutMs;

export const joinLogOf = cached(async (outage: ServerOutage, cluster: Cluster): Promise<JoinLog> => {
  const { server, lostRole, from, to } = outage;
  // A log may begin with `Exception when following the leader`, just before the role ends.
  const ownMessages = await messagesOf(server, KINDS, {
    from: lostRole.beganBefore ? shift(from, -ERROR_TO_ROLE_END_MS) : from,
    to,
  });
  const others: Message[][] = [];
  for (const other of cluster.servers)
    if (other.node !== server.node)
      others.push(await messagesOf(other, KINDS, { from, to: shift(to, NARROW_CLOCK_TOLERANCE_MS) }));
  // A server also receives its own vote: `New election. My id = 3`, and then `Notification: … n.sid:3`.
  const ownIds = new Set([
    server.myid,
    ...filterByKind(ownMessages, 'vote-proposed').map(({ fields }) => fields['myid']),
  ]);
  const votes = filterByKind(ownMessages, 'vote-received').filter((vote) => !ownIds.has(peerIdOf(vote)));
  return { own: ownMessages, others: others.flat(), votes };
});

export const filterByKind = <Line extends Message>(lines: readonly Line[], ...kinds: MessageKind[]): Line[] =>
  lines.filter(({ kind }) => kind !== undefined && kinds.includes(kind));

export const peerIdOf = ({ fields: { peerMyid } }: Message): number | undefined =>
  typeof peerMyid === 'number' ? peerMyid : undefined;

export const isFromLeader = ({ fields }: Message): boolean => fields['peerState'] === 'LEADING';

/** The message with its exceptions, one per line, innermost last. */
export const fullText = cached(({ text, exceptions }: Message): string =>
  withEnglishErrors([text, ...exceptions.map(({ type, message }) => `${type}: ${message}`)].join('\n')),
);

export const filterByPattern = <Line extends Message>(lines: readonly Line[], pattern: RegExp): Line[] =>
  lines.filter((line) => pattern.test(fullText(line)));

/** The time from the first of some lines to the last, in ms. */
export const elapsedMs = (lines: readonly Message[]): number => (lines.at(-1)?.at ?? 0) - (lines[0]?.at ?? 0);

/** Whether the logs never show the server joining. */
export const neverJoined = ({ isOpen, isEndUnknown }: ServerOutage): boolean =>
  isOpen === true || isEndUnknown === true;

/**
 * Whether the outage is inferred only from the server's warnings. Those are no proof: a healthy server logs
 * the same warnings when it is the peer that cannot join.
 */
export const isOnlySuspected = ({ isOpen, isEndUnknown }: ServerOutage): boolean =>
  isEndUnknown === true && !isOpen;

/** Whether the server was restarted after a line, and then remained unavailable without logging that line again. */
export function isSuperseded({ at }: Message, outage: ServerOutage): boolean {
  const { server, from, to, isOpen } = outage;
  const start = server.periods.find((period) => period.role === 'starting' && period.from > at);
  if (!start) return false;
  // If the outage ended, the new process must also have outlasted the time that the old one took to log the line.
  const timeToLineMs = isOpen ? 0 : at - from;
  return to - start.from > Math.max(repeatMsOf(server), timeToLineMs);
}

/**
 * Whether failures, such as `Cannot open channel to 1 at election address …`, continued until the server joined
 * or its process ended. The wait between attempts doubles each time, so the last failure may be well before that.
 */
export function persists(failures: readonly Message[], outage: ServerOutage): boolean {
  const { server, to } = outage;
  const last = failures.at(-1);
  if (!last || isSuperseded(last, outage)) return false;
  const failingMs = elapsedMs(failures);
  // A short burst before a join is usual, because servers do not start at the same moment.
  if (!neverJoined(outage) && failingMs < server.timeoutMs / 2) return false;
  const exit = server.periods.find(({ role, from }) => role === 'down' && from >= last.at)?.from ?? to;
  const quietMs = Math.min(to, exit) - last.at;
  return quietMs <= Math.max(repeatMsOf(server), 2 * failingMs);
}

/** The errors with which a server failed to start or to open a port, if they match a pattern and prevented it from joining. */
export async function startErrors(
  outage: ServerOutage,
  cluster: Cluster,
  pattern: RegExp,
): Promise<Message[]> {
  const { own } = await joinLogOf(outage, cluster);
  const errors = filterByPattern(
    [
      ...(await earlierListenerErrors(own, outage)),
      ...filterByKind(own, 'start-failed', 'election-listener-failed', 'quorum-port-taken'),
    ],
    pattern,
  );
  const last = errors.at(-1);
  if (!last || isSuperseded(last, outage)) return [];
  // The listener retries after `Exception while listening`. Up to 3.5 it logs `My election bind port` before each
  // attempt, and later only after success. So a retry has succeeded only if no error follows it for a while.
  const retry = filterByKind(own, 'election-port-bound').find(({ at }) => at > last.at);
  const retrySucceeded = retry !== undefined && outage.to - retry.at > repeatMsOf(outage.server);
  return last.kind === 'election-listener-failed' && retrySucceeded ? [] : errors;
}

/** Finds the attempts of a listener that gave up as an outage began. The server may have joined after the last one. */
async function earlierListenerErrors(
  own: readonly Message[],
  { server, from }: ServerOutage,
): Promise<Message[]> {
  const [first] = filterByKind(own, 'election-listener-failed');
  if (!first || !/leaving (?:the )?listener thread/i.test(first.text)) return [];
  const startedAt = lastPeriod(server, 'starting', first.at)?.from ?? -Infinity;
  const span = { from: instant(Math.max(startedAt, first.at - server.timeoutMs)), to: shift(from, -1) };
  return messagesOf(server, ['election-listener-failed'], span);
}

/** Matches the error for binding another host's address, from glibc, macOS, musl and a Chinese locale. */
export const NOT_LOCAL = /Can(?:no|')t assign requested address|Address not available|无法指定被请求的地址/;

/** The address that a server failed to listen on: in the error, or in the line before it. */
export async function boundAddress(
  error: Message,
  outage: ServerOutage,
  cluster: Cluster,
): Promise<PeerAddress | undefined> {
  const { own } = await joinLogOf(outage, cluster);
  // `binding to port 0.0.0.0/0.0.0.0:2181` or `My election bind port: /0.0.0.0:3888`. The quorum port has no such line.
  const kind = error.kind === 'start-failed' ? 'client-port-bound' : 'election-port-bound';
  const bindLine =
    error.kind === 'quorum-port-taken'
      ? undefined
      : filterByKind(own, kind).findLast(({ at }) => at <= error.at);
  // The AdminServer and 3.4 name the port by itself: `Problem starting AdminServer on address 0.0.0.0, port 8080`.
  const text = fullText(error).replace(/\bport (\d)/, `${WILDCARD}:$1`);
  return lastAddressIn(text) ?? lastAddressIn(bindLine?.text ?? '');
}
