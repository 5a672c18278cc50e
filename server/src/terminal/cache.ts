import { homedir } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';
import { LogReader } from '../files/logReader.ts';

export { saveReadPages } from '../files/archives/cachedContent.ts';

/** The bundle that reads large logs in threads. It does not exist when running from source. */
const THREAD_SCRIPT = typeof __dirname === 'string' ? join(__dirname, 'indexer.js') : undefined;

/** Finds the user's cache folder for `log-lens`. Undefined if the user has no home folder. */
export function cacheFolder(
  env = process.env,
  platform = process.platform,
  home = homeFolder(),
): string | undefined {
  const { LOG_LENS_CACHE: configured, XDG_CACHE_HOME: xdgCache, LOCALAPPDATA: localAppData } = env;
  if (configured) return resolve(configured);
  if (xdgCache && isAbsolute(xdgCache)) return join(xdgCache, 'log-lens');
  if (platform === 'win32' && localAppData) return join(localAppData, 'log-lens', 'Cache');
  if (!isAbsolute(home)) return undefined;
  return join(home, platform === 'darwin' ? 'Library/Caches' : '.cache', 'log-lens');
}

function homeFolder(): string {
  try {
    return homedir();
  } catch {
    return '';
  }
}

let folder: string | undefined;

/** Turns the cache on or off for readers that are created later. */
export function useCache(isUsed: boolean): void {
  folder = isUsed ? cacheFolder() : undefined;
}

/**
 * Creates the reader for one command. Its threads get a lower priority only if the main thread answers
 * requests meanwhile.
 */
export function commandReader(options: { readonly isLowPriority: boolean }): LogReader {
  const reader = new LogReader(THREAD_SCRIPT, options);
  if (folder !== undefined) reader.useFolder(folder);
  return reader;
}

/** Creates a reader for input that cannot be read again, and so is not worth a cache entry. */
export const uncachedReader = (): LogReader => new LogReader(THREAD_SCRIPT, { isLowPriority: false });
