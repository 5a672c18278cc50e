import { t } from '#translate';
import { formatGcTime } from '../log/gcTime.ts';
import type { PauseStatistics } from '../protocol/pauseStatistics.ts';
import { formatCount } from '../protocol/units.ts';

/** Formats `median 6.1 ms · 99% within 0.208 s`. */
export const percentilesText = ({ medianMs, p99Ms }: PauseStatistics): string =>
  t('median {0} · 99% within {1}', formatGcTime(medianMs), formatGcTime(p99Ms));

/** Formats `1,087 pauses · median 6.1 ms · 99% within 0.208 s · longest 1.409 s`. */
export function pauseStatisticsText(statistics: PauseStatistics): string {
  const longest = formatGcTime(statistics.maxMs);
  if (statistics.count === 1) return t('1 pause of {0}', longest);
  return t(
    '{0} pauses · {1} · longest {2}',
    formatCount(statistics.count),
    percentilesText(statistics),
    longest,
  );
}
