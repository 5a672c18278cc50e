import type { LogRecord } from '../../../log/record.ts';
import { lossTraceOf, traceOf, timedOutReading, type AddTrace, wasClosedByPeer } from './trace.ts';
import {
  newLeaderAckKey,
  firstPacketKey,
  leaderDisconnectKey,
  joinOf,
  learnerDisconnectKey,
  upToDateKey,
  syncDataKey,
  firstTransactionKey,
} from './traceKeys.ts';

/** Traces how a learner joins and loses a leader, in the learner's own log. */
export class JoinTraces {
  readonly #add: AddTrace;
  /** The last record before the learner contacted the leader. */
  #beforeContact: LogRecord | undefined;
  /** Identifies the current join once the sync has begun: `server 2 (joining at zxid 0x100000005)`. */
  #join: string | undefined;
  /** The epochs whose first transaction is already traced. */
  readonly #epochs = new Set<string>();

  constructor(add: AddTrace) {
    this.#add = add;
  }

  take(record: LogRecord, ownId: number | undefined): void {
    const { kind, fields } = record;
    switch (kind) {
      case 'process-started':
      case 'role-leading':
      case 'vote-proposed':
        this.#beforeContact = this.#join = undefined;
        break;
      case 'role-following':
      case 'role-observing':
        this.#beforeContact = record;
        this.#join = undefined;
        break;
      case 'election-decided':
      case 'leader-connected':
        if (this.#beforeContact && this.#join === undefined) this.#beforeContact = record;
        break;
      case 'getting-diff':
      case 'getting-snapshot':
      case 'truncating-log':
        this.#onSync(record, ownId);
        break;
      case 'epoch-accepted':
        if (this.#join !== undefined && record.message.includes('NEWLEADER'))
          this.#add(traceOf('cause', 'join', newLeaderAckKey(this.#join), record));
        break;
      case 'serving-began':
        if (this.#join !== undefined && record.message.includes('UPTODATE'))
          this.#add(traceOf('effect', 'join', upToDateKey(this.#join), record));
        break;
      case 'zxid-expected-after-joining':
      case 'transaction-log-created':
        this.#onTransaction(record, fields['zxid']);
        break;
      case 'learner-lost-leader':
        this.#onLeaderLost(record);
    }
  }

  #onSync(record: LogRecord, ownId: number | undefined): void {
    const zxid = record.fields['zxid'];
    if (!this.#beforeContact || this.#join !== undefined || ownId === undefined || typeof zxid !== 'string')
      return;
    this.#join = joinOf(ownId, zxid);
    this.#add(traceOf('cause', 'join', firstPacketKey(this.#join), this.#beforeContact));
    this.#add(traceOf('effect', 'join', syncDataKey(this.#join), record));
  }

  #onLeaderLost(record: LogRecord): void {
    if (this.#join === undefined) return;
    if (timedOutReading(record)) this.#add(lossTraceOf('cause', learnerDisconnectKey, this.#join, record));
    else if (wasClosedByPeer(record))
      this.#add(lossTraceOf('effect', leaderDisconnectKey, this.#join, record));
    this.#beforeContact = this.#join = undefined;
  }

  /** Traces the first transaction of an epoch, which cannot precede the leader's quorum for that epoch. */
  #onTransaction(record: LogRecord, zxid: unknown): void {
    const epoch = epochOfTransaction(zxid);
    if (epoch === undefined || this.#epochs.has(epoch)) return;
    this.#epochs.add(epoch);
    this.#add(traceOf('effect', 'epoch', firstTransactionKey(epoch), record));
  }
}

/**
 * Returns the epoch of a zxid such as `0x200000001`. Undefined for an epoch's initial zxid, and for invalid
 * input.
 */
function epochOfTransaction(zxid: unknown): string | undefined {
  const [, epoch, counter] = /^0x([0-9a-f]{1,8})([0-9a-f]{8})$/.exec(String(zxid)) ?? [];
  return counter === undefined || counter === '00000000' ? undefined : epoch;
}
