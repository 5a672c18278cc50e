import { t } from '@vscode/l10n';
import { chanceOfAtMost } from '../../facts/recurring/chance.ts';
import { bisect } from '../../log/bisect.ts';
import type { Change } from '../../protocol/incidents.ts';
import { paragraph, formatRoughly } from './sentences.ts';

type Judgement = Pick<Change, 'verdict' | 'verdictWords' | 'observedAfterMs'>;

/** The history of a recurring fault, used to judge whether an operator's change had an effect on it. */
export interface Observation {
  /** When the occurrences began, in order. Empty if nothing recurs. */
  readonly starts: readonly number[];
  /** The periods in which an occurrence would be visible, in order and without overlaps. */
  readonly covered: readonly { readonly from: number; readonly to: number }[];
  /** The start times of incidents that have a different diagnosis but may be the same fault. */
  readonly lookalikes: readonly number[];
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
const MIN_OCCURRENCES_BEFORE = 2;

interface Period {
  readonly count: number;
  readonly ms: number;
}

/**
 * Judges an operator's changes, given as times in ascending order, with the exact test for two Poisson rates.
 * The rate from a change to the next one is compared with the earlier rate, counted from the last change that
 * had an effect.
 */
export function judgeChanges(instants: readonly number[], observation: Observation): Judgement[] {
  const { starts, covered, isExcerpt, lookalikes, end } = observation;
  const countBefore = (at: number): number =>
    bisect(starts.length, (index) => (starts[index] ?? Infinity) >= at);
  const periodOf = (from: number, to: number): Period => ({
    count: countBefore(to) - countBefore(from),
    ms: covered.reduce(
      (sum, span) => sum + Math.max(0, Math.min(to, span.to) - Math.max(from, span.from)),
      0,
    ),
  });
  let baselineStart = -Infinity;
  return instants.map((at, index) => {
    const next = instants[index + 1] ?? Infinity;
    const [before, after] = [periodOf(baselineStart, at), periodOf(at, next)];
    const last = starts[countBefore(at) - 1] ?? -Infinity;
    const situation = {
      before,
      after,
      isLast: next >= end,
      laterCount: periodOf(next, Infinity).count,
      quietBefore: periodOf(Math.max(baselineStart, last + 1), at),
      lookalikeCount: lookalikes.filter((start) => start >= at && start < next).length,
      followsUntestedChange: (instants[index - 1] ?? -Infinity) > last,
    };
    const [verdict, verdictWords]: VerdictWithText =
      at >= end
        ? ['unknown', t('Effect unknown: the logs end {0} before it.', formatRoughly(at - end))]
        : starts.length === 0
          ? [
              'unknown',
              t(
                'Effect unknown: nothing recurs to compare. The logs cover {0} after it.',
                formatRoughly(after.ms),
              ),
            ]
          : isExcerpt
            ? judgeByExcerpts(situation)
            : judgeByRates(situation);
    if (verdict === 'helped' || verdict === 'worse') baselineStart = at;
    return { verdict, verdictWords, observedAfterMs: Math.max(0, Math.min(end, next) - at) };
  });
}

type VerdictWithText = readonly [Change['verdict'], string];

/** The occurrences before and after one change. */
interface Situation {
  readonly before: Period;
  /** Up to the next change. */
  readonly after: Period;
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
  if (before.count === 0) return ['unknown', t('Effect unknown: the excerpts show no occurrence before it.')];
  if (after.count > 0)
    return [
      'no-effect',
      t('Did not end it: the excerpts show {0} more in {1}.', after.count, formatRoughly(after.ms)),
    ];
  return laterCount > 0
    ? ['no-effect', t('Did not end it: it happened again after the next change.')]
    : [
        'unknown',
        t(
          'Effect unknown: excerpts cannot show that it stopped, and these cover only {0} after it.',
          formatRoughly(after.ms),
        ),
      ];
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
  const [total, share] = [before.count + after.count, after.ms / (before.ms + after.ms)];
  const factor = (after.count * before.ms) / (before.count * after.ms);
  if (factor >= MIN_FACTOR && chanceOfAtMost(before.count, total, 1 - share) <= MAX_CHANCE_OF_RATE)
    return ['worse', t('Probably worse: {0}.', counts)];
  if (before.count > 0 && factor > 1 / MIN_FACTOR) return ['no-effect', t('No effect: {0}.', counts)];
  if (before.count < MIN_OCCURRENCES_BEFORE)
    return ['unknown', t('Effect unknown: too few before it to compare ({0}).', counts)];
  if (situation.lookalikeCount > 0)
    return ['unknown', t('Effect unknown: {0}, but the server also dropped out in a similar way.', counts)];
  if (after.ms === 0)
    return ['unknown', t('Effect unknown: the logs do not show the server in service after it.')];
  if (after.count === 0) return judgeWithoutOccurrences(situation);
  if (chanceOfAtMost(after.count, total, share) <= MAX_CHANCE_OF_RATE)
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
  isLast,
  laterCount,
  quietBefore,
  followsUntestedChange,
}: Situation): VerdictWithText {
  const quietNeededMs = (ms: number): number => ms * (MAX_CHANCE_OF_QUIET ** (-1 / before.count) - 1);
  if (quietBefore.ms >= quietNeededMs(before.ms - quietBefore.ms))
    return [
      'unknown',
      t('Effect unknown: it had already stopped {0} earlier.', formatRoughly(quietBefore.ms)),
    ];
  const neededMs = quietNeededMs(before.ms);
  if (after.ms >= neededMs) {
    const expected = Math.round((before.count * after.ms) / before.ms);
    return [
      'helped',
      paragraph([
        t('Probably helped: none in {0} since, where {1} were expected.', formatRoughly(after.ms), expected),
        followsUntestedChange && t('The change before it may be the reason.'),
        laterCount > 0 && t('It came back after a later change.'),
      ]),
    ];
  }
  return isLast
    ? [
        'too-early',
        t(
          'Too early to tell: none in {0} since. Wait at least another {1}.',
          formatRoughly(after.ms),
          formatRoughly(Math.max(1000, neededMs - after.ms)),
        ),
      ]
    : [
        'unknown',
        t(
          'Effect unknown: none in the {0} until the next change, which is too short to tell.',
          formatRoughly(after.ms),
        ),
      ];
}
