/** The delay that lets the connection write a response first, which takes several turns of the event loop. */
const WRITE_DELAY_MS = 5;
/** The server is idle when no request has arrived for this long. */
const IDLE_MS = 1_000;
/** Work begins after this long even if requests keep coming. */
const MAX_POSTPONED_MS = 15_000;

/** A user's next request usually follows an answer within this time, such as for the colours of a log. */
const FOLLOW_MS = 300;

/** Runs background work between requests. */
export class Background {
  #lastRequestAt = -Infinity;
  #lastResponseAt = -Infinity;
  /** How many requests are being worked on. */
  #answering = 0;
  /** Work that waits until the server is idle, by key. */
  readonly #waiting = new Map<string, () => Promise<unknown>>();
  #isRunning = false;

  /** Records that a request has arrived. */
  noteRequest(): void {
    this.#lastRequestAt = performance.now();
    this.#answering++;
  }

  /** Records that a request has its response. */
  noteResponse(): void {
    this.#lastResponseAt = performance.now();
    this.#answering--;
  }

  /** Lets a request wait for background work, which then does not wait for that request. */
  async whileWaiting(work: Promise<void>): Promise<void> {
    this.#answering--;
    await work.finally(() => this.#answering++);
  }

  /** Resolves once the requests have their answers and no more follow, or the maximum delay has passed. */
  whenAnswered(): Promise<void> {
    const dueAt = (): number => (this.#answering > 0 ? performance.now() : this.#lastResponseAt) + FOLLOW_MS;
    return waitUntil(dueAt, { keepsAlive: true });
  }

  /**
   * Runs work after the current response has been written. Just starting the work may take longer than the
   * response did.
   */
  async afterAnswer<Result>(work: () => Promise<Result>): Promise<Result> {
    await new Promise((resolve) => setTimeout(resolve, WRITE_DELAY_MS));
    return work();
  }

  /**
   * Queues work to run, one task at a time, once the server is idle or the maximum delay has passed. Replaces
   * queued work with the same key. Failures are ignored, because the next caller that needs the result
   * retries.
   */
  whenIdle(key: string, work: () => Promise<unknown>): void {
    this.#waiting.set(key, work);
    if (!this.#isRunning) void this.#run();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#waiting.size > 0) {
      await waitUntil(() => this.#lastRequestAt + IDLE_MS);
      const [key, work] = [...this.#waiting][0] ?? [];
      if (key === undefined || !work) break;
      this.#waiting.delete(key);
      await work().catch(() => undefined);
    }
    this.#isRunning = false;
  }
}

/** Waits for a time that may move on meanwhile, but no longer than the maximum delay. */
async function waitUntil(dueAt: () => number, { keepsAlive = false } = {}): Promise<void> {
  const deadline = performance.now() + MAX_POSTPONED_MS;
  for (;;) {
    const remaining = Math.min(dueAt(), deadline) - performance.now();
    if (remaining <= 0) return;
    await new Promise((resolve) => {
      const timer = setTimeout(resolve, remaining);
      if (!keepsAlive) timer.unref();
    });
  }
}
