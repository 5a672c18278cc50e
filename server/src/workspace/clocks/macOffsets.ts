import type { LogFile } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import type { Clock } from '../../log/clock.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';

/** How many server logs are searched for the name of the system. */
const MAX_LOGS = 10;
const BANNER_BYTES = 64 << 10;

/** Marks the servers' inferred time zones as assumed on macOS, where some JVMs write the wrong sign in GC logs. */
export async function withMacOffsetsAssumed(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
): Promise<ReadonlyMap<string, Clock>> {
  const gcOffsets = new Set(logs.map(({ dialect }) => dialect.hasPauses && dialect.writtenOffset));
  const borrowers = logs.flatMap((log) => {
    const clock = clocks.get(log.uri);
    return clock?.zoneSpan && clock.zone.name !== '+00:00' && gcOffsets.has(clock.zone.name)
      ? { log, clock }
      : [];
  });
  const serverLogs = borrowers.filter(({ log }) => log.dialect.catalogue && !log.compressed).slice(-MAX_LOGS);
  if (!(await Promise.all(serverLogs.map(({ log }) => beginsOnMac(log)))).includes(true)) return clocks;
  const updated = new Map(clocks);
  for (const { log, clock } of borrowers)
    updated.set(log.uri, { ...clock, zone: { ...clock.zone, assumed: true } });
  return updated;
}

const beginsOnMac = cached((log: LogFile): Promise<boolean> =>
  log
    .read(async (source) => (await bytesAt(source, 0, BANNER_BYTES)).includes('os.name=Mac OS X'))
    .catch(() => false),
);
