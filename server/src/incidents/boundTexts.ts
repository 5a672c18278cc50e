import { t } from '#translate';
import type { Cluster } from '../facts/cluster.ts';
import { type Absence, absenceOf } from '../facts/state/history/absence.ts';
import { STATE_TOLERANCE_MS } from '../facts/state/history/coverage.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { GroupedIncident } from './classify.ts';

/** What is known about a duration. */
export interface Bounds {
  readonly atLeastMs: number;
  /** Infinite if there is no upper bound. */
  readonly atMostMs: number;
  /** How its start is known. */
  readonly start: Absence['start'];
}

/** A shorter interruption goes unnoticed, in ms. */
export const MIN_NOTICEABLE_MS = 50;

/** A restart is given as a range only if it certainly took this long, and may have taken this much longer. */
const MIN_RANGE_MS = 60_000;

/** Words a duration no more exactly than it is known: `3 s`, `about 3 s`, `at least 3 s`, `3 s to 9 s`. */
export function formatBounds({ atLeastMs, atMostMs, start }: Bounds): string {
  const least = formatDuration(atLeastMs);
  const most = (): string => formatDuration(atMostMs);
  if (atMostMs === Infinity || start === 'assumed') return t('at least {0}', least);
  const spreadMs = atMostMs - atLeastMs;
  if (
    (start === 'earliest' && (atLeastMs < MIN_RANGE_MS || spreadMs < MIN_RANGE_MS)) ||
    (spreadMs >= MIN_NOTICEABLE_MS && atLeastMs < STATE_TOLERANCE_MS)
  )
    return t('at most {0}', most());
  if (spreadMs > STATE_TOLERANCE_MS && formatRounded(atLeastMs) !== formatRounded(atMostMs))
    return t('{0} to {1}', formatRounded(atLeastMs), formatRounded(atMostMs));
  return start === 'estimate' || spreadMs >= MIN_NOTICEABLE_MS
    ? t('about {0}', formatRounded(atMostMs))
    : most();
}

/** Rounds to whole seconds from 2 s on. */
const formatRounded = (ms: number): string =>
  formatDuration(ms < 2_000 ? ms : Math.round(ms / 1_000) * 1_000);

/** The bounds of the time from the start of an incident until its last server was back. */
export function durationBounds(
  { from, to, primary, outages }: Pick<GroupedIncident, 'from' | 'to' | 'primary' | 'outages'>,
  cluster: Cluster,
): Bounds {
  const absences = outages.map((outage) => absenceOf(outage, cluster));
  const { start } = absenceOf(primary, cluster);
  let certainFrom: number = from;
  if (start === 'earliest' || start === 'assumed') certainFrom = absenceOf(primary, cluster).certain.from;
  if (start === 'latest')
    certainFrom = Math.min(primary.from, ...absences.map(({ certain }) => certain.from));
  const certainTo = absences.reduce((last, { certain }) => Math.max(last, certain.to), -Infinity);
  const mayBeLonger = start === 'latest' || absences.some(({ end }) => end === 'earliest');
  return {
    atLeastMs: Math.max(0, Math.min(to, certainTo) - certainFrom),
    atMostMs: mayBeLonger ? Infinity : to - from,
    start,
  };
}
