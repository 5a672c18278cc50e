import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

const BULKY_NAME = /(?:\.pcap|tcpmon-dataf-)\d*(?:\.zst)?\0/;
const PADDING = gzipSync(Buffer.alloc(24 << 20), { level: 1 });

/**
 * Makes the archives with captures or tcpmon data so large that those are read after the logs. Zeros after
 * the end of a tar change none of its files.
 * @param {string} folder
 */
export function enlargeArchives(folder) {
  for (const name of readdirSync(folder).filter((file) => file.endsWith('.tar.gz'))) {
    const path = join(folder, name);
    const tar = gunzipSync(readFileSync(path));
    if (BULKY_NAME.test(tar.toString('latin1'))) appendFileSync(path, PADDING);
  }
}
