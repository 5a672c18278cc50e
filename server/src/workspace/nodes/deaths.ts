import { t } from '@vscode/l10n';
import { type Instant, instant } from '../../log/instant.ts';
import type { RolePeriod } from './roles.ts';

/**
 * Dates each unlogged death of a process. Its `down` period initially starts at the process's last record.
 *
 * A dying process closes all its connections, so the best evidence is when other servers lost them. Otherwise,
 * servers whose deaths overlap died at the last record of any of them, which had not lost the others until then.
 */
export function withDeathTimes(
  servers: readonly { readonly periods: readonly RolePeriod[]; readonly lostByOthers: readonly Instant[] }[],
): RolePeriod[][] {
  const seenAt = ({ from, to }: RolePeriod, losses: readonly Instant[]): Instant | undefined =>
    losses.find((at) => at > from && at <= to);
  const unseen = servers.flatMap(({ periods, lostByOthers }) =>
    periods.filter((period) => period.startsAtLastRecord && seenAt(period, lostByOthers) === undefined),
  );
  const note = t('killed, stopped or crashed (the other servers lost their connections to it at this time)');
  return servers.map(({ periods, lostByOthers }) =>
    periods
      .map((period): RolePeriod => {
        if (!period.startsAtLastRecord) return period;
        const { startsAtLastRecord: _startsAtLastRecord, ...down } = period;
        const diedAt = seenAt(period, lostByOthers);
        if (diedAt !== undefined) return { ...down, from: diedAt, silentSince: down.from, note };
        const together = unseen.filter(({ from, to }) => from <= down.to && to >= down.from);
        return { ...period, from: instant(Math.max(...together.map(({ from }) => from))) };
      })
      .map((period, index, dated) => ({ ...period, to: dated[index + 1]?.from ?? period.to })),
  );
}
