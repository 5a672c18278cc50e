/** The share of one core that renewing the findings may take. It leaves room below a tenth for what was saved. */
const SHARE = 0.08;
/** How much CPU time can be saved up, so that small logs need not wait. */
const MAX_SAVED_MS = 4_000;

/** Returns the CPU time of all threads so far. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Limits the CPU time of analyses to a share of the time that passes. */
export class CpuBudget {
  readonly #clocks: { now(): number; cpu(): number };
  /** When all work so far is paid for. */
  #paidAt = -Infinity;
  #running = 0;
  #cpuAtStart = 0;
  #hasBorrowed = false;

  constructor(clocks = { now: (): number => performance.now(), cpu: cpuMs }) {
    this.#clocks = clocks;
  }

  /** Runs work, and counts the CPU time until it ends. Time in which several run is counted once. */
  async charge<Result>(work: () => Result): Promise<Awaited<Result>> {
    if (this.#running++ === 0) {
      this.#cpuAtStart = this.#clocks.cpu();
      this.#paidAt = Math.max(this.#paidAt, this.#clocks.now() - MAX_SAVED_MS / SHARE);
    }
    try {
      return await work();
    } finally {
      if (--this.#running === 0) this.#paidAt += (this.#clocks.cpu() - this.#cpuAtStart) / SHARE;
    }
  }

  /** Asks to begin an analysis. An urgent one may begin before the last is paid for, but not twice in a row. */
  tryStart(isUrgent: boolean): boolean {
    const isPaid = this.#paidAt <= this.#clocks.now();
    if (this.#running > 0 || !(isPaid || (isUrgent && !this.#hasBorrowed))) return false;
    this.#hasBorrowed = !isPaid;
    return true;
  }
}
