import { t } from '#translate';
import type { AffectedClient, IncidentCause, IncidentLine, LineLocation } from './incidents.ts';
import type { UnreadFile } from './unread.ts';
import type { Description } from './statements.ts';
import type { Title } from './title.ts';

export interface SessionParams {
  /** The session id, in any form that ZooKeeper prints. */
  id: string;
}

/** A decoded session id, with the session's history from the logs. */
export interface SessionAnswer {
  id: string;
  myid: number;
  /** Set if {@link myid} does not identify the server, because any server may have created the id. */
  isOfAnyServer?: true;
  counter: number;
  /** The timestamp in the id. `clock` says which clock it is from, and `reason` how that is known. */
  stampMs: number;
  clock: 'monotonic' | 'epoch' | 'unknown';
  reason: string;
  /** When the creating server took its role, if the logs show it. */
  roleStart?: { instant: number; plusMinusMs: number; reason: string };
  /** Java's `Long.hashCode`, signed. */
  hash: number;
  /** The history of the session. Absent if no log was read, or none mentions sessions. */
  logs?: SessionInLogs;
  /** The application that owns the session, as far as the logs show. `log` is a URI. */
  client?: { name?: string; address?: string; log?: string; library?: string };
  /** The name that is shown beside the id. Unlike `client.name`, it is absent for pasted text. */
  clientName?: string;
  /** The only other program whose log has the id. Set if no line of a client library shows the owner. */
  namedBy?: string;
  /** The znodes of others that it deleted in the newest transactions: their number, and the last ten. */
  deleted?: { count: number; latest: (LineLocation & { path: string; instant: number })[] };
  /** Its ephemeral znodes, as far as transactions and snapshots show them: their number, and the first ten. */
  owned?: { count: number; paths: string[] };
  /** The lines of logs and notes that name it, and are no step of `logs.life`. Only a history has them. */
  otherLines?: SessionLine[];
  /** How many more such lines there are. */
  omittedLines?: number;
  /** Present if the server logs are too large to be searched for such lines. */
  skipsServerLogs?: true;
  timeout?: { requestedMs?: number; negotiatedMs: number };
  /**
   * The session's disruptions, in time order. Absent if the logs were not analysed, because there are none or
   * they are too large for an editor's request.
   */
  disruptions?: SessionDisruption[];
  /** Present if `disruptions` has only the latest: how many came before them, and when. */
  earlierDisruptions?: { count: number; from: number; to: number; atLeast?: true };
}

/** A line that names a session. A line of prose has no time. */
export interface SessionLine extends LineLocation {
  instant?: number;
  text: string;
  /** How many lines with this message the log has about the session. This is the first. */
  times: number;
}

/** How a disruption ended. `refused` means that the client had not reconnected when its log ends. */
export type SessionOutcome = 'survived' | 'expired' | 'closed' | 'refused';

/** A period in which a session had no working connection, or the end of the session. */
export interface SessionDisruption extends Title, Description {
  from: number;
  /** The latest time at which the fault can have begun, if `from` is only the last sign of health. */
  beganBy?: number;
  to: number;
  outcome: SessionOutcome;
  /** Its client, and in a finding the others that lost their connections with it. */
  clients?: AffectedClient[];
  /** The cause, described in one clause: `the client paused 56 s for GC`. */
  cause: IncidentCause;
  /**
   * The ephemeral znodes that the expiry deleted; at most 20. Transaction logs list them from ZooKeeper 3.6
   * on.
   */
  ephemerals?: string[];
  /** The lines that prove it, in time order. */
  lines: IncidentLine[];
}

export interface SessionInLogs {
  /**
   * Sentences about data that was not searched, because of a limit or a damaged file. `notes` repeats them.
   */
  omissions?: string[];
  /** The server that created the session. Absent if no log or configuration has a server with that id. */
  mintedBy?: { name: string; myid?: number; addresses: string[]; logs: string[] };
  /** In place of `mintedBy`: the myids that end in the id's first byte, if there are several. */
  possibleMyids?: number[];
  /** Why there is no `roleStart`, as a sentence without its full stop. */
  noRoleStart?: string;
  /** The origin of `stampMs`: when the creating server's host booted, or when its wall clock was last set. */
  boot?: { instant: number; plusMinusMs: number; reason: string };
  /** How often and where the logs mention it. Absent if none does. */
  seen?: { logs: number; lines: number; first?: SessionLocation; last?: SessionLocation };
  /** Other ids in the logs with the same Java hash. */
  sharesHashWith: string[];
  /** The steps of its history, in time order. */
  life: SessionStep[];
  /** Why it expired, if the logs show that: `server 4 paused for 15.7 s (Full GC)`. */
  expiryCause?: { words: string; at?: LineLocation };
  /** Sentences that say what is unknown, and why. */
  notes: string[];
  /** URIs of logs that are still being read. `logLens/settled` signals when they are done. */
  pending: string[];
}

export interface SessionLocation {
  uri: string;
  /** 0-based. */
  line: number;
  byteOffset: number;
  instant: number;
  /** The server of the log: its id, or its name if it has none. */
  node?: string;
}

/** A step in a session's history, merged across all logs that record it. */
export interface SessionStep extends SessionLocation {
  /**
   * `created`, `established`, `requested`, `renewing`, `upgraded`, `moved`, `refused`, `password-wrong`,
   * `expired`, `ended`, `closing`, `closed-by-server`, `expired-by-force`, `client-left` or `disconnected`.
   * Transaction logs add `creation-committed`, `close-committed` and `expiry-committed`.
   */
  kind: string;
  /** The text to display: `moved to server 8`. */
  words: string;
  /** The session timeout in ms, if the line has it. */
  timeoutMs?: number;
  /** The number of lines that record it. */
  times: number;
  /** Set for an expiry that did not take effect (`certain`), or may not have. `words` gives the reason. */
  doubt?: { certain: boolean; words: string };
}

export interface SessionsParams {
  /** A prefix of the ids, in hex or decimal. If omitted, all sessions match. */
  query?: string;
  /** The maximum number of sessions. Default: 1,000. */
  limit?: number;
  /** Keeps the sessions that the logs mention in this time, or both before and after it. */
  from?: number;
  to?: number;
}

/** The sessions that the logs mention. */
export interface SessionsAnswer {
  /** The number of listed sessions that are first mentioned in the requested time. */
  newSessions: number;
  /** How many of those have no known client. */
  unknownClientSessions: number;
  /** How many clients are known to have one of those, and the ten that have most. */
  clientCount: number;
  busiestClients: BusyClient[];
  /** In the order of their ids. */
  sessions: ListedSession[];
  /** The number of matching sessions beyond the limit. */
  more: number;
  /** Present if the logs have more sessions than can be indexed. */
  isCut?: true;
  /** Groups of ids that have the same Java `Long.hashCode`. */
  collisions: { hash: number; ids: string[] }[];
  /** As in {@link SessionInLogs}. */
  notes: string[];
  /** Files that look like logs, archives or supported data but were not read. */
  unread: UnreadFile[];
  pending: string[];
}

export interface BusyClient {
  address?: string;
  /** The applications whose logs have its sessions. At most three. */
  names: string[];
  sessions: number;
}

export interface ListedSession {
  id: string;
  /** The name of the application whose log has this session. */
  client?: string;
  /** The address of its client, if a server logged it. */
  address?: string;
  /** The low 8 bits of the id of the server that created it. */
  myid: number;
  /** As in {@link SessionInLogs}. */
  possibleMyids?: number[];
  logs: number;
  lines: number;
  first?: SessionLocation;
  last?: SessionLocation;
}

export const noClientAddressText = (): string =>
  t(
    'These logs do not show which clients open the sessions. ZooKeeper 3.5.5 and later log that only at DEBUG. Send cons to the servers, add the logs of the clients, or set the logger org.apache.zookeeper.server.ZooKeeperServer to DEBUG.',
  );

/** A client on the timeline. */
export interface ClientLane {
  /** Its folder or file: `broker-1`. */
  name: string;
  /** In time order. */
  disruptions: {
    from: number;
    to: number;
    outcome: SessionOutcome;
    session?: string;
    /** When the servers expired the session, which is often before `to`. */
    expiredAt?: number;
    /** A short label: `Client GC 56 s`. */
    label: string;
    /** `label` without its length, if it has one. */
    plainLabel?: string;
    /** The cause: `the client paused 56 s for GC`. */
    words: string;
    /** The line that shows the cause. */
    at?: LineLocation;
  }[];
}
