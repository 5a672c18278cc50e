import type { Stamp } from './instant.ts';
import type { Timeout } from './timeout.ts';

export type Level = 'FATAL' | 'ERROR' | 'WARN' | 'INFO' | 'DEBUG' | 'TRACE';

export type FieldValue = string | number | boolean;
export type Fields = Readonly<Record<string, FieldValue>>;

/** One log entry: a header line and its continuation lines. */
export interface LogRecord {
  /** 0-based line of the header in the file. */
  readonly line: number;
  /** 0-based last line, equal to `line` for a record of one line. */
  readonly endLine: number;
  /** The byte offset of the header line. */
  readonly byteOffset: number;
  /** When the record was written, on the file's own clock. NaN if it has no time. */
  readonly stamp: Stamp;
  /** The start and end of the reported event, if it has a duration. */
  readonly eventPeriod?: { readonly start: Stamp; readonly end: Stamp };
  /** For a pause: its name without the duration, such as `Full GC (Ergonomics)`. */
  readonly title?: string;
  /** Set if it has only the start of a GC pause. */
  readonly beginsPause?: 'full' | 'other';
  /**
   * The two endpoints (`host:port`) of a connection on which it reports a problem, such as a retransmission.
   */
  readonly troubledEndpoints?: readonly [local: string, peer: string];
  /** The timeout that caused it, or the duration that it reports. */
  readonly timeout?: Timeout;
  readonly level?: Level;
  readonly kind?: string;
  /** The message without date, level, thread and class. */
  readonly message: string;
  /** Its label in the outline, if it is an important event: `Election started`, `Full GC 1.2 s`. */
  readonly landmark?: string;
  /**
   * For a landmark that starts a section of the outline: 1 for a run of the process, 2 for a role within one.
   * The section ends at the next landmark with the same or a lower number.
   */
  readonly period?: 1 | 2;
  /** One plain-text sentence that explains the record, if its meaning is known. */
  readonly explanation?: string;
  /**
   * True if the record only adds detail to a neighbour, such as a phase or a region count. It is shown if
   * nothing better is near.
   */
  readonly detail?: boolean;
  /** The `Caused by` lines of its exception, outermost first: class and message. */
  readonly causes?: readonly string[];
  readonly fields: Fields;
}

/** Ranks a record against others at the same instant. Higher weights are shown first, and details weigh 0. */
export function weight(record: Pick<LogRecord, 'level' | 'detail'>): number {
  if (record.detail) return 0;
  return weightOf(record.level);
}

/** Returns the weight of a non-detail record at this level. Pass undefined for a record without a level. */
export function weightOf(level: Level | undefined): number {
  // Called for every record in a window, so a switch is used instead of a table lookup.
  switch (level) {
    case 'FATAL':
      return 6;
    case 'ERROR':
      return 5;
    case 'WARN':
      return 4;
    case 'DEBUG':
      return 2;
    case 'TRACE':
      return 1;
    default:
      return 3;
  }
}

/** Whether a record is a warning, or worse. */
export const isWarning = ({ level }: { readonly level?: LogRecord['level'] }): boolean =>
  weightOf(level) >= weightOf('WARN');
