// Reads the snapshots of one copy of the data. Only a question about znodes may do that.
import type { DataCopy } from '../../files/znodes/dataCopy.ts';
import { type FoundZnode, findZnode } from '../../files/znodes/lookUp.ts';
import { scanCopy, type Znode } from '../../files/znodes/scanCopy.ts';
import { type CopySummary, summariseCopy } from '../../files/znodes/summary.ts';
import { cachedAsync } from '../../log/cached.ts';
import { type Instant, instant, stamp } from '../../log/instant.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster } from '../cluster.ts';

const newestZxidOf = ({ snapshots, logs }: DataCopy): bigint =>
  [...snapshots, ...logs].reduce((newest, { zxid }) => (zxid > newest ? zxid : newest), 0n);

const newestFirst = (copies: readonly DataCopy[]): DataCopy[] =>
  copies.toSorted((a, b) => Number(newestZxidOf(b) - newestZxidOf(a)));

/** Sums up the newest copy whose znodes are certain. Never rejects. */
export const collectedData = cachedAsync(
  async ({ dataCopies }: Cluster): Promise<CopySummary | undefined> => {
    for (const copy of newestFirst(dataCopies?.() ?? [])) {
      const summary = await summariseCopy(copy);
      if (summary.state.isExact) return summary;
    }
    return undefined;
  },
);

/** Converts a time in the data as those of transactions are converted. */
export const instantInData = (time: number, logs: readonly DatedLog[]): Instant =>
  logs.find(({ log }) => log.decoded?.transactions)?.clock.toInstant(stamp(time)) ?? instant(time);

/** The newest and the oldest snapshot of one server, each as a copy. The oldest has what was deleted since. */
function outerSnapshots(copies: readonly DataCopy[]): DataCopy[] {
  for (const copy of newestFirst(copies)) {
    const [oldest, ...later] = copy.snapshots.filter(({ zxid }) => zxid > 0n);
    if (oldest) return later.length === 0 ? [copy] : [copy, { ...copy, snapshots: [oldest] }];
  }
  return [];
}

/** A znode as the snapshot with this name has it. */
export type StoredZnode = FoundZnode & { readonly snapshot: string };

/** Looks a znode up in the snapshots. Never rejects. */
export async function findStoredZnode(
  path: string,
  copies: readonly DataCopy[],
): Promise<StoredZnode | undefined> {
  for (const copy of outerSnapshots(copies)) {
    const { state, znode } = await findZnode(copy, path, {}, { snapshotOnly: true });
    if (znode && state.snapshot) return { ...znode, snapshot: state.snapshot.name };
  }
  return undefined;
}

/** Collects what `pick` returns for the znodes in the snapshots. A znode may come twice. Never rejects. */
export async function pickFromSnapshots<Item>(
  copies: readonly DataCopy[],
  pick: (znode: Znode) => Item | undefined,
): Promise<Item[]> {
  const lists: Item[][] = [];
  for (const copy of outerSnapshots(copies)) {
    const newVisitor = (): { items: Item[]; add(znode: Znode): void } => ({
      items: [],
      add(znode) {
        const item = pick(znode);
        if (item !== undefined) this.items.push(item);
      },
    });
    lists.push((await scanCopy(copy, newVisitor, { snapshotOnly: true })).visitor.items);
  }
  return lists.flat();
}
