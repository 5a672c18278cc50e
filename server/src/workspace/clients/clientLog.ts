import type { Program, ProgramFault } from '../../zookeeper/programs/program.ts';
import { cached } from '../../log/cached.ts';
import type { ClientLibrary } from '../../log/clientEvent.ts';
import type { Instant, Interval, Span } from '../../log/instant.ts';
import type { DatedLog } from '../clocks/datedLogs.ts';
import type { ClientEvent, ClientSession } from './clientSessions.ts';

/** A process that is a ZooKeeper client. `log` is the newest part of its main log. */
export interface ClientLog extends DatedLog {
  /** For the user: `Patroni on db1`, or its own folder: `broker-1`. */
  readonly name: string;
  /** The program in `name`, if its host follows it there: `Patroni`. */
  readonly programName?: string | undefined;
  /** The name in no language, for `node` fields and for input: `db1 patroni`. */
  readonly id: string;
  /** The names of its single logs, which filters accept too. */
  readonly aliases: readonly string[];
  readonly host: string | undefined;
  /** The logs that it wrote alone, with their copies. Not a syslog, notes, or the GC log of an embedded server. */
  readonly ownUris: readonly string[];
  /** The files with lines of the client. Those of the main log come first, oldest first. */
  readonly parts: readonly DatedLog[];
  /** All rotated files of the main log, with or without such lines. */
  readonly mainFiles: readonly DatedLog[];
  /** The files of the process that have no such lines, such as Kafka's controller.log. */
  readonly otherLogs: readonly DatedLog[];
  readonly library: ClientLibrary | undefined;
  /** Undefined if it is not in the table of programs, or if the log has lines of several. */
  readonly knownProgram: Program | undefined;
  /** The lines on which the program logged what it did, in time order. */
  readonly reactions: readonly ClientNotice[];
  /** The times in which the program was shutting down. */
  readonly stops: readonly Span[];
  /** The client's IP address, if a line has it. */
  readonly address: string | undefined;
  /** True if its clock was aligned with the servers' clocks, using a session that both sides logged. */
  readonly isAligned: boolean;
  /** True if such a session confirms at least its time zone. */
  readonly sharesSession: boolean;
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
  new Map(
    clients.flatMap(({ parts, otherLogs }) => [...parts, ...otherLogs].map((part) => [part.log.uri, part])),
  );

/** Finds the client that wrote a log. Undefined if other processes may have written to it too. */
export const clientOfLog = (
  uri: string | undefined,
  clients: readonly ClientLog[] | undefined,
): ClientLog | undefined => clients && clientsByUri(clients).get(uri);

const clientsByUri = cached((clients: readonly ClientLog[]) => {
  const byUri = new Map<string | undefined, ClientLog | undefined>();
  for (const client of clients)
    for (const uri of new Set(client.ownUris)) byUri.set(uri, byUri.has(uri) ? undefined : client);
  return byUri;
});
