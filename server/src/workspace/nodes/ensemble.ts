import { orBackupUri } from '../../files/captures/dataFileUris.ts';
import { isCapture } from '../../files/captures/largeCaptures.ts';
import type { LogFile } from '../../files/logFile.ts';
import { areSame } from '../../log/cached.ts';
import { type Clock, clockErrorNotes } from '../../log/clock.ts';
import { type Instant, stamp } from '../../log/instant.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { ClientLog } from '../clients/clientLog.ts';
import { type ClockOptions, resolveClocks } from '../clocks/datedLogs.ts';
import type { ServerOfLog } from '../clocks/zones.ts';
import { alsoForCopies, distinctFiles } from '../copies/distinctLogs.ts';
import { withAssumedYears } from '../clocks/years.ts';
import { dateLogs } from '../dating/dating.ts';
import { AddressBook } from './addressBook.ts';
import { roleHistoriesOf } from './roleHistories.ts';
import { withDeathTimes } from './deaths.ts';
import { type RolePeriod, servingSince } from './roles.ts';
import { rolePeriods } from './roleTracker.ts';
import { type Roster, type RosterNode, rosterOf, type RosterSources } from './roster.ts';
import { withoutSecondStarts } from './secondStarts.ts';

/** A server of the ensemble, with its roles over time. */
export interface Member {
  readonly node: RosterNode;
  /** In time order, without overlaps. Empty if no log shows the server's roles. */
  readonly periods: readonly RolePeriod[];
}

/** The servers of an ensemble, as found in all logs together. */
export interface Ensemble {
  /**
   * A name that distinguishes it from other ensembles in the logs, usually a folder. `ensemble` if there is
   * no other.
   */
  readonly name: string;
  /** The separate ensembles, if this object is only the union of several. */
  readonly parts?: readonly Ensemble[];
  /** In order of their ids; those without one last. */
  readonly members: readonly Member[];
  /** The servers with their logs and facts, before clocks and roles are known. */
  readonly roster: Roster;
  /** The applications that are its clients; absent if there are none. Their logs belong to no member. */
  readonly clients?: readonly ClientLog[];
  /** Clocks of all logs, by uri. */
  readonly clocks: ReadonlyMap<string, Clock>;
  /** Sentences that say what is unknown, and why. */
  readonly notes: readonly string[];
  /** Logs that were read only at their start and end, so that their server's role in between is `unknown`. */
  readonly partlyReadLogs: readonly LogFile[];
  /** The server of each log, which was used to find its time zone. */
  readonly servers: ServerOfLog;
  /** Maps addresses to servers. */
  readonly addresses: AddressBook;
  /** Returns the server that a log belongs to, if known. */
  memberOf(uri: string): Member | undefined;
  /** Returns the server with this id. It may have no log. */
  memberWithId(myid: number): Member | undefined;
}

/** Limits on how much is read to identify the servers. */
export interface EnsembleLimits {
  /** True to search logs in full, whatever their size. */
  readonly readAll?: boolean;
  /**
   * The most bytes that may be decompressed. If the compressed logs are larger in total, they are left out.
   */
  readonly maxDecompressedBytes?: number;
}

/**
 * Assigns logs to servers before the clocks are known, and dates the logs that have only uptimes by their
 * servers' logs. Rejects with the signal's reason.
 */
export async function initialRoster(
  sources: RosterSources,
  { maxDecompressedBytes = Infinity, ...control }: TaskControl & EnsembleLimits = {},
): Promise<{ readonly logs: readonly LogFile[]; readonly roster: Roster }> {
  const withYears = await withAssumedYears(sources.logs, sources.otherLogs ?? []);
  const roster = await rosterOf(
    { ...sources, logs: withinDecompressionLimit(withYears, maxDecompressedBytes) },
    control,
  );
  const logs = await dateLogs(
    withYears,
    sources.settings,
    control.signal,
    serversOf(roster),
    sources.otherLogs,
  );
  return { logs, roster: areSame(logs, withYears) ? roster : withLogs(roster, logs) };
}

/** Replaces the logs of a roster with their dated versions. */
function withLogs(roster: Roster, logs: readonly LogFile[]): Roster {
  const byUri = new Map(distinctFiles(logs, roster.copies).map((log) => [log.uri, log]));
  const replace = (some: readonly LogFile[]): LogFile[] => some.map((log) => byUri.get(log.uri) ?? log);
  const nodes = new Map(roster.nodes.map((node) => [node, { ...node, logs: replace(node.logs) }]));
  return {
    ...roster,
    nodes: [...nodes.values()],
    unassignedLogs: replace(roster.unassignedLogs),
    owners: new Map(
      [...roster.owners].map(([uri, { node, reason }]) => [uri, { node: node && nodes.get(node), reason }]),
    ),
  };
}

export interface EnsembleSources extends RosterSources {
  readonly name?: string | undefined;
  /** The {@link initialRoster}, if the caller has it. */
  readonly roster?: Roster;
}

/** Identifies the servers in the logs, and their roles over time. Rejects with the signal's reason. */
export async function ensembleOf(
  { logs: all, name = 'ensemble', roster: givenRoster, ...rest }: EnsembleSources,
  {
    maxDecompressedBytes = Infinity,
    errors,
    ...control
  }: TaskControl & EnsembleLimits & Pick<ClockOptions, 'errors'> = {},
): Promise<Ensemble> {
  const sources = { ...rest, logs: withinDecompressionLimit(all, maxDecompressedBytes) };
  const first = givenRoster ?? (await rosterOf(sources, control));
  const { logs, clocks } = await resolveClocks(sources.logs, sources.settings, {
    ...control,
    errors,
    servers: serversOf(first),
    otherLogs: sources.otherLogs,
  });
  const roster = logs === sources.logs ? first : await rosterOf({ ...sources, logs }, control);
  const yielder = new Yielder(control);
  const servers: { readonly node: RosterNode; readonly periods: RolePeriod[]; readonly notes: string[] }[] =
    [];
  for (const node of roster.nodes) {
    const { roleHistories, notes } = roleHistoriesOf(node, roster, clocks, sources.nameOf);
    servers.push({ node, periods: rolePeriods(roleHistories), notes });
    await yielder.yieldIfDue();
  }
  const lossesByPeer = connectionsLost(roster, clocks);
  const histories = withDeathTimes(
    servers.map(({ node, periods }) => {
      const lostByOthers = node.myid === undefined ? [] : (lossesByPeer.get(node.myid) ?? []);
      return { periods: withoutSecondStarts(periods, lostByOthers), lostByOthers };
    }),
  );
  const withEpoch = histories.flat().filter(({ epoch }) => epoch !== undefined);
  const leading = withEpoch.filter(({ role }) => role === 'leading');
  const steppedDown = new Set(
    histories.flatMap((periods) =>
      periods.filter(({ role }, at) => role === 'leading' && periods[at + 1]?.role === 'looking'),
    ),
  );
  const members: Member[] = [];
  for (const [index, { node }] of servers.entries()) {
    members.push({ node, periods: withEpochs(histories[index] ?? [], withEpoch, leading, steppedDown) });
    await yielder.yieldIfDue();
  }
  const addresses = new AddressBook(roster);
  await yielder.yieldIfDue();
  const byUri = new Map(members.flatMap((member) => member.node.logs.map(({ uri }) => [uri, member])));
  return {
    name,
    members,
    roster,
    clocks,
    servers: serversOf(roster),
    addresses,
    notes: [...clockErrorNotes(clocks.values()), ...roster.notes, ...servers.flatMap(({ notes }) => notes)],
    partlyReadLogs: logs.filter(({ uri }) => roster.factsByLog.get(uri)?.unread),
    memberOf: (uri) => byUri.get(roster.copies.get(uri)?.original ?? uri) ?? byUri.get(orBackupUri(uri)),
    memberWithId: (myid) => members.find(({ node }) => node.myid === myid),
  };
}

/** Drops the logs that are still compressed, if their total size exceeds the limit. Captures have their own. */
export function withinDecompressionLimit(
  logs: readonly LogFile[],
  maxDecompressedBytes = Infinity,
): readonly LogFile[] {
  const isPacked = (log: LogFile): boolean => log.compressed?.isUnpacked() === false && !isCapture(log);
  const bytes = logs.filter(isPacked).reduce((sum, { size }) => sum + size, 0);
  return bytes <= maxDecompressedBytes ? logs : logs.filter((log) => !isPacked(log));
}

function serversOf({ nodes, copies }: Roster): Map<string, string> {
  return alsoForCopies(
    nodes.flatMap(({ name, myid, logs }) => logs.map(({ uri }) => [uri, `${myid ?? ''} ${name}`] as const)),
    copies,
  );
}

/**
 * Whether a server is an observer, according to its own roles, or else to a configuration or its leader's
 * log.
 */
export function isObserver({ node, periods }: Member): boolean {
  if (periods.some(({ role }) => role === 'observing')) return true;
  if (periods.some(({ role }) => role === 'following' || role === 'leading')) return false;
  return node.facts.some(({ trait, value }) => trait === 'mode' && value === 'observer');
}

/** Returns a server's role at an instant, or undefined if no log covers it. */
export const roleAt = ({ periods }: Pick<Member, 'periods'>, at: Instant): RolePeriod | undefined =>
  periods.findLast(({ from, to }) => from <= at && at <= to);

/** Collects when servers lost their connections to a peer, by the peer's id and in time order. */
function connectionsLost(
  { factsByLog }: Roster,
  clocks: ReadonlyMap<string, Clock>,
): ReadonlyMap<number, readonly Instant[]> {
  const lossesByPeer = new Map<number, Instant[]>();
  for (const [uri, log] of factsByLog) {
    const clock = clocks.get(uri);
    if (!clock) continue;
    for (const [index, of] of log.lost.serverIds.entries()) {
      const at = clock.toInstant(stamp(log.lost.stamps[index] ?? NaN));
      const instants = lossesByPeer.get(of);
      if (instants) instants.push(at);
      else lossesByPeer.set(of, [at]);
    }
  }
  for (const instants of lossesByPeer.values()) instants.sort((a, b) => a - b);
  return lossesByPeer;
}

/**
 * Fills in the epochs that a server's own log does not state.
 *
 * A learner gets the epoch of the leader whose period overlaps its own the longest, or the higher epoch on a
 * tie. A leader that was elected before its log begins gets the epoch that all its followers agree on.
 * `withEpoch` are the periods of all servers whose epoch is known, and `leading` are the leaders' among them.
 */
function withEpochs(
  periods: readonly RolePeriod[],
  withEpoch: readonly RolePeriod[],
  leading: readonly RolePeriod[],
  steppedDown: ReadonlySet<RolePeriod>,
): RolePeriod[] {
  return periods.map((period) => {
    if (period.epoch !== undefined) return period;
    let epoch: number | undefined;
    if (period.role === 'leading') epoch = epochOfFollowers(period, withEpoch, period !== periods.at(-1));
    if (period.role === 'following' || period.role === 'observing')
      epoch = epochOfLeader(period, leading, steppedDown);
    // An epoch has only one leader.
    const isTaken =
      period.role === 'leading' && leading.some((other) => other.epoch === epoch && !periods.includes(other));
    return epoch === undefined || isTaken ? period : { ...period, epoch };
  });
}

function epochOfLeader(
  learner: RolePeriod,
  leading: readonly RolePeriod[],
  steppedDown: ReadonlySet<RolePeriod>,
): number | undefined {
  const at = learner.servingFrom;
  if (at === undefined) return undefined;
  const overlapMs = ({ from, to }: RolePeriod): number => Math.min(to, learner.to) - Math.max(from, at);
  const [leader] = leading
    .filter(({ from, to }) => from - CLOCK_TOLERANCE_MS <= at && at <= to + CLOCK_TOLERANCE_MS)
    .sort((a, b) => overlapMs(b) - overlapMs(a) || (b.epoch ?? 0) - (a.epoch ?? 0));
  if (!leader) return undefined;
  // One that joined late and outlasts this leader may have another, which was elected while this one was frozen.
  const isLate = at - (leader.servingFrom ?? leader.from) > Math.max(CLOCK_TOLERANCE_MS, leader.to - at);
  return isLate && steppedDown.has(leader) && learner.to > leader.to + CLOCK_TOLERANCE_MS
    ? undefined
    : leader.epoch;
}

function epochOfFollowers(
  leader: RolePeriod,
  withEpoch: readonly RolePeriod[],
  hasEnded: boolean,
): number | undefined {
  // A leader that never got its quorum has no followers. Those of that time have another leader.
  if (servingSince(leader) === undefined) return undefined;
  const { from, to } = leader;
  // A follower that outlasts this leader has another one, which was elected while this one was frozen.
  const followers = withEpoch.filter(
    (other) =>
      other.role === 'following' &&
      from <= other.from &&
      other.from <= to - CLOCK_TOLERANCE_MS &&
      !(hasEnded && other.to > to + CLOCK_TOLERANCE_MS),
  );
  const [epoch, ...others] = new Set(followers.map((period) => period.epoch));
  return others.length === 0 ? epoch : undefined;
}
