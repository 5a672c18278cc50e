import { parentPath } from '../../zookeeper/znodes.ts';
import type { AclEntry, Operation } from '../../files/binary/binaryKind.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { eachOperationOf, eventOf, type TransactionHistory, type ZnodeEvent } from './transactionHistory.ts';

export interface AclChange extends ZnodeEvent {
  readonly acl: readonly AclEntry[];
}

/** What the transactions show about one path. Of each kind of event, it has the last. */
export interface ZnodeHistory {
  creations: number;
  creation?: ZnodeEvent & { readonly isEphemeral: boolean };
  /** Present if it came after `creation`. With `end`, the znode went with its session. */
  deletion?: (ZnodeEvent & { readonly end?: 'expired' | 'closed' }) | undefined;
  writes: number;
  write?: ZnodeEvent;
  /** The `setACL` operations on the znode, and on its parent. Each has the newest few, in time order. */
  readonly aclChanges: AclChange[];
  readonly parentAclChanges: AclChange[];
  /** Its direct children. Ephemeral ones that went with their session count as deleted. */
  readonly children: { created: number; deleted: number; lastCreation?: ZnodeEvent };
}

const MAX_ACL_CHANGES = 100;

/** Follows a path through the transactions. `owner` had the znode before them. Rejects with an I/O error. */
export async function readZnodeHistory(
  path: string,
  transactions: TransactionHistory,
  owner?: bigint,
): Promise<ZnodeHistory> {
  const reader = new HistoryReader(path, owner);
  await eachOperationOf(
    transactions,
    (operation, log) => reader.add(operation, log),
    () => undefined,
  );
  return reader.history;
}

class HistoryReader {
  readonly history: ZnodeHistory = {
    creations: 0,
    writes: 0,
    aclChanges: [],
    parentAclChanges: [],
    children: { created: 0, deleted: 0 },
  };
  readonly #path: string;
  readonly #prefix: Uint8Array;
  /** The session that owns the znode, while it exists and is ephemeral. */
  #owner: bigint | undefined;
  readonly #childOwners = new Map<string, bigint>();
  readonly #childrenByOwner = new Map<bigint, Set<string>>();

  constructor(path: string, owner: bigint | undefined) {
    this.#owner = owner;
    this.#path = path;
    this.#prefix = Buffer.from(path);
  }

  add(operation: Operation, log: DatedLog): void {
    const { name } = operation;
    if (name === 'closeSession') this.#closeSession(operation, log);
    else if (name === 'setACL') this.#setAcl(operation, log);
    else if (operation.hasPathPrefix(this.#prefix)) {
      const { path } = operation;
      if (path === this.#path) this.#change(operation, log);
      else if (parentPath(path) === this.#path) this.#changeChild(path, operation, log);
    }
  }

  #change(operation: Operation, log: DatedLog): void {
    const { history } = this;
    if (operation.isCreate) {
      const { isEphemeral } = operation;
      history.creations++;
      history.creation = { ...eventOf(operation, log), isEphemeral };
      history.deletion = undefined;
      // The znode has a new ACL.
      history.aclChanges.length = 0;
      this.#owner = isEphemeral ? operation.session : undefined;
    } else if (operation.isDelete) {
      history.deletion = eventOf(operation, log);
      this.#owner = undefined;
    } else if (operation.isWrite) {
      history.writes++;
      history.write = eventOf(operation, log);
    }
  }

  #changeChild(path: string, operation: Operation, log: DatedLog): void {
    const { children } = this.history;
    if (operation.isCreate) {
      children.created++;
      children.lastCreation = eventOf(operation, log);
      if (!operation.isEphemeral) return;
      const { session } = operation;
      this.#childOwners.set(path, session);
      this.#childrenByOwner.set(session, (this.#childrenByOwner.get(session) ?? new Set<string>()).add(path));
    } else if (operation.isDelete) {
      children.deleted++;
      this.#childrenByOwner.get(this.#childOwners.get(path) ?? 0n)?.delete(path);
      this.#childOwners.delete(path);
    }
  }

  #setAcl(operation: Operation, log: DatedLog): void {
    const { path } = operation;
    const isOwn = path === this.#path;
    if (!isOwn && path !== parentPath(this.#path)) return;
    const changes = isOwn ? this.history.aclChanges : this.history.parentAclChanges;
    if (changes.push({ ...eventOf(operation, log), acl: operation.acl }) > MAX_ACL_CHANGES) changes.shift();
  }

  #closeSession(operation: Operation, log: DatedLog): void {
    const { session, isByServer, deletedPaths } = operation;
    if (session === this.#owner || deletedPaths.includes(this.#path)) {
      this.history.deletion = { ...eventOf(operation, log), end: isByServer ? 'expired' : 'closed' };
      this.#owner = undefined;
    }
    const listed = deletedPaths.filter((path) => parentPath(path) === this.#path);
    for (const path of listed.length > 0 ? listed : (this.#childrenByOwner.get(session) ?? [])) {
      this.history.children.deleted++;
      this.#childOwners.delete(path);
    }
    this.#childrenByOwner.delete(session);
  }
}

/** The letters of the permissions with their bits, in the order in which `getAcl` prints them. */
const PERMISSIONS = [
  ['c', 4],
  ['d', 8],
  ['r', 1],
  ['w', 2],
  ['a', 16],
] as const;

/** Formats an ACL as `setAcl` takes it: `world:anyone:r,digest:bob:cdrwa`. A password's hash is left out. */
export const formatAcl = (acl: readonly AclEntry[]): string =>
  acl
    .map(({ scheme, id, permissions }) => {
      const letters = PERMISSIONS.flatMap(([letter, bit]) => (permissions & bit ? letter : [])).join('');
      return `${scheme}:${scheme === 'digest' ? id.split(':', 1).join('') : id}:${letters}`;
    })
    .join(',');
