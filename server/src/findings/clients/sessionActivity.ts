import type { Cluster } from '../../facts/cluster.ts';
import { withClientAddresses } from '../../facts/storage/writes.ts';
import { znodesOfSession } from '../../facts/znodes/sessionZnodes.ts';
import { only } from '../../log/lists.ts';
import type { SessionAnswer } from '../../protocol/session.ts';
import { findReferences } from '../../search/references.ts';
import { searchTargetOfSession } from '../../search/searchTarget.ts';
import { processName, originOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The maximum size of the other programs' logs that are searched for an id. */
const MAX_SEARCH_BYTES = 16 << 20;
const MAX_OWNED = 10;

/** Finds a session's logged address, the program that names it, and its znodes. Never rejects. */
export async function sessionActivity(
  { id, client }: SessionAnswer,
  cluster: Cluster,
  snapshot: Snapshot,
): Promise<Pick<SessionAnswer, 'client' | 'namedBy' | 'deleted' | 'owned'>> {
  const [logged] = await withClientAddresses(client?.address ? [] : [{ session: id }], cluster);
  // An unreadable log is reported in the list of files.
  const namedBy = client ? undefined : await programThatNames(id, snapshot).catch(() => undefined);
  const znodes = await znodesOfSession(BigInt(id), cluster).catch(() => undefined);
  const latest = znodes?.latest.map(({ uri, line, path, at }) => ({ uri, line, path, instant: at })) ?? [];
  return {
    ...(logged?.client && { client: { ...client, address: logged.client } }),
    ...(namedBy && { namedBy }),
    ...(znodes?.count && { deleted: { count: znodes.count, latest } }),
    ...(znodes?.owned.length && {
      owned: { count: znodes.owned.length, paths: znodes.owned.slice(0, MAX_OWNED) },
    }),
  };
}

async function programThatNames(id: string, snapshot: Snapshot): Promise<string | undefined> {
  const logs = snapshot.otherLogs.filter(({ quoted }) => !quoted);
  if (logs.reduce((sum, { size }) => sum + size, 0) > MAX_SEARCH_BYTES) return undefined;
  const uris = new Set((await findReferences(logs, searchTargetOfSession(BigInt(id)))).map(({ uri }) => uri));
  return only([...new Set([...uris].map((uri) => processName(originOf(uri, snapshot))))]);
}
