import { recordOnLine } from '../../files/blockCache.ts';
import { cached } from '../../log/cached.ts';
import { isBelow } from '../../log/compareKnown.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { statesFailure } from '../../zookeeper/exceptions/failure.ts';
import { SERVER_FAILURES } from '../../zookeeper/exceptions/serverFailures.ts';
import { readZxid } from '../../zookeeper/ids.ts';
import { type Cluster, isServing, isVoter, type Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { isQuorum } from '../quorum.ts';
import { NO_SNAPSHOT, withReason } from '../state/outages/fatalErrors.ts';
import { lastPeriod, nextServing } from '../state/roles/periods.ts';
import { emptyVotesIn, isSync, positionsOf, rollbacksOf } from './lostWrites.ts';

/** What the logs show about a server's data when they end. */
export interface DataState {
  /** True if it is damaged or gone, so that this server cannot supply the others. */
  readonly isUnusable?: boolean;
  /** True if the ensemble lost committed data that this server may still have. */
  readonly isSurvivor?: boolean;
  /** What it has lacked since it last served: all data, its newest data, or a data directory. */
  readonly loss?: 'empty' | 'older' | 'directory' | undefined;
  /** True if the others went on serving without it. */
  readonly isStale?: boolean;
  /** True if all other servers restarted together without it, possibly with older data than its own. */
  readonly hasMissedRestart?: boolean;
  /** True if it has loaded its data and looks for a leader. */
  readonly isVoting?: boolean;
  readonly lastService?: RolePeriod | undefined;
}

const { damagedLog, truncatedFile, epochFiles, missingAcl, noMyid, directoryMissing } = SERVER_FAILURES;
/** Load failures that lie in the files, and not in permissions, memory or settings. */
const DAMAGE = [damagedLog, truncatedFile, ...NO_SNAPSHOT, epochFiles, missingAcl];

export const dataStateOf = cached(async (server: Server, cluster: Cluster): Promise<DataState> => {
  const isUnusable = await hasUnusableData(server);
  const positions = await positionsOf(server);
  const zxid = positions.at(-1)?.zxid;
  const syncedAt = positions.findLast(({ line }) => isSync(line))?.line.at;
  const servedUntil = await lastSeenServing(server);
  const isSurvivor =
    !isUnusable &&
    server.logs.length > 0 &&
    (await rollbacksOf(cluster)).some(
      ({ committed, resumed }) =>
        resumed.line.server.node !== server.node &&
        Math.max(servedUntil ?? -Infinity, syncedAt ?? -Infinity) < resumed.line.at &&
        (zxid === undefined || (servedUntil === undefined ? zxid >= committed.zxid : zxid > resumed.zxid)),
    );
  const loss = await findLoss(server, cluster);
  const last = server.periods.at(-1);
  const isEmpty = loss === 'empty' || (servedUntil === undefined && zxid === 0n);
  return {
    isUnusable,
    isSurvivor,
    loss,
    isStale: isStale(server, cluster),
    hasMissedRestart: !isUnusable && !isEmpty && hasMissedRestart(server, servedUntil, cluster),
    isVoting: last?.role === 'looking',
    lastService: lastServiceOf(server),
  };
});

const lastServiceOf = ({ periods }: Server): RolePeriod | undefined => periods.findLast(isServing);

/** Whether an error says that a server found no version-2, and failed to create it. */
export const failsToCreateFolder = (reason: string): boolean =>
  /Unable to create (?:data|snap) directory/.test(reason);

async function findLoss(server: Server, { servers }: Cluster): Promise<DataState['loss']> {
  const service = lastServiceOf(server);
  const since = service?.from ?? -Infinity;
  const positions = (await positionsOf(server)).filter(({ line }) => line.at > since);
  const vote = positions.findLast(({ line }) => line.kind === 'vote-proposed');
  const failure = (await messagesOf(server, ['start-failed'])).findLast(
    ({ at }) => at > (vote?.line.at ?? since),
  );
  const reason = failure ? withReason(failure).reason : '';
  // A new ensemble has nothing to lose.
  const hasWrites = (await Promise.all(servers.map((other) => positionsOf(other)))).some((all) =>
    all.some(({ zxid }) => readZxid(zxid).counter > 0),
  );
  if (failsToCreateFolder(reason) || statesFailure(reason, directoryMissing, noMyid))
    return service || hasWrites ? 'directory' : undefined;
  if (!vote || !hasWrites) return undefined;
  if (vote.zxid === 0n) return 'empty';
  const hadMore = positions.some(
    ({ line, zxid }) =>
      line.at < vote.line.at && !isSync(line) && readZxid(zxid).counter > 0 && zxid > vote.zxid,
  );
  return hadMore ? 'older' : undefined;
}

function isStale(server: Server, cluster: Cluster): boolean {
  const own = lastServiceOf(server);
  if (!own) return false;
  const servingAfter = (ms: number): Server[] =>
    cluster.members.filter((other) => isBelow(own.to + ms, lastServiceOf(other)?.to));
  if (cluster.members.some((other) => isBelow(own.to, lastServiceOf(other)?.from))) return true;
  // The last leader has every write, even if its log falls quiet before those of its followers.
  if (own.role === 'leading') return false;
  return (
    // A server keeps its role for about one timeout after the quorum is gone.
    servingAfter(server.timeoutMs + CLOCK_TOLERANCE_MS).length > 0 ||
    (cluster.voters > 1 && isQuorum(servingAfter(CLOCK_TOLERANCE_MS), own.to, cluster))
  );
}

/** In a rolling restart, each new process serves beside an old one, which hands the data on. That does not count. */
function hasMissedRestart(server: Server, servedUntil: number | undefined, { servers }: Cluster): boolean {
  const runs = servers
    .filter((other) => other.node !== server.node && other.logs.length > 0 && isVoter(other))
    .flatMap((other) => [
      ...Map.groupBy(other.periods.filter(isServing), ({ from }) => lastPeriod(other, 'starting', from)),
    ])
    .map(([start, periods]) => ({ start, from: periods[0]?.from ?? 0, to: periods.at(-1)?.to ?? 0 }))
    .sort((a, b) => a.from - b.from);
  const since = servedUntil ?? runs[0]?.from ?? Infinity;
  let heldUntil = -Infinity;
  for (const { start, from, to } of runs) {
    if (start && start.from >= since && from >= heldUntil) return true;
    heldUntil = Math.max(heldUntil, to);
  }
  return false;
}

/** The end of a process may be estimated from its peers. Only its own last record shows that it still ran. */
async function lastSeenServing({ periods, logs }: Server): Promise<number | undefined> {
  const index = periods.findLastIndex(isServing);
  const last = periods[index];
  const next = periods[index + 1];
  const start = next?.startsAtLastRecord && next.location;
  const dated = logs.find(({ log }) => log.uri === start?.uri);
  const record =
    start && dated && (await recordOnLine(dated.log, (start.line ?? 0) - 1).catch(() => undefined));
  return (
    last &&
    Math.min(
      last.to,
      record && Number.isFinite(record.stamp) ? dated.clock.toInstant(record.stamp) : Infinity,
    )
  );
}

async function hasUnusableData(server: Server): Promise<boolean> {
  const positions = await positionsOf(server);
  const hasNotServedSince = (line: Message | undefined): line is Message =>
    line !== undefined && !nextServing(server, line.at);
  const lastLoad = positions.findLast(({ line }) => line.kind === 'vote-proposed')?.line.at ?? -Infinity;
  const failures = (await messagesOf(server, ['database-unreadable', 'start-failed']))
    .filter((line) => line.at > lastLoad && hasNotServedSince(line))
    .map(withReason);
  return (
    statesFailure(failures.at(-1)?.reason ?? '', noMyid) ||
    failures.some(({ kind, reason }) => kind === 'database-unreadable' && statesFailure(reason, ...DAMAGE)) ||
    hasNotServedSince(emptyVotesIn(positions).at(-1))
  );
}
