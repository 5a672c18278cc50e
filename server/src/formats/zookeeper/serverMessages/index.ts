import type { MessageTrace, MessageCollector, MessageReader, SocketEnd } from '../../../log/message.ts';
import type { LogRecord } from '../../../log/record.ts';
import type { MessageKind, ScannedKind } from '../catalogue/kinds.ts';
import { JoinTraces } from './joins.ts';
import { LeaderTraces } from './leader.ts';
import { MovedSessionTraces } from './movedSessions.ts';
import { VoteTraces } from './votes.ts';

/**
 * The messages about votes, joins and lost connections from FastLeaderElection, Learner, LearnerHandler and
 * Leader (3.4 to 3.9).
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

const SESSION_KINDS: readonly MessageKind[] = [
  'session-created',
  'session-moved-here',
  'session-closing',
  'session-expired',
];

class TraceCollector implements MessageCollector {
  readonly traces: MessageTrace[] = [];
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

  take(record: LogRecord): void {
    if (!Number.isFinite(record.stamp)) return;
    const { myid } = record.fields;
    if (typeof myid === 'number') this.#ownId = myid;
    for (const tracer of this.#tracers) tracer.take(record, this.#ownId);
    const { address } = record.fields;
    if (record.kind === 'leader-lost-learner' && typeof address === 'string' && this.ends.length < MAX_ENDS)
      this.ends.push({ address, stamp: record.stamp });
  }
}

/** How many closed connections are kept per log. */
const MAX_ENDS = 10_000;

/** Reads messages between servers from ZooKeeper's own records. */
export const messageReader: MessageReader = {
  kinds: KINDS,
  sessionKinds: SESSION_KINDS,
  reader: () => new TraceCollector(),
};
