/** The steps in the life of a session that a record can report. */
export type SessionStepKind =
  /** The session was created. Every server of an ensemble may log this. */
  | 'created'
  /** A client established it on this server, for the first time or again. */
  | 'established'
  | 'requested'
  | 'renewing'
  | 'upgraded'
  /** A client reconnected with it to this server. */
  | 'moved'
  | 'refused'
  | 'password-wrong'
  | 'expired'
  | 'ended'
  | 'closing'
  | 'closed-by-server'
  | 'expired-by-force'
  | 'client-left'
  | 'disconnected'
  // Steps from a transaction log. All servers keep the same transactions.
  | 'creation-committed'
  | 'close-committed'
  | 'expiry-committed';

/**
 * A record written just before or after a server read the clock for new session ids. It does so once when it
 * takes a role: after the record marked `after`, and before the next one marked `before`.
 */
export interface TenureMark {
  readonly side: 'after' | 'before';
  /** The record's text, short enough to quote. */
  readonly text: string;
}

/** The sessions on one line, and the event that it reports. */
export interface SessionsOnLine {
  /** The distinct sessions that it names, without placeholders such as 0. */
  readonly ids: readonly bigint[];
  /** The step in their life that the line reports. */
  readonly step?: SessionStepKind;
  /** The negotiated timeout in milliseconds, if the line has it. */
  readonly timeoutMs?: number;
  readonly mark?: TenureMark;
}

/** Reads sessions from the lines of a log. */
export interface SessionReader {
  /**
   * ASCII texts to search a large log for. Each line about sessions contains one. The optional `isWanted`
   * checks the bytes around a match to rule out unrelated lines, and must not allocate.
   */
  readonly texts: readonly {
    readonly text: string;
    readonly isWanted?: (bytes: Uint8Array, at: number) => boolean;
  }[];
  parseLine(line: string): SessionsOnLine | undefined;
  /** True for a transaction log, in which every line names a session. */
  readonly isTransactionLog?: true;
}
