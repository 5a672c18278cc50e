import type { LogTimeZone } from './correlation.ts';

/** A collected file, or one of several logs in a file. */
export interface ListedFile {
  uri: string;
  /**
   * How it is used. `evidence` is a configuration, a thread dump or the like. `unread` looks like a log,
   * and `ignored` does not.
   */
  use: 'log' | 'evidence' | 'notes' | 'copy' | 'unread' | 'ignored';
  /** Its server, and why. `ensemble` is present if there are several. */
  server?: { node: string; myid?: number; ensemble?: string; reason: string };
  /** The application that wrote it, if that is a ZooKeeper client. */
  client?: string;
  /** The host and program of another program's log, if its host is known: `db1 postgresql`. */
  origin?: string;
  /** Absent if it has no dates. `brief` is a short form of the reason. */
  zone?: LogTimeZone & { brief: string };
  /** The offset that is subtracted from its timestamps, in ms. Absent if there is none. */
  offsetMs?: number;
  /** Its first and last instant. Absent if unknown. */
  from?: number;
  to?: number;
  /** Present if `to` is a lower bound, because only decoding the file would show its end. */
  mayEndLater?: true;
  /** Why it is not used, if that is no cause for doubt. */
  remark?: string;
  /** What may be wrong or missing, apart from an assumed time zone. */
  doubts: string[];
  /** The likeliest time zone in which it would overlap the server logs, if it does not. */
  suggestedZone?: string;
}

/** The argument with which a page runs the client's commands for clocks and servers. */
export interface FileSelection {
  /** If empty, the user chooses the files. */
  uris: string[];
  /** The time zone to set without asking. */
  zone?: string;
}
