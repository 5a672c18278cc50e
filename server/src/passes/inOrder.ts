import type { SearchRange } from '../reading/search/findText.ts';
import type { TaskControl } from '../reading/yielder.ts';

interface OrderedWork<Result> {
  readonly begin: (part: SearchRange, control: TaskControl) => Promise<Result>;
  /** Consumes the result of one part. Returns false to stop. */
  readonly take: (result: Result, part: SearchRange) => boolean | Promise<boolean>;
}

/**
 * Starts work on all parts of a file at once, and consumes the results in order. Cancels the rest if one
 * fails or no more are wanted. Rejects if `begin` or `take` does.
 */
export async function inOrder<Result extends object>(
  parts: readonly SearchRange[],
  { signal, progress }: TaskControl,
  { begin, take }: OrderedWork<Result>,
): Promise<void> {
  const stop = new AbortController();
  const combinedSignal = signal ? AbortSignal.any([signal, stop.signal]) : stop.signal;
  const bytesRead = parts.map(() => 0);
  const report = (at: number, bytes: number): void => {
    bytesRead[at] = bytes;
    progress?.(bytesRead.reduce((sum, bytes) => sum + bytes, 0));
  };
  const results = parts.map(async (part, at) => {
    const result = await begin(part, { signal: combinedSignal, progress: (bytes) => report(at, bytes) });
    report(at, part.to - part.from);
    return result;
  });
  // The results after a failure are never awaited.
  for (const result of results) result.catch(() => undefined);
  try {
    for (const [at, part] of parts.entries()) {
      const result = await results[at];
      if (result === undefined || !(await take(result, part))) return;
    }
  } finally {
    stop.abort(new Error('no longer wanted'));
  }
}
