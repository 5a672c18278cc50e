import { t } from '#translate';
import type { ConnectionHistory, HistorySide } from '../../facts/links/connectionHistory.ts';
import type { Instant } from '../../log/instant.ts';
import { formatTime } from '../../log/zone.ts';
import { formatSpan } from '../../protocol/spans.ts';
import type { DisplayOptions } from './connectionSide.ts';
import type { PopupRow } from './popup.ts';

/** Returns hover rows for what a capture shows of a connection around a time. */
export function packetRows(
  { sides, closed, log }: ConnectionHistory,
  at: Instant,
  display: DisplayOptions,
): PopupRow[] {
  return [
    ...sides.map((side): PopupRow => [t('Packets from {0}', side.end), sideText(side, at, display)]),
    ...(closed
      ? [
          [
            t('Closed'),
            t('by {0} ({1} at {2})', closed.from, closed.ends ?? '', formatTime(closed.at, display.zone)),
          ] satisfies PopupRow,
        ]
      : []),
    [t('Captured in'), display.nameOf(log.uri), 'optional'],
  ];
}

function sideText(
  { last, next, ackCount, zeroWindowCount, retransmissionCount }: HistorySide,
  at: Instant,
  { zone }: DisplayOptions,
): string {
  const isQuiet = ackCount > 0 && (next?.at ?? at) - (last?.at ?? at) >= QUIET_MS;
  return [
    last
      ? t('last data {0} earlier, at {1}', formatSpan(at - last.at), formatTime(last.at, zone))
      : t('no data captured in the previous 20 s'),
    ...(isQuiet
      ? [
          zeroWindowCount > 0
            ? t('TCP ACKs since then: {0} ({1} with zero window)', ackCount, zeroWindowCount)
            : t('TCP ACKs since then: {0}', ackCount),
        ]
      : []),
    ...(next
      ? [t('next data {0} later', formatSpan(next.at - at))]
      : [t('no data captured in the next 10 s')]),
    ...(retransmissionCount > 0 ? [t('{0} retransmitted', retransmissionCount)] : []),
  ].join(' · ');
}

/** If a side sends no data for this long, the TCP ACKs of its kernel are shown. */
const QUIET_MS = 1_000;
