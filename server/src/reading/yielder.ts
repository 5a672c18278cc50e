/** Cancellation and progress reporting for long work. */
export interface TaskControl {
  readonly signal?: AbortSignal | undefined;
  /** Called after each chunk with the bytes read so far. */
  readonly progress?: ((bytes: number) => void) | undefined;
}

/** The longest time that work runs without yielding, in ms. */
const MAX_BUSY_MS = 8;
/**
 * After work has run this long, a waiting request gets all the event loop turns that it needs to be read,
 * answered and written.
 */
const LONG_BUSY_MS = 25;
const TURNS_PER_REQUEST = 8;

/** Lets the event loop run other work during a long task. */
export class Yielder {
  readonly #signal: AbortSignal | undefined;
  #since = performance.now();

  constructor({ signal }: TaskControl = {}) {
    this.#signal = signal;
  }

  /** Throws the signal's reason when it is aborted. */
  throwIfAborted(): void {
    this.#signal?.throwIfAborted();
  }

  /** Yields to the event loop if the last yield was 8 ms ago. Rejects with the signal's reason. */
  async yieldIfDue(): Promise<void> {
    const busyMs = performance.now() - this.#since;
    if (busyMs <= MAX_BUSY_MS) return;
    this.throwIfAborted();
    const turns = busyMs > LONG_BUSY_MS ? TURNS_PER_REQUEST : 1;
    for (let turn = 0; turn < turns; turn++) await yieldToOthers();
    this.#since = performance.now();
  }
}

/** Lets waiting requests and timers run before long work continues. */
export const yieldToOthers = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
