import { type Instant, shift } from '../log/instant.ts';
import { type DatedTrouble, type Server, troublesBetween } from './cluster.ts';

/** How long after a moment a sync that was under way then is looked for, in ms: it is logged when it ends. */
const LONGEST_SYNC_MS = 600_000;
/** Share of a timeout that a disk must have spent in slow syncs to be why it ran out. */
const LEAST_SHARE = 0.75;

/** Finds the longest sync of a disk that was stalled for most of the timeout before a moment; undefined where it was not. */
export function stallBefore(at: Instant, server: Server): DatedTrouble | undefined {
  const from = shift(at, -server.timeoutMs);
  const lengthOf = ({ ms = 0 }: DatedTrouble): number => ms;
  const within = (sync: DatedTrouble): number =>
    Math.min(sync.at, at) - Math.max(sync.at - lengthOf(sync), from);
  const syncs = troublesBetween(server, { from, to: shift(at, LONGEST_SYNC_MS) }).filter(
    (one) => one.is === 'disk-slow' && within(one) > 0,
  );
  if (syncs.reduce((sum, one) => sum + within(one), 0) < LEAST_SHARE * server.timeoutMs) return undefined;
  return syncs.reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a));
}
