import { t } from '#translate';
import type { Instant } from '../../log/instant.ts';
import type { RecordWithNeighbours } from '../../log/lineSource.ts';
import type { Explanation } from '../../log/token.ts';
import { formatMoment } from '../../log/zone.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';
import type { HoverContext } from './context.ts';
import { pauseRankText } from './pauseRank.ts';
import { explainPing } from './ping.ts';
import { type Popup, renderCard, type PopupRow } from './popup.ts';
import { describeValueChange } from './valueChange.ts';

/**
 * Renders a format's explanation of a token. Returns undefined if it depends on the time zone or on other
 * lines.
 */
export function explainWithoutContext(
  explanation: Explanation,
  popup: Popup | undefined,
): string | undefined {
  const { eventPeriod, at, series, ping, pauseMs } = explanation;
  const needsClock = eventPeriod !== undefined || at !== undefined;
  const needsOtherLines = series !== undefined || ping !== undefined || pauseMs !== undefined;
  return needsClock || needsOtherLines ? undefined : renderCard(explanation, popup);
}

/** Formats a time. A damaged log may report a duration that leads to an invalid date. */
const momentText = (moment: Instant, zone: string): string =>
  Number.isNaN(new Date(moment).getTime()) ? t('not a valid date') : formatMoment(moment, zone);

/** Renders a format's explanation of a token, with times in the log's time zone. */
export function explainFact(
  explanation: Explanation,
  line: number,
  recordContext: RecordWithNeighbours | undefined,
  context: HoverContext,
): string {
  const { clock, dialect } = context;
  const { rows, rowsBeforeTimes = 0, eventPeriod, at, series, ping } = explanation;
  const isDated = dialect.timeBase === 'utc' || dialect.timeBase === 'local';
  const times: [string, string][] =
    eventPeriod && isDated
      ? [
          [t('Started'), momentText(clock.toInstant(eventPeriod.start), clock.zone.name)],
          [t('Ended'), momentText(clock.toInstant(eventPeriod.end), clock.zone.name)],
        ]
      : [];
  const { zone, undated } = clock;
  if (at !== undefined) {
    if (isDated) times.push([t('Date and time'), formatMoment(clock.toInstant(at), zone.name)]);
    else if (undated !== undefined) times.push([t('Date and time'), t('unknown: {0}', undated)]);
  }
  if (times.length > 0 && zone.plusMinusMs !== undefined)
    times.push([
      t('Time'),
      zone.assumed
        ? t('{0} {1} (assumed)', zoneLabel(zone.name), zone.reason)
        : t('{zone} {reason}', { zone: zoneLabel(zone.name), reason: zone.reason }),
    ]);
  if (times.length > 0 && clock.offsetMs !== 0)
    times.push([t('Clock'), t('corrected by {0}', formatDelta(-clock.offsetMs))]);
  const change = series && describeValueChange(series, line, context);
  const changes: [string, string][] = change === undefined ? [] : [[t('Change'), change]];
  const pingCard = ping && recordContext && explainPing(ping, recordContext.record, context);
  const rank = context.otherLogs?.pauseRank;
  const ranks: PopupRow[] = rank ? [[t('Rank'), pauseRankText(rank)]] : [];
  const details: PopupRow[] = [...ranks, ...rows.toSpliced(rowsBeforeTimes, 0, ...times), ...changes];
  return renderCard(
    { ...explanation, ...pingCard, rows: [...(pingCard?.rows ?? []), ...details] },
    context.popup,
  );
}
