import { endpointsIn, formatEndpoint } from '../../../log/endpoint.ts';
import { type Instant, type Interval, shift, type Span } from '../../../log/instant.ts';
import { isQuorumPort, portOf, quorumPorts } from '../../../log/ports.ts';
import { isSameLine, type LineLocation } from '../../../protocol/lineLocation.ts';
import { NETWORK_FAILURES } from '../../../zookeeper/exceptions/networkFailures.ts';
import { type Cluster, type Server, timeoutAt, troublesBetween } from '../../cluster.ts';
import { failedWith } from '../../messages/stackTrace.ts';
import type { TroubleMessage } from '../../messages/troubleMessage.ts';
import { peerReportOf, type ServerOutage } from '../../state/outages/outages.ts';
import { linesOf } from '../dropouts.ts';
import { leaderLinkOf } from '../leaderLink.ts';
import type { LinkLine } from '../linkLines.ts';
import { quorumPortsOf } from '../quorumPorts.ts';
import { type ByEnd, byEnd, type End, type LastTimeout, maxBy, significantMs } from './direction.ts';

/** What the server logs say about a lost quorum connection. */
export interface LostLink {
  readonly servers: ByEnd<Server>;
  /** The first line about the loss. */
  readonly trouble: TroubleMessage;
  readonly timeout: LastTimeout;
  /** The time for which an end waited in vain. That is later than `timeout` if the other end got a reset. */
  readonly wait: Span | undefined;
  /** One of its sockets has one of these ports. */
  readonly ports: readonly number[];
  /** The learner's socket, if a line names it. With `quorumPorts`, it then decides {@link endAt}. */
  readonly socket: string | undefined;
  readonly quorumPorts: readonly number[];
  /** Returns the end that `local` is, if the two sockets may be those of this connection. */
  endAt(local: string, peer: string): End | undefined;
}

/** Identifies the connection with whose loss an outage began. A leader's are found from its learners' outages. */
export function lostLinkOf(outage: ServerOutage, cluster: Cluster): LostLink | undefined {
  const { server, lostRole } = outage;
  const lines = linesAbout(outage, cluster);
  const followed = cluster.followedLeaders.get(lostRole)?.leader;
  const peer =
    lines.find(({ writer }) => writer !== server)?.writer ??
    leaderLinkOf(outage, cluster).leader ??
    cluster.members.find(({ myid }) => followed !== undefined && myid === followed);
  return peer && linkFrom(lines, server, peer, cluster);
}

const isAboutLearner = ({ learnerId }: TroubleMessage, { myid }: Server): boolean =>
  myid !== undefined && learnerId === myid;

/** Identifies the connection on which a leader timed out waiting for a learner, during a span. */
export function timedOutLinkIn(span: Interval, learner: Server, cluster: Cluster): LostLink | undefined {
  for (const writer of cluster.servers) {
    const trouble = troublesBetween(writer, span).find(
      (line) => line.category === 'learner-silence' && isAboutLearner(line, learner),
    );
    if (trouble) return linkFrom([{ writer, trouble }], learner, writer, cluster);
  }
  return undefined;
}

/** Describes the loss that some lines report. Undefined unless both of its servers are known. */
export function lostLinkIn(
  lines: readonly LinkLine[],
  myids: ByEnd<number | undefined>,
  cluster: Cluster,
): LostLink | undefined {
  const { leader, learner } = byEnd((end) =>
    cluster.members.find(({ myid }) => myid !== undefined && myid === myids[end]),
  );
  const losses = lines.flatMap((line) => lossLinesAt(line, cluster));
  return learner && leader && linkFrom(losses, learner, leader, cluster);
}

/** Finds the leader's line about a reset, after which the learner went on waiting until its timeout. */
export function earlierResetOf(outage: ServerOutage, cluster: Cluster): TroubleMessage | undefined {
  const { server, lostRole } = outage;
  const { leader, lost, leaderTimeout } = leaderLinkOf(outage, cluster);
  if (!leader || leaderTimeout || lost?.category !== 'leader-silence') return undefined;
  const timeoutMs = timeoutAt(server, lost.at);
  // A later reset may be the learner's own, on a clock that is off.
  const span = { from: shift(lost.at, -timeoutMs - server.pingMs), to: shift(lost.at, -timeoutMs / 2) };
  return troublesBetween(leader, span).find(
    (trouble) =>
      isAboutLearner(trouble, server) &&
      trouble.at > (lostRole.servingFrom ?? lostRole.from) &&
      !trouble.replacedAt &&
      failedWith(trouble, NETWORK_FAILURES.reset),
  );
}

function linkFrom(
  lines: readonly LossLine[],
  server: Server,
  peer: Server,
  cluster: Cluster,
): LostLink | undefined {
  const isOfLeader = ({ trouble }: LossLine): boolean => trouble.category.startsWith('learner-');
  const first = maxBy(lines, (line) => Number(isTimeout(line.trouble)) * server.pingMs - line.trouble.at);
  if (!first || peer === server) return undefined;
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
  const writerEnd = writer === leader ? 'leader' : 'learner';
  const timedOut = [first, ...lines].find((line) => isTimeout(line.trouble));
  return {
    servers: { leader, learner },
    trouble,
    timeout: {
      ...timeoutBefore(first),
      waiter: isTimeout(trouble) ? writerEnd : undefined,
    },
    wait: timedOut && timeoutBefore(timedOut),
    ports: socket === undefined ? quorumPorts(ports) : [portOf(socket)],
    socket,
    quorumPorts: ports,
    endAt(local, other) {
      if (connects(local, other)) return 'learner';
      return connects(other, local) ? 'leader' : undefined;
    },
  };
}

const timeoutBefore = ({ writer, trouble: { at } }: LossLine): Span => ({
  from: at - timeoutAt(writer, at),
  to: at,
});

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
      (trouble) => isTimeout(trouble) && !trouble.replacedAt && isAboutLearner(trouble, server),
    );
  const leaderLine = leaderTimeout ?? earlierResetOf(outage, cluster) ?? leaderError ?? dropped;
  return [
    ...(lostRole.role === 'leading' ? [] : [lost, leaderLine]),
    report && { ...report.location, at: report.loggedAt },
    ...(dropout ? linesOf(dropout) : []),
  ].flatMap((line) => (line ? lossLinesAt(line, cluster) : []));
}

const lossLinesAt = (line: LineLocation & { readonly at: Instant }, { servers }: Cluster): LossLine[] =>
  servers.flatMap((writer) =>
    troublesBetween(writer, { from: line.at, to: line.at })
      .filter((trouble) => isSameLine(trouble, line) && /^lea(?:rn|d)er-/.test(trouble.category))
      .map((trouble) => ({ writer, trouble })),
  );

/** A packet or a sample. `socket` is the learner's, which identifies the connection. */
export interface Observation {
  readonly at: number;
  readonly socket: string;
}

/** Chooses the newest connection that is old enough. Earlier ones may linger, and the next may follow at once. */
export function lostSocketOf(all: readonly Observation[], timeout: LastTimeout): string | undefined {
  const starts = [...Map.groupBy(all, ({ socket }) => socket).values()].flatMap(
    (own) => maxBy(own, ({ at }) => -at) ?? [],
  );
  const inTime = starts.filter(({ at }) => at <= timeout.to - significantMs(timeout));
  return maxBy(inTime, ({ at }) => at)?.socket;
}
