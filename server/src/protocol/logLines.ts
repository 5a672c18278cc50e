import type { LineLocation } from './lineLocation.ts';

/** How often one serious message was logged, whatever the diagnosis concluded. */
export interface LogLineCount {
  /** Names the message for `LogFilter.counted`. */
  id: string;
  label: string;
  count: number;
  /** Present if a limit left some lines out. All other fields then describe the counted ones. */
  atLeast?: true;
  from: number;
  to: number;
  /** The longest duration that the lines state, if they state one. */
  worstMs?: number;
  /** The line with that duration, or else the last. */
  line: LineLocation;
  /** The servers or clients that logged it. Empty if one is unknown. */
  loggedBy: string;
  ensemble: string;
}

/** How far the logs of one ensemble and its clients reach. Nothing in it is inferred. */
export interface LogExtent {
  ensemble: string;
  from: number;
  to: number;
  /** Each server's own last line, and the role that it last logged since its start. No `at` means no log. */
  lastLines: { node: string; myid: number | undefined; isUnnamed: boolean; at?: number; role?: string }[];
  /** The refused connections that clients logged after the last line of any server. */
  refusedLater?: { count: number; to: number };
}
