import type { Subtree } from '../../protocol/znodes.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { parentPath, ZNODE_HEAP_BYTES } from '../../zookeeper/znodes.ts';
import type { DataCopy } from './dataCopy.ts';
import { type CopyState, scanCopy, type ScanOptions, type Znode, type ZnodeVisitor } from './scanCopy.ts';

/** A reply header, and the count of the children. */
const EMPTY_REPLY_BYTES = 20;
/** From this size on, one znode ranks among the subtrees. */
const LARGE_DATA_BYTES = 100_000;
/** A child is listed itself if it has this share of what its larger siblings leave of their parent. */
const DOMINANT_SHARE = 0.1;
/** A small subtree needs this share of the largest one to be listed. */
const MIN_SHARE = 0.02;
/** The default of `jute.maxbuffer`. */
export const DEFAULT_MAX_BUFFER = 0xfffff;
const MAX_CANDIDATES = 1_000;
const MAX_LARGEST = 10;
const MAX_CHILDREN = 100;

export interface TreeSummary {
  readonly znodes: number;
  readonly dataBytes: number;
  readonly ephemerals: number;
  /** Undefined if the path does not exist. */
  readonly root: Subtree | undefined;
  /** The large parents themselves, without their ancestors. */
  readonly largest: Subtree[];
  /** Those with the longest lists of children, longest first. */
  readonly widest: Subtree[];
  /** The largest directly below the root. */
  readonly children: Subtree[];
}

export type CopySummary = TreeSummary & { readonly state: CopyState };

/** Counts the znodes of a copy, and finds its largest subtrees. Rejects with the signal's reason. */
export async function summariseCopy(
  copy: DataCopy,
  options: Pick<ScanOptions, 'path' | 'snapshotOnly'> = {},
  control: TaskControl = {},
): Promise<CopySummary> {
  const { state, visitor } = await scanCopy(copy, () => new SubtreeCounter(), { ...options, ...control });
  return { state, ...visitor.finish() };
}

const weightOf = ({ descendants, dataBytes }: Subtree): number =>
  (descendants + 1) * ZNODE_HEAP_BYTES + dataBytes;

/** Keeps the subtrees with the highest scores. */
class Ranking {
  /** A subtree needs a higher score than this. */
  threshold = 0;
  #subtrees: Subtree[] = [];
  readonly #size: number;
  readonly #scoreOf: (subtree: Subtree) => number;

  constructor(size: number, scoreOf: (subtree: Subtree) => number) {
    this.#size = size;
    this.#scoreOf = scoreOf;
  }

  offer(subtree: Required<Subtree>): void {
    if (this.#scoreOf(subtree) <= this.threshold) return;
    if (this.#subtrees.push(copyOf(subtree)) < 2 * this.#size) return;
    this.#subtrees = this.best();
    this.threshold = Math.min(...this.#subtrees.map(this.#scoreOf));
  }

  best(): Subtree[] {
    return this.#subtrees
      .sort((a, b) => this.#scoreOf(b) - this.#scoreOf(a) || (a.path < b.path ? -1 : 1))
      .slice(0, this.#size);
  }
}

const copyOf = ({ firstCreated, lastCreated, ...sizes }: Required<Subtree>): Subtree =>
  lastCreated > 0 ? { ...sizes, firstCreated, lastCreated } : sizes;

const emptySubtree = (): Required<Subtree> => ({
  path: '',
  children: 0,
  descendants: 0,
  dataBytes: 0,
  childListBytes: 0,
  firstCreated: Infinity,
  lastCreated: 0,
});

/** Sums up subtrees as their znodes pass. It holds only the ancestors of the last znode, and the rankings. */
export class SubtreeCounter implements ZnodeVisitor {
  /** By level below the first znode. The objects are reused. */
  readonly #open: Required<Subtree>[] = [];
  #level = -1;
  #rootDepth = 0;
  #ephemerals = 0;
  readonly #heaviest = new Ranking(MAX_CANDIDATES, weightOf);
  readonly #widest = new Ranking(MAX_LARGEST, ({ childListBytes }) => childListBytes);
  readonly #children = new Ranking(MAX_CHILDREN, weightOf);

  add(znode: Znode): void {
    if (this.#level < 0) this.#rootDepth = znode.depth;
    const level = znode.depth - this.#rootDepth;
    while (this.#level >= level) this.#close();
    this.#level = level;
    const { dataBytes, created } = znode;
    const subtree = (this.#open[level] ??= emptySubtree());
    // Decoding every path would double the time. A parent gets its path from its first child.
    const mayBeListed =
      level === 0 ||
      dataBytes >= LARGE_DATA_BYTES ||
      (level === 1 && ZNODE_HEAP_BYTES + dataBytes > this.#children.threshold);
    subtree.path = mayBeListed ? znode.path : '';
    subtree.children = subtree.descendants = 0;
    subtree.dataBytes = dataBytes;
    subtree.childListBytes = EMPTY_REPLY_BYTES;
    subtree.firstCreated = created > 0 ? created : Infinity;
    subtree.lastCreated = created;
    if (znode.owner !== undefined) this.#ephemerals++;
    const parent = level > 0 ? this.#open[level - 1] : undefined;
    if (!parent) return;
    if (parent.children++ === 0) {
      parent.path = znode.parentPath;
      parent.firstCreated = Infinity;
      parent.lastCreated = 0;
    }
    // A name comes with four bytes of length, and without its slash.
    parent.childListBytes += znode.pathBytes - znode.parentBytes + 3;
    extendTimes(parent, subtree);
  }

  finish(): TreeSummary {
    while (this.#level >= 0) this.#close();
    const [root] = this.#open;
    const widest = this.#widest.best();
    return {
      znodes: root ? root.descendants + 1 : 0,
      dataBytes: root?.dataBytes ?? 0,
      ephemerals: this.#ephemerals,
      root: root && copyOf(root),
      largest: chooseLargest(this.#heaviest.best(), widest),
      widest,
      children: this.#children.best(),
    };
  }

  #close(): void {
    const level = this.#level--;
    const subtree = this.#open[level];
    if (!subtree) return;
    if (subtree.children > 0) this.#widest.offer(subtree);
    if (subtree.children > 0 || subtree.dataBytes >= LARGE_DATA_BYTES) this.#heaviest.offer(subtree);
    if (level === 1) this.#children.offer(subtree);
    const parent = level > 0 ? this.#open[level - 1] : undefined;
    if (!parent) return;
    parent.descendants += subtree.descendants + 1;
    parent.dataBytes += subtree.dataBytes;
    extendTimes(parent, subtree);
  }
}

function extendTimes(parent: Required<Subtree>, { firstCreated, lastCreated }: Required<Subtree>): void {
  if (firstCreated < parent.firstCreated) parent.firstCreated = firstCreated;
  if (lastCreated > parent.lastCreated) parent.lastCreated = lastCreated;
}

/**
 * Ranks subtrees by the weight that no dominant child accounts for. One of many similar siblings is left to its
 * parent. A list of children that is too long is always included.
 */
function chooseLargest(heaviest: readonly Subtree[], widest: readonly Subtree[]): Subtree[] {
  const below = Map.groupBy(heaviest.slice(1), ({ path }) => parentPath(path));
  const ownWeights = new Map<Subtree, number>();
  const candidates = heaviest.slice(0, 1);
  for (const subtree of candidates) {
    let weight = weightOf(subtree);
    let children = subtree.children;
    for (const child of below.get(subtree.path) ?? []) {
      if (weightOf(child) < DOMINANT_SHARE * weight) break;
      candidates.push(child);
      weight -= weightOf(child);
      children--;
    }
    const hasMuchLeft = children > 1 / DOMINANT_SHARE || weight >= LARGE_DATA_BYTES;
    if (hasMuchLeft || children === subtree.children) ownWeights.set(subtree, weight);
  }
  const minWeight = Math.min(LARGE_DATA_BYTES, MIN_SHARE * Math.max(...ownWeights.values()));
  const ranked = [...ownWeights]
    .filter(([, weight]) => weight >= minWeight)
    .sort(([, a], [, b]) => b - a)
    .map(([subtree]) => subtree);
  const tooWide = widest.filter(
    ({ childListBytes, children }, rank) =>
      childListBytes > DEFAULT_MAX_BUFFER || (rank === 0 && children > 1 / DOMINANT_SHARE),
  );
  const chosen = [...ranked.slice(0, 3), ...tooWide, ...ranked];
  return [...new Map(chosen.map((subtree) => [subtree.path, subtree])).values()].slice(0, MAX_LARGEST);
}
