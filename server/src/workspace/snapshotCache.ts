import type { Growth } from '../files/growth.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * One is not enough, because a request about a log that is neither open nor in the workspace folders includes
 * additional files.
 */
const MAX_SNAPSHOTS = 3;

/** Keeps the last snapshots, with what was derived from them. */
export class SnapshotCache {
  /** If set, a snapshot is held: it stays in use while its logs only grow, until {@link renew} is called. */
  growth: Growth | undefined;
  #renewals = 0;
  /** Most recently used first. */
  #entries: readonly { readonly snapshot: Snapshot; readonly generation: number }[] = [];

  get isEmpty(): boolean {
    return this.#entries.length === 0;
  }

  /** The snapshot that was used last. Its files may have changed since. */
  get latest(): Snapshot | undefined {
    return this.#entries[0]?.snapshot;
  }

  /** Rises whenever the snapshots so far may no longer be held. */
  get generation(): number {
    return this.#renewals + (this.growth?.replacements ?? 0);
  }

  renew(): void {
    this.#renewals++;
  }

  has(other: Snapshot): boolean {
    return this.#entries.some(({ snapshot }) => snapshot.isSame(other));
  }

  /** Returns the snapshot that stands for a new one, which may be itself. `generation` is from before its scan. */
  use(created: Snapshot, generation: number): Snapshot {
    const found = this.#entries.find((entry) =>
      entry.snapshot.isSame(created, entry.generation === this.generation ? this.growth : undefined),
    );
    const snapshot = found?.snapshot ?? created;
    snapshot.adoptNotes(created);
    // An earlier state of a log never returns, and its analysis takes much memory.
    const isOutdated = ({ logs }: Snapshot): boolean =>
      !found && logs.some((log) => (created.find(log.uri) ?? log).fingerprint !== log.fingerprint);
    this.#entries = [
      { snapshot, generation: Math.max(generation, found?.generation ?? 0) },
      ...this.#entries.filter((entry) => entry !== found && !isOutdated(entry.snapshot)),
    ].slice(0, MAX_SNAPSHOTS);
    return snapshot;
  }
}
