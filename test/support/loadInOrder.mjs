import { setAsyncTracking } from './asyncTracking.mjs';

// A static import would load it before asyncTracking.mjs has run.
const { describe } = await import('node:test');

/**
 * Runs several test files in this process, one after another. Each becomes a suite named after its source, so its
 * top-level hooks apply to it alone, and a file that fails to load does not stop the others.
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
