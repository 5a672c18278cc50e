import { firstIndexWhere } from '../../../log/bisect.ts';
import { cached } from '../../../log/cached.ts';
import type { Span } from '../../../log/instant.ts';
import type { Known } from '../../../log/known.ts';
import type { Cluster, Server } from '../../cluster.ts';
import { isQuorumWithout } from '../../quorum.ts';
import type { State } from './serverHistory.ts';

/** A time in which no server changed its state. */
interface Steady extends Span {
  readonly states: readonly State[];
  readonly writes: Known;
  readonly stalled?: readonly Server[];
}

/** The slow fsyncs of a server. One thread makes them, so they follow each other. */
const fsyncsOf = cached(({ troubles }: Server): Span[] =>
  troubles.flatMap(({ category, at, ms }) =>
    category === 'disk-slow' && ms ? { from: at - ms, to: at } : [],
  ),
);

function fsyncsIn(server: Server, { from, to }: Span): Span[] {
  const all = fsyncsOf(server);
  return all.slice(
    firstIndexWhere(all, (each) => each.to > from),
    firstIndexWhere(all, (each) => each.from >= to),
  );
}

/**
 * Marks where slow disks stopped writes. A server acknowledges nothing during an fsync, but it still answers
 * pings, so the leader may keep its role.
 */
export const withStalledWrites = <Phase extends Steady>(
  phases: readonly Phase[],
  cluster: Cluster,
): Phase[] =>
  phases.flatMap((phase) => {
    if (phase.writes === 'no' || cluster.voters <= 1) return phase;
    const changes = phase.states
      .flatMap(({ server }) => fsyncsIn(server, phase))
      .flatMap(({ from, to }) => [from, to])
      .filter((at) => phase.from < at && at < phase.to);
    const times = [phase.from, ...new Set(changes)].sort((a, b) => a - b);
    const parts = times.map((from, index) =>
      markStalled({ ...phase, from, to: times[index + 1] ?? phase.to }, cluster),
    );
    return parts.every(({ writes }) => writes === phase.writes) ? phase : parts;
  });

function markStalled<Phase extends Steady>(phase: Phase, cluster: Cluster): Phase {
  const { states, from } = phase;
  const stalled = states.flatMap(({ server, serving, absence }) =>
    fsyncsIn(server, serving === 'no' && absence ? { from: absence.from, to: phase.to } : phase).length > 0
      ? server
      : [],
  );
  if (stalled.length === 0) return phase;
  const out = states.flatMap(({ server, serving }) => (serving === 'no' ? server : []));
  if (!isQuorumWithout([...out, ...stalled], from, cluster)) return { ...phase, writes: 'no', stalled };
  // Disks often stall together, and only a server's own log would show that.
  const unseen = states.flatMap(({ server, serving }) =>
    server.logs.length === 0 || serving === 'unknown' ? server : [],
  );
  return isQuorumWithout([...out, ...stalled, ...unseen], from, cluster)
    ? phase
    : { ...phase, writes: 'unknown' };
}
