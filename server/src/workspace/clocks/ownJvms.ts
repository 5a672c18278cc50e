// A broker's GC log may lie beside ZooKeeper's, in another time zone.
import { dirname } from 'node:path';
import type { LogFile } from '../../files/logFile.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { sampledStamps } from './sampledStamps.ts';
import type { Offsets } from './writtenOffsets.ts';

/** A server writes its first line within this time of its JVM's first. */
const MAX_LEAD_MS = MINUTE_MS;

/** Where the GC logs of a folder differ in their offsets, finds those that begin when a server log there does. */
export async function findOwnGcLogs(logs: readonly LogFile[], offsets: Offsets): Promise<Set<LogFile>> {
  const own = new Set<LogFile>();
  for (const inFolder of Map.groupBy(logs, ({ path = '' }) => dirname(path)).values()) {
    const starts = inFolder.flatMap((log) => {
      const [first] = (log.dialect.isFromServerProcess && offsets.get(log)) || [];
      return first ? { log, ...first } : [];
    });
    if (new Set(starts.map(({ minutes }) => minutes)).size < 2) continue;
    for (const serverLog of inFolder.filter(({ dialect, compressed }) => dialect.catalogue && !compressed)) {
      const [stamp = NaN] = await sampledStamps(serverLog);
      for (const { log, from, minutes } of starts) {
        const leadMs = stamp - (from + minutes * MINUTE_MS);
        if (0 <= leadMs && leadMs <= MAX_LEAD_MS) own.add(log);
      }
    }
  }
  return own;
}

/** Prefers logs that the server process itself writes, because other programs may use another time zone. */
export function preferServerProcess(offsetLogs: readonly LogFile[]): readonly LogFile[] {
  const serverProcessLogs = offsetLogs.filter(({ dialect }) => dialect.isFromServerProcess);
  return serverProcessLogs.length > 0 ? serverProcessLogs : offsetLogs;
}
