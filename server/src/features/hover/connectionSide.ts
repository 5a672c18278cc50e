import { t } from '#translate';
import type { ConnectionSide } from '../../correlation/connections/connectionsAround.ts';
import type { LogFile } from '../../files/logFile.ts';
import type { ConnectionValues } from '../../log/connection.ts';
import type { Instant, Interval } from '../../log/instant.ts';
import { formatTime } from '../../log/zone.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import type { PopupRow } from './popup.ts';

/** The maximum number of increases or intervals listed. The others are only counted. */
const MAX_SHOWN = 12;

/** The time zone and the log names to display. */
export interface DisplayOptions {
  readonly zone: string;
  readonly nameOf: (uri: string) => string;
}

/**
 * Returns the rows with the measurements at one end of a connection. The first row names that end with `label`.
 * `at` is the hovered time, and `title` is the name of the log format that holds the measurements.
 */
export function sideRows(
  side: ConnectionSide,
  label: string,
  { at, title }: { readonly at: Instant; readonly title: string },
  display: DisplayOptions,
): PopupRow[] {
  const { samples, logs } = side;
  const nearest = samples.findLast((sample) => sample.at <= at) ?? samples[0];
  if (!nearest) {
    const why =
      logs.length === 0
        ? t('no {0} from this host covers this time', title)
        : t('socket not found in {0}', logNamesText(logs, display));
    return [[label, why]];
  }
  const values = valueText(nearest.values) || t('no values reported');
  const rows: PopupRow[] = [
    [label, measuredAt(values, nearest.at, at, display)],
    [t('Retransmitted'), retransmittedText(side, display)],
  ];
  if (side.counterResets.length > 0) {
    const times = side.counterResets.map((resetAt) => formatSecond(resetAt, display.zone)).join(t(', '));
    rows.push([t('New connection'), t('the counter was reset at {0}', times)]);
  }
  if (side.notExported.length > 0) {
    const intervals = intervalText(side.notExported, display);
    rows.push([t('No samples'), intervals, 'optional']);
  }
  if (side.notRead.length > 0) rows.push(notReadRow(side, display));
  return rows;
}

/** Formats values with their sample time, and its distance from the hovered time. */
function measuredAt(values: string, measured: Instant, at: Instant, { zone }: DisplayOptions): string {
  const distanceMs = measured - at;
  const when = formatSecond(measured, zone);
  if (distanceMs > 0) return t('{0}, at {1} ({2} later)', values, when, formatSpan(distanceMs));
  if (distanceMs <= -2 * SECOND_MS)
    return t('{0}, sampled at {1} ({2} earlier)', values, when, formatSpan(distanceMs));
  return t('{0}, at {1}', values, when);
}

export const notReadRow = (side: ConnectionSide, display: DisplayOptions): PopupRow => [
  t('Not read'),
  t('{0} (too much data for a hover)', intervalText(side.notRead, display)),
];

function valueText(values: ConnectionValues): string {
  const { state, rtoMs, rttMs, cwnd, unackedBytes, unreadBytes, lastReceivedMs } = values;
  return [
    state,
    rtoMs === undefined ? undefined : `rto ${formatSpan(rtoMs)}`,
    rttMs === undefined ? undefined : `rtt ${formatSpan(rttMs)}`,
    cwnd === undefined ? undefined : `cwnd ${cwnd}`,
    unackedBytes === undefined ? undefined : t('{0} bytes unacknowledged', unackedBytes),
    unreadBytes === undefined || unreadBytes === 0 ? undefined : t('{0} bytes unread', unreadBytes),
    lastReceivedMs === undefined
      ? undefined
      : t('last data received {0} earlier', formatSpan(lastReceivedMs)),
  ]
    .filter((text) => text !== undefined)
    .join(' · ');
}

/** Describes how many segments were retransmitted in which seconds, or why that is unknown. */
export function retransmittedText(
  { samples, retransmitted }: ConnectionSide,
  { zone }: DisplayOptions,
): string {
  const counts = samples.flatMap(({ values }) => values.retransmitted ?? []);
  const first = counts[0];
  const last = counts.at(-1);
  if (first === undefined || last === undefined) return t('not reported');
  if (retransmitted.length === 0) {
    if (counts.length < 2) return t('{0} since the connection opened (only one sample)', last);
    return last === 0
      ? t('0 in every sample (none, or not reported)')
      : t('none in these samples; {0} since the connection opened', last);
  }
  const total = retransmitted.reduce((sum, { segments }) => sum + segments, 0);
  const increases = retransmitted.map(
    ({ from, to, segments }) => `${formatSecond(from, zone)}–${formatSecond(to, zone)} +${segments}`,
  );
  const shown = truncatedList(increases, MAX_SHOWN);
  return total === 1
    ? t('1 segment ({0} → {1}): {2}', first, last, shown)
    : t('{0} segments ({1} → {2}): {3}', total, first, last, shown);
}

function intervalText(intervals: readonly Interval[], { zone }: DisplayOptions): string {
  const texts = intervals.map(({ from, to }) =>
    from === to ? formatSecond(from, zone) : `${formatSecond(from, zone)}–${formatSecond(to, zone)}`,
  );
  return truncatedList(texts, MAX_SHOWN);
}

export const logNamesText = (logs: readonly LogFile[], { nameOf }: DisplayOptions): string =>
  truncatedList(
    logs.map(({ uri }) => nameOf(uri)),
    3,
  );

/** Formats `a, b and 3 more`. */
function truncatedList(texts: readonly string[], limit: number): string {
  const shown = texts.slice(0, limit).join(t(', '));
  return texts.length > limit ? t('{0} and {1} more', shown, texts.length - limit) : shown;
}

/** Formats a time to the second: `10:32:31`. */
export const formatSecond = (moment: Instant, zone: string): string => formatTime(moment, zone).slice(0, 8);
