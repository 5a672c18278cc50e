import { encodePath, hashBytes, viewOf, Znode } from '../../decoders/transactions/znode.ts';
import { addTo } from '../../log/lists.ts';
import { parentPath } from '../../zookeeper/znodes.ts';
import type { PathChange, Replay, Write } from './replay.ts';

const FILTER_BYTES_PER_PATH = 16;

/** The paths that transactions created below a znode. */
interface NewChildren {
  readonly depth: number;
  readonly paths: string[];
  /** When the parent was created. A child that came earlier had no parent, so it was not created. */
  readonly order: number;
}

/**
 * Applies later transactions to the znodes of a snapshot as they pass, and keeps each znode directly before its
 * descendants. A snapshot is written while the tree changes, so it may already have some of the changes.
 */
export class Overlay {
  readonly #replay: Replay;
  readonly #visit: (znode: Znode) => void;
  /** Marks the hashes of the paths that matter, so that the others need not be decoded. */
  readonly #filter: Uint8Array;
  readonly #mask: number;
  readonly #createdBelow = new Map<string, string[]>();
  readonly #inSnapshot = new Set<PathChange>();
  /** New children are visited last, once it is known which of them the snapshot has. */
  readonly #waiting: NewChildren[] = [];
  readonly #newZnode = new Znode();
  #deletedDepth = Infinity;

  constructor(replay: Replay, visit: (znode: Znode) => void) {
    this.#replay = replay;
    this.#visit = visit;
    this.#filter = new Uint8Array(2 ** (32 - Math.clz32(FILTER_BYTES_PER_PATH * replay.changes.size)));
    this.#mask = this.#filter.length - 1;
    for (const [path, { creation }] of replay.changes) {
      this.#mark(path);
      if (creation && path !== '/') addTo(this.#createdBelow, parentPath(path), path);
    }
    for (const path of this.#createdBelow.keys()) this.#mark(path);
  }

  /** Takes the next znode of the snapshot. */
  add(znode: Znode): void {
    if (znode.depth > this.#deletedDepth) return;
    if (this.#waiting.length > 0) this.flush(znode.depth);
    const { changes } = this.#replay;
    const path = changes.size > 0 && this.#filter[znode.pathHash(0) & this.#mask] ? znode.path : undefined;
    const change = path === undefined ? undefined : changes.get(path);
    const isDeleted = change?.isDeleted === true || this.#replay.isClosed(znode.owner);
    this.#deletedDepth = isDeleted ? znode.depth : Infinity;
    if (isDeleted) return;
    if (change?.creation) this.#inSnapshot.add(change);
    if (change?.write) setData(znode, change.write);
    this.#visit(znode);
    if (path !== undefined) this.#expectChildren(path, znode.depth, 0);
  }

  /** Visits the new descendants of the znodes at this depth and below it. */
  flush(depth = 0): void {
    for (let next = this.#waiting.at(-1); next && next.depth >= depth; next = this.#waiting.at(-1)) {
      const path = next.paths.pop();
      if (path === undefined) this.#waiting.pop();
      else this.#create(path, next);
    }
  }

  #create(path: string, parent: NewChildren): void {
    const change = this.#replay.changes.get(path);
    if (!change?.creation || this.#inSnapshot.has(change)) return;
    const { owner, order, time } = change.creation;
    if (order < parent.order || this.#replay.isClosed(owner, order)) return;
    const znode = this.#newZnode;
    const bytes = encodePath(path);
    znode.setPath(bytes, viewOf(bytes), 0, bytes.length);
    znode.depth = parent.depth + 1;
    znode.owner = owner;
    znode.created = time;
    setData(znode, change.write ?? change.creation);
    this.#visit(znode);
    this.#expectChildren(path, znode.depth, order);
  }

  #expectChildren(path: string, depth: number, order: number): void {
    const paths = this.#createdBelow.get(path);
    if (paths) this.#waiting.push({ depth, paths: paths.reverse(), order });
  }

  #mark(path: string): void {
    const bytes = encodePath(path);
    this.#filter[hashBytes(viewOf(bytes), 0, bytes.length, 0) & this.#mask] = 1;
  }
}

function setData(znode: Znode, { dataBytes, dataHash, time, epoch, counter }: Write): void {
  znode.dataBytes = dataBytes;
  znode.dataHash = dataHash;
  znode.modified = time;
  znode.epoch = epoch;
  znode.counter = counter;
}
