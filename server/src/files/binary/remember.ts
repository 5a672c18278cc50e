import { deserialize, serialize } from 'node:v8';
import type { LogCache } from '../../passes/passRunner.ts';

/**
 * Returns plain data about a file from the cache folder, or computes it, and saves it if it `isComplete`. Rejects
 * like `compute`.
 */
export type Remember = <Result>(
  name: string,
  compute: () => Promise<Result>,
  isComplete?: () => boolean,
) => Promise<Result>;

/** How much one process saves about one file, so that reading all of it does not empty the cache. */
const MAX_SAVED_BYTES = 24 << 20;

/** Remembers results in a file's cache entries. Without any, it only computes them. */
export function rememberIn(cache: LogCache | undefined): Remember {
  let bytesLeft = MAX_SAVED_BYTES;
  return async <Result>(name: string, compute: () => Promise<Result>, isComplete = () => true) => {
    const saved = await cache?.load(name);
    if (saved) return deserialize(saved) as Result;
    const result = await compute();
    if (!cache || bytesLeft <= 0 || !isComplete()) return result;
    const bytes = serialize(result);
    bytesLeft -= bytes.length;
    await cache.save(name, bytes);
    return result;
  };
}
