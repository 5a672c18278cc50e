import type { LogRecord } from './record.ts';

/** The role of a server. It is `starting` until its first election, and `down` while it has no process. */
export type Role =
  | 'starting'
  | 'looking'
  | 'following'
  | 'leading'
  | 'observing'
  | 'standalone'
  | 'read-only'
  | 'down';

/**
 * The property that a fact describes. `client`, `quorum` and `election` are the `host:port` addresses on
 * which the server listens. `seen` is the host from which it connected to another server. `mode` is its role
 * at an unknown time, from the output of a four-letter word. `socket` is a connection to its quorum port, as the
 * local and the remote endpoint. `leader` is the quorum address of a leader that it connected to. `config` is
 * the path of its configuration.
 */
export type Trait =
  | 'myid'
  | 'client'
  | 'quorum'
  | 'election'
  | 'seen'
  | 'socket'
  | 'leader'
  | 'host'
  | 'config'
  | 'ZooKeeper'
  | 'JDK'
  | 'mode'
  | 'voting'
  | 'tickTime'
  | 'initLimit'
  | 'syncLimit';

/** One fact about one server, from a record or a file. */
export interface ServerFact {
  /** The id of the server that it is about. Undefined for the server that wrote the log. */
  readonly serverId?: number;
  readonly trait: Trait;
  /** As written. A number for `myid`, in milliseconds for `tickTime`, and in ticks for the limits. */
  readonly value: string;
}

/** A change in the role of the server that writes a log, or a sign of the role it has. */
export type RoleChange =
  /** A process starts. With `mode`, a process that has already started logs which mode it runs in. */
  | { readonly kind: 'start' | 'mode' }
  /** The process rereads its configuration, so what looks like the next start is not one. */
  | { readonly kind: 'reads-again' }
  /**
   * The process logs its exit. `isFromStartup` means that it failed to start, and `isPortTaken` that another
   * process had its port. `isAdminPortTaken` means that its AdminServer failed to start.
   */
  | {
      readonly kind: 'end';
      readonly isFromStartup?: true;
      readonly isPortTaken?: true;
      readonly isAdminPortTaken?: true;
    }
  /** The process has bound its AdminServer port, which other programs often use too. */
  | { readonly kind: 'has-admin-port' }
  /** With `isAnnouncement`, a complete log states the same in its next line. */
  | { readonly kind: 'role'; readonly role: Role; readonly isAnnouncement?: true }
  /**
   * A second record from the start of a role, used if the `role` record is missing. `isTerse` marks ZooKeeper
   * 3.4, which does not log when it begins to serve.
   */
  | { readonly kind: 'has-role'; readonly role: Role; readonly isTerse?: true }
  /** A learner syncs with its leader. In ZooKeeper 3.4, this is its last record before it serves. */
  | { readonly kind: 'syncs'; readonly isTruncated?: true }
  /** The role that was just lost had been serving, because its request processors are shut down. */
  | { readonly kind: 'has-served' }
  /** The role is lost. `role` is set if the record says which, and `hasNotServed` if it says that too. */
  | {
      readonly kind: 'lost';
      /** Set if shutting the role down was slow: how much later the election began. */
      readonly shutdownMs?: number;
      readonly role?: Role;
      readonly hasNotServed?: true;
      readonly hasTimedOut?: true;
      readonly isAnnouncement?: true;
    }
  /** A critical thread died: the server stops serving, even if it never logs the loss of its role. */
  | { readonly kind: 'fails' }
  /** A record that only a server in this role writes. It reveals a role that began before the log. */
  | { readonly kind: 'shows'; readonly role: Role }
  /** The connection to another server broke, so that server may have died. Says nothing about the writer. */
  | { readonly kind: 'lost-peer'; readonly serverId: number }
  /** The learner that was connected from this address closed its connection: it may have died. */
  | { readonly kind: 'lost-learner'; readonly address: string }
  /**
   * Another server is connected from this address, such as `10.255.0.141:41168`. `shows` is the writer's
   * role, if only that role accepts such connections.
   */
  | { readonly kind: 'met-peer'; readonly serverId?: number; readonly address: string; readonly shows?: Role }
  /** The server applies a new membership. Its role continues. */
  | { readonly kind: 'reconfigured' }
  /** The server begins to serve clients in its current role. `role` is set if the record says which. */
  | { readonly kind: 'serves'; readonly role?: Role }
  /**
   * The epoch of the current role. With `hasQuorum`, a leader serves from here on, unless it logs a later
   * start.
   */
  | { readonly kind: 'epoch'; readonly epoch: number; readonly hasQuorum?: true };

/**
 * An observation of another server: it `joined` this one as a learner, its connection `ended`, or it voted in
 * some state. A server also receives its own votes.
 */
export interface PeerSign {
  readonly kind: 'joined' | 'ended' | 'looking' | 'following' | 'leading';
  readonly serverId: number;
  /** For a vote: the proposed leader, and the election round, counted from the start of the process. */
  readonly leader?: number;
  readonly round?: number;
  /** For a vote: the last epoch and zxid of the proposed leader. The sender's own are not newer. */
  readonly epoch?: number;
  readonly zxid?: string;
}

/** An event on the connection between a leader and one of its learners. */
export interface LinkEvent {
  /** Which end wrote the record. */
  readonly side: 'leader' | 'learner';
  /**
   * - `no-ack`: a write was not acknowledged in time.
   * - `closed`: the connection ended for another reason, or the record gives none.
   * - `not-a-learner`: some other program connected to the quorum port, or the leader failed by itself.
   */
  readonly kind:
    | 'timeout'
    | 'no-ack'
    | 'closed'
    | 'goodbye'
    | 'connect-failed'
    | 'not-a-learner'
    | 'rejoined';
  /** The myid of the writer, if the record itself has it. */
  readonly writer: number | undefined;
  /** The myid of the learner, if the record itself has it. */
  readonly learner: number | undefined;
  /** On the leader's side, the learner's end of the connection. On the learner's side, its client address. */
  readonly address: string | undefined;
}

/** Reads facts about servers, and changes of roles, from the records of a log. */
export interface ServerReader {
  roleChange(record: LogRecord): RoleChange | undefined;
  /**
   * Whether the record comes from a class that is not known to be ZooKeeper's, such as a plugin's. Such a
   * class may have its own log level.
   */
  isForeign?(record: LogRecord): boolean;
  peerSign(record: LogRecord): PeerSign | undefined;
  linkEvent(record: LogRecord): LinkEvent | undefined;
  /** Returns the facts in a record, about its writer and other servers. Most records have none. */
  facts(record: LogRecord): readonly ServerFact[];
}

/** A position in a file. */
export interface FileLocation {
  readonly uri: string;
  /** 0-based. Undefined if the preceding lines were not counted. */
  readonly line: number | undefined;
  readonly byteOffset: number;
}

/** A fact with its first occurrence, and how often it appears in what was read. */
export interface LocatedFact extends ServerFact {
  readonly at: FileLocation;
  readonly count: number;
}
