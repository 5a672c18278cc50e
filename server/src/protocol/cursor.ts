import type { LogTimeZone } from './correlation.ts';
import type { MemberAt } from './member.ts';

/** Asks for the server and time at the cursor. */
export interface CursorParams {
  uri: string;
  /** 0-based, where the cursor is. */
  line: number;
  /** The other end of a selection. */
  anchorLine?: number;
}

/** Information about the cursor position, for the status bar. */
export interface CursorAnswer {
  /** Absent while the log's server is unknown. */
  member?: MemberAt;
  /** In place of `member`: the ZooKeeper client whose process wrote the line. */
  client?: string;
  /** Without either: the host and program of another program's log, such as `app1 checkout`. */
  origin?: string;
  /** Present if the servers have been identified, and the log belongs to none of them. */
  isUnassigned?: true;
  /** Why the log belongs to that server, or to none. */
  reason?: string;
  /** Ids of other servers whose addresses appear on the line. */
  about?: number[];
  /** When the record at the cursor was written; absent for one without a date. */
  instant?: number;
  /** Present if its clock is corrected: how far it was ahead then, in ms. Already subtracted from `instant`. */
  offsetMs?: number;
  /** Absent for a log without dates. */
  zone?: LogTimeZone & {
    /** `+08:00`, at the cursor. */
    offset: string;
    /** The date at the cursor in that time zone, which the compact view hides. */
    day: string;
    /** A brief form of the reason: `from GC log`. */
    short: string;
  };
  /** Milliseconds since the previous record. Negative if that record is later. */
  deltaMs?: number;
  /** Milliseconds from the first to the last record of a selection. */
  spanMs?: number;
}
