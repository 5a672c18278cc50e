import { t } from '#translate';
import { type Instant, type Stamp } from '../../log/instant.ts';
import type { RecordWithNeighbours } from '../../log/lineSource.ts';
import { formatMoment, formatTime, offsetLabel, weekday } from '../../log/zone.ts';
import { card } from '../../output/markdownText.ts';
import { formatDelta } from '../../protocol/spans.ts';
import type { HoverContext } from './context.ts';
import { renderCard, type PopupRow } from './popup.ts';

/**
 * Explains a timestamp: the time in its own and other time zones, and the gaps to the neighbouring records.
 */
export function explainTimestamp(
  stamp: Stamp,
  recordContext: RecordWithNeighbours | undefined,
  context: HoverContext,
): string {
  const { clock, zones, correlateLink, dialect } = context;
  if (dialect.timeBase === 'uptime' || dialect.timeBase === 'none') {
    return card(
      t('Uptime only'),
      '',
      [],
      [
        t(
          "This log only has the JVM's uptime, and {0}.",
          clock.undated ?? t("the JVM's start time is unknown"),
        ),
      ],
    );
  }
  const moment = clock.toInstant(stamp);
  const logZone = clock.zone;
  const rows: PopupRow[] = [];
  if (offsetLabel(moment, logZone.name) !== 'UTC') rows.push(['UTC', formatUtc(moment, logZone.name)]);
  for (const zone of new Set(zones)) {
    if (zone !== logZone.name && offsetLabel(moment, zone) !== 'UTC')
      rows.push([zone, formatMoment(moment, zone), 'optional']);
  }
  rows.push([
    logZone.plusMinusMs === undefined ? t('Time zone') : t('Time'),
    t('{zone} {reason}', { zone: logZone.name, reason: logZone.reason }),
  ]);
  const { offsetMs } = clock.uncorrected ?? clock;
  if (offsetMs !== 0) rows.push([t('Clock'), t('{0} ahead (corrected)', formatDelta(offsetMs))]);
  if (clock.error) rows.push([t('Clock'), clock.error.notes.join(' ')]);
  const distances = describeGaps(moment, context.isExcerpt ? undefined : recordContext, context);
  if (distances) rows.push([t('Gaps'), distances]);
  const link = recordContext && correlateLink?.(recordContext.record.line);
  const footer = link ? { footer: `[${t('Correlate around this line')}](${link})` } : {};
  const heading = { title: formatMoment(moment, logZone.name), remark: t(weekday(moment, logZone.name)) };
  return renderCard({ ...heading, rows, ...footer }, context.popup);
}

/** Formats an instant in UTC, with the date if that differs from the date in `zone`. */
function formatUtc(moment: Instant, zone: string): string {
  const utc = formatMoment(moment, 'UTC');
  return utc.slice(0, 10) === formatMoment(moment, zone).slice(0, 10) ? formatTime(moment, 'UTC') : utc;
}

/** Formats a time difference, with millisecond precision below a minute: `+11.305 s`. */
const formatDistance = (ms: number): string =>
  Math.abs(ms) < 10_000 || Math.abs(ms) >= 60_000
    ? formatDelta(ms)
    : `${ms < 0 ? '−' : '+'}${(Math.abs(ms) / 1000).toFixed(3)} s`;

function describeGaps(
  moment: Instant,
  recordContext: RecordWithNeighbours | undefined,
  { clock }: HoverContext,
): string | undefined {
  const distance = (stamp: Stamp | undefined): number | undefined =>
    stamp === undefined || !Number.isFinite(stamp) ? undefined : clock.toInstant(stamp) - moment;
  const previous = distance(recordContext?.previous?.stamp);
  const next = distance(recordContext?.next?.stamp);
  const texts = [
    previous === undefined ? undefined : t('{0} since the previous entry', formatDistance(-previous)),
    next === undefined ? undefined : t('{0} until the next entry', formatDistance(next).replace(/^\+/, '')),
  ].filter((text) => text !== undefined);
  return texts.length === 0 ? undefined : texts.join(' · ');
}
