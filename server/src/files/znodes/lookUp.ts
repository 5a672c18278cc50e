import type { TaskControl } from '../../reading/yielder.ts';
import type { DataCopy } from './dataCopy.ts';
import { type CopyState, scanCopy, type ScanOptions, type Znode, type ZnodeVisitor } from './scanCopy.ts';

/** A znode that was looked up, with the count of its children. */
export type FoundZnode = Pick<Znode, 'path' | 'dataBytes' | 'owner' | 'created' | 'modified'> & {
  children: number;
};

type LookUpOptions = Pick<ScanOptions, 'snapshotOnly'>;

/** Collects the znodes that match, but not their descendants. */
class Collector implements ZnodeVisitor {
  readonly found: FoundZnode[] = [];
  readonly #matches: (znode: Znode) => boolean;
  #depth = Infinity;

  constructor(matches: (znode: Znode) => boolean) {
    this.#matches = matches;
  }

  add(znode: Znode): void {
    const parent = znode.depth === this.#depth + 1 ? this.found.at(-1) : undefined;
    if (parent) parent.children++;
    if (znode.depth > this.#depth) return;
    this.#depth = Infinity;
    if (!this.#matches(znode)) return;
    const { path, dataBytes, owner, created, modified, depth } = znode;
    this.found.push({ path, dataBytes, owner, created, modified, children: 0 });
    this.#depth = depth;
  }
}

/** Finds one znode in a copy. Rejects with the signal's reason. */
export async function findZnode(
  copy: DataCopy,
  path: string,
  control: TaskControl = {},
  options: LookUpOptions = {},
): Promise<{ state: CopyState; znode: FoundZnode | undefined }> {
  const newCollector = (): Collector => new Collector(() => true);
  const { state, visitor } = await scanCopy(copy, newCollector, { ...control, ...options, path });
  return { state, znode: visitor.found[0] };
}

/** Finds the ephemeral znodes of a session in a copy. Rejects with the signal's reason. */
export async function findEphemerals(
  copy: DataCopy,
  session: bigint,
  control: TaskControl = {},
  options: LookUpOptions = {},
): Promise<{ state: CopyState; znodes: FoundZnode[] }> {
  const newCollector = (): Collector => new Collector(({ owner }) => owner === session);
  const { state, visitor } = await scanCopy(copy, newCollector, { ...control, ...options });
  return { state, znodes: visitor.found };
}
