import { Yielder } from './yielder.ts';

/**
 * Runs `work` on every item, at most `concurrency` at a time, and returns the results in order. It yields
 * between items, because synchronous work would block other tasks. Rejects with the first failure.
 */
export async function mapConcurrently<Item, Result>(
  items: readonly Item[],
  concurrency: number,
  work: (item: Item) => Promise<Result> | Result,
): Promise<Result[]> {
  const results: Result[] = [];
  let next = 0;
  const yielder = new Yielder();
  const runWorker = async (): Promise<void> => {
    for (let at = next++; at < items.length; at = next++) {
      results[at] = await work(items[at] as Item);
      await yielder.yieldIfDue();
    }
  };
  await Promise.all(Array.from({ length: Math.min(concurrency, items.length) }, runWorker));
  return results;
}

/** Creates a queue that runs one piece of work at a time. A failure rejects only its own call. */
export function oneAtATime(): <Result>(work: () => Promise<Result>) => Promise<Result> {
  const ignore = (): void => undefined;
  let last = Promise.resolve();
  return (work) => {
    const result = last.then(work);
    last = result.then(ignore, ignore);
    return result;
  };
}

/**
 * Waits up to `ms` for work, and returns undefined if it takes longer. The work then continues. Rejects if
 * the work fails during the wait.
 */
export async function waitUpTo<Result>(
  ms: number,
  work: Promise<Result> | undefined,
): Promise<Result | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), Math.max(0, ms));
  });
  try {
    return await Promise.race([work, timeout]);
  } finally {
    clearTimeout(timer);
  }
}
