import { cached } from '../../../log/cached.ts';
import { type Interval, shift } from '../../../log/instant.ts';
import { statesFailure } from '../../../zookeeper/exceptions/failure.ts';
import { SERVER_FAILURES } from '../../../zookeeper/exceptions/serverFailures.ts';
import { isServing, type Server } from '../../cluster.ts';
import { type Message, messagesOf, rootCauseOf, type ScannedKind } from '../../messages/messages.ts';
import { onsetOf } from './failures.ts';
import type { ServerOutage } from './outages.ts';

/** The kinds of message with which a process, a thread or an attempt to join ends. */
const FATAL_KINDS: readonly ScannedKind[] = [
  'critical-thread-died',
  'database-unreadable',
  'epoch-not-written',
  'epoch-older-than-accepted',
  'learner-lost-leader',
  'peer-unexpected-exception',
  'start-failed',
  'transaction-log-not-truncated',
  'truncating-failed',
  'unrecoverable-error',
];

/** A record with which a process, a thread or an attempt to join ended. */
export interface FatalError extends Message {
  /** The innermost exception, or else the message: `IOException: CRC check failed`. */
  readonly reason: string;
}

/** Adds the reason to a message. */
export function withReason(message: Message): FatalError {
  const root = rootCauseOf(message);
  return { ...message, reason: root ? [root.type, root.message].filter(Boolean).join(': ') : message.text };
}

const errorsIn = async (server: Server, span: Interval): Promise<FatalError[]> =>
  (await messagesOf(server, FATAL_KINDS, span)).map(withReason);

/** The errors that a server logged as its outage began. */
export const errorsAtOnset = cached(async (outage: ServerOutage) =>
  outage.stall ? [] : errorsIn(outage.server, onsetOf(outage)),
);

/**
 * The errors that a server logged during its outage, and the snapshots that it could not read before a failed
 * start.
 */
export const errorsDuring = cached(async (outage: ServerOutage): Promise<FatalError[]> => {
  const errors = await errorsIn(outage.server, outage);
  const last = errors.findLast(({ reason }) => statesFailure(reason, ...NO_SNAPSHOT));
  if (!last) return errors;
  const start = outage.server.periods.findLast(({ role, from }) => role === 'starting' && from <= last.at);
  const span = { from: start?.from ?? shift(last.at, -LOADING_MS), to: last.at };
  const invalidSnapshots = await messagesOf(outage.server, ['snapshot-invalid'], span);
  return [...invalidSnapshots.map(withReason), ...errors].sort((a, b) => a.at - b.at);
});

export const NO_SNAPSHOT = [SERVER_FAILURES.noSnapshot, SERVER_FAILURES.noValidSnapshot];
/** How far before a failure to search for invalid snapshots if the process start is not logged, in ms. */
const LOADING_MS = 60_000;
/** The records about one failure follow each other within this time, in ms. */
const SAME_FAILURE_MS = 2_000;

/**
 * Whether an error no longer explains an outage, because a later start failed differently or ran for a long
 * time.
 */
export function isErrorSuperseded(
  error: FatalError,
  errors: readonly FatalError[],
  outage: ServerOutage,
): boolean {
  const { server, isOpen } = outage;
  const after = (error.kind === 'snapshot-invalid' ? Infinity : error.at) + SAME_FAILURE_MS;
  const start = server.periods.find(({ role, from }) => role === 'starting' && from > error.at);
  const keptRunning =
    start !== undefined &&
    server.periods.some(
      (period) =>
        period.role === 'looking' && period.from >= start.from && period.to - period.from >= server.timeoutMs,
    );
  return (
    (isOpen === true && keptRunning) || errors.some(({ kind, at }) => kind === 'start-failed' && at > after)
  );
}

/** Whether the logs show that a server was available before an error. */
export const wasAvailableBefore = ({ server, at }: Message): boolean =>
  server.periods.some((period) => isServing(period) && period.from < at);
