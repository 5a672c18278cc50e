/** The delay before a refresh, because extracting an archive changes a folder thousands of times. */
const DELAY_MS = 2_000;
/** While files keep changing, a view rests this many times as long as its last refresh took. */
const REST_FACTOR = 9;
/** A refresh seems to take hours if the computer sleeps during it. */
const MAX_REST_MS = 300_000;

/** Why an answer may be outdated: the user acted, a file was written, or the server has read more. */
export type RefreshReason = 'user' | 'write' | 'server';

/** Decides when a view is refreshed, so that a growing log does not keep a core busy. */
export class RefreshTimer {
  readonly #refresh: () => void;
  #timer: NodeJS.Timeout | undefined;
  #restTimer: NodeJS.Timeout | undefined;
  #isRunning = false;
  readonly #reasons = new Set<RefreshReason>();

  constructor(refresh: () => void) {
    this.#refresh = refresh;
  }

  /** Asks for a refresh. Repeated calls do not postpone it, because a log may grow forever. */
  schedule(reason: RefreshReason): void {
    this.#reasons.add(reason);
    this.#startIfAllowed();
  }

  /** Runs a refresh, and starts the rest after it. The first reads all logs, so it says nothing about the next. */
  async run(work: () => Promise<void>, isFirst: boolean): Promise<void> {
    this.clear();
    this.#isRunning = true;
    const startedAt = Date.now();
    try {
      await work();
    } finally {
      this.#isRunning = false;
      const restMs = isFirst ? 0 : REST_FACTOR * (Date.now() - startedAt) - DELAY_MS;
      if (restMs > 0)
        this.#restTimer = setTimeout(
          () => {
            this.#restTimer = undefined;
            this.#startIfAllowed();
          },
          Math.min(restMs, MAX_REST_MS),
        );
      this.#startIfAllowed();
    }
  }

  clear(): void {
    clearTimeout(this.#timer);
    clearTimeout(this.#restTimer);
    this.#timer = this.#restTimer = undefined;
    this.#reasons.clear();
  }

  #startIfAllowed(): void {
    if (this.#timer !== undefined || !this.#isAllowed()) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#isAllowed()) this.#refresh();
    }, DELAY_MS);
  }

  /** After a write, any refresh repeats the analysis. Only the user may then cut the rest short. */
  #isAllowed(): boolean {
    if (this.#isRunning || this.#reasons.size === 0) return false;
    return this.#restTimer === undefined || this.#reasons.has('user') || !this.#reasons.has('write');
  }
}
