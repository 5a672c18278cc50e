import type { LogTimeZone } from './correlation.ts';
import type { ListedFile } from './files.ts';
import type { RecordLocation } from './recordLocation.ts';
import type { UnreadFile } from './unread.ts';

export interface ClocksAnswer {
  /**
   * The clock that the others are measured against. Absent if the logs show no messages between two servers.
   */
  reference?: { node: string; reason: string };
  nodes: NodeClock[];
  /** Every file, as on the Files page. */
  files: ListedFile[];
  /** Sentences that say what is unknown, and why. */
  notes: string[];
  /** Files that look like logs, archives or supported data but were not read. */
  unread: UnreadFile[];
}

/** The state of one server's clock. */
export interface NodeClock {
  node: string;
  /**
   * The name of its ensemble, if there are several. Its skew is relative to that ensemble's reference clock.
   */
  ensemble?: string;
  myid?: number;
  logs: LogClock[];
  /**
   * The configured offset: how far its clock is ahead, in ms. It is subtracted from the instants of its logs.
   */
  offsetMs: number;
  /** The proven offset that other answers subtract automatically, in ms. Absent if they subtract none. */
  correctedMs?: number;
  /**
   * How far its clock is ahead of the reference, in ms, before any offset is subtracted. Absent if unknown,
   * or if the clock was changed during the logs. In that case, see {@link eras} and {@link steps}.
   */
  skew?: Skew;
  /** The periods between changes of its clock, in time order. Absent if it was never changed. */
  eras?: ClockEra[];
  /** The changes of its clock. */
  steps: ClockStep[];
  /**
   * The time zone that messages with other servers imply, if its own logs show none. `byMs` is the difference
   * from the assumed time zone, or 0 if that is right. The skew is measured in the assumed time zone.
   */
  zoneTold?: { name: string; reason: string; byMs: number };
  /** One sentence about the state of the clock. */
  words: string;
}

export interface LogClock {
  uri: string;
  zone: LogTimeZone;
  offsetMs: number;
}

/** The measured offset between two clocks, as a lower and an upper bound. */
export interface Skew {
  /** The bounds, in ms. One is absent if only the other is known. */
  from?: number;
  to?: number;
  /** The number of messages that it is based on, by kind: `vote`, `join`, `epoch`, `loss`, `session`. */
  messages: { [kind: string]: number };
  /** The messages that prove the two bounds. */
  evidence: SkewEvidence[];
}

/**
 * A message between servers. The sender logged `sent` before sending it, and the receiver logged `received`
 * after it arrived.
 */
export interface SkewEvidence {
  /** The name of the message. */
  what: string;
  sent: RecordLocation & { node: string };
  received: RecordLocation & { node: string };
  /** An upper bound on how far the receiver's clock is ahead of the sender's, in ms. */
  atMost: number;
}

/** A period in which a server's clock was not changed, so that its skew is constant. */
export interface ClockEra {
  /** Instants, on the server's own clock. */
  from: number;
  to: number;
  skew?: Skew;
}

/** A sudden change of a server's clock. */
export interface ClockStep {
  /** The kind of step.
   *
   * - `back`: the timestamps of a file go back.
   * - `moved`: the change shows relative to other servers.
   * - `order`: a jump of a day or more, as in concatenated files.
   */
  is: 'back' | 'moved' | 'order';
  /** The minimum size of the change, in ms. Negative if the clock was set back. */
  by: number;
  /** The step happened between these instants, on the server's own clock. */
  after: number;
  before: number;
  /** The first record after it, if a file shows the change. */
  at?: RecordLocation;
  words: string;
}
