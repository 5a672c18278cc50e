// Finds what all sessions of a burst of expiries have in common.
import { shift } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { readSessionId } from '../../zookeeper/ids.ts';
import type { Cluster, Server } from '../cluster.ts';
import { splitAddress } from './attempts.ts';
import { type ExpiryBurst, sessionIdOf } from './expiries.ts';
import { messagesDuring, textWithReasons } from './serverLines.ts';

export interface BurstOrigin {
  /** The server of an ensemble that created all sessions. */
  readonly creator?: Server | undefined;
  /** The address that all their connections came from. */
  readonly clientHost?: string | undefined;
}

/** Finds where the sessions came from. Empty unless `ids` has all of them. */
export async function findBurstOrigin(
  burst: ExpiryBurst,
  ids: readonly bigint[],
  cluster: Cluster,
): Promise<BurstOrigin> {
  if (ids.length < burst.count) return {};
  return { creator: findCreator(ids, cluster), clientHost: await findClientHost(burst, ids, cluster) };
}

function findCreator(ids: readonly bigint[], { members, size }: Cluster): Server | undefined {
  const myid = only([...new Set(ids.map((id) => readSessionId(id).myid))]);
  if (myid === undefined || size <= 1) return undefined;
  // An id holds only the low eight bits of a myid.
  return only(members.filter((member) => member.myid !== undefined && (member.myid & 0xff) === myid));
}

async function findClientHost(
  { from, to, first, server }: ExpiryBurst,
  ids: readonly bigint[],
  cluster: Cluster,
): Promise<string | undefined> {
  const span = { from: shift(from, -(first.ms ?? 0)), to: shift(to, server.timeoutMs) };
  const lines = await messagesDuring(span, cluster, [
    'client-hung-up',
    'client-disconnected',
    'session-refused',
  ]);
  const hosts = new Map<bigint | undefined, string>();
  for (const line of lines) {
    const { host, port } = splitAddress(String(line.fields['address']));
    // Without an address in its text, a line has that of its thread, which is the server's own.
    const isInText = textWithReasons(line).includes(host);
    if (port !== undefined && isInText) hosts.set(sessionIdOf(line), host);
  }
  return only([...new Set(ids.map((id) => hosts.get(id)))]);
}
