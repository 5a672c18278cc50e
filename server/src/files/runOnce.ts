import type { TaskControl } from '../reading/yielder.ts';

/**
 * Runs expensive work on the first call, and shares the result with all callers. If the first caller cancels,
 * the work restarts for the others. Rejects if `work` does, and the next call then retries.
 */
export function runOnce<Result>(work: (control?: TaskControl) => Promise<Result>): RunOnce<Result> {
  let running: Promise<Result> | undefined;
  let done: Result | undefined;
  const run = async (control?: TaskControl): Promise<Result> => {
    for (;;) {
      const startedByOther = running !== undefined;
      running ??= work(control).catch((error: unknown) => {
        running = undefined;
        throw error;
      });
      try {
        done = await running;
        return done;
      } catch (error) {
        // If another caller started the work and then cancelled it, retry for this one.
        if (!startedByOther) throw error;
        control?.signal?.throwIfAborted();
      }
    }
  };
  return Object.assign(run, { done: () => done });
}

/** Runs the work on the first call. `done` returns its result, or undefined until there is one. */
export type RunOnce<Result> = ((control?: TaskControl) => Promise<Result>) & {
  readonly done: () => Result | undefined;
};
