import { join } from 'node:path';
import { LogReader } from '../files/logReader.ts';
import { usedCacheFolder } from './cacheFolder.ts';

/** The bundle that reads large logs in threads. It does not exist when running from source. */
const THREAD_SCRIPT = typeof __dirname === 'string' ? join(__dirname, 'indexer.js') : undefined;

/**
 * Creates the reader for one command. Its threads get a lower priority only if the main thread answers
 * requests meanwhile.
 */
export function commandReader(options: { readonly isLowPriority: boolean }): LogReader {
  const reader = new LogReader(THREAD_SCRIPT, options);
  const folder = usedCacheFolder();
  if (folder !== undefined) reader.useFolder(folder);
  return reader;
}

/** Creates a reader for input that cannot be read again, and so is not worth a cache entry. */
export const uncachedReader = (): LogReader => new LogReader(THREAD_SCRIPT, { isLowPriority: false });
