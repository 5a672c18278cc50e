import { countBelow } from '../../log/bisect.ts';
import { shift } from '../../log/instant.ts';
import type { Cluster, Server } from '../cluster.ts';
import { isWarnLog } from '../links/warnLogs.ts';
import { ALL_TIME, messagesOf } from '../messages/messages.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { hasRecordIn } from '../pauses/logSilences.ts';
import { gcPausesOf } from '../pauses/serverPauses.ts';

/** ZooKeeper warns from this length on, unless fsync.warningthresholdms is lower, in ms. */
const SLOW_MS = 1_000;
/** How many of the longest fsyncs are compared with the GC log. */
const MAX_COMPARED = 20;

/** Finds the fsyncs of a second or more that no pause of the process explains, in time order. */
export async function slowFsyncsOf(server: Server): Promise<TroubleMessage[]> {
  const slowFsyncs = server.troubles.filter(
    ({ category, ms = 0 }) => category === 'disk-slow' && ms >= SLOW_MS,
  );
  // The pause monitor reports a pause when it is over.
  const pauseTimes = server.troubles.filter(({ category }) => category === 'paused').map(({ at }) => at);
  const unexplained = slowFsyncs.filter(
    ({ at, ms = 0 }) => (pauseTimes[countBelow(pauseTimes, at - ms)] ?? Infinity) > at + SLOW_MS,
  );
  const duringGc = new Set<TroubleMessage>();
  for (const fsync of unexplained.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0)).slice(0, MAX_COMPARED)) {
    const { at, ms = 0 } = fsync;
    const pauses = await gcPausesOf(server, { from: shift(at, -ms), to: at });
    if (pauses.some(({ from, to }) => to - from >= ms / 2)) duringGc.add(fsync);
  }
  const remaining = unexplained.filter((fsync) => !duringGc.has(fsync));
  // If pauses explain most, the others were probably too short to be logged.
  return remaining.length * 2 < slowFsyncs.length ? [] : remaining;
}

/** A freeze may begin this long after the fsync that it interrupts, and end this long before it, in ms. */
const EDGE_MS = 250;

/**
 * Whether freezes that the log level hides could explain some slow fsyncs. The pause monitor reports those below 10 s at level
 * INFO. A line or a GC in the middle of an fsync shows that the process was running.
 */
export async function mayBeHiddenFreezes(
  fsyncs: readonly TroubleMessage[],
  server: Server,
  cluster: Cluster,
): Promise<boolean> {
  if (!server.logs.every(({ log }) => isWarnLog(log.uri, cluster))) return false;
  // Slow fsyncs alone are a selection of lines, which says nothing about the level.
  if ((await messagesOf(server, 'warnings', ALL_TIME)).every(({ kind }) => kind === 'fsync-slow'))
    return false;
  const gcLogs = server.gcLogs.filter(({ log }) => ['local', 'utc'].includes(log.dialect.timeBase));
  const logs = [...server.logs, ...gcLogs];
  const shortestMs = fsyncs.reduce((shortest, { ms = 0 }) => Math.min(shortest, ms), Infinity);
  for (const { at, ms = 0 } of fsyncs) {
    // A longer fsync may span two freezes, with a moment of activity between them.
    if (ms >= 2 * shortestMs - EDGE_MS) continue;
    if (await hasRecordIn(logs, { from: shift(at, EDGE_MS - ms), to: shift(at, -EDGE_MS) })) return false;
  }
  return true;
}
