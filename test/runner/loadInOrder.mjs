import { setAsyncTracking } from './asyncTracking.mjs';

// asyncTracking.mjs must load node:test first, to intercept its hook. A static import would come too early.
const { describe } = await import('node:test');

/**
 * Runs several test files in this process, one after another. Each becomes a suite named after its source
 * file, so its top-level hooks apply to it alone, and a file that fails to load does not stop the others.
 * @param {{ source: string, bundleUrl: string }[]} files
 * @param {boolean} tracksErrors attribute an uncaught error to its test, which is slower
 */
export async function loadInOrder(files, tracksErrors) {
  for (const { source, bundleUrl } of files) {
    setAsyncTracking(true);
    await describe(source, async () => {
      await import(bundleUrl);
      setAsyncTracking(tracksErrors);
    });
  }
}
