import { t } from '#translate';
import { formatRoughly } from '../findings/sentences.ts';
import type { Change, PeriodFigures } from '../protocol/changes.ts';
import { formatCount } from '../protocol/units.ts';

const countText = (count: number | undefined, atLeast?: true): string | undefined =>
  count === undefined ? undefined : `${atLeast ? '≥ ' : ''}${formatCount(count)}`;

function coveredText(ms: number | undefined): string | undefined {
  if (ms === undefined) return undefined;
  return ms === 0 ? t('none') : formatRoughly(ms);
}

/**
 * Formats `Before → after: dropouts 3 → 0, expired sessions 5 → 0, logs 22 h → 4 h.` A figure
 * that no log shows is `?`. Returns '' if the logs show nothing on either side.
 */
export function changeFiguresText({ figures }: Pick<Change, 'figures'>): string {
  if (!figures) return '';
  const sides = [figures.before, figures.after];
  if (sides.every(({ coveredMs, dropouts }) => !coveredMs && !dropouts)) return '';
  const part = (label: string, textOf: (side: PeriodFigures) => string | undefined): string[] => {
    const texts = sides.map(textOf);
    return texts.some(Boolean) ? [`${label} ${texts.map((text) => text ?? '?').join(' → ')}`] : [];
  };
  const parts = [
    ...part(t('dropouts'), (side) => countText(side.dropouts, side.dropoutsAtLeast)),
    ...part(t('expired sessions'), (side) => countText(side.expiredSessions, side.expiredSessionsAtLeast)),
    ...part(t('pauses of 1 s or more'), (side) => countText(side.longPauses)),
    ...part(t('logs'), ({ coveredMs }) => coveredText(coveredMs)),
  ];
  return t('Before → after: {0}.', parts.join(t(', ')));
}
