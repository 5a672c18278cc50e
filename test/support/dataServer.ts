import { adler32 } from '../../server/src/decoders/transactions/adler32.ts';
import { OPERATION_NAMES } from '../../server/src/zookeeper/operations.ts';
import { parentPath } from '../../server/src/zookeeper/znodes.ts';

interface PlainZnode {
  readonly data: string;
  readonly session?: bigint;
  /** The owner field of a snapshot. */
  readonly owner: bigint;
  readonly zxid: bigint;
  readonly created: number;
}

type Encoded = readonly [name: string, body: Buffer];

const CREATES: Partial<Record<string, string>> = {
  create: 'create',
  ephemeral: 'create2',
  container: 'createContainer',
  ttl: 'createTTL',
};
const OWNERS: Partial<Record<string, bigint>> = { container: 1n << 63n, ttl: (0xffn << 56n) + 60_000n };
const BUILT_IN: PlainZnode = { data: '', owner: 0n, zxid: 0n, created: 0 };

/**
 * A plain tree in memory that writes snapshots and transaction logs as a server does. A request is `create`,
 * `ephemeral`, `container`, `ttl`, `set` or `delete` with a path and data, or `close`. Parts joined by ` + ` are a
 * `multi`. `@0x2 ` in front chooses the session. Each transaction takes a second.
 */
export class DataServer {
  tree = new Map(
    ['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota'].map((path) => [path, BUILT_IN]),
  );
  zxid = 0n;
  epoch = 1n;
  time = Date.UTC(2026, 2, 1, 10);
  /** Whether it writes digests and the paths of closed sessions, as 3.6 and later do. */
  isRecent = true;
  #files = new Map<string, Buffer[]>();
  #log: string | undefined;
  #closed = new Set<bigint>();

  clone(): DataServer {
    const copy = Object.assign(new DataServer(), this, { tree: new Map(this.tree) });
    copy.#files = new Map([...this.#files].map(([name, parts]) => [name, [...parts]]));
    copy.#log = this.#log;
    copy.#closed = new Set(this.#closed);
    return copy;
  }

  /** Returns its files by their paths in a folder. */
  files(folder: string, names = /./): Record<string, Buffer> {
    const files = [...this.#files].filter(([name]) => names.test(name));
    return Object.fromEntries(files.map(([name, parts]) => [`${folder}/${name}`, Buffer.concat(parts)]));
  }

  /** Applies and logs requests. A request with spaces in its path is a list of its words. */
  run(...requests: readonly (string | readonly string[])[]): this {
    for (const request of requests) {
      const parts =
        typeof request === 'string' ? request.split(' + ').map((part) => part.split(' ')) : [[...request]];
      let session = BigInt(parts[0]?.[0]?.startsWith('@') ? (parts[0].shift()?.slice(1) ?? 1) : 1);
      while (this.#closed.has(session)) session += 0x100n;
      this.zxid = (this.zxid >> 32n === this.epoch ? this.zxid : this.epoch << 32n) + 1n;
      this.time += 1_000;
      this.#append(
        session,
        parts.length > 1 ? this.#multi(parts, session) : this.#apply(parts.flat(), session),
      );
    }
    return this;
  }

  /** Writes a snapshot and starts a new log. One of the requests `meanwhile` is applied after each znode. */
  snapshot(meanwhile: readonly string[] = []): this {
    const [name, waiting] = [`snapshot.${this.zxid.toString(16)}`, [...meanwhile]];
    this.#log = undefined;
    const parts = [Buffer.from('ZKSN'), int(2), long(-1n), int(0), int(1), long(1n), OPEN_ACL];
    const parents = meanwhile.length > 0 ? undefined : new Set([...this.tree.keys()].map(parentPath));
    const write = (path: string): void => {
      const znode = this.tree.get(path);
      if (!znode) return;
      const children = parents?.has(path) === false ? [] : this.children(path);
      const [zxid, time] = [long(znode.zxid), long(BigInt(znode.created))];
      parts.push(text(path === '/' ? '' : path), znode.data ? text(znode.data) : int(-1), long(1n));
      parts.push(zxid, zxid, time, time, Buffer.alloc(12), long(znode.owner), zxid);
      this.run(...waiting.splice(0, 1));
      children.forEach(write);
    };
    write('/');
    const tree = sealed([...parts, text('/')]);
    this.#files.set(name, [this.isRecent ? sealed([tree, long(this.zxid), DIGEST]) : tree]);
    return this.run(...waiting);
  }

  /** Takes over the tree of a leader as a snapshot, without its transactions. */
  syncWith({ tree, zxid, epoch, time }: DataServer): this {
    return Object.assign(this, { tree: new Map(tree), zxid, epoch, time }).snapshot();
  }

  children(parent: string): string[] {
    return [...this.tree.keys()].filter((path) => path !== '/' && parentPath(path) === parent);
  }

  #multi(parts: readonly string[][], session: bigint): Encoded {
    const before = new Map(this.tree);
    const members = parts.map((words) => this.#apply(words, session));
    if (members.some(([name]) => name === 'error')) this.tree = before;
    const bodies = members.flatMap(([name, body]) => [typeOf(name), int(body.length), body]);
    return ['multi', Buffer.concat([int(members.length), ...bodies])];
  }

  #apply([verb = '', path = '', data = '']: readonly string[], session: bigint): Encoded {
    const { tree, zxid, time: created } = this;
    const [znode, parent, create] = [tree.get(path), tree.get(parentPath(path)), CREATES[verb]];
    if (verb === 'close') {
      const paths = [...tree.keys()].filter((owned) => tree.get(owned)?.session === session);
      for (const owned of paths) tree.delete(owned);
      this.#closed.add(session);
      return ['closeSession', Buffer.concat(this.isRecent ? [int(paths.length), ...paths.map(text)] : [])];
    }
    if (create && !znode && parent && parent.session === undefined) {
      const ownership = verb === 'ephemeral' ? { session, owner: session } : { owner: OWNERS[verb] ?? 0n };
      tree.set(path, { data, zxid, created, ...ownership });
      const flag = Buffer.from(verb in OWNERS ? [] : [Number(verb === 'ephemeral')]);
      const ttl = verb === 'ttl' ? [long(60_000n)] : [];
      return [create, Buffer.concat([text(path), text(data), OPEN_ACL, flag, int(1), ...ttl])];
    }
    if (verb === 'set' && znode) {
      tree.set(path, { ...znode, data, zxid });
      return ['setData', Buffer.concat([text(path), text(data), int(1)])];
    }
    const isDeleted = verb === 'delete' && this.children(path).length === 0 && tree.delete(path);
    return isDeleted ? ['delete', text(path)] : ['error', int(-101)];
  }

  #append(session: bigint, [name, body]: Encoded): void {
    if (this.#log === undefined) {
      this.#log = `log.${this.zxid.toString(16)}`;
      this.#files.set(this.#log, [Buffer.from('ZKLG'), int(2), long(0n)]);
    }
    const header = [long(session), int(1), long(this.zxid), long(BigInt(this.time)), typeOf(name)];
    const bytes = Buffer.concat([...header, body, ...(this.isRecent ? [DIGEST] : [])]);
    this.#files.get(this.#log)?.push(checksumOf(bytes), int(bytes.length), bytes, Buffer.from('B'));
  }
}

const long = (value: bigint): Buffer =>
  Buffer.from(BigInt.asUintN(64, value).toString(16).padStart(16, '0'), 'hex');
const int = (value: number): Buffer => long(BigInt(value)).subarray(4);
const text = (value: string): Buffer => Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)]);
const typeOf = (name: string): Buffer =>
  int([...OPERATION_NAMES].find(([, known]) => known === name)?.[0] ?? 0);
const checksumOf = (bytes: Buffer): Buffer => long(BigInt(adler32(bytes, 0, bytes.length)));

function sealed(parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.concat(parts);
  return Buffer.concat([bytes, checksumOf(bytes), text('/')]);
}

const OPEN_ACL = Buffer.concat([int(1), int(31), text('world'), text('anyone')]);
const DIGEST = Buffer.concat([int(2), long(7n)]);
