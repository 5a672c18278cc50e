import { formatSessionId } from '../../zookeeper/ids.ts';
import { isSequential, parentPath } from '../../zookeeper/znodes.ts';
import { cachedAsync } from '../../log/cached.ts';
import { type Instant, stamp } from '../../log/instant.ts';
import type { Operation } from '../../files/binary/binaryKind.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster } from '../cluster.ts';
import { diagnosedHistory, eachOperationOf, eventOf, type ZnodeEvent } from './transactionHistory.ts';

/** The deletion of an ephemeral znode by another session than the one that created it. */
export interface ForeignDelete {
  readonly path: string;
  readonly creation: ZnodeEvent;
  readonly deletion: ZnodeEvent;
  /** Set if another ephemeral znode took its place, while the owner's session was still open. */
  isReplaced?: true;
}

/** Work that is handed over in an ephemeral znode is usually taken within this time. */
const MAX_QUEUED_MS = 5_000;

/** Whether the owner kept the znode for a while, as it keeps a lock or a registration. */
export const wasHeld = ({ creation, deletion }: ForeignDelete): boolean =>
  deletion.at - creation.at > MAX_QUEUED_MS;

/** The sequential znodes of one parent compete for one place, as in a lock or an election. */
const placeOf = (path: string): string => (isSequential(path) ? `${parentPath(path)}/` : path);

/** ZooKeeper's default for the longest session timeout, assumed if the creation of a session is not logged. */
const DEFAULT_MAX_TIMEOUT_MS = 40_000;
/** A session expires at a tick, and so up to this much after its timeout. */
const EXPIRY_SLACK_MS = 5_000;

/**
 * Finds the ephemeral znodes that another session deleted while their owner was alive, in time order. Rejects
 * with an I/O error.
 */
export const findForeignDeletes = cachedAsync(async (cluster: Cluster): Promise<ForeignDelete[]> => {
  const tracker = new EphemeralTracker();
  await eachOperationOf(
    await diagnosedHistory(cluster),
    (operation, log) => tracker.add(operation, log),
    () => tracker.forgetReusablePaths(),
  );
  return tracker.deletesOfLiveSessions();
});

/** The creation of an ephemeral znode. It becomes a {@link ZnodeEvent} only if it is reported. */
interface Creation {
  readonly session: bigint;
  readonly line: number;
  readonly time: number;
  readonly log: DatedLog;
}

class EphemeralTracker {
  /** Paths with a sequence number, which are never created twice, and all others. */
  readonly #sequential = new Map<string, Creation>();
  readonly #reusable = new Map<string, Creation>();
  readonly #timeouts = new Map<bigint, number>();
  readonly #deletes: (ForeignDelete & { readonly owner: bigint })[] = [];
  /** The newest sequential ephemeral znode of each place. */
  readonly #lastInLine = new Map<string, string>();
  /** The last deletion of each place, until it is filled again. */
  readonly #vacant = new Map<string, ForeignDelete & { readonly owner: bigint }>();
  /** When the owners of those znodes expired, and their timeouts. */
  readonly #owners = new Map<bigint, { readonly timeoutMs: number; expiredAt?: Instant; isClosed?: true }>();

  add(operation: Operation, log: DatedLog): void {
    if (operation.name === 'createSession') this.#timeouts.set(operation.session, operation.timeoutMs);
    else if (operation.name === 'closeSession') this.#closeSession(operation, log);
    else if (operation.isCreate) this.#create(operation, log);
    else if (operation.isDelete) this.#delete(operation, log);
  }

  /** Forgets the znodes that another session may have created anew in missing transactions. */
  forgetReusablePaths(): void {
    this.#reusable.clear();
    this.#vacant.clear();
  }

  /** Leaves out owners that expired within their timeout. They were already gone, and someone cleaned up. */
  deletesOfLiveSessions(): ForeignDelete[] {
    return this.#deletes.filter(({ owner, deletion }) => {
      const { timeoutMs = 0, expiredAt = Infinity } = this.#owners.get(owner) ?? {};
      return expiredAt - deletion.at > timeoutMs + EXPIRY_SLACK_MS;
    });
  }

  #tableOf(path: string): Map<string, Creation> {
    return isSequential(path) ? this.#sequential : this.#reusable;
  }

  #create(operation: Operation, log: DatedLog): void {
    const { path, isEphemeral, line } = operation;
    const place = placeOf(path);
    const lost = this.#vacant.get(place);
    if (lost) {
      this.#vacant.delete(place);
      const isTakenOver = lost.path === path && lost.owner !== operation.session;
      if (isEphemeral && (isTakenOver || wasHeld(lost)) && !this.#owners.get(lost.owner)?.isClosed)
        lost.isReplaced = true;
    }
    if (isEphemeral && place !== path) this.#lastInLine.set(place, path);
    // The znodes of a closed session stay in the tables, because only a new creation can bring them back.
    if (isEphemeral)
      this.#tableOf(path).set(path, { session: operation.session, time: operation.time, line, log });
    else this.#tableOf(path).delete(path);
  }

  #delete(operation: Operation, log: DatedLog): void {
    const { path } = operation;
    const table = this.#tableOf(path);
    const creation = table.get(path);
    if (!creation) return;
    table.delete(path);
    const place = placeOf(path);
    if (this.#lastInLine.get(place) === path) this.#lastInLine.delete(place);
    const { session: owner, line, time } = creation;
    if (owner === operation.session) return;
    const at = creation.log.clock.toInstant(stamp(time));
    this.#owners.set(owner, { timeoutMs: this.#timeouts.get(owner) ?? DEFAULT_MAX_TIMEOUT_MS });
    const found: ForeignDelete & { readonly owner: bigint } = {
      path,
      owner,
      creation: { uri: creation.log.log.uri, line, at, session: formatSessionId(owner) },
      deletion: eventOf(operation, log),
    };
    const waiting = this.#sequential.get(this.#lastInLine.get(place) ?? '');
    if (waiting && waiting.session !== owner && wasHeld(found)) found.isReplaced = true;
    this.#deletes.push(found);
    this.#vacant.set(place, found);
  }

  #closeSession(operation: Operation, log: DatedLog): void {
    const { session, isByServer } = operation;
    const owner = this.#owners.get(session);
    if (owner) owner.isClosed = true;
    if (owner && isByServer) owner.expiredAt = eventOf(operation, log).at;
    this.#timeouts.delete(session);
  }
}
