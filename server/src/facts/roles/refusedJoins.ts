// A leader logs a learner's connection, and not whether the learner then served.
import { firstIndexWhere } from '../../log/bisect.ts';
import type { Server } from '../cluster.ts';
import { isBeforeServing } from '../messages/stackTrace.ts';
import type { PeerObservation } from './peerObservations.ts';

/** Each join needs a stack trace to be read, so only the latest are checked. */
const MAX_JOINS = 50;

/** Drops the joins that its peers logged of a server, if its own next loss of a leader came before it served. */
export async function withoutRefusedJoins(
  observations: readonly PeerObservation[],
  server: Server,
): Promise<PeerObservation[]> {
  const losses = server.troubles.filter(({ kind }) => kind === 'learner-lost-leader');
  const joins = observations.filter(({ role }) => role === 'following').slice(-MAX_JOINS);
  const refused = new Set<PeerObservation>();
  for (const [index, join] of joins.entries()) {
    const loss = losses[firstIndexWhere(losses, ({ at }) => at >= join.at)];
    // A later failure may belong to another attempt.
    const until = Math.min(joins[index + 1]?.at ?? Infinity, join.at + server.timeoutMs);
    if (loss && loss.at < until && (await isBeforeServing({ ...loss, server }))) refused.add(join);
  }
  return observations.filter((observation) => !refused.has(observation));
}
