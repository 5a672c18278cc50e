import type { Cluster, Server } from '../facts/cluster.ts';
import { asEvidence } from '../facts/evidence.ts';
import type { Message, Messages } from '../facts/messages/messages.ts';
import type { ProblemFinding } from './rule.ts';

/** Messages, from any servers, that are reported together as one problem. */
export interface MessageGroup {
  /** In time order; never empty. */
  readonly all: readonly Message[];
  readonly first: Message;
  readonly last: Message;
  readonly servers: readonly Server[];
  /** True if the logs have more such messages than were read. */
  readonly isSample: boolean;
}

/** Collects the relevant messages from all servers; undefined if there are none. */
export async function collectMessages(
  { servers }: Cluster,
  find: (server: Server) => Promise<Messages>,
  isRelevant: (message: Message) => boolean = () => true,
): Promise<MessageGroup | undefined> {
  const all: Message[] = [];
  let isSample = false;
  for (const server of servers) {
    const messages = await find(server);
    isSample ||= messages.isSample === true;
    for (const message of messages) if (isRelevant(message)) all.push(message);
  }
  return messageGroupOf(
    all.sort((a, b) => a.at - b.at),
    isSample,
  );
}

/** Makes a group of messages that are in time order; undefined if there are none. */
export function messageGroupOf(all: readonly Message[], isSample = false): MessageGroup | undefined {
  const first = all[0];
  const last = all.at(-1);
  return (
    first && last && { all, first, last, servers: [...new Set(all.map(({ server }) => server))], isSample }
  );
}

/** Returns the fields of a problem that follow from its messages: span, count, servers and first line. */
export const problemFields = (
  { all, first, last, servers, isSample }: MessageGroup,
  title: string,
): Pick<ProblemFinding, 'from' | 'to' | 'count' | 'atLeast' | 'servers' | 'evidence' | 'occurrences'> => ({
  from: first.at,
  to: last.at,
  count: all.length,
  occurrences: all,
  ...(isSample && { atLeast: true }),
  servers,
  evidence: [asEvidence(first, title, all.length)],
});

/** The values that some messages have, most frequent first. */
export const valuesByFrequency = (
  messages: readonly Message[],
  valueOf: (message: Message) => string | undefined,
): string[] =>
  [...Map.groupBy(messages, valueOf)]
    .sort(([, a], [, b]) => b.length - a.length)
    .flatMap(([value]) => value ?? []);

/** Lists the limits that some refusals state, which may differ by server or over time. */
export const limitsOf = ({ all }: MessageGroup): string =>
  [...new Set(all.map(({ fields }) => Number(fields['limit'])))].slice(-3).join('/');
