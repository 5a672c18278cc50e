import type { LogRecord } from './record.ts';

/** A value that a log reports again and again, and that people draw as a line. */
export interface Measure {
  readonly unit: 'bytes' | 'ms' | (string & {});
  /**
   * What a second is told by: the greatest value of a `level`, by how much a `counter` that only grows rose, or the sum of `events`.
   */
  readonly kind: 'level' | 'counter' | 'events';
  /** True where it counts what sessions did, so that the share of each is kept. */
  readonly isBySession?: true;
  /** ASCII texts to search for: each line with the value holds one. */
  readonly texts: readonly string[];
  /** Reads it from a record, with what it was measured of, such as a socket; undefined where the record has none. */
  read(record: LogRecord): { readonly of: string; readonly value: number } | undefined;
}

/** How many transactions a server wrote to its log. */
export const TRANSACTIONS = 'transactions';

/** Packets that a capture shows to be sent again. */
export const SENT_AGAIN = 'sent-again';

/** The heap that a JVM still needed after a collection. */
export const HEAP_AFTER_GC = 'heap-after-gc';
