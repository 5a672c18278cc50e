/** A znode with all its descendants. */
export interface Subtree {
  path: string;
  children: number;
  descendants: number;
  /** The data of the znode and its descendants. */
  dataBytes: number;
  /** The size of the reply to `getChildren`, which must fit into the client's `jute.maxbuffer`. */
  childListBytes: number;
  /** When its oldest and newest descendants were created, or else the znode itself, in ms since 1970. */
  firstCreated?: number;
  lastCreated?: number;
}

/** What one server would load. */
export interface ZnodeCopy {
  /** The folder of its snapshots. */
  uri: string;
  /** The folder of its transaction logs, if that is another. */
  logsUri?: string;
  /** Its server, or else its folder. */
  name: string;
  /** Present if it identifies the copy. */
  myid?: number;
  /** The name of the snapshot that was read. */
  snapshot?: string;
  /** The last zxid, as `0x…`. */
  zxid: string;
  /** The time of that transaction, in ms since 1970. */
  lastWrite?: number;
  /** The root counts once. The three totals are absent if a doubt says that they cannot be counted. */
  znodes?: number;
  dataBytes?: number;
  ephemerals?: number;
  /** The large parents themselves, without their ancestors. */
  largest: Subtree[];
  /** The largest subtrees directly below the path, and how many there are. */
  children: Subtree[];
  childCount: number;
  /** Sentences about damaged and missing files. */
  doubts: string[];
  /** Set if transactions before its last one are missing, or may be. */
  hasGap?: true;
}

export type DifferenceKind = 'onlyInA' | 'onlyInB' | 'changed';

/** `a` and `b` index the copies. If one is behind, it is `a`. */
export interface ZnodeComparison extends Record<DifferenceKind, number> {
  a: number;
  b: number;
  verdict: 'same' | 'behind' | 'diverged' | 'unknown';
  /** Set if `a` has diverged only by its last writes, which were probably never committed. */
  uncommitted?: true;
  /** The differences without those that come from lag. Present if `a` has diverged, and is also older. */
  unexplained?: Record<DifferenceKind, number>;
  /** A few paths of each kind. Those that later transactions do not explain come first. */
  examples: Record<DifferenceKind, string[]>;
}

/** The answer of `log-lens znodes`. It never has the data of a znode. */
export interface Znodes {
  /** The subtree to which all figures are limited. */
  path: string;
  copies: ZnodeCopy[];
  comparisons: ZnodeComparison[];
  /** Sentences about files that were not read, and may hold more copies. */
  notes: string[];
}
