import type { LogFile } from '../files/logFile.ts';
import type { Settings } from './settings.ts';
import type { Snapshot } from './snapshot.ts';

/** The minimum time between two background checks for changes. */
const MIN_REFRESH_INTERVAL_MS = 2_000;

/**
 * Keeps the latest snapshot of a large workspace, for answers that cannot wait for every file to be checked.
 * A newer snapshot replaces it once its clocks and servers are known.
 */
export class LatestSnapshot {
  #ready: Snapshot | undefined;
  #offered: Snapshot | undefined;
  #preparing: Promise<void> | undefined;
  #nextRefreshAt = 0;

  /**
   * Returns the latest snapshot, if it was made with these settings and has the current state of `target`.
   * Pass '' if no particular log is needed. Any other string gives undefined.
   */
  containing(target: string | LogFile, settings: Settings): Snapshot | undefined {
    const ready = this.#ready;
    if (ready?.settings !== settings) return undefined;
    const isCurrent = typeof target === 'string' ? target === '' : ready.findAny(target.uri) === target;
    return isCurrent ? ready : undefined;
  }

  /**
   * Checks for changes in the background, using at most half of the time. `scan` must pass its result to
   * `offer`.
   */
  refresh(scan: () => Promise<unknown>): void {
    const startedAt = performance.now();
    if (startedAt < this.#nextRefreshAt) return;
    this.#nextRefreshAt = Infinity;
    void scan()
      .catch(() => undefined)
      .then(() => this.#preparing)
      .then(() => {
        const now = performance.now();
        this.#nextRefreshAt = now + Math.max(MIN_REFRESH_INTERVAL_MS, now - startedAt);
      });
  }

  /**
   * Prepares a snapshot to become the latest. Of those offered in the meantime, only the newest is prepared
   * next.
   */
  offer(snapshot: Snapshot): void {
    this.#offered = snapshot;
    this.#preparing ??= this.#prepare();
  }

  async #prepare(): Promise<void> {
    for (let next = this.#offered; next; next = this.#offered) {
      this.#offered = undefined;
      try {
        if (this.#ready?.ensembleIfBuilt) await next.ensemble();
        await next.datedLogs();
        this.#ready = next;
      } catch {
        // The next request then takes its own snapshot, and gets the error.
        this.#ready = undefined;
      }
    }
    this.#preparing = undefined;
  }
}
