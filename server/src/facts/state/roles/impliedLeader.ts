// Infers who led from logs at level WARN. A leader logs nothing about its role at that level, but each
// follower logs a warning for the first write that it receives.
import { firstIndexWhere } from '../../../log/bisect.ts';
import { parseZxid, readZxid } from '../../../zookeeper/ids.ts';
import { type Cluster, isVoter, type Server } from '../../cluster.ts';
import { ALL_TIME, type Message, type MessageKind, messagesOf } from '../../messages/messages.ts';

/** A period in which a server must have been the leader. */
export interface ImpliedLeadership {
  /** The first warning in which a follower logs a write of that epoch. The period begins with it. */
  readonly firstWrite: Message;
  /** Infinite if no line shows an end. */
  readonly to: number;
}

/** A server that logs one of these is a learner without a leader. */
const WITHOUT_LEADER: readonly MessageKind[] = ['learner-lost-leader', 'leader-unreachable'];

/** A server that logs one of these may no longer be the leader. */
const STEPPED_DOWN: readonly MessageKind[] = [
  ...WITHOUT_LEADER,
  'peer-unreachable',
  'role-lost',
  'unrecoverable-error',
];

/**
 * Finds the epochs that a server with a WARN-level log must have led. In those, every other voter followed or
 * tried to follow. Empty unless all voters have logs.
 */
export async function impliedLeaderships(server: Server, cluster: Cluster): Promise<ImpliedLeadership[]> {
  const peers = cluster.servers.filter(
    (peer) => isVoter(peer) && peer.myid !== undefined && peer.myid !== server.myid,
  );
  const hasAllPeers = new Set(peers.map(({ myid }) => myid)).size === cluster.voters - 1;
  if (!hasAllPeers || server.coverage !== 'warnings' || !isVoter(server) || server.myid === undefined)
    return [];
  const ownEnds = await messagesOf(server, STEPPED_DOWN, ALL_TIME);
  const losses = new Map<Server, Message[]>();
  for (const peer of peers) losses.set(peer, await messagesOf(peer, WITHOUT_LEADER, ALL_TIME));
  const lossAfter = (peer: Server, at: number): number => timeOfNext(losses.get(peer) ?? [], at);
  const epochs = await firstWritesByEpoch([server, ...peers]);
  return epochs.flatMap((writes, index) => {
    const [firstWrite] = writes;
    const followers = new Set(writes.map((write) => write.server));
    if (!firstWrite || followers.has(server)) return [];
    const to = Math.min(
      timeOfNext(ownEnds, firstWrite.at),
      writes.reduce((last, write) => Math.max(last, lossAfter(write.server, write.at)), -Infinity),
      epochs[index + 1]?.[0]?.at ?? Infinity,
    );
    // A peer that looks for the leader much later may have been the leader itself until then.
    const deadline = Math.min(to, firstWrite.at + server.timeoutMs);
    const isLearner = (peer: Server): boolean =>
      followers.has(peer) || lossAfter(peer, firstWrite.at) < deadline;
    return peers.every(isLearner) ? [{ firstWrite, to }] : [];
  });
}

/** The lines in which servers log their first write as a follower, grouped by epoch and in time order. */
async function firstWritesByEpoch(servers: readonly Server[]): Promise<Message[][]> {
  const lines = await Promise.all(
    servers.map((server) => messagesOf(server, ['zxid-expected-after-joining'])),
  );
  // The class Learner logs the same warning during a sync, for older writes.
  const writes = lines.flat().filter(({ fields }) => fields['class'] !== 'Learner');
  const byEpoch = Map.groupBy(
    writes.sort((a, b) => a.at - b.at),
    epochOf,
  );
  byEpoch.delete(undefined);
  return [...byEpoch.values()];
}

function epochOf({ fields }: Message): number | undefined {
  const zxid = parseZxid(String(fields['zxid']), 16);
  return zxid === undefined ? undefined : readZxid(zxid).epoch;
}

const timeOfNext = (messages: readonly Message[], after: number): number =>
  messages[firstIndexWhere(messages, (each) => each.at > after)]?.at ?? Infinity;
