import type { Program, ProgramFault } from '../../zookeeper/programs/program.ts';
import type { ClientLibrary } from '../../log/clientEvent.ts';
import type { Instant, Interval } from '../../log/instant.ts';
import type { DatedLog } from '../clocks/datedLogs.ts';
import type { ClientEvent, ClientSession } from './clientSessions.ts';

/** The log of an application that is a ZooKeeper client. For a rotated log, this is the newest part. */
export interface ClientLog extends DatedLog {
  /** Its host and program, such as `db1 patroni`, or its own folder: `broker-1`. */
  readonly name: string;
  /** All parts of the log, oldest first. */
  readonly parts: readonly DatedLog[];
  /** Its rotated files that have no line of the client. */
  readonly otherParts: readonly DatedLog[];
  readonly library: ClientLibrary | undefined;
  /** Undefined if it is not in the table of programs, or if the log has lines of several. */
  readonly knownProgram: Program | undefined;
  /** The lines on which the program logged what it did, in time order. */
  readonly reactions: readonly ClientNotice[];
  /** The client's IP address, if a line has it. */
  readonly address: string | undefined;
  /** True if its clock was aligned with the servers' clocks, using a session that both sides logged. */
  readonly isAligned: boolean;
  /** The time from its first to its last record. */
  readonly span: Interval;
  /** Set if the log has too many client lines. Some lines before this instant were dropped. */
  readonly droppedUntil?: Instant;
  /** Its GC logs, with the application's clock. */
  readonly gcLogs: readonly DatedLog[];
  /** The events of all sessions in log order, including the pauses that the application reports. */
  readonly events: readonly ClientEvent[];
  readonly sessions: readonly ClientSession[];
  /** The lines that belong to no session, in log order. */
  readonly notices: readonly ClientNotice[];
}

/** A line about the client's process, such as its version, that belongs to no session. */
export type ClientNotice = Omit<ClientEvent, 'wasConnected'> & {
  /** What this failed request means in its program. Rules about its `code` leave it alone. */
  readonly fault?: ProgramFault;
};

/** Indexes the clients' logs, with their clocks, by URI. */
export const clientLogsByUri = (clients: readonly ClientLog[] = []): ReadonlyMap<string, DatedLog> =>
  new Map(clients.flatMap(({ parts }) => parts.map((part) => [part.log.uri, part])));
