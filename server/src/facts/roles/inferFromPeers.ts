import { t } from '@vscode/l10n';
import { shift } from '../../log/instant.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { isObserver, type Member } from '../../workspace/nodes/ensemble.ts';
import { isMemberRole } from '../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import {
  type Cluster,
  isServing,
  MAX_UNLOGGED_MS,
  type Server,
  USUAL_TIMING,
  WITHOUT_LOGS,
  timeoutAt,
} from '../cluster.ts';
import { TOLERANCE_MS } from '../history/coverage.ts';
import type { ScannedKind } from '../messages/logMessage.ts';
import { scannedRows } from '../messages/scannedRows.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { type DatedPeerSign, followedLeaders, withLostLeaders } from './followedLeaders.ts';
import { periodsFrom } from './inferredRoles.ts';
import { type Peer, type PeerObservation, SAME_EVENT_MS, observationsOf } from './peerObservations.ts';

/** The smallest usual ensemble. */
const MIN_SERVERS = 3;
/** All servers close their election connections within this time of a reconfiguration, in ms. */
const RECONNECTING_MS = 2_000;

/**
 * Infers the roles of servers from their peers' logs, where their own log is missing, begins late or ends
 * early. Rejects with the signal's reason.
 */
export async function inferFromPeers(
  members: readonly Member[],
  serversWithLogs: readonly Server[],
  control: TaskControl,
  reconfiguredAt: readonly number[] = [],
): Promise<Pick<Cluster, 'servers' | 'followedLeaders'> & { readonly inferred: readonly Server[] }> {
  const servers = await mapConcurrently(serversWithLogs, 1, (server) =>
    endRoleAtDrop(server, serversWithLogs, control),
  );
  const unloggedServers = members.flatMap(({ node, periods }) =>
    node.myid !== undefined && periods.length === 0 ? [{ node: node.name, myid: node.myid }] : [],
  );
  const hasRole = (wanted: string): boolean =>
    servers.some(({ periods }) => periods.some(({ role }) => role === wanted));
  // With only a few logs, the list of servers may be incomplete. Votes then identify the missing servers.
  const haveAllLogs =
    unloggedServers.length === 0 &&
    servers.length >= MIN_SERVERS &&
    (hasRole('leading') || !hasRole('following'));
  const losses = lossesOf(servers);
  const end = Math.max(...servers.map(({ periods }) => periods.at(-1)?.to ?? 0));
  const partlyLogged = servers.filter(
    (server) =>
      beginsAfter(losses.first, server) || lostUnknownRole(server) || endsEarly(server, losses.last, end),
  );
  if (haveAllLogs && partlyLogged.length === 0) return { servers, inferred: [], followedLeaders: new Map() };
  const peers: Peer[] = [];
  const all = [...servers, ...unloggedServers.map(({ myid }) => ({ myid, periods: [] }))];
  for (const server of servers) {
    const signs = (await signsOf(server, control)).filter(
      ({ kind, at }) =>
        kind !== 'ended' || reconfiguredAt.every((change) => Math.abs(at - change) > RECONNECTING_MS),
    );
    peers.push({
      server,
      signs,
      followed: withLostLeaders(followedLeaders(server.periods, signs, server.myid), signs, all),
    });
  }
  const extendedServers = await mapConcurrently(servers, 1, (server) =>
    partlyLogged.includes(server) ? withPeriodsOutsideLog(server, peers, end) : server,
  );
  if (haveAllLogs) return { servers: extendedServers, inferred: [], followedLeaders: new Map() };
  const knownIds = new Set([...members.map(({ node }) => node.myid), undefined]);
  // Other programs that connect to the election port appear to send a server id too, but they never vote.
  const voterIds = new Set(
    peers.flatMap(({ signs }) =>
      signs.filter(({ kind }) => kind !== 'ended').map(({ serverId }) => serverId),
    ),
  );
  for (const myid of [...voterIds].sort((a, b) => a - b))
    if (!knownIds.has(myid)) unloggedServers.push({ node: t('server {0}', myid), myid });
  const observers = new Set(members.filter(isObserver).map(({ node }) => node.myid));
  return {
    servers: extendedServers,
    inferred: await mapConcurrently(unloggedServers, 1, ({ node, myid }) => ({
      ...inferServer(node, myid, peers),
      isObserver: observers.has(myid),
    })),
    followedLeaders: new Map(
      peers.flatMap(({ followed }) => followed.map((entry) => [entry.period, entry] as const)),
    ),
  };
}

/**
 * Ends the last role of a learner where its leader dropped it permanently, although its own log continues
 * without a role change.
 */
async function endRoleAtDrop(server: Server, all: readonly Server[], control: TaskControl): Promise<Server> {
  const last = server.periods.at(-1);
  if (!last || !isServing(last) || last.role === 'leading' || server.myid === undefined) return server;
  for (const leader of all) {
    const leadership = leader.periods.at(-1);
    const drop = leader.troubles.findLast(
      ({ category, learnerId }) => category === 'learner-silence' && learnerId === server.myid,
    );
    if (leadership?.role !== 'leading' || !drop || drop.at < leadership.from) continue;
    const to = shift(drop.at, -timeoutAt(leader, drop.at) - 1);
    if (to <= (last.servingFrom ?? last.from) || last.to <= drop.at) continue;
    const signs = await signsOf(leader, control);
    if (!signs.some(({ kind, serverId, at }) => kind === 'joined' && serverId === server.myid && at > to))
      return { ...server, periods: server.periods.with(-1, { ...last, to }) };
  }
  return server;
}

/** Returns the first and last time at which any server lost its leader or a learner. */
function lossesOf(servers: readonly Server[]): { readonly first: number; readonly last: number } {
  const isLoss = ({ category }: TroubleMessage): boolean => /^(?:leader|learner)-/.test(category);
  return {
    first: Math.min(...servers.flatMap(({ troubles }) => troubles.find(isLoss)?.at ?? [])),
    last: Math.max(...servers.flatMap(({ troubles }) => troubles.findLast(isLoss)?.at ?? [])),
  };
}

/**
 * Whether a server's log begins with a process start that is later than `at`. Container logs and
 * zookeeper.out keep nothing of the previous process.
 */
const beginsAfter = (at: number, { periods: [first] }: Server): boolean =>
  first?.role === 'starting' && first.from > at;

/**
 * Whether other logs may show what became of a server after its own log ends. It may have been killed, or its
 * log was collected earlier. `lastLoss` is the last lost connection in any log, and `end` the last record.
 */
function endsEarly({ periods, quietUntil = Infinity }: Server, lastLoss: number, end: number): boolean {
  const last = periods.at(-1);
  if (!last) return false;
  return isServing(last) || (last.role === 'unknown' && periods.length === 1)
    ? last.to <= lastLoss || quietUntil < end
    : last.role !== 'unknown' && last.to < end - TOLERANCE_MS;
}

/** Whether a server lost a role that its log never showed, as in the rotated log of a quiet server. */
const lostUnknownRole = ({ periods: [first, next] }: Server): boolean =>
  first?.role === 'unknown' &&
  first.note === undefined &&
  (next?.role === 'down' || next?.role === 'looking');

/**
 * Returns a server's role periods. If the first role is unknown, it is replaced by the role that the server
 * had when its peers lost it.
 */
function withFirstRole(server: Server, observations: readonly PeerObservation[]): readonly RolePeriod[] {
  const [first, second, ...rest] = server.periods;
  if (!first || !second || !lostUnknownRole(server)) return server.periods;
  const earlyObservations = observations.filter(
    ({ at, onlyConfirms }) =>
      !onlyConfirms && at <= (second.role === 'down' ? second.to : second.from + server.timeoutMs),
  );
  if (
    !earlyObservations.some(
      ({ how, at }) => at >= first.from - server.timeoutMs && how !== undefined && how !== 'looking',
    )
  )
    return server.periods;
  const { role = 'following' } =
    earlyObservations.findLast(
      (observation) => observation.role === 'leading' || observation.role === 'following',
    ) ?? {};
  return [{ ...first, role, beganBefore: true }, second, ...rest];
}

/** Adds the roles inferred from peers for the time before a server's first record and after its last. */
function withPeriodsOutsideLog(server: Server, peers: readonly Peer[], end: number): Server {
  const [first, last] = [server.periods[0], server.periods.at(-1)];
  if (!first || !last || server.myid === undefined) return server;
  const others = peers.filter((peer) => peer.server !== server);
  // Skip the votes from the time that the server's own log covers, which are most of them.
  const covered = {
    from: (server.periods[1] ?? first).to + MAX_UNLOGGED_MS,
    to: last.to - MAX_UNLOGGED_MS,
  };
  const isOutside = ({ at }: DatedPeerSign): boolean => at <= covered.from || at >= covered.to;
  const observations = observationsOf(
    server.myid,
    others.map((peer) => ({ ...peer, signs: peer.signs.filter(isOutside) })),
  );
  const before = periodsFrom(
    observations.filter(({ at }) => beginsAfter(at, server)),
    others,
  );
  const untilStart = before.periods.at(-1);
  if (untilStart) untilStart.to = first.from;
  const later = observations
    // A process may log for a moment after its last ping, so move such a silence to just after its last
    // record.
    .map((observation) =>
      observation.how === 'silence' &&
      last.to - observation.at <= 2 * server.pingMs &&
      observation.at <= last.to
        ? { ...observation, at: shift(last.to, 1) }
        : observation,
    )
    .filter(({ at }) => at > last.to && endsEarly(server, at, end));
  // If its log ends in a sync that the leader never gave up on, it joined at some time after that.
  // The later end of its process does not show that the sync failed.
  const [next] = later;
  const hasEnded = later.some(({ how, at }) => how === 'ended' && at - (next?.at ?? at) < SAME_EVENT_MS);
  const isSyncing =
    isMemberRole(last) &&
    !isServing(last) &&
    (next?.at ?? end) - last.to > (hasEnded ? TOLERANCE_MS : 2 * server.timeoutMs);
  const join = observations.findLast(
    ({ at, vote }) => !vote && last.from - TOLERANCE_MS <= at && at <= last.to,
  );
  if (isSyncing && join && !join.how)
    later.unshift({ ...join, at: shift(last.to, 1), startBound: 'earliest' });
  const isUnknown = last.role === 'unknown' && later.some(({ onlyConfirms }) => !onlyConfirms);
  // A quiet leader still vouches for its role. For other roles, the peers have to.
  const knownUntil = last.role === 'leading' ? (server.quietUntil ?? last.to) : last.to;
  const after = periodsFrom(later, others, isUnknown ? undefined : { ...last, knownUntil });
  return {
    ...server,
    periods: [...before.periods, ...withFirstRole(server, observations).slice(0, -1), ...after.periods],
    peerReports: new Map([...before.peerReports, ...after.peerReports]),
  };
}

const PEER_KINDS: readonly ScannedKind[] = [
  'learner-connected',
  'learner-outside-configuration',
  'peer-connection-broken',
  'vote-received',
];

/** Reads the lines of a server that show the states of its peers, in time order. */
async function signsOf({ logs, omissions }: Server, control: TaskControl): Promise<DatedPeerSign[]> {
  const all: DatedPeerSign[] = [];
  for (const datedLog of logs) {
    const { log, clock } = datedLog;
    for (const row of await scannedRows(datedLog, PEER_KINDS, omissions)) {
      const { line, stamp } = row;
      const sign = log.dialect.servers?.peerSign(row);
      if (sign) all.push({ uri: log.uri, line, at: clock.toInstant(stamp), ...sign });
    }
    control.signal?.throwIfAborted();
  }
  return all.sort((a, b) => a.at - b.at);
}

function inferServer(node: string, myid: number, peers: readonly Peer[]): Server {
  const { timeoutMs, pingMs } = peers[0]?.server ?? USUAL_TIMING;
  const { periods, peerReports } = periodsFrom(observationsOf(myid, peers), peers);
  return { ...WITHOUT_LOGS, node, myid, periods, peerReports, timeoutMs, pingMs };
}
