import type { Instant, Interval } from '../log/instant.ts';
import type { LogHits } from '../protocol/correlation.ts';

/** Ready answers, by URI, for compressed logs that need not be decompressed. See skippableArchives.ts. */
export type SkippedArchives = ReadonlyMap<string, Pick<LogHits, 'landing' | 'explanation'>>;

/** The query that a correlation runs on every log: find the records in `window`. */
export interface CorrelationQuery {
  /** The time that the user asked about. */
  readonly pivot: Instant;
  readonly window: Interval;
  /** The time zone in which explanations show times. */
  readonly zone: string;
  readonly maxPerLog: number;
  /** Whether to determine the kind of each record, which is slow. */
  readonly kinds: boolean;
  /** Whether a large log without an index may answer at once, by reading only a part of the file. */
  readonly provisional: boolean;
  /** The URIs of the logs that are one of several rotated files. */
  readonly rotatedUris?: ReadonlySet<string>;
  /** The quorum ports. If raw tcpmon data has too many sockets to read, only those on these ports are. */
  readonly ports?: readonly number[];
}
