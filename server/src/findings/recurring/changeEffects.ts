import { t } from '#translate';
import { chanceOfAtMost } from '../../facts/recurring/chance.ts';
import { type ActiveHours, activeHours, firstOfBursts, timeWithin } from '../../facts/recurring/rhythm.ts';
import { countBelow } from '../../log/bisect.ts';
import { offsetMinutes } from '../../log/zone.ts';
import type { Change } from '../../protocol/incidents.ts';
import { paragraph, formatRoughly } from '../sentences.ts';

type Judgement = Pick<Change, 'verdict' | 'verdictWords' | 'observedAfterMs'>;

/** The history of a recurring fault, used to judge whether an operator's change had an effect on it. */
export interface Observation {
  /** When the occurrences began, in order. Empty if nothing recurs. */
  readonly starts: readonly number[];
  /** The periods in which an occurrence would be visible, in order and without overlaps. */
  readonly covered: readonly { readonly from: number; readonly to: number }[];
  /** The start times of incidents that have a different diagnosis but may be the same fault. */
  readonly lookalikes: readonly number[];
  /** The start times of the same fault on other servers. */
  readonly elsewhere: readonly number[];
  /** The time zone of the servers, whose days and hours a fault may follow. */
  readonly zone: string;
  /** The end of the logs, or of the requested time range. */
  readonly end: number;
  /** True if lines are missing in those periods, so that they cannot prove an absence. */
  readonly isExcerpt: boolean;
}

/**
 * Significance levels. A time without occurrences, or a different rate, is attributed to a change only if its
 * probability by chance is at most this.
 */
const MAX_CHANCE_OF_QUIET = 0.1;
const MAX_CHANCE_OF_RATE = 0.05;
/** A rate that changes by less than this factor counts as unchanged. */
const MIN_FACTOR = 2;
/** "No effect" needs too many occurrences for a rate that fell by this factor. */
const STRONG_FACTOR = 5;
const MIN_OCCURRENCES_BEFORE = 2;

interface Period {
  readonly count: number;
  /** The time that the logs cover, and the part of it in the hours in which the fault occurs. */
  readonly ms: number;
  readonly activeMs: number;
  readonly countElsewhere: number;
}

/**
 * Judges an operator's changes, given as times in ascending order, with the exact test for two Poisson rates.
 * The rate from a change to the next one is compared with the earlier rate, counted from the last change that
 * had an effect.
 */
export function judgeChanges(instants: readonly number[], observation: Observation): Judgement[] {
  const { covered, isExcerpt, lookalikes, elsewhere, zone, end } = observation;
  const local = (at: number): number => at + offsetMinutes(zone, at) * 60_000;
  const coveredMs = (from: number, to: number, hours?: ActiveHours): number =>
    covered.reduce((sum, span) => {
      const first = Math.max(from, span.from);
      const last = Math.min(to, span.to);
      if (last <= first) return sum;
      return sum + (hours ? timeWithin(hours, { from: local(first), to: local(last) }) : last - first);
    }, 0);
  const all = observation.starts;
  const starts = isExcerpt ? all : firstOfBursts(all, coveredMs(-Infinity, all.at(-1) ?? 0), instants);
  const hours = activeHours(starts.map(local));
  const countBefore = (at: number): number => countBelow(starts, at);
  const periodOf = (from: number, to: number): Period => ({
    count: countBefore(to) - countBefore(from),
    ms: coveredMs(from, to),
    activeMs: coveredMs(from, to, hours),
    countElsewhere: elsewhere.filter((start) => start >= from && start < to).length,
  });
  let baselineStart = -Infinity;
  return instants.map((at, index) => {
    const next = instants[index + 1] ?? Infinity;
    const before = periodOf(baselineStart, at);
    const after = periodOf(at, next);
    const last = all.findLast((start) => start < at) ?? -Infinity;
    const situation = {
      before,
      after,
      hours,
      elapsedMs: Math.min(end, next) - at,
      isLast: next >= end,
      laterCount: periodOf(next, Infinity).count,
      quietBefore: periodOf(Math.max(baselineStart, last + 1), at),
      lookalikeCount: lookalikes.filter((start) => start >= at && start < next).length,
      followsUntestedChange: (instants[index - 1] ?? -Infinity) > last,
    };
    const judge = isExcerpt ? judgeByExcerpts : judgeByRates;
    const [verdict, verdictWords] = withoutLogs(at, end) ?? withoutRepeats(starts) ?? judge(situation);
    if (verdict === 'helped' || verdict === 'worse') baselineStart = at;
    const bursts = starts.length < all.length && at < end && t('A burst counts once.');
    return {
      verdict,
      verdictWords: paragraph([verdictWords, bursts]),
      observedAfterMs: Math.max(0, Math.min(end, next) - at),
    };
  });
}

type VerdictWithText = readonly [Change['verdict'], string];

function withoutLogs(at: number, end: number): VerdictWithText | undefined {
  if (at < end) return undefined;
  return ['unknown', t('No verdict: the logs end {0} before it. Add later logs.', formatRoughly(at - end))];
}

const withoutRepeats = (starts: readonly number[]): VerdictWithText | undefined =>
  starts.length === 0 ? ['unknown', t('No verdict: no fault repeats in these logs.')] : undefined;

const tooFewBefore = (): VerdictWithText => [
  'unknown',
  t('No verdict: the logs show too few occurrences before it. Add earlier logs.'),
];

/** The occurrences before and after one change. */
interface Situation {
  readonly before: Period;
  /** Up to the next change. */
  readonly after: Period;
  /** The length of that period, whether or not the logs cover it. */
  readonly elapsedMs: number;
  readonly hours: ActiveHours | undefined;
  /** True if the logs end before the next change. */
  readonly isLast: boolean;
  /** Occurrences after the next change. */
  readonly laterCount: number;
  /** The number of similar incidents, up to the next change. */
  readonly lookalikeCount: number;
  /** From the last occurrence to the change. */
  readonly quietBefore: Period;
  /** True if there was no occurrence since the change before this one. */
  readonly followsUntestedChange: boolean;
}

function judgeByExcerpts({ before, after, laterCount }: Situation): VerdictWithText {
  if (before.count === 0) return tooFewBefore();
  if (after.count > 0)
    return [
      'no-effect',
      t('Did not end it: the excerpts show {0} more in {1}.', after.count, formatRoughly(after.ms)),
    ];
  return laterCount > 0
    ? ['no-effect', t('Did not end it: it happened again after the next change.')]
    : ['unknown', t('No verdict: excerpts cannot show that it stopped. Add the whole server logs.')];
}

function judgeByRates(situation: Situation): VerdictWithText {
  const { before, after, isLast } = situation;
  const counts = t(
    '{0} in {1} before, {2} in {3} after',
    before.count,
    formatRoughly(before.ms),
    after.count,
    formatRoughly(after.ms),
  );
  const total = before.count + after.count;
  const share = after.activeMs / (before.activeMs + after.activeMs);
  const factor = (after.count * before.activeMs) / (before.count * after.activeMs);
  if (factor >= MIN_FACTOR && chanceOfAtMost(before.count, total, 1 - share) <= MAX_CHANCE_OF_RATE)
    return ['worse', t('Probably worse: {0}.', counts)];
  const shareIfRare = share / (share + STRONG_FACTOR * (1 - share));
  const isStillFrequent = chanceOfAtMost(before.count, total, 1 - shareIfRare) <= MAX_CHANCE_OF_QUIET;
  if (before.count > 0 && factor > 1 / MIN_FACTOR && isStillFrequent)
    return ['no-effect', t('No effect: {0}.', counts)];
  if (before.count < MIN_OCCURRENCES_BEFORE) return tooFewBefore();
  if (situation.lookalikeCount > 0)
    return ['unknown', t('{0}, but the server also dropped out in a similar way.', counts)];
  if (after.ms === 0) return ['unknown', t('The logs do not show the server in service after it.')];
  if (after.countElsewhere * before.ms > MIN_FACTOR * before.countElsewhere * after.ms)
    return [
      'unknown',
      t('It may only have moved: {0}, but {1} on other servers since.', counts, after.countElsewhere),
    ];
  if (after.count === 0 && after.ms < situation.elapsedMs / 2)
    return [
      'unknown',
      t(
        'The logs show the server in service for only {0} of the {1} after it.',
        formatRoughly(after.ms),
        formatRoughly(situation.elapsedMs),
      ),
    ];
  if (after.count === 0) return judgeWithoutOccurrences(situation);
  if (factor <= 1 / MIN_FACTOR && chanceOfAtMost(after.count, total, share) <= MAX_CHANCE_OF_RATE)
    return ['helped', t('Probably helped, but did not end it: {0}.', counts)];
  return [
    isLast ? 'too-early' : 'unknown',
    t('Did not end it, and too few to tell whether it is rarer: {0}.', counts),
  ];
}

/** Judges a change after which the fault did not occur again. */
function judgeWithoutOccurrences({
  before,
  after,
  hours,
  isLast,
  laterCount,
  quietBefore,
  followsUntestedChange,
}: Situation): VerdictWithText {
  const quietNeededMs = (ms: number): number =>
    Math.max(hours?.lengthMs ?? 0, ms * (MAX_CHANCE_OF_QUIET ** (-1 / before.count) - 1));
  if (quietBefore.activeMs >= quietNeededMs(before.activeMs - quietBefore.activeMs))
    return ['unknown', t('It had already stopped {0} earlier.', formatRoughly(quietBefore.ms))];
  const neededMs = quietNeededMs(before.activeMs);
  if (after.activeMs >= neededMs) {
    const expected = Math.round((before.count * after.activeMs) / before.activeMs);
    return [
      'helped',
      paragraph([
        t('Probably helped: none in {0} since, where {1} were expected.', formatRoughly(after.ms), expected),
        followsUntestedChange && t('The change before it may be the reason.'),
        laterCount > 0 && t('It came back after a later change.'),
      ]),
    ];
  }
  if (isLast && hours) return ['too-early', waitForHoursText(hours, neededMs - after.activeMs)];
  return isLast
    ? [
        'too-early',
        t(
          'Too early to tell: none in {0} since. Wait at least another {1}.',
          formatRoughly(after.ms),
          formatRoughly(Math.max(1000, neededMs - after.ms)),
        ),
      ]
    : ['unknown', t('No verdict: the next change came too soon.')];
}

function waitForHoursText({ from, lengthMs, isWeekdays }: ActiveHours, missingMs: number): string {
  const timeOfDay = (ms: number): string => new Date(ms).toISOString().slice(11, 16);
  const values = [timeOfDay(from), timeOfDay(from + lengthMs), Math.ceil(missingMs / lengthMs)];
  return isWeekdays
    ? t(
        'Too early to tell: it occurred only on weekdays between {0} and {1}. Wait for {2} more of those.',
        ...values,
      )
    : t(
        'Too early to tell: it occurred only between {0} and {1}. Wait for {2} more of those periods.',
        ...values,
      );
}
