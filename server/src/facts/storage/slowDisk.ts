import { countBelow } from '../../log/bisect.ts';
import { shift } from '../../log/instant.ts';
import type { Server } from '../cluster.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { gcPausesOf } from '../pauses/serverPauses.ts';

/** ZooKeeper warns from this length on, unless fsync.warningthresholdms is lower, in ms. */
const SLOW_MS = 1_000;
/** The longest fsyncs that are compared with the GC log. */
const MAX_COMPARED = 20;

/** Finds the fsyncs of a second or more that no pause of the process explains, in time order. */
export async function slowFsyncsOf(server: Server): Promise<TroubleMessage[]> {
  const slow = server.troubles.filter(({ category, ms = 0 }) => category === 'disk-slow' && ms >= SLOW_MS);
  // The pause monitor reports a pause when it is over.
  const reported = server.troubles.filter(({ category }) => category === 'paused').map(({ at }) => at);
  const unexplained = slow.filter(
    ({ at, ms = 0 }) => (reported[countBelow(reported, at - ms)] ?? Infinity) > at + SLOW_MS,
  );
  const paused = new Set<TroubleMessage>();
  for (const fsync of unexplained.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0)).slice(0, MAX_COMPARED)) {
    const { at, ms = 0 } = fsync;
    const pauses = await gcPausesOf(server, { from: shift(at, -ms), to: at });
    if (pauses.some(({ from, to }) => to - from >= ms / 2)) paused.add(fsync);
  }
  const left = unexplained.filter((fsync) => !paused.has(fsync));
  // If pauses explain most, the others were probably too short to be logged.
  return left.length * 2 < slow.length ? [] : left;
}
