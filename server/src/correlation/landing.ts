import { t } from '#translate';
import type { Clock } from '../log/clock.ts';
import { type Instant, shift } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import { formatMoment } from '../log/zone.ts';
import type { Landing } from '../protocol/correlation.ts';
import { formatSpan } from '../protocol/spans.ts';

/** Where a log's nearest record is relative to the pivot (its landing), with an explanation. */
export interface LandingDescription {
  readonly landing: Landing;
  readonly explanation: string;
  /** The part of the explanation that is not about the distance. */
  readonly remark?: string;
}

/** The records of a log around the pivot. Distances are in ms and never negative. */
export interface Surroundings {
  readonly pivot: Instant;
  /** The time zone in which times are shown. */
  readonly zone: string;
  /** Distance to the nearest record at or before the pivot, and after it. */
  readonly before: number | undefined;
  readonly after: number | undefined;
  /** The resolution of the log's timestamps, in ms. */
  readonly resolution: number;
  /** For a log without dates of its own: how its dates were inferred, and their margin of error. */
  readonly dating?: { readonly plusMinusMs: number; readonly reason: string } | undefined;
  /** How far the window extends before and after the pivot. */
  readonly reach: { readonly before: number; readonly after: number };
  readonly extent: Extent;
}

/** A whole log, one file of a rotated log, or the lines that notes quote from a log. */
export type Extent = 'log' | 'file' | 'quoted';

function lastEntryText(extent: Extent): string {
  if (extent === 'quoted') return t('the last quoted entry');
  return extent === 'file' ? t('the last entry in this file') : t('the last entry in this log');
}

function firstEntryText(extent: Extent): string {
  if (extent === 'quoted') return t('the first quoted entry');
  return extent === 'file' ? t('the first entry in this file') : t('the first entry in this log');
}

/**
 * Describes where a log's nearest record is relative to the pivot. If the log was dated from other logs, the
 * explanation says how, and the landing is never `exact`.
 */
export function describeLanding(surroundings: Surroundings): LandingDescription {
  const { dating, before = Infinity, after = Infinity } = surroundings;
  if (!dating) return describeDistance(surroundings);
  const { plusMinusMs, reason } = dating;
  const nearestMs = Math.min(before, after);
  const description: LandingDescription =
    nearestMs <= plusMinusMs
      ? {
          landing: before <= after ? 'before' : 'after',
          explanation: t('same time, within the margin of error'),
        }
      : describeDistance({ ...surroundings, resolution: 0 });
  return { ...description, explanation: [description.explanation, reason].join(t('; ')) };
}

function describeDistance({
  pivot,
  zone,
  before,
  after,
  resolution,
  reach,
  extent,
}: Surroundings): LandingDescription {
  const nearestMs = Math.min(before ?? Infinity, after ?? Infinity);
  if (nearestMs < resolution) {
    return { landing: 'exact', explanation: resolution >= 1000 ? t('same second') : t('same millisecond') };
  }
  if (after === undefined && before !== undefined) {
    if (before > reach.before) {
      const end = formatRelativeTo(pivot, shift(pivot, -before), zone);
      return { landing: 'ends-before', explanation: t('ends {0} earlier ({1})', formatSpan(before), end) };
    }
    return {
      landing: 'before',
      explanation: t('{0} before, {1}', formatSpan(before), lastEntryText(extent)),
    };
  }
  if (before === undefined && after !== undefined) {
    if (after > reach.after) {
      const start = formatRelativeTo(pivot, shift(pivot, after), zone);
      return { landing: 'starts-after', explanation: t('starts {0} later ({1})', formatSpan(after), start) };
    }
    return { landing: 'after', explanation: t('{0} after, {1}', formatSpan(after), firstEntryText(extent)) };
  }
  const past = before ?? Infinity;
  const future = after ?? Infinity;
  if (past > reach.before && future > reach.after) {
    return {
      landing: 'silent',
      explanation: t('nothing logged from {0} before to {1} after', formatSpan(past), formatSpan(future)),
    };
  }
  return past <= future
    ? { landing: 'before', explanation: t('{0} before', formatSpan(past)) }
    : { landing: 'after', explanation: t('{0} after', formatSpan(future)) };
}

/** Formats a time as `10:20:14 +08:00`, with the date if that differs from the pivot's. */
function formatRelativeTo(pivot: Instant, moment: Instant, zone: string): string {
  const [day = '', time = '', offset = ''] = formatMoment(moment, zone).split(' ');
  const shown = `${time.replace(/\.\d+$/, '')} ${offset}`;
  return formatMoment(pivot, zone).startsWith(day) ? shown : `${day} ${shown}`;
}

/**
 * Adds a remark if the pivot falls within a pause, even if the pause's record is far away. The remark says
 * "may" if the margin of error of the log's dates leaves that uncertain.
 */
export function withPauseRemark(
  records: readonly LogRecord[],
  clock: Clock,
  pivot: Instant,
  description: LandingDescription,
): LandingDescription {
  const { plusMinusMs = 0 } = clock.zone;
  let coveringPause: { start: Instant; end: Instant; isSure: boolean } | undefined;
  for (const { eventPeriod, kind } of records) {
    if (!eventPeriod || (kind !== 'pause' && kind !== 'stop')) continue;
    const start = clock.toInstant(eventPeriod.start);
    const end = clock.toInstant(eventPeriod.end);
    if (start - plusMinusMs > pivot || end + plusMinusMs < pivot) continue;
    const isSure = start + plusMinusMs <= pivot && pivot <= end - plusMinusMs;
    if (!coveringPause || (isSure && !coveringPause.isSure)) coveringPause = { start, end, isSure };
  }
  if (!coveringPause) return description;
  const { start, end, isSure } = coveringPause;
  const span = formatSpan(end - start);
  const remark = isSure
    ? t('this time falls within a pause of {0}', span)
    : t('this time may fall within a pause of {0}', span);
  const { landing, explanation } = description;
  if (landing !== 'silent' && landing !== 'ends-before' && landing !== 'starts-after') {
    return { ...description, explanation: [explanation, remark].join(t('; ')), remark };
  }
  const distanceText = formatSpan(pivot - start);
  const [side, distance] =
    start <= pivot
      ? (['before', t('{0} before', distanceText)] as const)
      : (['after', t('{0} after', distanceText)] as const);
  return { landing: side, explanation: [distance, remark].join(t('; ')), remark };
}
