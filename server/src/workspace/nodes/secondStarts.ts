import { t } from '@vscode/l10n';
import { type Instant, instant } from '../../log/instant.ts';
import type { RolePeriod } from './roles.ts';

/** The second process has exited this long after its error, in ms. */
const EXITING_MS = 2_000;

/**
 * Removes processes that were started while the server was running. Such a process writes to the same log,
 * finds its port in use and exits, and no other server loses its connection.
 */
export function withoutSecondStarts(
  periods: readonly RolePeriod[],
  lostByOthers: readonly Instant[],
): RolePeriod[] {
  const kept: RolePeriod[] = [];
  for (const [index, period] of periods.entries()) {
    const silenceIndex =
      period.isPortTaken && kept.at(-1)?.role === 'starting'
        ? kept.findLastIndex((earlier) => !isFailedStart(earlier))
        : -1;
    const [running, silence] = [kept[silenceIndex - 1], kept[silenceIndex]];
    const isSecondStart = silence?.startsAtLastRecord;
    if (!isSecondStart || !running || lostByOthers.some((at) => at > silence.from && at <= period.from)) {
      kept.push(period);
      continue;
    }
    const next = periods[index + 1];
    const isRestarted = next?.role === 'starting';
    const end = isRestarted ? instant(Math.min(period.from + EXITING_MS, period.to)) : period.to;
    const note = t('a second process was started during this time and failed because the port was in use');
    kept.splice(silenceIndex - 1, Infinity, {
      note,
      ...running,
      hasSecondStart: true,
      to: end,
    });
    if (isRestarted)
      kept.push({ ...silence, from: end, to: period.to, ...(next.location && { location: next.location }) });
  }
  return kept;
}

/** Earlier attempts may have failed for other reasons, before they got to the port. */
const isFailedStart = ({ role, startsAtLastRecord }: RolePeriod): boolean =>
  role === 'starting' || (role === 'down' && !startsAtLastRecord);
