import type { TaskControl } from '../../reading/yielder.ts';
import type { DataCopy } from './dataCopy.ts';
import { type CopyState, scanCopy, type ScanOptions, type Znode, type ZnodeVisitor } from './scanCopy.ts';

/** A znode that was looked up, with the count of its children. */
export type FoundZnode = Pick<Znode, 'path' | 'dataBytes' | 'owner' | 'created' | 'modified'> & {
  children: number;
};

/** Keeps the first znode of a subtree. */
class RootFinder implements ZnodeVisitor {
  root: FoundZnode | undefined;
  #depth = 0;

  add(znode: Znode): void {
    if (!this.root) {
      const { path, dataBytes, owner, created, modified } = znode;
      this.root = { path, dataBytes, owner, created, modified, children: 0 };
      this.#depth = znode.depth;
    } else if (znode.depth === this.#depth + 1) this.root.children++;
  }
}

/** Finds one znode in a copy. Rejects with the signal's reason. */
export async function findZnode(
  copy: DataCopy,
  path: string,
  control: TaskControl = {},
  options: Pick<ScanOptions, 'snapshotOnly'> = {},
): Promise<{ state: CopyState; znode: FoundZnode | undefined }> {
  const { state, visitor } = await scanCopy(copy, () => new RootFinder(), { ...control, ...options, path });
  return { state, znode: visitor.root };
}
