import { homedir } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';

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

/** The folder that this command uses. Undefined with `--no-cache`. */
export const usedCacheFolder = (): string | undefined => folder;
