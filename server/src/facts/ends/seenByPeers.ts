// When all servers go down at about the same time, none may see the connections of another close.
import { t } from '#translate';
import { type Instant, instant, shift } from '../../log/instant.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { isPartlyLogged, isServing, type Server, timeoutAt, troublesBetween } from '../cluster.ts';
import { messagesOf } from '../messages/messages.ts';
import { lastAddressIn } from '../peers/addresses.ts';
import { failureOf } from '../peers/dials.ts';
import { peerIdOf } from '../peers/joinLog.ts';
import { isListening } from '../peers/peers.ts';
import { MAX_VOTE_GAP_MS } from '../state/history/coverage.ts';
import { signsOf } from '../state/roles/followedLeaders.ts';
import { periodBegunBy, periodsBegunIn, periodsInRole } from '../state/roles/periods.ts';
import { isTimeoutOn } from '../state/roles/witnesses.ts';

/** Bounds the unlogged ends of a server's processes by the timeouts and refused connections of its peers. */
export async function withEndsSeenByPeers(
  server: Server,
  servers: readonly Server[],
  control: TaskControl,
): Promise<Server> {
  const peers = servers.filter((peer) => peer !== server);
  let { periods } = server;
  const replace = (index: number, down: RolePeriod): void => {
    const before = periods[index - 1];
    if (before) periods = periods.toSpliced(index - 1, 2, { ...before, to: down.from }, down);
  };
  for (const [index, period] of server.periods.entries()) {
    const from = earliestEnd(period, server, peers);
    if (from < period.from) replace(index, { ...period, from });
  }
  const finalEnd = await findFinalEnd(server, peers, control);
  if (finalEnd) replace(periods.length, finalEnd);
  return periods === server.periods ? server : { ...server, periods };
}

const wasTimedOut = (server: Server, from: Instant, to: Instant, peers: readonly Server[]): boolean =>
  peers.some((peer) => troublesBetween(peer, { from, to }).some((line) => isTimeoutOn(peer, line, server)));

/** A peer's last record does not show that a server lived, if it had timed out or stepped down by then. */
function earliestEnd(
  { from, to, lastRecordAt }: RolePeriod,
  server: Server,
  peers: readonly Server[],
): Instant {
  if (lastRecordAt === undefined) return from;
  if (wasTimedOut(server, lastRecordAt, to, peers)) return lastRecordAt;
  const lastHeard = peers.flatMap((peer) =>
    periodsBegunIn(peer, 'looking', { from: lastRecordAt + SAME_EVENT_MS, to: from })
      .filter((search) => periodBegunBy(peer, search.from - 1)?.role === 'leading')
      .map((search) => search.from - timeoutAt(peer, search.from) - 2 * peer.pingMs),
  );
  return instant(Math.max(lastRecordAt, Math.min(from, ...lastHeard)));
}

/** Finds the end of a server that went down with the others, and whose port refused them when they were back. */
async function findFinalEnd(
  server: Server,
  peers: readonly Server[],
  control: TaskControl,
): Promise<RolePeriod | undefined> {
  const last = server.periods.at(-1);
  if (!last || isPartlyLogged(server) || !(isServing(last) || last.role === 'looking')) return undefined;
  const downs = peers.flatMap((peer) => {
    const down = periodsInRole(peer, 'down').find(({ to }) => to > last.to);
    return down && !isPartlyLogged(peer) ? { peer, down } : [];
  });
  const from = instant(Math.max(last.to, Math.min(...downs.map(({ down }) => down.from))));
  for (const { peer, down } of downs.sort((a, b) => a.down.to - b.down.to)) {
    // A peer that is still looking has its own finding about those that refuse it.
    if (peer.periods.at(-1)?.role === 'looking') continue;
    const span = { from: down.to, to: shift(down.to, MAX_VOTE_GAP_MS) };
    const dial = (await messagesOf(peer, ['peer-unreachable'], span)).find(
      (line) => peerIdOf(line) === server.myid && failureOf(line) === 'refused',
    );
    const address = dial && lastAddressIn(dial.text);
    if (!address || !(await isListening({ peer: server, at: dial.at, address }))) continue;
    // What the peers observed after its last record is better evidence, and may show that it came back.
    if (wasTimedOut(server, last.to, dial.at, peers) || (await isSeenAfter(last.to, server, peers, control)))
      return undefined;
    return {
      role: 'down',
      from,
      to: dial.at,
      startsAtLastRecord: true,
      location: { uri: dial.uri, line: dial.line, byteOffset: 0 },
      note: t('killed, stopped or crashed (its election port then refused the other servers)'),
    };
  }
  return undefined;
}

/** Whether a peer heard from a server after a moment, or saw its connection close and went on running. */
async function isSeenAfter(
  since: Instant,
  { myid }: Server,
  peers: readonly Server[],
  control: TaskControl,
): Promise<boolean> {
  for (const peer of peers)
    for (const { serverId, kind, at } of await signsOf(peer, control)) {
      if (serverId !== myid || at <= since) continue;
      if (
        kind === 'ended'
          ? periodBegunBy(peer, at + SAME_EVENT_MS)?.role !== 'down'
          : at > since + SAME_EVENT_MS
      )
        return true;
    }
  return false;
}
