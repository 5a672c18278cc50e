import type { MessageTrace, MessageCollector, MessageReader, SocketEnd } from '../../../log/message.ts';
import type { LogRecord } from '../../../log/record.ts';
import type { MessageKind, ScannedKind } from '../catalogue/kinds.ts';
import { JoinTraces } from './joins.ts';
import { LeaderTraces } from './leader.ts';
import { MovedSessionTraces } from './movedSessions.ts';
import { VoteTraces } from './votes.ts';

/**
 * The kinds of record that show a network message between servers: votes, joins and lost connections.
 * FastLeaderElection, Learner, LearnerHandler and Leader log them (3.4 to 3.9).
 */
const KINDS: readonly ScannedKind[] = [
  'process-started',
  'vote-proposed',
  'vote-received',
  'role-following',
  'role-leading',
  'role-observing',
  'election-decided',
  'leader-connected',
  'getting-diff',
  'getting-snapshot',
  'truncating-log',
  'epoch-accepted',
  'serving-began',
  'learner-lost-leader',
  'learner-connected',
  'learner-synchronising',
  'sending-diff',
  'sending-trunc',
  'sending-snapshot',
  'epoch-began',
  'leader-gave-up',
  'leader-lost-learner',
  'zxid-expected-after-joining',
  'transaction-log-created',
];

/** The kinds of record that show a session moving between servers. */
const SESSION_KINDS: readonly MessageKind[] = [
  'session-created',
  'session-moved-here',
  'session-closing',
  'session-expired',
];

/**
 * Collects the records in one log that show a message being sent or received. Matched with the other server's
 * log, they bound the offset between the two clocks.
 */
class TraceCollector implements MessageCollector {
  readonly traces: MessageTrace[] = [];
  /** The connections to learners that this server lost as leader. */
  readonly ends: SocketEnd[] = [];
  readonly #tracers;
  #ownId: number | undefined;

  constructor() {
    const add = (trace: MessageTrace): void => void this.traces.push(trace);
    this.#tracers = [
      new VoteTraces(add),
      new JoinTraces(add),
      new LeaderTraces(add),
      new MovedSessionTraces(add),
    ];
  }

  add(record: LogRecord): void {
    if (!Number.isFinite(record.stamp)) return;
    const { myid } = record.fields;
    if (typeof myid === 'number') this.#ownId = myid;
    for (const tracer of this.#tracers) tracer.take(record, this.#ownId);
    const { address } = record.fields;
    if (
      record.kind === 'leader-lost-learner' &&
      typeof address === 'string' &&
      this.ends.length < MAX_CLOSED_CONNECTIONS
    )
      this.ends.push({ address, stamp: record.stamp });
  }
}

/** How many closed connections are kept per log. */
const MAX_CLOSED_CONNECTIONS = 10_000;

/** Reads messages between servers from ZooKeeper's own records. */
export const messageReader: MessageReader = {
  kinds: KINDS,
  sessionKinds: SESSION_KINDS,
  createCollector: () => new TraceCollector(),
};
