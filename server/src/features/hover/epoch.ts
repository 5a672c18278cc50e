import type { History } from '../../facts/state/history/history.ts';
import { leadershipFollowedIn, leadershipsOf } from '../../facts/state/roles/leaders.ts';
import { type Instant, instant } from '../../log/instant.ts';
import type { Ensemble, Member } from '../../workspace/nodes/ensemble.ts';

/** The leader and start of one epoch, as far as the logs show them. */
export interface EpochInfo {
  readonly epoch: number;
  /** The leaders of the epoch. There is more than one only if logs contradict each other. */
  readonly leaders: readonly {
    readonly member: Member;
    readonly from: Instant;
    readonly to: Instant;
    /** When the leader became available, if a record shows it. */
    readonly servingFrom?: Instant;
    /** True if the server was already leading when its log begins. */
    readonly beganBefore: boolean;
  }[];
  /** The leader according to the logs of its peers. Present only if no log of a leader shows the epoch. */
  readonly inferredLeader?: Member;
  /** When the first server followed in this epoch, if a log shows it. */
  readonly firstFollowedAt?: Instant;
  /** The lowest and highest epoch in the logs. Present only if this epoch is not in them. */
  readonly knownRange?: { readonly min: number; readonly max: number };
  /** The number of logs that were read only at their start and end so far. */
  readonly pendingLogs: number;
}

/** Finds the leader of an epoch, and when the epoch began. Without a history, only a leader's own log counts. */
export function findEpoch(
  { members, partlyReadLogs }: Ensemble,
  epoch: number,
  history?: History,
): EpochInfo {
  const ends = history && lastLedIn(epoch, history);
  const periods = members.flatMap((member) => member.periods.map((period) => ({ member, period })));
  const epochPeriods = periods.filter(({ period }) => period.epoch === epoch);
  const leaders = epochPeriods
    .filter(({ period }) => period.role === 'leading')
    .map(({ member, period: { from, to, servingFrom, beganBefore } }) => ({
      member,
      beganBefore: beganBefore === true,
      from,
      to: instant(Math.max(from, Math.min(to, ends?.get(member.node.name) ?? to))),
      ...(servingFrom === undefined ? {} : { servingFrom }),
    }))
    .sort((a, b) => a.from - b.from);
  const firstFollowedAt = epochPeriods
    .filter(({ period }) => period.role === 'following' || period.role === 'observing')
    .map(({ period }) => period.servingFrom ?? period.from)
    .sort((a, b) => a - b)[0];
  const allEpochs = periods.flatMap(({ period }) => period.epoch ?? []);
  const inferredLeader =
    leaders.length === 0 && ends?.size === 1 ? members.find(({ node }) => ends.has(node.name)) : undefined;
  return {
    epoch,
    leaders,
    ...(inferredLeader && { inferredLeader }),
    ...(firstFollowedAt === undefined ? {} : { firstFollowedAt }),
    ...(epochPeriods.length === 0 && allEpochs.length > 0
      ? { knownRange: { min: Math.min(...allEpochs), max: Math.max(...allEpochs) } }
      : {}),
    pendingLogs: partlyReadLogs.length,
  };
}

/** Finds until when a quorum followed the leader of an epoch, by that leader's name. */
function lastLedIn(epoch: number, history: History): Map<string, number> {
  const { cluster } = history;
  const ends = new Map<string, number>();
  for (const leadership of leadershipsOf(cluster).filter(({ period }) => period.epoch === epoch)) {
    const last = history.phasesIn(leadership).findLast(({ quorum, witness }) => {
      const period = quorum === 'yes' ? witness?.period : undefined;
      return period?.role === 'leading'
        ? period === leadership.period
        : period && leadershipFollowedIn(period, cluster) === leadership;
    });
    if (last) ends.set(leadership.server.node, last.to);
  }
  return ends;
}

/** Formats a server's known id, address and name without duplicates: `9 · 10.255.0.143 · node9`. */
export function formatMember({ node: { myid, addresses, name } }: Member): string {
  const parts = [myid === undefined ? '' : String(myid), addresses[0] ?? '', name];
  return [...new Set(parts.filter(Boolean))].join(' · ');
}
