import type { Instant, Interval } from '../log/instant.ts';
import type { LogHits } from '../protocol/correlation.ts';

/** The answers for compressed logs that need not be decompressed, by URI. See skippableArchives.ts. */
export type SkippedArchives = ReadonlyMap<string, Pick<LogHits, 'landing' | 'explanation'>>;

/** The query that is run on every log. */
export interface CorrelationQuery {
  readonly pivot: Instant;
  readonly window: Interval;
  /** The time zone in which explanations show times. */
  readonly zone: string;
  readonly maxPerLog: number;
  /** Whether to determine the kind of each record, which is slow. */
  readonly kinds: boolean;
  /** Whether a log that is not indexed yet may answer from a probe. */
  readonly provisional: boolean;
}
