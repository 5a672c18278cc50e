/** Work that takes longer than this shows progress. */
const PROGRESS_DELAY_MS = 500;

/**
 * Runs `work`, and calls `showProgress` if it is slow. `done` resolves when the work ends. Calling `stop`
 * makes this function return undefined at once, without waiting for uninterruptible work such as the server's
 * startup.
 */
export async function withDelayedProgress<Result>(
  work: () => Promise<Result>,
  showProgress: (done: Promise<void>, stop: () => void) => void,
): Promise<Result | undefined> {
  let stop = (): void => undefined;
  const stopped = new Promise<undefined>((resolve) => (stop = () => resolve(undefined)));
  const result = Promise.race([work(), stopped]);
  const done = result.then(
    () => undefined,
    () => undefined,
  );
  const timer = setTimeout(() => showProgress(done, stop), PROGRESS_DELAY_MS);
  try {
    return await result;
  } finally {
    clearTimeout(timer);
  }
}
