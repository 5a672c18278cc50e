import { cached } from '../log/cached.ts';
import { type QuorumMember, Quorums } from '../workspace/nodes/quorums.ts';
import { type Cluster, isServing, isVoter, type Server } from './cluster.ts';

/** Returns a cluster's quorum rules: majority, weights and groups, oracle, observers and reconfiguration. */
export const quorumsOf = cached(
  ({ members, voters, ensemble, memberSpans }: Cluster): Quorums<QuorumMember> => {
    const unknownVoterCount = Math.max(0, voters - members.filter(isVoter).length);
    return new Quorums<QuorumMember>(
      [...members, ...Array.from({ length: unknownVoterCount }, () => ({ myid: undefined, periods: [] }))],
      ensemble,
      memberSpans,
    );
  },
);

/** Creates a predicate for whether a peer is one of the given servers. */
export const isAmong =
  (servers: readonly Server[]) =>
  (peer: QuorumMember): boolean =>
    servers.some((server) => server === peer || (server.myid !== undefined && server.myid === peer.myid));

/** Whether some servers are a quorum at an instant. Observers among them do not count. */
export const isQuorum = (servers: readonly Server[], at: number, cluster: Cluster): boolean =>
  quorumsOf(cluster).isQuorum(isAmong(servers), at);

/** Whether the loss of some servers certainly left no quorum. Of unknown voters, any two may be one. */
export function lacksQuorumWithout(servers: readonly Server[], at: number, cluster: Cluster): boolean {
  const quorums = quorumsOf(cluster);
  if (isQuorumWithout(servers, at, cluster)) return false;
  if (!quorums.areVotersUnknownAt(at)) return true;
  return quorums.votersAt(at).filter((peer) => !isAmong(servers)(peer)).length < 2;
}

/** Whether the ensemble may have a quorum at an instant without the given servers. */
export function isQuorumWithout(servers: readonly Server[], at: number, cluster: Cluster): boolean {
  const isLost = isAmong(servers.filter((server) => !hasCopiedMyid(server, cluster)));
  return quorumsOf(cluster).mayBeQuorum((peer) => !isLost(peer), at);
}

/** Whether a server never served, but another with its myid did. Its absence then costs no vote. */
const hasCopiedMyid = ({ myid, sharesMyid, periods }: Server, { servers }: Cluster): boolean =>
  sharesMyid === true &&
  !periods.some(isServing) &&
  servers.some((other) => other.myid === myid && other.periods.some(isServing));
