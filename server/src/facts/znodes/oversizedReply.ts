import type { Instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { Subtree } from '../../protocol/znodes.ts';
import type { Cluster } from '../cluster.ts';
import { collectedData, instantInData } from './collectedData.ts';

/** The size of a znode's `Stat`, which `getData` and `getChildren2` append to their replies. */
const STAT_BYTES = 68;
/** A reply header, and the length of the data. */
const DATA_HEADER_BYTES = 20;

export interface ReplySource {
  readonly znode: Subtree;
  /** Its list of children or its data has exactly the size, or else its list is the only one that is long enough. */
  readonly match: 'children' | 'data' | 'long-list';
}

/** Finds the znode in the collected data that fits the size of a reply. Never rejects. */
export async function findReplySource(
  bytes: number,
  at: Instant,
  chroots: readonly string[],
  cluster: Cluster,
): Promise<ReplySource | undefined> {
  const { widest = [], largest = [] } = (await collectedData(cluster)) ?? {};
  const isVisible = ({ path }: Subtree): boolean =>
    chroots.length === 0 || chroots.some((chroot) => `${path}/`.startsWith(`${chroot}/`));
  const candidates: readonly [ReplySource['match'], Subtree[]][] = [
    ['children', widest.filter(({ childListBytes }) => [0, STAT_BYTES].includes(bytes - childListBytes))],
    [
      'data',
      largest.filter(
        ({ children, dataBytes }) => children === 0 && DATA_HEADER_BYTES + dataBytes + STAT_BYTES === bytes,
      ),
    ],
    [
      'long-list',
      widest.filter(
        ({ childListBytes, firstCreated = 0 }) =>
          childListBytes >= bytes / 2 && instantInData(firstCreated, cluster.logs) <= at,
      ),
    ],
  ];
  for (const [match, znodes] of candidates) {
    const znode = only(znodes.filter(isVisible));
    if (znode) return { znode, match };
  }
  return undefined;
}
