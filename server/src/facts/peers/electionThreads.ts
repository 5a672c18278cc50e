import { cached } from '../../log/cached.ts';
import type { Instant } from '../../log/instant.ts';
import type { Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { runAt } from '../setup/banners.ts';

/**
 * Finds the lines that report the death of the vote receiver thread. Deaths from an `Error`, such as
 * OutOfMemoryError, are left to other rules.
 */
export const voteReceiverDeaths = cached(async (server: Server): Promise<Message[]> =>
  (await messagesOf(server, ['thread-died'])).filter(
    ({ text, exceptions }) =>
      text.includes('WorkerReceiver') && !exceptions.some(({ type }) => type.endsWith('Error')),
  ),
);

/** The line on which the election listener stopped. */
interface ListenerStop extends Message {
  readonly isAfterTimeout: boolean;
}

/** Finds the stops of the election listener after a timeout, or without a logged error such as a failure to bind. */
export const listenerStops = cached(async (server: Server): Promise<ListenerStop[]> => {
  const errors = await messagesOf(server, ['election-listener-failed']);
  return errors.flatMap((error, index) => {
    if (!error.text.startsWith("As I'm leaving")) return [];
    const isAfterTimeout = errors[index - 1]?.exceptions[0]?.type === 'SocketTimeoutException';
    return isAfterTimeout || errors.length === 1 ? { ...error, isAfterTimeout } : [];
  });
});

/**
 * Returns the last of the lines that was logged by `until` in the same process run. A dead thread stays dead
 * until a restart.
 */
export const lastInRun = (lines: readonly Message[], until: Instant): Message | undefined =>
  lines.findLast(({ server, at }) => at <= until && runAt(server, at) === runAt(server, until));
