import { cachedAsync } from '../../log/cached.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

const MAX_ORDINARY_BYTES = 32 << 20;
/** Opening a file takes as long as reading this much. */
const BYTES_PER_FILE = 64 << 10;
const COMPRESSION_RATIO = 10;

/** Whether the logs are so few and small that a correlation may wait for everything that it can show. */
export const hasOrdinarySize = cachedAsync(async ({ logs, otherLogs }: Snapshot): Promise<boolean> => {
  let bytes = (logs.length + otherLogs.length) * BYTES_PER_FILE;
  for (const { size, decoded, compressed } of [...logs, ...otherLogs]) {
    if (bytes > MAX_ORDINARY_BYTES) break;
    // Most of a transaction log can be preallocated zeros.
    const usedBytes = decoded?.transactions && (await decoded.transactions.usedBytes().catch(() => 0));
    bytes += usedBytes ?? size * ((compressed ?? decoded?.samples) ? COMPRESSION_RATIO : 1);
  }
  return bytes <= MAX_ORDINARY_BYTES;
});
