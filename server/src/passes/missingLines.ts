import type { LogRecord } from '../log/record.ts';
import type { RoleChange } from '../log/server.ts';
import { isAnnouncement, MAX_CONFIRMATION_MS } from './roleChangeCollector.ts';

/** A server logs LOOKING within this time of losing its leader, in ms. */
const MAX_SHUTDOWN_MS = 10_000;

const MIN_SESSIONS = 5;
const SESSION_REQUEST = /^(?:Client attempting to|(Established session)) [^/]{1,100}(\/\S{1,60})/;
const HEAD_BYTES = 64 << 10;

/**
 * Detects that lines were filtered out of a log. The signs are grep's `--` separators, and role changes in an
 * order that ZooKeeper never logs. It must receive the records in file order.
 */
export class MissingLineDetector {
  #losses = 0;
  #joins = 0;
  #elections = 0;
  /** How often it logged the first vote and the result of an election, which always follow `LOOKING`. */
  readonly #steps = { votes: 0, results: 0 };
  /** When it logged `LOOKING`, if no other role or restart has followed yet. Otherwise NaN. */
  #lookingAt = NaN;
  /** Whether a vote has shown another role since then, which no line has announced yet. */
  #awaitsRole = false;
  #lacksRole = false;
  /** The addresses of clients that asked for a session, and of those that got one. */
  readonly #clients = { asking: new Set<string>(), accepted: new Set<string>() };
  #lacksLooking = false;
  #lacksConfirmation = false;
  #hasOtherLines = false;
  #hasRoleSigns = false;
  #hasLeaderLines = false;
  #becameLeader = false;
  /** When the server lost its leader, if no role change has followed yet. Otherwise NaN. */
  #lostAt = NaN;
  /** The time of the last record, if that announced a role. Otherwise NaN. */
  #announcedAt = NaN;
  /** Whether a part between two records was not read. Any line may be there. */
  #hasGap = false;
  #hasRecords = false;
  /** The first bytes of the file. */
  #head = '';

  /** Yields the chunks unchanged, and keeps the start of the file to look for grep's separators. */
  async *watchHead(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      if (this.#head.length < HEAD_BYTES) this.#head += Buffer.from(chunk).toString('latin1');
      yield chunk;
    }
  }

  /** `record` is given if no record is left out. */
  add(change: RoleChange | undefined, stamp: number, record?: LogRecord): void {
    const [, isAccepted, client] = SESSION_REQUEST.exec(record?.message ?? '') ?? [];
    if (client !== undefined) this.#clients[isAccepted ? 'accepted' : 'asking'].add(client);
    this.#hasRecords = true;
    this.#lacksLooking ||= stamp - this.#lostAt > MAX_SHUTDOWN_MS;
    this.#lacksConfirmation ||= stamp - this.#announcedAt > MAX_CONFIRMATION_MS;
    this.#announcedAt = isAnnouncement(change) ? stamp : NaN;
    const isVote = record?.message.startsWith('Notification') === true;
    this.#hasOtherLines ||= !isVote && (!change || !statesRole(change));
    if (record) this.#followElections(change, stamp, record.message);
    this.#hasRoleSigns ||= isVote || change?.kind === 'shows';
    if (change) this.#followRoles(change, stamp);
  }

  #followRoles(change: RoleChange, stamp: number): void {
    const takenRole = change.kind === 'role' || change.kind === 'has-role' ? change.role : undefined;
    this.#hasLeaderLines ||= change.kind === 'met-peer';
    this.#becameLeader ||= takenRole === 'leading';
    if (change.kind === 'shows' || change.kind.startsWith('lost-') || change.kind === 'met-peer') return;
    this.#lostAt = NaN;
    if (change.kind === 'lost' && isLearner(change.role)) {
      this.#losses++;
      this.#lostAt = stamp;
    } else if (isLearner(takenRole)) this.#joins++;
  }

  #followElections(change: RoleChange | undefined, stamp: number, message: string): void {
    if (message.includes('LEADER ELECTION TOOK')) this.#steps.results++;
    if (message === 'LOOKING') {
      this.#elections++;
      this.#lacksRole ||= stamp - this.#lookingAt > MAX_CONFIRMATION_MS;
      this.#lookingAt = stamp;
    } else if (message.startsWith('New election')) this.#steps.votes++;
    else if (VOTE_IN_ROLE.test(message)) this.#awaitsRole = !Number.isNaN(this.#lookingAt);
    else if (change && endsElection(change)) {
      this.#lookingAt = NaN;
      this.#awaitsRole = false;
    }
  }

  /** Marks a gap in the input: the next record does not directly follow the previous one. */
  skip(): void {
    this.#lostAt = this.#announcedAt = this.#lookingAt = NaN;
    this.#awaitsRole = false;
    this.#hasGap ||= this.#hasRecords;
  }

  /**
   * Whether a server loses its leader far more often than it joins one. A few lost lines in a long log do not
   * count.
   */
  get lacksJoins(): boolean {
    return this.#losses > 2 * this.#joins + 1;
  }

  get hasMissingLines(): boolean {
    // grep prints `--` between matches.
    if (/\n--\r?\n/.test(this.#head) || this.#lacksConfirmation) return true;
    const neverLooked = this.#elections === 0 && !this.#hasGap;
    const neverJoined = this.#joins === 0 && !this.#hasGap;
    if (neverLooked && Math.max(this.#steps.votes, this.#steps.results) > 1) return true;
    if (neverJoined && !this.#becameLeader && (this.#lacksRole || this.#awaitsRole)) return true;
    // In a random sample of lines, hardly any session has both its request and its answer.
    const { asking, accepted } = this.#clients;
    const pairs = [...accepted].filter((client) => asking.has(client)).length;
    if (Math.min(asking.size, accepted.size) >= Math.max(MIN_SESSIONS, 4 * pairs)) return true;
    // One server cannot log as leader and as follower without announcing a role in between.
    const isMixed = this.#hasLeaderLines && this.#losses > 0 && !this.#becameLeader;
    return (this.lacksJoins && !this.#hasGap) || (neverJoined && (this.#lacksLooking || isMixed));
  }

  /**
   * Whether the log has only role changes, like the output of `grep -E 'LOOKING|FOLLOWING|LEADING'`. That
   * finds the votes too. The votes of one election may be a whole log.
   */
  get hasOnlyRoleLines(): boolean {
    return (
      !this.#hasOtherLines &&
      (!this.#hasRoleSigns || this.#joins > 0 || this.#becameLeader || this.#elections > 1)
    );
  }
}

const VOTE_IN_ROLE = /^Notification.{0,300}(?:my state:(?!LOOKING)|(?<!LOOKING) \(my state\))/;

const endsElection = (change: RoleChange): boolean =>
  change.kind === 'role' || change.kind === 'has-role'
    ? change.role !== 'looking'
    : ['start', 'mode', 'end', 'reconfigured', 'serves'].includes(change.kind);

const ROLE_LINES: ReadonlySet<RoleChange['kind']> = new Set(['role', 'has-role', 'lost', 'shows']);

const statesRole = (change: RoleChange): boolean =>
  change.kind === 'serves' ? change.role !== undefined : ROLE_LINES.has(change.kind);

const isLearner = (role: string | undefined): boolean => role === 'following' || role === 'observing';
