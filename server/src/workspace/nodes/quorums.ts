import { hasGroupMajority, type QuorumConfig } from '../../zookeeper/quorumConfig.ts';
import { firstIndexWhere } from '../../log/bisect.ts';
import { instant, type Interval } from '../../log/instant.ts';
import type { Ensemble } from './ensemble.ts';
import { type Membership, membershipOf } from './membership.ts';
import { type RolePeriod, servingSince } from './roles.ts';

/** A server that may have a vote. */
export interface QuorumMember {
  readonly myid: number | undefined;
  readonly periods: readonly RolePeriod[];
  /** Whether it is an observer. Used only if its log shows no role. */
  readonly isObserver?: boolean;
  readonly isUnlisted?: boolean;
}

const MEMBER_ROLES: ReadonlySet<RolePeriod['role']> = new Set(['leading', 'following', 'observing']);

/** Whether a server is leading, following or observing in a period. */
export const isMemberRole = ({ role }: RolePeriod): boolean => MEMBER_ROLES.has(role);

/** A leader notices a silent follower at most this many ticks after syncLimit. */
const SLACK_TICKS = 3;

/** Decides whether a set of servers is a quorum at an instant. */
export class Quorums<Server extends QuorumMember> {
  readonly #membership: Membership;
  /** Each server's periods as leader, follower or observer. */
  readonly #roles: ReadonlyMap<Server, readonly RolePeriod[]>;
  /** A leader without a quorum steps down within this time, in ms. */
  readonly #stepDownMs: number;
  /** By myid: when the servers that a static configuration did not always list were members. */
  readonly #memberSpans: ReadonlyMap<number | undefined, Interval> | undefined;

  constructor(
    servers: readonly Server[],
    ensemble: Ensemble,
    memberSpans?: ReadonlyMap<number | undefined, Interval>,
  ) {
    this.#memberSpans = memberSpans;
    this.#membership = membershipOf(ensemble);
    this.#roles = new Map(servers.map((server) => [server, server.periods.filter(isMemberRole)]));
    const largest = (name: string, usual: number): number =>
      ensemble.members
        .flatMap(({ node }) => node.facts.filter(({ trait }) => trait === name))
        .reduce((max, { value }) => Math.max(max, Number(value) || 0), 0) || usual;
    this.#stepDownMs = largest('tickTime', 2_000) * (largest('syncLimit', 5) + SLACK_TICKS);
  }

  /** Returns the voting servers at an instant, from the dynamic configuration or else from their roles. */
  votersAt(at: number): Server[] {
    const config = this.#configAt(at);
    return [...this.#roles.keys()].filter((server) => {
      if (config && server.myid !== undefined) return config.roles.get(server.myid) === 'voter';
      if (server.isUnlisted) return false;
      const span = this.#memberSpans?.get(server.myid);
      if (span && (at < span.from || at > span.to - 1)) return false;
      const period = this.#roleAt(server, at) ?? this.#roles.get(server)?.[0];
      // A role that was inferred from peers does not distinguish observers from followers.
      return period && (period.knownUntil === undefined || period.role === 'observing')
        ? period.role !== 'observing'
        : server.isObserver !== true;
    });
  }

  /**
   * Whether the number of servers is known. It always is if a configuration lists them. Otherwise:
   * - If some voters have no log, the number of voters must be odd.
   * - If all have logs and any had a role, one of them must have been the leader.
   */
  get isSizeKnown(): boolean {
    if (this.#membership.isListed) return true;
    const voters = this.votersAt(Infinity);
    if (voters.some(({ periods }) => periods.every(({ knownUntil }) => knownUntil !== undefined)))
      return voters.length % 2 === 1;
    const roles = [...this.#roles.values()];
    return (
      roles.every(({ length }) => length === 0) ||
      roles.some((serverRoles) => serverRoles.some(({ role }) => role === 'leading'))
    );
  }

  /** Whether a reconfiguration has left the voters unknown, because its zoo.cfg.dynamic.* is missing. */
  areVotersUnknownAt(at: number): boolean {
    const last = this.#membership.reconfigurations.findLast((change) => change.at <= at);
    return last !== undefined && last.after === undefined;
  }

  /** Whether the voters that pass `isUp` form a quorum, according to the configuration. */
  isQuorum(isUp: (server: Server) => boolean, at: number): boolean {
    const voters = this.votersAt(at);
    const up = voters.filter(isUp);
    const { groups } = this.#configAt(at) ?? this.#membership;
    if (groups.length > 0) return hasGroupMajority(groups, (id) => up.some(({ myid }) => myid === id));
    if (this.#membership.areWeightsUnknown) return up.length === voters.length;
    if (up.length > voters.length / 2) return true;
    // The oracle lets one of two servers lead alone, and only its role shows the oracle's answer.
    return this.#membership.hasOracle && voters.length === 2 && up.some((server) => this.#leads(server, at));
  }

  /** Whether the voters that pass `isUp` may form a quorum. With unknown weights, any one of them may. */
  mayBeQuorum(isUp: (server: Server) => boolean, at: number): boolean {
    return this.#membership.areWeightsUnknown ? this.votersAt(at).some(isUp) : this.isQuorum(isUp, at);
  }

  /**
   * Finds the parts of a span in which a leader must have had a quorum, whatever the configuration suggests.
   * The proof is that it kept leading for longer than syncLimit. `isUp` rules out leaders that are known to
   * have failed.
   */
  spansWithQuorum({ from, to }: Interval, isUp: (server: Server) => boolean = () => true): Interval[] {
    if (to - from <= this.#stepDownMs) return [];
    // If the leader has no log, a follower that keeps following shows the same.
    const hasLeader = [...this.#roles.values()].some((roles) =>
      roles.some(
        (period) => period.role === 'leading' && period.from < to && period.to >= from - this.#stepDownMs,
      ),
    );
    return [...this.#roles].flatMap(([server, roles]) =>
      roles.flatMap((period) => {
        const start = Math.max(from, servingSince(period) ?? Infinity);
        const isLongEnough = (until: number): boolean => Math.min(to, until) - start > this.#stepDownMs;
        if (
          period.role !== (hasLeader ? 'leading' : 'following') ||
          !isLongEnough(period.to) ||
          !isUp(server)
        )
          return [];
        const next = server.periods[server.periods.indexOf(period) + 1];
        const isConfirmed = hasLeader
          ? isLongEnough(this.#confirmedUntil(server, period, next))
          : !next || period.to > to + this.#stepDownMs;
        if (!isConfirmed) return [];
        const end = next ? Math.min(to, period.to) : to;
        return { from: instant(start), to: instant(end) };
      }),
    );
  }

  /**
   * Trims from the start of a span the time that a leader needs to step down after losing its quorum. No
   * writes can be proposed in the rest.
   */
  afterStepDown({ from, to }: Interval): Interval {
    return { from: instant(from + this.#stepDownMs), to };
  }

  /**
   * Returns when a leader really stopped leading, or -Infinity if another leader took over during its term.
   * Its own log is not enough: a frozen leader keeps its role there while its followers leave.
   */
  #confirmedUntil(leader: Server, leadership: RolePeriod, next: RolePeriod | undefined): number {
    const others = [...this.#roles.keys()].filter((server) => server !== leader);
    const overlapping = others.flatMap(({ periods }) =>
      periods.filter(({ from, to }) => from < leadership.to && to > leadership.from),
    );
    if (
      overlapping.some((period) => period.role === 'leading' && (period.servingFrom ?? 0) > leadership.from)
    )
      return -Infinity;
    const end = next?.silentSince ?? leadership.to;
    // The leader's own log outranks a role that only votes show.
    const isElecting = overlapping.some(
      ({ role, to, knownUntil }) => role === 'looking' && to >= end && knownUntil === undefined,
    );
    if (next?.role !== 'looking' && !isElecting) return end;
    const followerPeriods = overlapping.filter(
      (period) => period.role === 'following' && servingSince(period) !== undefined,
    );
    return Math.min(
      end,
      followerPeriods.reduce((last, { to }) => Math.max(last, to), -Infinity),
    );
  }

  #configAt(at: number): QuorumConfig | undefined {
    const { initial, reconfigurations } = this.#membership;
    const last = reconfigurations.findLast((change) => change.at <= at);
    return last ? last.after : initial;
  }

  /** Returns the last role that began at or before an instant. */
  #roleAt(server: Server, at: number): RolePeriod | undefined {
    const roles = this.#roles.get(server) ?? [];
    return roles[firstIndexWhere(roles, (each) => each.from > at) - 1];
  }

  #leads(server: Server, at: number): boolean {
    const period = this.#roleAt(server, at);
    return period?.role === 'leading' && (at < period.to || period === server.periods.at(-1));
  }
}
