/** Runs a task on request, one run at a time. Requests that come meanwhile share one more run. */
export class PacedTask {
  readonly #task: () => Promise<unknown>;
  readonly #restFactor: number;
  #isWanted = false;
  #isRunning = false;
  #lastDurationMs = 0;

  /** After a run, it rests `restFactor` times as long. A single slow run only waited for other work. */
  constructor(task: () => Promise<unknown>, restFactor: number) {
    this.#task = task;
    this.#restFactor = restFactor;
  }

  /** A failure is ignored, because the next request repeats the task. */
  request(): void {
    this.#isWanted = true;
    if (!this.#isRunning) void this.#run();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#isWanted) {
      this.#isWanted = false;
      const startedAt = performance.now();
      await this.#task().catch(() => undefined);
      const durationMs = performance.now() - startedAt;
      const restMs = this.#restFactor * Math.min(durationMs, this.#lastDurationMs);
      this.#lastDurationMs = durationMs;
      await new Promise((resolve) => setTimeout(resolve, restMs));
    }
    this.#isRunning = false;
  }
}
