import type { RoleChange } from '../log/server.ts';

/** A server logs LOOKING within this time of losing its leader, in ms. */
const MAX_SHUTDOWN_MS = 10_000;

const HEAD_BYTES = 64 << 10;

/**
 * Detects that a log was filtered, from grep's separators or role changes that ZooKeeper never logs in this
 * order. Takes records in file order.
 */
export class MissingLineDetector {
  #losses = 0;
  #joins = 0;
  #lacksLooking = false;
  #hasOtherLines = false;
  #hasLeaderLines = false;
  #becameLeader = false;
  /** The time of a loss of the leader that no role change has followed yet. */
  #lostAt = NaN;
  /** The first bytes of the file. */
  #head = '';

  /** Passes through the first chunks of a file, and keeps their first bytes. */
  async *watchHead(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      if (this.#head.length < HEAD_BYTES) this.#head += Buffer.from(chunk).toString('latin1');
      yield chunk;
    }
  }

  add(change: RoleChange | undefined, stamp: number): void {
    this.#lacksLooking ||= stamp - this.#lostAt > MAX_SHUTDOWN_MS;
    this.#hasOtherLines ||= !change || !ROLE_LINES.has(change.kind);
    this.#hasLeaderLines ||= change?.kind === 'met-peer';
    this.#becameLeader ||=
      (change?.kind === 'role' || change?.kind === 'has-role') && change.role === 'leading';
    if (!change || change.kind === 'shows' || change.kind.startsWith('lost-') || change.kind === 'met-peer')
      return;
    this.#lostAt = NaN;
    if (change.kind === 'lost' && isLearner(change.role)) {
      this.#losses++;
      this.#lostAt = stamp;
    } else if ((change.kind === 'role' || change.kind === 'has-role') && isLearner(change.role))
      this.#joins++;
  }

  /** Starts a range that does not continue the previous one. */
  skip(): void {
    this.#lostAt = NaN;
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
    if (/\n--\r?\n/.test(this.#head)) return true;
    // One server cannot log as leader and as follower without announcing a role in between.
    const isMixed = this.#hasLeaderLines && this.#losses > 0 && !this.#becameLeader;
    return this.lacksJoins || (this.#joins === 0 && (this.#lacksLooking || isMixed));
  }

  /** As in the output of `grep -E 'LOOKING|FOLLOWING|LEADING'`, which does not show when a server began to serve. */
  get hasOnlyRoleLines(): boolean {
    return !this.#hasOtherLines;
  }
}

const ROLE_LINES: ReadonlySet<RoleChange['kind']> = new Set(['role', 'has-role', 'lost']);

const isLearner = (role: string | undefined): boolean => role === 'following' || role === 'observing';
