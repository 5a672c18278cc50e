/**
 * A timeout or duration that a record reports. It determines how far before the record to look for the cause.
 * Its length may depend on settings that are not in the record.
 */
export type Timeout = QuorumTimeout | SessionTimeout | ReportedDuration;

/** A connection between leader and learner timed out. */
export interface QuorumTimeout {
  readonly kind: 'quorum';
  /** The side that was silent. The other side wrote the record. */
  readonly silent: 'leader' | 'learner' | 'learners';
  /**
   * Whether the two had synchronised, if the record shows it. syncLimit applies after that, and initLimit
   * before.
   */
  readonly phase?: 'synchronised' | 'joining';
  /** The `host:port` of the silent side, if the record has it. */
  readonly address?: string;
  /** True if the timeout may be logged up to a tick late, because it is checked once per tick. */
  readonly seenWithinTick?: true;
  /** True if the record only says that a connection ended, which is often due to such a timeout. */
  readonly isAssumed?: true;
}

/** A session timed out because its client sent nothing. */
export interface SessionTimeout {
  readonly kind: 'session';
  /** Canonical `0x…`. */
  readonly sessionId?: string;
  /** The negotiated timeout, in ms. */
  readonly ms?: number;
}

/** The record reports a duration, and is written at its end. */
export interface ReportedDuration {
  readonly kind: 'itself';
  readonly ms: number;
}
