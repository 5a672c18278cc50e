/** The steps in the life of a session that a record can report. */
export type SessionStepKind =
  /** The session was created. Every server of an ensemble may log this. */
  | 'created'
  /** A client established it on this server, for the first time or again. */
  | 'established'
  /** A client asked for a new session. */
  | 'requested'
  /** A client asked to resume it. */
  | 'renewing'
  /** A local session became a global one. */
  | 'upgraded'
  /** A client reconnected with it to this server. */
  | 'moved'
  /** The server refused to resume it: `Invalid session`. */
  | 'refused'
  | 'password-wrong'
  | 'expired'
  /** The leader processed its end, after a close or an expiry. */
  | 'ended'
  /** A closeSession request was submitted. */
  | 'closing'
  /** The server closed it by itself, for example on a JMX request. */
  | 'closed-by-server'
  | 'expired-by-force'
  /** The client disconnected while the leader was validating the session. */
  | 'client-left'
  | 'disconnected'
  // Steps from a transaction log. All servers keep the same transactions.
  | 'creation-committed'
  | 'close-committed'
  | 'expiry-committed';

/**
 * A record that bounds the time at which a server read its clock to seed new session ids. A server does that
 * once per tenure (its time in one role), when it takes the role.
 */
export interface TenureMark {
  /** The clock was read after a record marked `after`, and before the next record marked `before`. */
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
  /** The address of the client, without its port, if the line has it. */
  readonly address?: string;
  readonly mark?: TenureMark;
}

/** An ASCII text to search a large log for. */
export interface SessionText {
  readonly text: string;
  /** Checks the bytes around a match to rule out unrelated lines. It must not allocate. */
  readonly isWanted?: (bytes: Uint8Array, at: number) => boolean;
}

/** Reads sessions from the lines of a log. */
export interface SessionReader {
  /** Each line about sessions contains one of these. */
  readonly texts: readonly SessionText[];
  /** Each line on which a server accepts or refuses a session's client contains one. They are much rarer. */
  readonly connectionTexts?: readonly SessionText[] | undefined;
  parseLine(line: string): SessionsOnLine | undefined;
  /** True for a transaction log, in which every line names a session. */
  readonly isTransactionLog?: true;
}
