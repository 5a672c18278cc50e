// An excerpt rarely shows both ends of an outage, but some lines state one by themselves.
import { type Interval, shift } from '../../../log/instant.ts';
import type { Role } from '../../../log/server.ts';
import type { Cluster, Server } from '../../cluster.ts';
import type { LinkLine } from '../../links/linkLines.ts';
import { ALL_TIME, type Message, type MessageKind, messagesOf } from '../../messages/messages.ts';
import { reportedPauses } from '../../pauses/serverPauses.ts';
import { slowFsyncsOf } from '../../storage/slowDisk.ts';
import { slowFsyncBefore, spanOfFsync } from '../../storage/slowFsync.ts';
import { MAX_EVENT_MS } from '../history/logCoverage.ts';
import { NEAR_MS } from './failures.ts';
import type { ServerOutage } from './outages.ts';

/** Adds the outages that single lines of excerpts state, unless one of the same server is known at that time. */
export async function withExcerptOutages(
  known: readonly ServerOutage[],
  cluster: Cluster,
): Promise<ServerOutage[]> {
  const all = [...known];
  if (!cluster.coverage.isSparse) return all;
  const add = (outage: ServerOutage): void => {
    const { server, from, to } = outage;
    const isSame = (other: ServerOutage): boolean =>
      other.server === server && other.from <= to + NEAR_MS && other.to >= from - NEAR_MS;
    if (!all.some(isSame)) all.push(outage);
  };
  for (const server of cluster.servers) {
    for (const line of await stepDownsOf(server)) add(stepDownOutage(server, line));
    for (const line of await ownMessages(server, ['election-won', 'election-decided']))
      if (isLongElection(line) && !cluster.coverage.showsStart) add(electionOutage(server, line));
  }
  const losses = [...all];
  for (const server of cluster.servers)
    for (const loss of losses) {
      const stall = await stallBehind(loss, server, losses, cluster);
      if (stall) add(stall);
    }
  return all;
}

/** Finds a server's messages. An excerpt without dates may also have those of other servers. */
const ownMessages = async (server: Server, kinds: readonly MessageKind[]): Promise<Message[]> =>
  (await messagesOf(server, kinds, ALL_TIME)).filter(
    ({ fields }) => (fields['myid'] ?? server.myid) === server.myid,
  );

/** Finds the lines like `Shutdown called. For the reason Not sufficient followers synced`. */
export const stepDownsOf = async (server: Server): Promise<Message[]> =>
  (await ownMessages(server, ['leader-gave-up'])).filter(({ fields }) =>
    String(fields['reason']).includes('followers'),
  );

const stepDownOutage = (server: Server, line: Message): ServerOutage => ({
  ...outageOver({ from: line.at, to: line.at }, server, 'leading'),
  stated: { begin: line, lacksLoss: false, mayBeLonger: false, nextRole: undefined },
  isEndUnknown: true,
  knownUntil: line.at,
});

const durationOf = ({ fields }: Message): number => Number(fields['durationMs']);

/** Whether a line like `FOLLOWING - LEADER ELECTION TOOK - 34520` exceeds the timeout. Some versions log nonsense. */
const isLongElection = (line: Message): boolean =>
  durationOf(line) >= line.server.timeoutMs && durationOf(line) <= MAX_EVENT_MS;

const electionOutage = (server: Server, line: Message): ServerOutage => ({
  ...outageOver({ from: shift(line.at, -durationOf(line)), to: line.at }, server, 'unknown'),
  stated: {
    begin: line,
    lacksLoss: false,
    mayBeLonger: true,
    nextRole: line.kind === 'election-won' ? 'leading' : 'following',
  },
});

const outageOver = ({ from, to }: Interval, server: Server, role: 'leading' | 'unknown'): ServerOutage => ({
  server,
  from,
  to,
  lostRole: { role, from, to: from },
  nextRole: { role: 'looking', from, to },
});

/** Finds the pause or fsync of a server that filled the timeout before another server lost its peer. */
async function stallBehind(
  loss: ServerOutage,
  server: Server,
  all: readonly ServerOutage[],
  cluster: Cluster,
): Promise<ServerOutage | undefined> {
  if (loss.server === server || !mayFollowFrom(loss, server, cluster)) return undefined;
  const { from: at } = loss;
  const pause = reportedPauses(server, { from: shift(at, -NEAR_MS), to: at }).find(
    ({ from }) => at - from >= server.timeoutMs - 2 * server.pingMs,
  );
  const fsync = slowFsyncBefore(at, server);
  const isDisk = fsync !== undefined && (await slowFsyncsOf(server)).includes(fsync);
  const span = pause ?? (isDisk ? spanOfFsync(fsync) : undefined);
  if (!span) return undefined;
  // A leader logs the learners that it lost when it resumes.
  const isLeader = all
    .flatMap(leaderLinesOf)
    .some(({ node, at: loggedAt }) => node === server.node && Math.abs(loggedAt - span.to) <= NEAR_MS);
  return {
    ...outageOver(span, server, isLeader || hasRole(server, 'leading', span) ? 'leading' : 'unknown'),
    stall: pause ? { pause } : { ...(fsync && { fsync }) },
    isEndUnknown: true,
    knownUntil: span.from,
  };
}

const leaderLinesOf = ({ dropouts = [] }: ServerOutage): LinkLine[] =>
  dropouts.flatMap(({ leaderLines }) => leaderLines);

const hasRole = ({ periods }: Server, role: Role, { from, to }: Interval): boolean =>
  periods.some((period) => period.role === role && period.from <= to && period.to >= from);

/**
 * Whether a fault of a server can explain an outage. A leader may have lost it, and a learner that is only known
 * by its address may be that server. Any other learner can only have lost it if it was the leader.
 */
export function mayFollowFrom(outage: ServerOutage, server: Server, { servers }: Cluster): boolean {
  const { lostRole, from } = outage;
  if (outage.server === server || lostRole.role === 'leading' || isUnidentified(outage.server)) return true;
  const before = { from: shift(from, -server.timeoutMs), to: from };
  const leaders = [
    ...servers.filter((other) => hasRole(other, 'leading', before)).map(({ node }) => node),
    ...leaderLinesOf(outage).flatMap(({ node }) => node ?? []),
  ];
  return leaders.length > 0 ? leaders.includes(server.node) : !hasRole(server, 'following', before);
}

/** Whether a server is only known as the other end of a leader's connection. */
export const isUnidentified = ({ myid, logs }: Server): boolean => myid === undefined && logs.length === 0;
