import type { Cluster } from '../../facts/cluster.ts';
import { withClientAddresses } from '../../facts/storage/writes.ts';
import { deletesOfSession } from '../../facts/znodes/sessionDeletes.ts';
import { searchLog } from '../../files/searchLog.ts';
import { only } from '../../log/listsBy.ts';
import type { SessionAnswer } from '../../protocol/session.ts';
import { originLabel, originOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The maximum size of the other programs' logs that are searched for an id. */
const MAX_SEARCH_BYTES = 16 << 20;

/** Finds a session's logged address, the program that names it, and what it deleted. Never rejects. */
export async function sessionActivity(
  { id, client }: SessionAnswer,
  cluster: Cluster,
  snapshot: Snapshot,
): Promise<Pick<SessionAnswer, 'client' | 'namedBy' | 'deleted'>> {
  const [logged] = await withClientAddresses(client?.address ? [] : [{ session: id }], cluster);
  // An unreadable log is reported in the list of files.
  const namedBy = client ? undefined : await programThatNames(id, snapshot).catch(() => undefined);
  const deletes = await deletesOfSession(BigInt(id), cluster).catch(() => undefined);
  const latest = deletes?.latest.map(({ uri, line, path, at }) => ({ uri, line, path, instant: at })) ?? [];
  return {
    ...(logged?.client && { client: { ...client, address: logged.client } }),
    ...(namedBy && { namedBy }),
    ...(deletes?.count && { deleted: { count: deletes.count, latest } }),
  };
}

async function programThatNames(id: string, snapshot: Snapshot): Promise<string | undefined> {
  const logs = snapshot.otherLogs.filter(({ quoted }) => !quoted);
  if (logs.reduce((sum, { size }) => sum + size, 0) > MAX_SEARCH_BYTES) return undefined;
  const names = new Set<string>();
  for (const log of logs)
    await searchLog(log, [Buffer.from(id)], (lines) => {
      if (lines.length > 0) names.add(originLabel(originOf(log.uri, snapshot)));
    });
  return only([...names]);
}
