import type { Gap } from '../zookeeper/collection.ts';

/** One run of `log-lens collect`. */
export interface Job {
  readonly folder: string;
  /** Such as `2d`, `6h` or `30m`. */
  readonly since: string;
  readonly signal: AbortSignal;
  /** Whether someone can answer a request for a password or a code. */
  readonly isAttended: boolean;
  readonly onBytes: (count: number) => void;
  /** Gets each line that ssh or kubectl says about a host or a namespace, such as a request to sign in. */
  readonly onMessage: (name: string, line: string) => void;
}

/** What became of a host or a namespace. */
export type Outcome =
  | { readonly name: string; readonly bytes: number; readonly gaps: readonly Gap[] }
  | { readonly name: string; readonly failure: string; readonly remedy?: Remedy | undefined };

export interface Remedy {
  readonly text: string;
  readonly commands?: readonly string[];
}
