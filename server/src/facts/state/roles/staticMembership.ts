import { instant, type Interval, shift } from '../../../log/instant.ts';
import { membershipOf } from '../../../workspace/nodes/membership.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { parseZxid } from '../../../zookeeper/ids.ts';
import { type Cluster, isServing, isVoter, type Server } from '../../cluster.ts';
import { type Message, messagesOf } from '../../messages/messages.ts';
import { settingsOf } from '../../setup/settings.ts';
import { periodsInRole } from './periods.ts';

/** The steps of one piece of maintenance are at most this far apart, in ms. */
export const MAX_STEP_GAP_MS = 1_800_000;
/** A server has read its data directory within this time after its start, even with little CPU. */
const DATA_READ_MS = 300_000;
/** A server votes within this time after it has started. */
const FIRST_VOTE_MS = 10_000;

/** Adds when servers were added to zoo.cfg or removed from it. Either takes effect by restarting the others. */
export async function withStaticMembership(cluster: Cluster): Promise<Cluster> {
  if (membershipOf(cluster.ensemble).reconfigurations.length > 0) return cluster;
  const restarted = cluster.servers.filter((server) => restartsOf(server).length > 0);
  if (restarted.length < 2) return cluster;
  const memberSpans = new Map<number, Interval>();
  for (const server of cluster.members) {
    if (server.myid === undefined) continue;
    const from = await addedAt(server, cluster);
    const to = removedAt(server, cluster);
    if (from !== undefined || to !== undefined)
      memberSpans.set(server.myid, { from: instant(from ?? -Infinity), to: instant(to ?? Infinity) });
  }
  return memberSpans.size > 0 ? { ...cluster, memberSpans } : cluster;
}

/** Finds the line on which a process found no epoch file, and no transaction to take the epoch from. */
export async function findEmptyStart(server: Server, { from, to }: RolePeriod): Promise<Message | undefined> {
  const span = { from, to: instant(Math.min(to, shift(from, DATA_READ_MS))) };
  const line = (await messagesOf(server, ['epoch-file-created'], span)).find(
    ({ fields }) => fields['epoch'] === 0,
  );
  if (!line) return undefined;
  // The data of a standalone server has no epoch either.
  const [vote] = await messagesOf(server, ['vote-proposed'], {
    from: line.at,
    to: shift(span.to, FIRST_VOTE_MS),
  });
  // An observer proposes a negative zxid.
  const zxid = BigInt.asIntN(64, parseZxid(String(vote?.fields['zxid']), 16) ?? 0n);
  return zxid > 0n ? undefined : line;
}

const firstServedAt = ({ periods }: Server): number => periods.find(isServing)?.from ?? Infinity;

const restartsOf = (server: Server): number[] =>
  periodsInRole(server, 'starting').flatMap((period) => (period === server.periods[0] ? [] : period.from));

/** A server was added if it first started, empty, while most others were restarted, and had not missed it before. */
async function addedAt(server: Server, { servers }: Cluster): Promise<number | undefined> {
  const [start] = server.periods;
  if (start?.role !== 'starting' || firstServedAt(server) === Infinity) return undefined;
  const older = servers.filter((other) => firstServedAt(other) < start.from);
  const restarts = older.flatMap(
    (other) => restartsOf(other).find((at) => Math.abs(at - start.from) <= MAX_STEP_GAP_MS) ?? [],
  );
  if (restarts.length * 2 <= older.length || !(await findEmptyStart(server, start))) return undefined;
  const began = instant(Math.min(start.from, ...restarts));
  // Nobody dials an observer, so one that was merely the last to start looks the same.
  const isFirstStart =
    began === start.from && older.every((other) => began - firstServedAt(other) < MAX_STEP_GAP_MS);
  if (!isVoter(server) && isFirstStart) return undefined;
  let missedBy = 0;
  for (const other of older) {
    const dials = await messagesOf(other, ['peer-unreachable'], {
      from: other.periods[0]?.from ?? began,
      to: began,
    });
    if (dials.some(({ fields }) => fields['peerMyid'] === server.myid)) missedBy++;
  }
  return missedBy * 2 < older.length ? firstServedAt(server) : undefined;
}

/** A server was removed if it is gone, and all that still serve were restarted with a zoo.cfg that lacks it. */
function removedAt(server: Server, cluster: Cluster): number | undefined {
  const last = server.periods.at(-1);
  const lastRole = server.periods.findLast(isServing);
  if (!last || !lastRole || last === lastRole) return undefined;
  if (
    last.role === 'looking' &&
    last.to > (cluster.span?.to ?? 0) - server.timeoutMs &&
    !server.peerReports?.has(last)
  )
    return undefined;
  const remaining = cluster.servers.filter(({ periods }) => periods.slice(-1).some(isServing));
  const lists = remaining.flatMap((other) => settingsOf(other, cluster)?.servers ?? []);
  if (lists.length === 0 || lists.some(({ id, uri }) => id === server.myid || uri.includes('.dynamic')))
    return undefined;
  const earliest = Math.max(firstServedAt(server), lastRole.to - MAX_STEP_GAP_MS);
  const starts = remaining.map((other) =>
    periodsInRole(other, 'starting').filter(({ from }) => from > earliest),
  );
  if (starts.some(({ length }) => length === 0)) return undefined;
  // The shorter list counts once a majority runs with it.
  return starts
    .map((own) => own.find(({ from }) => from > lastRole.to)?.from ?? lastRole.to)
    .sort((a, b) => a - b)[starts.length >> 1];
}
