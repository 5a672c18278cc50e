import { shift } from '../../log/instant.ts';
import type { Cluster, Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { isLoopback, lastAddressIn, WILDCARD } from './addresses.ts';
import type { Dial } from './dials.ts';
import { joinLogOf, filterByPattern, NOT_LOCAL, filterByKind, peerIdOf, fullText } from './joinLog.ts';
import { isRunning, listenerOf } from './peers.ts';

/** A line that shows the IP address of a server. */
export interface Sighting {
  readonly line: Message;
  readonly ip: string;
}

/** How far back from a dial (a failed connection attempt) the logs are searched for its target, in ms. */
const TARGET_SEARCH_MS = 600_000;
/** The first vote follows its connection within this time, in ms. */
const FIRST_VOTE_MS = 2_000;

/**
 * Finds the real IP address of the host name that a server failed to connect to. The sources are the target's
 * own log, a server that reached it, and the target's last incoming connection.
 */
export async function sightingOf(dial: Dial, cluster: Cluster): Promise<Sighting | undefined> {
  const { server, peer, address, at } = dial;
  const span = { from: shift(at, -TARGET_SEARCH_MS), to: at };
  const lines: (Message | undefined)[] = [await listenerOf(peer, at)];
  for (const other of cluster.servers)
    if (other !== server) lines.push((await messagesOf(other, ['leader-connected'], span)).at(-1));
  for (const line of lines) {
    const { name, ip = WILDCARD } = lastAddressIn(line?.text ?? '') ?? {};
    if (line && name === address.name && ip !== WILDCARD && !isLoopback(ip)) return { line, ip };
  }
  // If the peer listens under another name, nothing ties the dialed name to that peer's IP address.
  const ownName = lastAddressIn(lines[0]?.text ?? '')?.name;
  if (ownName !== undefined && ownName !== address.name) return undefined;
  const ownMessages = await messagesOf(server, ['peer-connecting', 'vote-received'], span);
  const calls = ownMessages.filter(({ kind }) => kind === 'peer-connecting');
  const isNear = (a: Message, b: Message): boolean => a !== b && Math.abs(b.at - a.at) < FIRST_VOTE_MS;
  // An incoming connection does not name its peer. The next vote does, unless another connection arrived at
  // the same time.
  const line = calls.slice(-20).findLast((call) => {
    const vote = ownMessages.find((next) => next.at >= call.at && isNear(call, next));
    return vote && peerIdOf(vote) === peer?.myid && !calls.some((other) => isNear(call, other));
  });
  const ip = lastAddressIn(line?.text ?? '')?.ip;
  // A caller in another network may be behind NAT or a proxy.
  if (!line || !ip || !isSameNetwork(ip, address.ip)) return undefined;
  // The vote may have arrived over a different connection.
  return (await belongsToAnotherServer(ip, dial, cluster)) ? undefined : { line, ip };
}

/** Whether two IPv4 addresses are in the same /16, which makes NAT between them unlikely. */
export const isSameNetwork = (a: string | undefined, b: string | undefined): boolean =>
  a !== undefined && a.split('.', 2).join() === b?.split('.', 2).join();

/** Whether an IP address is known as that of a server other than the target of a dial. */
async function belongsToAnotherServer(
  ip: string,
  { server, peer, at }: Dial,
  cluster: Cluster,
): Promise<boolean> {
  for (const other of cluster.servers)
    if (other.node !== peer?.node && (await listenerOf(other, at))?.address.ip === ip) return true;
  const dials = await messagesOf(server, ['peer-unreachable'], {
    from: shift(at, -TARGET_SEARCH_MS),
    to: at,
  });
  return dials.some((dial) => peerIdOf(dial) !== peer?.myid && lastAddressIn(dial.text)?.ip === ip);
}

/**
 * Returns the myid with which a server last voted during an outage, and the line that shows it. Earlier parts
 * of its log may have a different id.
 */
export async function claimedId(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<{ readonly myid: number | undefined; readonly line: Message | undefined }> {
  const { own } = await joinLogOf(outage, cluster);
  const error = own.findLast((line) => line.kind === 'duplicate-myid' || NOT_LOCAL.test(fullText(line)));
  const line = filterByKind(own, 'vote-proposed', 'peer-connection-yielded').findLast(
    ({ at }) => !error || at <= error.at + FIRST_VOTE_MS,
  );
  const myid = line?.fields['myid'];
  return { myid: typeof myid === 'number' ? myid : outage.server.myid, line };
}

/**
 * Finds the other servers that ran with the same myid during an outage. A server that merely moved to another
 * host does not count, because its old and new logs do not overlap in time.
 */
export async function findServersWithSameId(outage: ServerOutage, cluster: Cluster): Promise<Server[]> {
  const { own } = await joinLogOf(outage, cluster);
  const { myid } = await claimedId(outage, cluster);
  const [bindError] = filterByPattern(own, NOT_LOCAL);
  return cluster.servers.filter((other) => {
    if (myid === undefined || other.myid !== myid || other.node === outage.server.node) return false;
    const last = other.periods.at(-1);
    const isShown = (line: Message): boolean =>
      (last !== undefined && line.at <= last.to) || line === bindError || line.kind === 'duplicate-myid';
    return own.some((line) => isShown(line) && isRunning(other, line.at));
  });
}
