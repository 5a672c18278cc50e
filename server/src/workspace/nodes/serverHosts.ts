import type { Snapshot } from '../snapshot.ts';
import type { RosterNode } from './roster.ts';

/** A server, and the name of the host that one logs in to. */
export interface ServerHost {
  readonly myid: number;
  readonly host: string;
}

const HOST_NAME = /^[a-z\d][\w.-]{0,39}$/i;
const IP_ADDRESS = /^[\d.]+$|:/;
const CONTAINER_ID = /^[\da-f]{12}$/;
/** These fit any server. A role in a folder's name would pass for the role at that time. */
const COMMON_WORD =
  /^(?:zk|zoo|zookeeper|(?:zk)?(?:server|node)|srv|myid|id|(?:local)?host|logs?|out|txt|leader|follower|observer)$/i;

/** Lists the hosts whose names say more than their servers' numbers. With several ensembles, a number names no host. */
export function serverHostsOf({ ensembleIfBuilt: ensemble }: Snapshot): ServerHost[] {
  if (!ensemble || ensemble.parts) return [];
  const byMyid = Map.groupBy(ensemble.roster.nodes, ({ myid }) => myid);
  const hasSiblings = ensemble.roster.nodes.filter(({ logs }) => logs.length > 0).length > 1;
  const hosts = [...byMyid].flatMap(([myid, [node, other]]) => {
    const host = myid !== undefined && node && !other && hostOf(node, myid, hasSiblings);
    return host ? { myid, host } : [];
  });
  return hosts.filter(({ host }) => hosts.filter((other) => other.host === host).length === 1);
}

function hostOf(
  { name, addresses, facts }: RosterNode,
  myid: number,
  hasSiblings: boolean,
): string | undefined {
  const ownNames = facts.filter(({ trait, serverId }) => trait === 'host' && serverId === undefined);
  const stated = [...ownNames.map(({ value }) => value), ...addresses]
    .filter((host) => !IP_ADDRESS.test(host))
    .map((host) => host.replace(/\..*/s, ''));
  // A folder can have any name, such as a ticket's. The logs must confirm it, unless it is one of several with numbers.
  const names = stated.includes(name) || (hasSiblings && /\d/.test(name)) ? [name, ...stated] : stated;
  return names.find((host) => HOST_NAME.test(host) && !CONTAINER_ID.test(host) && saysMore(host, myid));
}

const saysMore = (host: string, myid: number): boolean =>
  (host.match(/[a-z]+|\d+/gi) ?? []).some((part) => !COMMON_WORD.test(part) && Number(part) !== myid);
