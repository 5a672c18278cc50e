/** A run may pass this many times more switches than it does without mutants. After that, it is in a loop. */
const MAX_GROWTH = 50;
const MIN_LIMIT = 10_000;

/** Switches mutants on in a test process, and records which of them a test reaches. */
export class Switches {
  /** More than 0 while the top level of a mutated file runs. */
  loadingModules = 0;
  /** The mutants that run when their file loads, which only a new process can switch on. */
  readonly reachedAtLoad = new Set<number>();
  reached = new Set<number>();
  passes = 0;
  #on = new Set<number>();
  #limit = Infinity;

  start(mutants: readonly number[], usualPasses = Infinity): void {
    this.#on = new Set(mutants);
    this.#limit = MIN_LIMIT + MAX_GROWTH * usualPasses;
    this.reached = new Set();
    this.passes = 0;
  }

  isOn(mutant: number): boolean {
    if (++this.passes > this.#limit) throw new Error('The mutant does not end.');
    if (this.loadingModules > 0) this.reachedAtLoad.add(mutant);
    else this.reached.add(mutant);
    return this.#on.has(mutant);
  }

  /** Empties an arrow function when it is called, and not when it is defined, which may be at load. */
  arrow(mutant: number): (_: 0, original: (...args: unknown[]) => unknown) => unknown {
    return (_, original) =>
      (...args: unknown[]) =>
        this.isOn(mutant) ? undefined : original(...args);
  }
}
