import type { Instant, Interval } from '../../log/instant.ts';
import type { Member } from './ensemble.ts';
import type { RolePeriod } from './roles.ts';

/** The tolerance for clock differences and for the time that servers take to notice a loss, in ms. */
export const TOLERANCE_MS = 2_000;

/**
 * A period after the end of a server's own log, in which the other servers' logs show that it was gone. It
 * lasts from when they lost contact with it to the end of their logs.
 */
export interface Absence extends Interval {
  /** True if they saw its process end, false if it merely stopped responding. */
  readonly hasEnded: boolean;
}

/** The absence of each server, by its myid. */
export type Absences = ReadonlyMap<number | undefined, Absence>;

/** Extends a server's last role to the start of its absence, and appends a `down` period. */
export function withAbsence(
  periods: readonly RolePeriod[],
  absence: Absence | undefined,
): readonly RolePeriod[] {
  const last = periods.at(-1);
  if (!last || !absence || absence.from < last.to) return periods;
  const { from, to } = absence;
  return [...periods.slice(0, -1), { ...last, to: from }, { role: 'down', from, to }];
}

/** A forward cursor over one voter's roles. Call `moveTo` with an instant, then read the getters. */
export class VoterHistory {
  readonly voter: Member;
  readonly #periods: readonly RolePeriod[];
  readonly #absence: Absence | undefined;
  #next = 0;
  #at = -Infinity;
  #current: RolePeriod | undefined;
  /** Whether the current instant is outside the log. */
  #isOutside = true;

  constructor(voter: Member, absence?: Absence) {
    this.voter = voter;
    this.#absence = absence;
    this.#periods = withAbsence(voter.periods, absence);
    const [first] = voter.periods;
    if (first?.beganBefore) this.#current = first;
  }

  /**
   * The current role. After the log's end, it is the last role. Before its start, it is the role that began
   * before the log.
   */
  get current(): RolePeriod | undefined {
    return this.#current;
  }

  /**
   * Whether the server's state is unknown, because no log covers this instant. Before a log that begins with
   * a server start, it was down.
   */
  get isUnknown(): boolean {
    return this.#current
      ? this.#isOutside || this.#current.role === 'unknown'
      : this.#upcoming?.role !== 'starting';
  }

  /** All instants at which something changes. */
  bounds(): Instant[] {
    return this.#periods.flatMap((period) => {
      const begins = servingSince(period);
      return begins === undefined ? [period.from, period.to] : [period.from, begins, period.to];
    });
  }

  /** Advances to a later instant. */
  moveTo(at: Instant): void {
    const periods = this.#periods;
    while ((periods[this.#next]?.from ?? Infinity) <= at) this.#current = periods[this.#next++];
    this.#at = at;
    this.#isOutside = this.#next === 0 || (this.#next === periods.length && at >= (this.#current?.to ?? 0));
  }

  get isServing(): boolean {
    const begins = this.#current && servingSince(this.#current);
    return begins !== undefined && (begins <= this.#at || this.#next === 0);
  }

  /** Whether it can vote for a new leader now, or will in a moment. */
  get canElect(): boolean {
    if (!this.#current) return false;
    const { role, to } = this.#current;
    if (role === 'looking') return true;
    if (role !== 'following' && role !== 'leading') return false;
    const began = servingSince(this.#current) ?? Infinity;
    // Learners may log that they are serving before their leader does.
    return (
      this.#at - began <= TOLERANCE_MS ||
      (to - this.#at <= TOLERANCE_MS && this.#upcoming?.role === 'looking')
    );
  }

  /**
   * When it disappeared, if it was the leader and left its connections open. Its followers then wait for
   * their timeout.
   */
  get vanishedAsLeader(): Instant | undefined {
    return this.#current?.startsAtLastRecord && this.#periods[this.#next - 2]?.role === 'leading'
      ? this.#current.from
      : undefined;
  }

  /** Whether it led until a part of its log that is missing or was not read. */
  get mayStillLead(): boolean {
    let knownIndex = this.#next - 1;
    while (this.#periods[knownIndex]?.role === 'unknown') knownIndex--;
    return this.#current?.role === 'unknown' && this.#periods[knownIndex]?.role === 'leading';
  }

  /** Whether it has stopped responding to the others for an unknown reason. */
  get isUnresponsive(): boolean {
    return this.#absence?.hasEnded === false && this.#at >= this.#absence.from;
  }

  /** Whether its process ends now, or will in a moment. */
  get isEnding(): boolean {
    const imminent =
      this.#current && this.#current.to - this.#at <= TOLERANCE_MS ? this.#upcoming : undefined;
    return this.#current?.role === 'down' || imminent?.role === 'down';
  }

  get #upcoming(): RolePeriod | undefined {
    return this.#periods[this.#next];
  }
}

/** Returns when a server began to serve in a working cluster. Undefined if it never did in this role. */
export function servingSince({
  role,
  servingFrom,
  beganBefore,
  epoch,
  from,
}: RolePeriod): Instant | undefined {
  if (role !== 'leading' && role !== 'following') return undefined;
  // Leaders before 3.6 log only their epoch, not when they begin to serve.
  return servingFrom ?? (beganBefore || (role === 'leading' && epoch !== undefined) ? from : undefined);
}
