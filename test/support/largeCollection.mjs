import { appendFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

const PADDING = gzipSync(Buffer.alloc(24 << 20), { level: 1 });

/**
 * Makes the archives in a folder so large that their captures and tcpmon data are read after the logs. Zeros after
 * the end of a tar change none of its files.
 * @param {string} folder
 */
export function enlargeArchives(folder) {
  for (const name of readdirSync(folder))
    if (name.endsWith('.tar.gz')) appendFileSync(join(folder, name), PADDING);
}
