import { type Coverage, nearestTo, type Test } from './findTests.mts';
import type { Mutant } from './mutants.mts';
import type { Runner } from './runner.mts';
import type { Reply } from './testProcess.mts';

/** A test times out after this long, plus `TIMEOUT_FACTOR` times its usual time. Loops end much earlier. */
const TIMEOUT_MS = 20_000;
const TIMEOUT_FACTOR = 20;
/** A mutant that runs at load is tried against this many tests of its file, in a process of its own. */
const MAX_TESTS_AT_LOAD = 30;

/**
 * Finds the mutants that a test catches. Most pass most tests, so many are switched on at once, and the group
 * is split if the test fails. A mutant is caught only if the test fails with it alone, and passes without it.
 */
export class Hunt {
  /** The test that caught each mutant. */
  readonly caught = new Map<Mutant, Test>();
  readonly #runner: Runner;
  /** Tests that fail without mutants when they run alone. */
  readonly #unusable = new Set<Test>();

  constructor(runner: Runner) {
    this.#runner = runner;
  }

  async run({ tests, reachedAtLoad }: Coverage, onProgress: (share: number) => void): Promise<void> {
    const steps = tests.length + reachedAtLoad.length;
    let done = 0;
    for (const test of tests) {
      await this.#tryAll(test);
      onProgress(++done / steps);
    }
    for (const mutant of reachedAtLoad) {
      if (!this.caught.has(mutant)) await this.#tryAtLoad(mutant, tests);
      onProgress(++done / steps);
    }
  }

  async #tryAll(test: Test): Promise<void> {
    const waiting = new Set(test.mutants.filter((mutant) => !this.caught.has(mutant)));
    while (waiting.size > 0 && !this.#unusable.has(test)) await this.#tryGroup(test, apart(waiting), waiting);
  }

  /** Removes at least one mutant from `waiting`. One that another kept from running stays there. */
  async #tryGroup(test: Test, group: readonly Mutant[], waiting: Set<Mutant>): Promise<void> {
    if (this.#unusable.has(test)) return;
    const reply = await this.#ask(test, group);
    if ('reached' in reply) {
      const reached = group.filter(({ id }) => reply.reached.includes(id));
      for (const mutant of reached.length > 0 ? reached : group) waiting.delete(mutant);
    } else if (group.length > 1) {
      // Neighbours often fail only together, such as two guards against the same input.
      for (const side of [0, 1]) {
        const half = group.filter((_, index) => index % 2 === side);
        await this.#tryGroup(test, half, waiting);
      }
    } else if (await this.#passesWithoutMutants(test)) {
      this.caught.set(group[0]!, test);
      waiting.delete(group[0]!);
    } else {
      // The test needs an earlier one, or a mutant has spoilt a cache. The mutant waits for other tests.
      await this.#runner.stop();
      waiting.delete(group[0]!);
      if (!(await this.#passesWithoutMutants(test))) this.#unusable.add(test);
    }
  }

  /** Tries the tests that caught the nearest mutants, and then the nearest by imports. */
  async #tryAtLoad(mutant: Mutant, tests: readonly Test[]): Promise<void> {
    const catchers = [...this.caught]
      .filter(([{ file }]) => file === mutant.file)
      .sort(([a], [b]) => Math.abs(a.line - mutant.line) - Math.abs(b.line - mutant.line))
      .map(([, test]) => test);
    const candidates = new Set([...catchers, ...nearestTo(mutant, tests)]);
    await this.#runner.stop();
    for (const test of [...candidates].slice(0, MAX_TESTS_AT_LOAD)) {
      if ('reached' in (await this.#ask(test, [mutant]))) continue;
      if (!catchers.includes(test)) {
        await this.#runner.stop();
        if (!(await this.#passesWithoutMutants(test))) return;
      }
      this.caught.set(mutant, test);
      return;
    }
  }

  async #passesWithoutMutants(test: Test): Promise<boolean> {
    return 'reached' in (await this.#ask(test, []));
  }

  #ask({ file, index, passes, ms }: Test, group: readonly Mutant[]): Promise<Reply> {
    const trial = { test: index, mutants: group.map(({ id }) => id), usualPasses: passes };
    return this.#runner.ask({ bundleUrl: file.bundleUrl, trial }, TIMEOUT_MS + TIMEOUT_FACTOR * ms);
  }
}

/** Chooses mutants that can be on together, because none replaces the code of another. */
function apart(mutants: Iterable<Mutant>): Mutant[] {
  const chosen: Mutant[] = [];
  for (const mutant of mutants) {
    const overlaps = ({ file, start, end }: Mutant): boolean =>
      file === mutant.file && start < mutant.end && mutant.start < end;
    if (!chosen.some(overlaps)) chosen.push(mutant);
  }
  return chosen;
}
