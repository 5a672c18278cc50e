import type { Instant, Interval } from '../../log/instant.ts';
import type { Timeout } from '../../log/timeout.ts';

/** The facts that decide the window of a correlation. The pivot is the line or time from which it starts. */
export interface PivotFacts {
  readonly instant: Instant;
  /** Undefined when the pivot is a time, not a record. */
  readonly uri?: string;
  /** When the event of the record began and ended, if it had a duration. */
  readonly eventPeriod?: Interval;
  /** The timeout that the record reports. */
  readonly timeout?: Timeout;
}
