import { t } from '#translate';
import { shift } from '../../../log/instant.ts';
import { mapConcurrently } from '../../../reading/promises.ts';
import type { TaskControl } from '../../../reading/yielder.ts';
import {
  type Cluster,
  isPartlyLogged,
  periodAt,
  type Server,
  troublesBetween,
  USUAL_TIMING,
  WITHOUT_LOGS,
} from '../../cluster.ts';
import type { TroubleMessage } from '../../messages/troubleMessage.ts';
import { silencesOf } from '../../pauses/serverPauses.ts';
import { failuresIn } from '../outages/outages.ts';
import { combineRoles, hasUnloggedRoles } from './combineRoles.ts';
import {
  type DatedPeerSign,
  followedLeaders,
  type FollowedTerm,
  signsOf,
  withLostLeaders,
} from './followedLeaders.ts';
import { differ } from './inferredRoles.ts';
import { type Peer, type PeerObservation, observationsOf } from './peerObservations.ts';
import { withoutRefusedJoins, withSlowJoins } from './refusedJoins.ts';

/** The smallest usual ensemble. */
const MIN_SERVERS = 3;
/** All servers close their election connections within this time of a reconfiguration, in ms. */
const RECONNECTING_MS = 2_000;

/**
 * Completes the roles of all servers from what the complete logs show about them, and adds the servers that
 * only votes identify. Rejects with the signal's reason.
 */
export async function inferFromPeers(
  known: readonly Server[],
  reconfiguredAt: readonly number[],
  control: TaskControl,
): Promise<Pick<Cluster, 'members' | 'followedLeaders'>> {
  const witnesses = known.filter(({ coverage }) => coverage === 'complete');
  const unlogged = known.filter(({ coverage, myid }) => coverage !== 'complete' && myid !== undefined);
  const hasRole = (wanted: string): boolean =>
    witnesses.some(({ periods }) => periods.some(({ role }) => role === wanted));
  // With only a few logs, the list of servers may be incomplete. Votes then identify the missing servers.
  const haveAllLogs =
    unlogged.length === 0 && witnesses.length >= MIN_SERVERS && (hasRole('leading') || !hasRole('following'));
  const losses = lossesOf(witnesses);
  const end = Math.max(...witnesses.map(({ periods }) => periods.at(-1)?.to ?? 0));
  if (haveAllLogs && !witnesses.some((server) => hasUnloggedRoles(server, losses, end)))
    return { members: known, followedLeaders: new Map() };
  const all = [...witnesses, ...unlogged.map(({ myid }) => ({ myid, periods: [] }))];
  const peers = await mapConcurrently(witnesses, 1, async (server): Promise<Peer> => {
    const signs = (await signsOf(server, control)).filter(
      ({ kind, at }) =>
        kind !== 'ended' || reconfiguredAt.every((change) => Math.abs(at - change) > RECONNECTING_MS),
    );
    const followed = withLostLeaders(followedLeaders(server.periods, signs, server.myid), signs, all);
    return {
      server,
      signs: signs.filter((sign) => !mayBeOwnVote(sign, server)),
      followed: haveAllLogs ? followed : await withLateLosses(followed, server, control),
    };
  });
  const { timeoutMs, pingMs } = witnesses[0] ?? USUAL_TIMING;
  const joinTimeoutMs = witnesses[0]?.joinTimeoutMs;
  const servers = [...known, ...(haveAllLogs ? [] : unlistedVoters(known, peers))].map((server) =>
    server.coverage === 'none' ? { ...server, timeoutMs, joinTimeoutMs, pingMs } : server,
  );
  return {
    members: await mapConcurrently(servers, 1, async (server) => {
      if (server.myid === undefined || !hasUnloggedRoles(server, losses, end)) return server;
      const others = peers.filter((peer) => peer.server !== server);
      const observations = await withSlowJoins(
        await withoutRefusedJoins(observationsOf(server, others), server),
        server,
      );
      return combineRoles(server, [...observations, ...ownLastLine(server)], others, end);
    }),
    followedLeaders: new Map(
      (haveAllLogs ? [] : peers).flatMap(({ followed }) => followed.map((entry) => [entry.period, entry])),
    ),
  };
}

/** A server also receives its own votes. Without its id, only the vote of a leader that it is not is surely a peer's. */
function mayBeOwnVote({ kind, at }: DatedPeerSign, server: Server): boolean {
  if (server.myid !== undefined || kind === 'joined' || kind === 'ended') return false;
  return kind !== 'leading' || periodAt(server, at)?.role === 'leading';
}

/** A server waits this long for better votes before it takes a role, in ms. */
const FINALIZE_WAIT_MS = 200;

/**
 * Marks the leaders whose successor was already elected when a follower saw their connection close. The follower
 * then noticed the loss late, at any time in the preceding silence of its log.
 */
const withLateLosses = (
  followed: readonly FollowedTerm[],
  server: Server,
  control: TaskControl,
): Promise<FollowedTerm[]> =>
  mapConcurrently([...followed.entries()], 1, async ([index, term]) => {
    const { to, epoch } = term.period;
    const next = followed[index + 1];
    if (next?.vote?.kind !== 'leading' || next.period.from - to >= FINALIZE_WAIT_MS) return term;
    if (!differ(term.leader, next.leader) && !differ(epoch, next.period.epoch)) return term;
    const before = shift(to, -server.pingMs);
    if (!troublesBetween(server, { from: before, to }).some(({ category }) => category === 'leader-hung-up'))
      return term;
    const [silence] = await silencesOf(server, { from: before, to: before }, control);
    return silence ? { ...term, silentSince: silence.from } : term;
  });

/**
 * The last line of a partial log shows a running process, unless that process had just failed. It proves only
 * a moment, so it counts after all that the peers observed.
 */
function ownLastLine(server: Server): PeerObservation[] {
  const at = isPartlyLogged(server) ? server.periods.at(-1)?.to : undefined;
  if (at === undefined || failuresIn(server, { from: shift(at, -server.timeoutMs), to: at }).length > 0)
    return [];
  const location = { uri: server.logs.at(-1)?.log.uri ?? '', line: 0 };
  return [{ at, role: 'looking', reporter: server, location, isOwnLine: true, onlyConfirms: true }];
}

/** Other programs that connect to the election port appear to send a server id too, but they never vote. */
function unlistedVoters(known: readonly Server[], peers: readonly Peer[]): Server[] {
  const ids = new Set(
    peers.flatMap(({ signs }) =>
      signs.filter(({ kind }) => kind !== 'ended').map(({ serverId }) => serverId),
    ),
  );
  return [...ids]
    .filter((id) => !known.some(({ myid }) => myid === id))
    .sort((a, b) => a - b)
    .map((myid) => ({ ...WITHOUT_LOGS, node: t('server {0}', myid), myid }));
}

/** Returns the first and last time at which any server lost its leader or a learner. */
function lossesOf(servers: readonly Server[]): { readonly first: number; readonly last: number } {
  const isLoss = ({ category }: TroubleMessage): boolean => /^(?:leader|learner)-/.test(category);
  return {
    first: Math.min(...servers.flatMap(({ troubles }) => troubles.find(isLoss)?.at ?? [])),
    last: Math.max(...servers.flatMap(({ troubles }) => troubles.findLast(isLoss)?.at ?? [])),
  };
}
