import { type Cluster, isServing } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { type Dial, failureOf } from './dials.ts';

/** A server that looks for a leader retries at least once a minute, in ms. */
const RETRY_MS = 70_000;

/**
 * Finds the failures to reach a peer with which the only log ends, if that log shows no role. A few pasted
 * lines show the error, but not whether the server was unavailable.
 */
export async function lastFailures({ servers, span }: Cluster, failure: Dial['failure']): Promise<Message[]> {
  const [server, other] = servers;
  if (!server || other || !span || server.periods.some(isServing)) return [];
  const failures = (await messagesOf(server, 'warnings', span)).filter(
    (message) =>
      /^(?:Cannot open (?:secure )?channel|Failed to resolve address)/.test(message.text) &&
      failureOf(message) === failure,
  );
  return span.to - (failures.at(-1)?.at ?? -Infinity) <= RETRY_MS ? failures : [];
}
