import { cached } from '../../log/cached.ts';
import { shift } from '../../log/instant.ts';
import { BANNER_MS } from '../../log/tolerances.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { parseZxid, readZxid } from '../../zookeeper/ids.ts';
import { type Cluster, isServing, periodAt, type Server } from '../cluster.ts';
import { reachMsOf } from '../excerpts/shortExcerpts.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { isQuorum } from '../quorum.ts';
import { propertyIn } from '../setup/banners.ts';
import { directoriesAt, directoryChangesOf, snapshotReadAt } from '../setup/directories.ts';
import { isGap, lastPeriod, nextPeriod, nextServing, periodsEndingAfter } from '../state/roles/periods.ts';

/** A line that shows the latest zxid in its server's data. */
export interface ZxidPosition {
  readonly line: Message;
  readonly zxid: bigint;
}

/** A server resumed from data that lacks a transaction which it had committed. */
export interface Rollback {
  readonly committed: ZxidPosition;
  readonly resumed: ZxidPosition;
  /** `own` if it served its own older data, as the leader or standalone. Otherwise it took over the leader's. */
  readonly source: 'own' | 'leader';
  /** Set if no zxid shows the loss: the service resumed from a bare snapshot, after a change of directory. */
  readonly isInferred?: boolean;
}

/** Only the latest changes are examined. A test suite uses a new directory for every run. */
const MAX_DIRECTORY_CHANGES = 5;

const KINDS = [
  'getting-diff',
  'getting-snapshot',
  'learner-synchronising',
  'snapshot-started',
  'transaction-log-created',
  'truncating-log',
  'vote-proposed',
] as const;

/**
 * Finds where servers rolled back a committed transaction, in time order. A leader always has every committed
 * transaction, so neither the resync of a learner nor the truncation of uncommitted proposals is a rollback.
 * Each server's zxids are compared only with its own earlier ones.
 */
export const rollbacksOf = cached(async (cluster: Cluster): Promise<Rollback[]> => {
  const positions = new Map<Server, ZxidPosition[]>();
  for (const server of cluster.servers) positions.set(server, await positionsOf(server));
  const serversByZxid = serversByFirstZxid([...positions.values()].flat());
  const isOnQuorum = ({ zxid, line }: ZxidPosition): boolean =>
    cluster.voters > 1 && isQuorum([...(serversByZxid.get(zxid) ?? [])], line.at, cluster);
  const rollbacks: Rollback[] = [];
  for (const [server, group] of positions) {
    const own = rollbacksAmong(group, isOnQuorum).filter(
      ({ committed: { line: before }, resumed: { line: after } }) =>
        before.uri === after.uri || after.at - before.at <= reachMsOf(cluster),
    );
    for (const rollback of own) if (!(await spansInstallations(rollback))) rollbacks.push(rollback);
    const runs = new Set(own.map(({ resumed }) => lastPeriod(server, 'starting', resumed.line.at)));
    for (const { at } of (await directoryChangesOf(server)).slice(-MAX_DIRECTORY_CHANGES)) {
      const run = lastPeriod(server, 'starting', at);
      if (run && !runs.has(run)) rollbacks.push(...(await lossAfterChange(server, run, positions)));
      runs.add(run);
    }
  }
  return rollbacks
    .filter(
      ({ committed, resumed: { line } }) =>
        !isLoadedAgain(committed.zxid, line, positions.get(line.server) ?? []),
    )
    .sort((a, b) => a.resumed.line.at - b.resumed.line.at);
});

/**
 * Whether a later start loaded a zxid that the standalone run of a line lacked. Nothing may have been written
 * meanwhile, since new data reaches the same zxids.
 */
export function isLoadedAgain(zxid: bigint, line: Message, positions: readonly ZxidPosition[]): boolean {
  const run = standaloneRunOf(line);
  if (!run || run.beganBefore) return false;
  const from = Math.min(run.from, line.at);
  const first = positions.find((position) => position.line.at >= from);
  const next =
    first &&
    positions.find(
      ({ line: { at, kind }, zxid: other }) =>
        at >= from && (kind === 'transaction-log-created' || other > first.zxid),
    );
  if (!next || periodsEndingAfter(line.server, from, next.line.at).some(isGap)) return false;
  return (
    standaloneRunOf(next.line) !== undefined &&
    (resumptionAt(next, { line, zxid })?.resumed.zxid ?? -1n) >= zxid
  );
}

/** Whether two standalone runs differ in host and working directory. A new container changes only the host. */
async function spansInstallations({ committed, resumed }: Rollback): Promise<boolean> {
  if (!standaloneRunOf(resumed.line)) return false;
  const banners = await Promise.all(
    [committed, resumed].map(({ line }) => {
      const { from = line.at } = standaloneRunOf(line) ?? {};
      const to = shift(from, Math.min(BANNER_MS, line.at - from));
      return messagesOf(line.server, ['environment'], { from, to });
    }),
  );
  return (['host', 'workingDirectory'] as const).every(
    (name) => new Set(banners.flatMap((banner) => propertyIn(banner, name) ?? [])).size > 1,
  );
}

/** A data directory that differs between two runs of a server. */
export interface DirectoryChange {
  readonly key: 'dataDir' | 'dataLogDir';
  readonly from: string;
  readonly to: string;
}

export async function changedDirectories({ committed, resumed }: Rollback): Promise<DirectoryChange[]> {
  const before = await directoriesAt(resumed.line.server, committed.line.at);
  const after = await directoriesAt(resumed.line.server, resumed.line.at);
  return (['dataDir', 'dataLogDir'] as const).flatMap((key) => {
    const from = before[key];
    const to = after[key];
    return from && to && from !== to ? { key, from, to } : [];
  });
}

/**
 * Finds a run that replayed nothing from a changed directory, under a leader that replayed nothing either. Its log
 * may show no rollback, because few zxids are logged, and the leader's new epoch is above them.
 */
async function lossAfterChange(
  server: Server,
  run: RolePeriod,
  positions: ReadonlyMap<Server, readonly ZxidPosition[]>,
): Promise<Rollback[]> {
  const own = positions.get(server) ?? [];
  const all = [...positions.values()].flat();
  const committed = own.findLast(({ line, zxid }) => line.at < run.from && readZxid(zxid).counter > 0);
  const left = server.periods.findLast((period) => isServing(period) && period.from < run.from);
  const joined = server.periods.find((period) => isServing(period) && period.from >= run.from);
  const start = own.find(({ line }) => line.at >= run.from);
  if (!committed || !left || !joined || !start) return [];
  const alone = standaloneRunOf(start.line) && resumptionAt(start, committed)?.resumed;
  const votes = all.filter(
    ({ line }) => line.kind === 'vote-proposed' && line.at > left.to && line.at <= joined.from,
  );
  const winner = alone ?? votes.findLast(({ line }) => isWinningVote(line));
  if (!winner) return [];
  // A voter that reached the same zxid through its transaction logs shows that they end there.
  const equals = new Map(
    votes.filter(({ zxid }) => zxid === winner.zxid).map((vote) => [vote.line.server, vote]),
  );
  for (const loaded of [alone ?? start, ...equals.values()]) if (!(await isBareSnapshot(loaded))) return [];
  const isInferred = winner.zxid > 0n;
  if (isInferred && !(await leftWritesBehind(winner, votes))) return [];
  const source = winner.line.server === server ? 'own' : 'leader';
  const rollback: Rollback = {
    committed,
    resumed: { line: start.line, zxid: winner.zxid },
    source,
    isInferred,
  };
  return (await changedDirectories(rollback)).length > 0 ? [rollback] : [];
}

/** Whether a process has no transaction beyond the snapshot that it loaded. */
async function isBareSnapshot({ line, zxid }: ZxidPosition): Promise<boolean> {
  if (zxid === 0n) return true;
  const path = String((await snapshotReadAt(line.server, line.at))?.fields['path']);
  return /snapshot\.([\da-f]+)(?:\.\w+)?\s*$/.exec(path)?.[1] === zxid.toString(16);
}

/** Whether the winner changed its directory, and writes followed its snapshot. An idle service has nothing to replay. */
async function leftWritesBehind(winner: ZxidPosition, votes: readonly ZxidPosition[]): Promise<boolean> {
  const { server, at } = winner.line;
  const start = lastPeriod(server, 'starting', at);
  if (!start) return false;
  const earlier = (await positionsOf(server)).filter(({ line }) => line.at < start.from);
  const committed = earlier.at(-1);
  if (!committed || (await changedDirectories({ committed, resumed: winner, source: 'own' })).length === 0)
    return false;
  const last = earlier.findLast(({ zxid }) => zxid >= winner.zxid)?.line;
  // Only writes make a server that already serves take a snapshot.
  const period = last?.kind === 'snapshot-started' ? periodOf(last) : undefined;
  const loadingMs = period?.role === 'standalone' ? TAKING_ROLES_MS : 0;
  if (last && period?.servingFrom !== undefined && last.at > period.servingFrom + loadingMs) return true;
  for (const [voter, vote] of new Map([...votes, winner].map((each) => [each.line.server, each]))) {
    const hadMore = ({ line, zxid }: ZxidPosition): boolean =>
      line.at < vote.line.at && zxid > vote.zxid && readZxid(zxid).counter > 0;
    if ((await positionsOf(voter)).some(hadMore)) return true;
  }
  return false;
}

/**
 * Finds a server that gave up newer transactions to follow a leader, which a server with replaced data had
 * helped to elect. After any other election, such transactions were never committed. Returns both votes.
 */
export async function findOutvotedData({
  servers,
}: Cluster): Promise<{ loser: ZxidPosition; winner: ZxidPosition; replaced: Server } | undefined> {
  const votes = (await Promise.all(servers.map((server) => positionsOf(server))))
    .flat()
    .filter(({ line }) => line.kind === 'vote-proposed');
  for (const replaced of servers) {
    const losses = [
      ...(await messagesOf(replaced, ['database-unreadable'])),
      ...emptyVotesIn(await positionsOf(replaced)),
    ];
    for (const joined of new Set(losses.flatMap(({ at }) => nextServing(replaced, at) ?? []))) {
      const winner = votes.find(({ line }) => {
        const leadership = nextPeriod(line.server, 'leading', line.at);
        return leadership && Math.abs(leadership.from - joined.from) < TAKING_ROLES_MS && isWinningVote(line);
      });
      const loser = votes.find(
        ({ line, zxid }) =>
          winner &&
          zxid > winner.zxid &&
          readZxid(zxid).counter > 0 &&
          line.at > joined.from + TAKING_ROLES_MS &&
          readZxid(zxid).epoch < (joined.epoch ?? readZxid(winner.zxid).epoch + 1) &&
          (nextServing(line.server, joined.from - TAKING_ROLES_MS)?.from ?? 0) >= line.at,
      );
      if (winner && loser) return { loser, winner, replaced };
    }
  }
  return undefined;
}

/** The servers that elect a leader take their roles within this time, in ms. */
const TAKING_ROLES_MS = 2_000;

/** The votes with which a server that had data came back empty. */
export const emptyVotesIn = (positions: readonly ZxidPosition[]): Message[] => {
  const first = positions.findIndex(({ zxid }) => readZxid(zxid).counter > 0);
  return positions.flatMap(({ line, zxid }, index) =>
    first >= 0 && index > first && zxid === 0n && line.kind === 'vote-proposed' ? line : [],
  );
};

/** The lines on which a server leads, follows or runs standalone with an empty database. */
export const emptyResumptionsOf = async (server: Server): Promise<Message[]> =>
  (await positionsOf(server)).flatMap((position) => {
    const { line, zxid } = position;
    const isEmpty = standaloneRunOf(line)
      ? zxid === (line.kind === 'transaction-log-created' ? 1n : 0n)
      : zxid === 0n && resumptionAt(position, undefined);
    return isEmpty ? line : [];
  });

export const positionsOf = cached(async (server: Server): Promise<ZxidPosition[]> =>
  (await messagesOf(server, KINDS)).flatMap((line) => {
    const field = line.kind === 'learner-synchronising' ? 'maxCommittedLog' : 'zxid';
    const zxid = parseZxid(String(line.fields[field]), 16);
    // A server that could not load its data has the zxid -1.
    return zxid === undefined || zxid >= 1n << 63n ? [] : { line, zxid };
  }),
);

/** The servers that began a transaction log with each zxid. */
function serversByFirstZxid(positions: readonly ZxidPosition[]): Map<bigint, Set<Server>> {
  const servers = new Map<bigint, Set<Server>>();
  for (const { line, zxid } of positions)
    if (line.kind === 'transaction-log-created')
      servers.set(zxid, (servers.get(zxid) ?? new Set()).add(line.server));
  return servers;
}

function rollbacksAmong(
  positions: readonly ZxidPosition[],
  isOnQuorum: (position: ZxidPosition) => boolean,
): Rollback[] {
  const rollbacks: Rollback[] = [];
  let committed: ZxidPosition | undefined;
  for (const position of positions) {
    const resumption = resumptionAt(position, committed);
    if (
      committed &&
      resumption &&
      resumption.resumed.zxid < committed.zxid &&
      isWrittenAfter(position, committed)
    ) {
      rollbacks.push({ committed, ...resumption });
      committed = undefined;
    }
    // The zxid with which an epoch begins is not that of a transaction.
    const isNewer = readZxid(position.zxid).counter > 0 && position.zxid > (committed?.zxid ?? 0n);
    if (isNewer && isCommitted(position, isOnQuorum)) committed = position;
  }
  return rollbacks;
}

/** Compares by file order, because a clock that was set back makes later lines sort before earlier ones. */
const isWrittenAfter = ({ line }: ZxidPosition, { line: other }: ZxidPosition): boolean =>
  line.uri !== other.uri || line.line > other.line;

/** The data with which a server resumes serving, if a line shows that. */
function resumptionAt(
  position: ZxidPosition,
  committed: ZxidPosition | undefined,
): Omit<Rollback, 'committed'> | undefined {
  const { line, zxid } = position;
  if (isSync(line)) return isAbandoned(line) ? undefined : { resumed: position, source: 'leader' };
  if (isWinningVote(line)) return { resumed: position, source: 'own' };
  const before = committed && standaloneRunOf(committed.line);
  const now = standaloneRunOf(line);
  if (!before || !now || before === now || !isServing(now)) return undefined;
  // A standalone server does not vote. It takes a snapshot of what it loaded, and names its first transaction
  // log after its next zxid.
  return {
    resumed: { line, zxid: line.kind === 'transaction-log-created' ? zxid - 1n : zxid },
    source: 'own',
  };
}

/** Whether a sync was not completed, and discarded nothing. Its leader may never have had a quorum. */
function isAbandoned(sync: Message): boolean {
  const period = periodOf(sync);
  return sync.kind === 'getting-diff' && period?.role === 'following' && !isServing(period);
}

/** The period in which a line was logged. The last line of a process also begins its `down` period. */
function periodOf({ server, at }: Message): RolePeriod | undefined {
  const period = periodAt(server, at);
  return period?.role === 'down' ? periodAt(server, shift(at, -1)) : period;
}

/** The standalone period of the process that logged a line, which may precede that period. */
export function standaloneRunOf(line: Message): RolePeriod | undefined {
  const { server, at } = line;
  const period = periodOf(line);
  if (period?.role !== 'starting') return period?.role === 'standalone' ? period : undefined;
  const next = nextPeriod(server, 'standalone', at);
  return next && lastPeriod(server, 'starting', next.from) === period ? next : undefined;
}

export const isSync = ({ kind }: Message): boolean =>
  kind === 'getting-diff' || kind === 'getting-snapshot' || kind === 'truncating-log';

/** Whether the election that a server began with a vote made it a leader with a quorum. */
function isWinningVote({ kind, server, at }: Message): boolean {
  if (kind !== 'vote-proposed') return false;
  const leadership = nextPeriod(server, 'leading', at);
  const others = (['looking', 'following', 'starting'] as const).map((role) =>
    nextPeriod(server, role, at + 1),
  );
  return (
    leadership?.servingFrom !== undefined && others.every((other) => !other || other.from > leadership.from)
  );
}

/** A transaction is on disk within this time after its log was created, in ms. */
const WRITING_MS = 1_000;

function isCommitted(position: ZxidPosition, isOnQuorum: (position: ZxidPosition) => boolean): boolean {
  const { server, at, kind } = position.line;
  if (kind === 'vote-proposed') return isWinningVote(position.line);
  const period = standaloneRunOf(position.line) ?? periodOf(position.line);
  if (!period || !isServing(period) || kind === 'truncating-log') return false;
  if (kind !== 'transaction-log-created') return true;
  // A server logs a proposal before it is committed. If no quorum accepts the proposal, the server loses its
  // role after one timeout, so keeping the role for two implies a commit.
  const isAccepted = period.role === 'standalone' || isOnQuorum(position);
  // A quiet process runs on after its last record.
  const next = period.role === 'standalone' ? nextPeriod(server, 'down', period.to) : undefined;
  const end = next?.startsAtLastRecord && next.from === period.to ? (next.downBy ?? next.to) : period.to;
  return end - at >= (isAccepted ? WRITING_MS : 2 * server.timeoutMs);
}
