// Names the other server of a record, if only the record's thread does.

import { t } from '#translate';
import type { CompactSpan } from '../../log/compact.ts';
import { endpointsIn, formatEndpoint, parseEndpoint } from '../../log/endpoint.ts';
import type { LogRecord } from '../../log/record.ts';
import type { LearnerAt } from '../../workspace/nodes/learnerConnections.ts';

/** The leader's threads for one learner are named after its connection. */
const LEARNER_THREAD = /^(?:LearnerHandler|Sender)-[^/]{0,255}\/([^/]{1,80})$/;
/** The threads of an election link are named after the other server. */
const ELECTION_THREAD = /^(?:Send|Recv)Worker:(\d{1,10})$/;
const LOOPBACK = /^(?:127\.|(?:0:){7}1$)/;
/** The id of another server in a message: `sid: 5`, or `for id 5`. A server calls its own `my id = 3`. */
const PEER_ID = /\b(?:sid|id|server|learner):? ?(\d{1,10})\b/gi;

export const mayHavePeerThread = (line: string): boolean =>
  /LearnerHandler-|Sender-|(?:Send|Recv)Worker:/.test(line);

/** Draws the peer in place of the hidden text that has the record's thread. */
export function withPeer(
  spans: readonly CompactSpan[],
  line: string,
  { fields, message }: LogRecord,
  learnerAt: LearnerAt | undefined,
): CompactSpan[] {
  const thread = String(fields['thread'] ?? '');
  const peer = unnamedPeer(thread, message, learnerAt);
  if (peer === undefined) return [...spans];
  const column = line.indexOf(thread);
  return spans.map((span) => {
    if (column < span.start || column >= span.end) return span;
    return { ...span, text: span.text?.replace('…', peer) ?? `${peer} ` };
  });
}

/** Returns the server that a thread talks to, or else its address. Undefined if the message has either. */
function unnamedPeer(thread: string, message: string, learnerAt: LearnerAt | undefined): string | undefined {
  const electionPeer = ELECTION_THREAD.exec(thread)?.[1];
  if (electionPeer !== undefined) return unnamedServer(Number(electionPeer), message);
  const learner = parseEndpoint(LEARNER_THREAD.exec(thread)?.[1] ?? '');
  if (!learner) return undefined;
  const address = formatEndpoint(learner);
  if (endpointsIn(message).some(({ endpoint }) => formatEndpoint(endpoint) === address)) return undefined;
  const myid = learnerAt?.(learner);
  if (myid !== undefined) return unnamedServer(myid, message);
  // The message needs the room, but only the port tells servers on one machine apart.
  return LOOPBACK.test(learner.host) ? address : learner.host;
}

function unnamedServer(myid: number, message: string): string | undefined {
  const isNamed = [...message.matchAll(PEER_ID)].some(([, id]) => Number(id) === myid);
  return isNamed ? undefined : t('server {0}', myid);
}
