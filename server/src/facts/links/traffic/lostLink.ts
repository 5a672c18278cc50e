import { endpointsIn, formatEndpoint } from '../../../log/endpoint.ts';
import { listsBy } from '../../../log/listsBy.ts';
import { isQuorumPort, portOf, quorumPorts } from '../../../log/ports.ts';
import { isSameLine } from '../../../protocol/lineLocation.ts';
import { type Cluster, type Server, timeoutAt, troublesBetween } from '../../cluster.ts';
import type { TroubleMessage } from '../../messages/troubleMessage.ts';
import { peerReportOf, type ServerOutage } from '../../outages/outages.ts';
import { linesOf } from '../dropouts.ts';
import { leaderLinkOf } from '../leaderLink.ts';
import { quorumPortsOf } from '../quorumPorts.ts';
import { type ByEnd, type End, type LastTimeout, maxBy, significantMs } from './direction.ts';

/** What the server logs say about a lost quorum connection. */
export interface LostLink {
  readonly servers: ByEnd<Server>;
  /** The first line about the loss. */
  readonly trouble: TroubleMessage;
  readonly timeout: LastTimeout;
  /** One of its sockets has one of these ports. */
  readonly ports: readonly number[];
  /** Returns the end that `local` is, if the two sockets may be those of this connection. */
  endAt(local: string, peer: string): End | undefined;
}

/** Identifies the connection with whose loss an outage began. A leader's are found from its learners' outages. */
export function lostLinkOf(outage: ServerOutage, cluster: Cluster): LostLink | undefined {
  const { server, lostRole } = outage;
  const lines = linesAbout(outage, cluster);
  const isOfLeader = ({ trouble }: LossLine): boolean => trouble.category.startsWith('learner-');
  const followed = cluster.followedLeaders.get(lostRole)?.leader;
  const peer =
    lines.find(({ writer }) => writer !== server)?.writer ??
    leaderLinkOf(outage, cluster).leader ??
    cluster.members.find(({ myid }) => followed !== undefined && myid === followed);
  const first = maxBy(lines, (line) => Number(isTimeout(line.trouble)) * server.pingMs - line.trouble.at);
  if (!first || !peer || peer === server) return undefined;
  const { trouble, writer } = first;
  const [leader, learner] = isOfLeader(first) === (writer === server) ? [server, peer] : [peer, server];
  const { fields, address } = lines.find(isOfLeader)?.trouble ?? {};
  const [named] = endpointsIn(`${address ?? ''} ${fields?.['thread'] ?? ''}`);
  const ports = quorumPortsOf(cluster.ensemble);
  const socket = named && formatEndpoint(named.endpoint);
  const idAt = (end: string): number | undefined => cluster.ensemble.addresses.serverAt(end)?.myid;
  const connects = (from: string, to: string): boolean =>
    socket === undefined
      ? isQuorumPort(portOf(to), ports) &&
        learner.myid !== undefined &&
        idAt(from) === learner.myid &&
        (idAt(to) ?? leader.myid) === leader.myid
      : from === socket && (ports.length === 0 || isQuorumPort(portOf(to), ports));
  return {
    servers: { leader, learner },
    trouble,
    timeout: {
      from: trouble.at - timeoutAt(writer, trouble.at),
      to: trouble.at,
      waiter: !isTimeout(trouble) ? undefined : writer === leader ? 'leader' : 'learner',
    },
    ports: socket === undefined ? quorumPorts(ports) : [portOf(socket)],
    endAt: (local, other) =>
      connects(local, other) ? 'learner' : connects(other, local) ? 'leader' : undefined,
  };
}

const isTimeout = ({ category }: TroubleMessage): boolean => category.endsWith('-silence');

interface LossLine {
  readonly writer: Server;
  readonly trouble: TroubleMessage;
}

function linesAbout(outage: ServerOutage, cluster: Cluster): LossLine[] {
  const { server, dropouts, lostRole } = outage;
  const { leader, lost, leaderTimeout, leaderError } = leaderLinkOf(outage, cluster);
  const report = peerReportOf(outage);
  const dropout = dropouts?.find(({ learner }) => learner === server);
  // A server that was paused may notice long after its leader has dropped it.
  const dropped =
    leader &&
    lost &&
    troublesBetween(leader, { from: lostRole.servingFrom ?? lostRole.from, to: lost.at }).findLast(
      (trouble) => isTimeout(trouble) && !trouble.replacedAt && trouble.learnerId === (server.myid ?? NaN),
    );
  return [
    ...(lostRole.role === 'leading' ? [] : [lost, leaderTimeout ?? leaderError ?? dropped]),
    report && { ...report.location, at: report.loggedAt },
    ...(dropout ? linesOf(dropout) : []),
  ].flatMap((line) =>
    cluster.servers.flatMap((writer) =>
      (line ? troublesBetween(writer, { from: line.at, to: line.at }) : [])
        .filter((trouble) => isSameLine(trouble, line) && /^lea(?:rn|d)er-/.test(trouble.category))
        .map((trouble) => ({ writer, trouble })),
    ),
  );
}

/** A packet or a sample. `socket` is the learner's, which identifies the connection. */
export interface Observation {
  readonly at: number;
  readonly socket: string;
}

/** Chooses the newest connection that is old enough. Earlier ones may linger, and the next may follow at once. */
export function lostSocketOf(all: readonly Observation[], timeout: LastTimeout): string | undefined {
  const starts = [...listsBy(all, ({ socket }) => socket).values()].flatMap(
    (own) => maxBy(own, ({ at }) => -at) ?? [],
  );
  const inTime = starts.filter(({ at }) => at <= timeout.to - significantMs(timeout));
  return maxBy(inTime, ({ at }) => at)?.socket;
}
