import type { LineLocation } from './lineLocation.ts';

export interface KnownBug {
  /** `ZOOKEEPER-4394`. */
  id: string;
  /** The first release with the fix on each branch. Empty if the behaviour is intended, so has no fix. */
  fixedIn: string[];
  /** Describes the bug, and how certain the match is. */
  words: string;
  /** The log line that identifies the bug. */
  at: LineLocation;
}
