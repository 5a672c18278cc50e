// A learner connects to its leader only after it has logged its role. If the leader logs a connection that the
// learner's log lacks at that time, then lines are missing there, or its clock stepped during the outage.
import { countBelow } from '../../../log/bisect.ts';
import { instant, shift } from '../../../log/instant.ts';
import { mapConcurrently } from '../../../reading/promises.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { isServing, periodAt, type Server, troublesBetween } from '../../cluster.ts';
import { type Message, messagesOf } from '../../messages/messages.ts';
import { STATE_TOLERANCE_MS } from '../history/coverage.ts';
import { periodsEndingAfter } from './periods.ts';

const JOIN_KINDS = ['learner-connected', 'learner-outside-configuration'] as const;

/** Ends such outages at the leader's line, which is only the earliest time at which the learner can have served. */
export async function withJoinsSeenByLeader(servers: readonly Server[]): Promise<readonly Server[]> {
  const complete = servers.filter(({ coverage }) => coverage === 'complete');
  if (complete.length < 2) return servers;
  const lines = await mapConcurrently(complete, 1, (server) => messagesOf(server, JOIN_KINDS));
  const joinsById = Map.groupBy(
    lines.flat().sort((a, b) => a.at - b.at),
    ({ fields }) => fields['peerMyid'],
  );
  const serversById = Map.groupBy(servers, ({ myid }) => myid);
  return servers.map((server) => {
    const joins = joinsById.get(server.myid);
    // Of two servers with one myid, either may have connected.
    const isIdentified = server.myid !== undefined && serversById.get(server.myid)?.length === 1;
    if (!joins || !isIdentified || server.coverage !== 'complete') return server;
    return withJoins(server, joins, complete);
  });
}

const isLearner = ({ role }: RolePeriod): boolean => role === 'following' || role === 'observing';

function withJoins(server: Server, joins: readonly Message[], peers: readonly Server[]): Server {
  const unlogged = joins.filter((join) => !isInOwnLog(join, server));
  if (unlogged.length === 0) return server;
  const joinTimes = joins.map(({ at }) => at);
  const unloggedTimes = unlogged.map(({ at }) => at);
  const periods: RolePeriod[] = [];
  let outage: RolePeriod[] = [];
  const firstUnlogged = (): Message | undefined =>
    outage[0] && unlogged[countBelow(unloggedTimes, outage[0].from + STATE_TOLERANCE_MS)];
  const endOutage = (rejoin: RolePeriod): void => {
    const before = outage.filter(({ from }) => from < rejoin.from);
    periods.push(
      ...before.map((period) => (period === before.at(-1) ? { ...period, to: rejoin.from } : period)),
    );
    periods.push(rejoin);
    outage = [];
  };
  for (const [index, period] of server.periods.entries()) {
    if (!isServing(period) && period.role !== 'unknown') {
      outage.push(period);
      continue;
    }
    const join = firstUnlogged();
    const next = server.periods[index + 1];
    const isMoved =
      join !== undefined &&
      isLearner(period) &&
      !isSeenByLeader(period, joinTimes) &&
      isSameTerm(join, period, outage) &&
      wasClockRight(outage, server, peers) &&
      (!next || join.at <= next.from);
    if (isMoved) endOutage(rejoinAt(join, period));
    else periods.push(...outage.splice(0), period);
  }
  const last = outage.at(-1);
  const join = last && unlogged[countBelow(unloggedTimes, last.from)];
  if (last && join && lacksLines(join, outage))
    endOutage({
      ...rejoinAt(join, { ...last, role: server.isObserver ? 'observing' : 'following' }),
      knownUntil: join.at,
    });
  return { ...server, periods: [...periods, ...outage] };
}

/** Whether a learner's log shows it in that role, and not yet serving, when its leader logged its connection. */
const isInOwnLog = ({ at }: Message, server: Server): boolean =>
  periodsEndingAfter(server, at - STATE_TOLERANCE_MS, at + STATE_TOLERANCE_MS).some(
    (period) => isLearner(period) && at <= (period.servingFrom ?? period.to) + STATE_TOLERANCE_MS,
  );

function isSeenByLeader({ from, servingFrom = from }: RolePeriod, joinTimes: readonly number[]): boolean {
  const joinedAt = joinTimes[countBelow(joinTimes, from - STATE_TOLERANCE_MS)];
  return joinedAt !== undefined && joinedAt <= servingFrom + STATE_TOLERANCE_MS;
}

/** Whether a line is from the leader that a learner joined, and that leader's log covers all of the outage. */
function isSameTerm({ server, at }: Message, { epoch }: RolePeriod, [start]: readonly RolePeriod[]): boolean {
  const [first] = server.periods;
  if (!first || !start || first.from > start.from) return false;
  return epoch !== undefined && periodAt(server, at)?.epoch === epoch;
}

/** Whether a peer logged the start of an outage at about the same time. A constant offset then explains nothing. */
function wasClockRight([start]: readonly RolePeriod[], server: Server, peers: readonly Server[]): boolean {
  if (!start) return false;
  const span = { from: shift(start.from, -server.timeoutMs), to: shift(start.from, server.timeoutMs) };
  const isAboutServer = ({ category, learnerId }: Server['troubles'][number]): boolean =>
    category.startsWith('leader-') || learnerId === server.myid;
  return peers.some((peer) => peer !== server && troublesBetween(peer, span).some(isAboutServer));
}

/** Whether a log goes on after a connection, and never shows an attempt to join. */
function lacksLines({ at }: Message, outage: readonly RolePeriod[]): boolean {
  const last = outage.at(-1);
  if (!last || outage.some(isLearner) || (last.role !== 'starting' && last.role !== 'looking')) return false;
  // A connection just after the loss of a role may be the one that was lost.
  const isNew = outage.some(({ role }) => role === 'starting') || last.from + STATE_TOLERANCE_MS < at;
  return isNew && at < last.to - STATE_TOLERANCE_MS;
}

const rejoinAt = ({ at, uri, line, byteOffset }: Message, { role, to, epoch }: RolePeriod): RolePeriod => ({
  role,
  from: at,
  to: instant(Math.max(at, to)),
  servingFrom: at,
  startBound: 'earliest',
  location: { uri, line, byteOffset },
  ...(epoch !== undefined && { epoch }),
});
