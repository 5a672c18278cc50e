import { t } from '@vscode/l10n';
import { readZxid } from '../../cluster/ids.ts';
import { formatMoment } from '../../log/zone.ts';
import { formatSpan } from '../../protocol/spans.ts';
import type { HoverContext } from './context.ts';
import { type EpochReading, shownMember } from './epoch.ts';
import { renderCard } from './popup.ts';

/** Explains a zxid: its epoch, with the leader and start time, and its counter. */
export function explainZxid(zxid: bigint, { across, clock, popup }: HoverContext): string {
  const reading = readZxid(zxid);
  const special = zxid >= 0xffff_ffff_ffff_fffen;
  const epochFacts = across?.epoch;
  const rows: [string, string][] = special
    ? []
    : [
        [t('Epoch'), `${reading.epoch} (0x${reading.epoch.toString(16)})`],
        [t('Counter'), `${reading.counter} (0x${reading.counter.toString(16)})`],
        ...(epochFacts ? epochRows(epochFacts, clock.zone.name) : []),
      ];
  const remark = special ? '' : t('epoch {0}, counter {1}', reading.epoch, reading.counter);
  return renderCard(
    { title: `zxid ${reading.zxid}`, remark, rows, notes: reading.note ? [reading.note] : [] },
    popup,
  );
}

function epochRows(epochFacts: EpochReading | 'reading', zone: string): [string, string][] {
  if (epochFacts === 'reading')
    return [[t('Epoch started'), t('The logs are still being read. Hover again in a moment.')]];
  if (epochFacts.led.length > 0) {
    return epochFacts.led.flatMap((leadership): [string, string][] => [
      [t('Leader'), shownMember(leadership.member)],
      [t('Epoch started'), startText(leadership, zone)],
      [t('Epoch last seen'), formatMoment(leadership.to, zone)],
    ]);
  }
  const withPending = (words: string): string =>
    epochFacts.pending > 0 ? t('{0} (logs read only in part: {1})', words, epochFacts.pending) : words;
  if (epochFacts.followed !== undefined)
    return [
      [t('Leader'), withPending(t("unknown: the leader's log for this epoch is missing"))],
      [t('Epoch started'), t('{0} or earlier', formatMoment(epochFacts.followed, zone))],
    ];
  return [[t('Epoch started'), withPending(unknownText(epochFacts))]];
}

function startText({ from, servingFrom, beganBefore }: EpochReading['led'][number], zone: string): string {
  if (beganBefore) return t("before {0}, when the leader's log begins", formatMoment(from, zone));
  return servingFrom === undefined
    ? t('{0} (leader elected; the logs do not show when it became available)', formatMoment(from, zone))
    : t(
        '{0} (leader available, {1} after its election)',
        formatMoment(servingFrom, zone),
        formatSpan(servingFrom - from),
      );
}

function unknownText({ known }: EpochReading): string {
  if (!known) return t('unknown: the logs mention no epoch');
  const { min, max } = known;
  return min === max
    ? t('unknown: the logs only cover epoch {0}', min)
    : t('unknown: not in the logs, which cover epochs {0} to {1}', min, max);
}
