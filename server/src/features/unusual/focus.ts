import { countBelow } from '../../log/bisect.ts';
import type { Span } from '../../log/instant.ts';
import { runningMaxima } from '../../log/runningTotals.ts';
import { INCIDENT_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { Finding } from '../../protocol/incidents.ts';
import type { Trouble } from '../../protocol/unusual.ts';

/** How long what a line reports may go on to have effects. Only an `event` may be an effect itself. */
export type Reach = 'event' | 'action' | 'setting';

/** A line this long before trouble counts half as much as one just before it. */
const HALF_NEAR_MS = 300_000;
/** The same for a question about one moment. */
const HALF_NEAR_MOMENT_MS: Readonly<Record<Reach, number>> = {
  event: 45_000,
  action: 90_000,
  setting: 180_000,
};
/** A changed setting counts at least this much, however long before the moment it was made. */
const LASTING = 0.2;
/** A line is recent for this long. */
const RECENT_MS = 120_000;
/** Ordinary lines are listed from this long before trouble, and for this long around its start and end. */
const LEAD_MS = 600_000;
const EDGE_MS = 60_000;
const RISE_MS = 10_000;
/** What comes during trouble is more often its effect, and the first trouble may have led to the others. */
const DURING = 0.5;
const LATER_TROUBLE = 0.8;
const AFTER_TROUBLE = 0.1;

/** Converts the findings that have a time. */
export function troublesOf(findings: readonly Finding[]): Trouble[] {
  return findings
    .filter((finding) => !('undated' in finding))
    .map((finding): Trouble => {
      const servers = finding.findingType === 'problem' ? finding.lines : [finding.first, ...finding.outages];
      return {
        from: finding.from,
        to: finding.to,
        ...('open' in finding && { open: true }),
        title: finding.title,
        nodes: [...new Set(servers.flatMap(({ node }) => node ?? []))],
      };
    })
    .sort((a, b) => a.from - b.from);
}

export type TroubleTime = Pick<Trouble, 'from' | 'to' | 'open'>;

/** The line or time that the user asks about. */
export interface FocusMoment extends Span {
  readonly uri?: string | undefined;
  readonly line?: number | undefined;
  readonly text?: string | undefined;
}

/** The time of interest, and how near each moment in it is to trouble. */
export class Focus {
  /** Of the troubles and of the user's moment, in order. */
  readonly starts: readonly number[];
  readonly #span: Span;
  readonly moment: Span | undefined;
  /** For each start, the latest end of any trouble so far. */
  readonly #ends: readonly number[];

  /** Without a requested span, the time of interest ends with the user's moment, or else with the last trouble. */
  constructor(troubles: readonly TroubleTime[], { from, to }: Partial<Span> = {}, moment?: Span) {
    const all: TroubleTime[] = [...troubles, ...(moment ? [{ from: moment.from, to: -Infinity }] : [])];
    all.sort((a, b) => a.from - b.from);
    this.#ends = runningMaxima(
      all.map(({ to: end, open }) => (open ? Infinity : end + INCIDENT_TOLERANCE_MS)),
    );
    const reached = this.#ends.at(-1) ?? -Infinity;
    this.starts = all.map((trouble) => trouble.from);
    this.moment = moment;
    const endsWithTrouble = from === undefined && troubles.length > 0;
    this.#span = { from: from ?? -Infinity, to: to ?? moment?.to ?? (endsWithTrouble ? reached : Infinity) };
  }

  isDuringTrouble(at: number): boolean {
    const end = this.#ends[countBelow(this.starts, at + INCIDENT_TOLERANCE_MS) - 1];
    return end !== undefined && at <= end;
  }

  /** Whether the user's moment is in a time of high rate, or in the seconds that the rate took to rise. */
  isMomentIn({ from, to }: Span): boolean {
    return this.moment !== undefined && from - RISE_MS <= this.moment.to && this.moment.from <= to;
  }

  /** Returns how long after a time the next trouble starts. In a typed minute, that may be at its end. */
  leadMs(at: number): number {
    const next = this.starts[this.#nextStart(at)] ?? Infinity;
    const { from, to = -Infinity } = this.moment ?? {};
    const isMomentNext = from !== undefined && at <= to && (next === from || next > to);
    return Math.max(0, isMomentNext ? to - Math.min(at, from) : next - at);
  }

  /** Whether a time is in the user's moment, or close to it or to the start of trouble. */
  isRecent(at: number): boolean {
    if (this.moment && at >= this.moment.from) return true;
    return this.starts.some((start) => Math.abs(start - at) <= RECENT_MS);
  }

  /** Whether a time is shortly before trouble, or around its start or end. */
  isAtTrouble(at: number): boolean {
    if (this.starts.length === 0) return true;
    const next = countBelow(this.starts, at - EDGE_MS);
    const nextStart = this.starts[next];
    if (nextStart !== undefined && nextStart - at <= LEAD_MS) return true;
    const previousEnd = this.#ends[next - 1];
    return previousEnd !== undefined && Math.abs(previousEnd - at) <= EDGE_MS;
  }

  /** Returns 1 just before the first trouble or the user's moment, less elsewhere, and 0 outside the time of interest. */
  nearness(at: number, reach: Reach = 'event'): number {
    const { starts, moment } = this;
    if (at < this.#span.from || at > this.#span.to) return 0;
    if (starts.length === 0) return 1;
    const next = this.#nextStart(at);
    const halfMs = moment ? HALF_NEAR_MOMENT_MS[reach] : HALF_NEAR_MS;
    const near = (index: number): number => {
      const start = starts[index];
      if (start === undefined) return 0;
      return (index === 0 || moment ? 1 : LATER_TROUBLE) / (1 + Math.abs(start - at) / halfMs);
    };
    const isDuring = this.isDuringTrouble(at);
    if (!moment) return Math.max(near(next), near(next - 1) * (isDuring ? DURING : AFTER_TROUBLE));
    // The start of trouble is only the last sign of health, so its trigger may come a little later.
    const fade = at >= moment.from ? 1 : Math.max(near(next), reach === 'event' ? 0 : near(next - 1));
    if (reach === 'setting') return LASTING + (1 - LASTING) * fade;
    return fade * (reach === 'event' && isDuring && next > 0 ? DURING : 1);
  }

  /** A log in whole seconds may show a trigger just after the start. */
  #nextStart(at: number): number {
    return countBelow(this.starts, at - 1_000);
  }
}
