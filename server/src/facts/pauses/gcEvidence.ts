import { type Instant, shift } from '../../log/instant.ts';
import type { Server, ServerPause } from '../cluster.ts';
import { messagesOf } from '../messages/messages.ts';

/** Marks a pause as a GC pause if the pause monitor lists GCs that took most of it. */
export async function withMonitorCause(pause: ServerPause): Promise<ServerPause> {
  const { server, from, to, cause, location } = pause;
  if (cause === 'gc' || !location) return pause;
  const [report] = await messagesOf(server, ['jvm-paused'], { from: shift(to, -1), to: shift(to, 1) });
  return Number(report?.fields['gcMs'] ?? 0) >= (to - from) / 2 ? { ...pause, cause: 'gc' } : pause;
}

/** Whether a server has a GC log that would show a pause at `at`. A restart often overwrites the GC log. */
export async function hasGcLogAt(at: Instant, { gcLogs, periods }: Server): Promise<boolean> {
  const started = periods.findLast(({ role, from }) => role === 'starting' && from <= at)?.from ?? -Infinity;
  for (const { log, clock } of gcLogs) {
    if (log.dialect.timeBase !== 'local' && log.dialect.timeBase !== 'utc') continue;
    // An unreadable log is reported elsewhere.
    const range = (await log.timeIndex().catch(() => undefined))?.range;
    if (range && clock.toInstant(range.min) <= at && clock.toInstant(range.max) >= started - BOOT_MS)
      return true;
  }
  return false;
}

/** A JVM logs its first lines up to this long before ZooKeeper does, in ms. */
const BOOT_MS = 10_000;
