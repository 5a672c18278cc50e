import type { Endpoint } from './endpoint.ts';
import type { Stamp } from './instant.ts';

/** A client's session as a learner reports it to its leader: the id and its negotiated timeout. */
export interface SessionTouch {
  readonly session: bigint;
  readonly timeoutMs: number;
}

/** How long a learner took to answer a ping. The duration ends at the timestamp of its record. */
export interface TimedPing {
  readonly durationMs: number;
  /** True if only the write of the reply was timed. */
  readonly isWriteOnly: boolean;
  /** The server that logged it, if the line shows that. */
  readonly myid?: number;
}

export type ExplanationRow = readonly [label: string, value: string];

/** The meaning of a token, for the user: a title, rows of label and value, and notes. All plain text. */
export interface Explanation {
  readonly title: string;
  /** A short summary, if the title only names the kind of token. */
  readonly remark?: string;
  readonly rows: readonly ExplanationRow[];
  readonly notes?: readonly string[];
  /** Our own Markdown links, shown after the title. */
  readonly links?: readonly string[];
  /** The start and end of the event, if it has a duration. The hover converts both with the log's clock. */
  readonly eventPeriod?: { readonly start: Stamp; readonly end: Stamp };
  /** The length of a GC pause, which the hover ranks among all pauses of its JVM. */
  readonly pauseMs?: number;
  /** How many rows come before those times. */
  readonly rowsBeforeTimes?: number;
  /**
   * A time that the token states in another form than the log's timestamps, such as a JVM uptime. It is also
   * shown as a date and time.
   */
  readonly at?: Stamp;
  /** For a value that is measured repeatedly: how to find what changed since the previous sample. */
  readonly series?: SeriesValue;
  /** For a reported ping duration, which is checked against GC pauses and the ping's payload. */
  readonly ping?: TimedPing;
  /** Set if the token is certainly the path of this znode. */
  readonly znode?: string;
}

/** One sample in a series of values in a file. */
export interface SeriesValue {
  readonly stamp: Stamp;
  /** A text that appears on every line of this series, so that all other lines can be skipped. */
  readonly textOnEach: string;
  /** Returns this series' value on another line. Undefined if the line belongs to another series. */
  valueOn(line: string): { readonly stamp: Stamp; readonly value: string } | undefined;
  /** Describes the change from a value that is `span` older: `+3 segments in 1 s (from 488)`. */
  changeFrom(value: string, span: string): string;
}

/**
 * A meaningful span of one line. Columns count UTF-16 units from the line's start, `end` excluded:
 * ```
 * Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded
 *                  ^^^^^^^^^^^^^^^^^ start 17, end 34
 * ```
 */
export type Token = { readonly start: number; readonly end: number } & (
  | { readonly kind: 'timestamp'; readonly stamp: Stamp }
  /** Unsigned 64-bit id, however it was printed. */
  | { readonly kind: 'session'; readonly id: bigint }
  /** Unsigned 64-bit transaction id. */
  | { readonly kind: 'zxid'; readonly zxid: bigint }
  /** The sessions that a learner lists in its reply to a ping. */
  | { readonly kind: 'touches'; readonly touches: readonly SessionTouch[] }
  /** One end of a TCP connection, with the other end if the line has it. */
  | {
      readonly kind: 'endpoint';
      readonly endpoint: Endpoint;
      readonly peer?: Endpoint;
      readonly explanation: Explanation;
    }
  /** Any other text that the format can explain. */
  | { readonly kind: 'fact'; readonly explanation: Explanation }
);
