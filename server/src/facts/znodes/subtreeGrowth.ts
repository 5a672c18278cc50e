import { ZNODE_HEAP_BYTES } from '../../zookeeper/znodes.ts';
import { cachedAsync } from '../../log/cached.ts';
import type { Subtree } from '../../protocol/znodes.ts';
import type { Cluster } from '../cluster.ts';
import { collectedData } from './collectedData.ts';
import {
  chooseHistory,
  eachOperationOf,
  eventOf,
  MAX_SEARCHED_BYTES,
  type ZnodeEvent,
} from './transactionHistory.ts';

/** The znodes that one session created in a subtree. */
export interface Creations {
  readonly first: ZnodeEvent;
  count: number;
}

/** A large subtree, and what the transaction logs show of its growth. */
export interface SubtreeGrowth {
  readonly subtree: Subtree;
  /** The net number of new znodes, by second since 1970. */
  readonly added: Map<number, number>;
  readonly creators: Map<bigint, Creations>;
}

/** A subtree with a smaller share of the data does not explain its size. */
const MIN_SHARE = 0.2;

export const heapBytesOf = ({ descendants, dataBytes }: Subtree): number =>
  (descendants + 1) * ZNODE_HEAP_BYTES + dataBytes;

/** Counts the znodes that were added in the seconds that pass a test. */
export const countAdded = ({ added }: SubtreeGrowth, isWanted: (time: number) => boolean): number =>
  [...added].reduce((sum, [second, count]) => sum + (isWanted(1000 * second) ? count : 0), 0);

/** Follows the largest subtrees of the collected data through the transactions. Never rejects. */
export const growthOfLargest = cachedAsync(async (cluster: Cluster): Promise<SubtreeGrowth[]> => {
  const { root, largest = [] } = (await collectedData(cluster)) ?? {};
  const all = largest
    .filter((subtree) => root && heapBytesOf(subtree) >= MIN_SHARE * heapBytesOf(root))
    .map((subtree): SubtreeGrowth & { prefix: Buffer } => ({
      subtree,
      prefix: Buffer.from(subtree.path.replace(/\/?$/, '/')),
      added: new Map(),
      creators: new Map(),
    }));
  if (all.length === 0) return [];
  await eachOperationOf(
    await chooseHistory(cluster.logs, MAX_SEARCHED_BYTES),
    (operation, log) => {
      const { isCreate, isDelete } = operation;
      if (!isCreate && !isDelete) return;
      for (const { prefix, added, creators } of all) {
        if (!operation.hasPathPrefix(prefix)) continue;
        const { session, time } = operation;
        const second = Math.floor(time / 1000);
        added.set(second, (added.get(second) ?? 0) + (isCreate ? 1 : -1));
        if (isDelete) continue;
        const known = creators.get(session);
        if (known) known.count++;
        else creators.set(session, { first: eventOf(operation, log), count: 1 });
      }
    },
    () => undefined,
    // The rule for deleted znodes reports a transaction log that cannot be read.
  ).catch(() => undefined);
  return all;
});
