// The log of a whole run may be missing, so the next logged start need not be the next start.
import { t } from '#translate';
import { type Instant, instant, type Interval } from '../../log/instant.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { STATE_TOLERANCE_MS } from '../state/history/coverage.ts';

/** A JVM that lives longer than this did more than fail to start, in ms. */
export const MIN_RUN_MS = 60_000;

/**
 * Keeps only the stop of a `down` period that holds other runs or sessions. The rest is unknown, except that a
 * standalone server served from the first session of a run until its JVM ended.
 */
export function withUnloggedRuns(
  down: RolePeriod,
  jvmLives: readonly Interval[],
  sessions: readonly Instant[],
  isStandalone: boolean,
): RolePeriod[] {
  let from = down.downBy ?? down.from;
  const runs = jvmLives
    .filter(
      (life) => life.from > down.from && Math.min(life.to, down.to) - Math.max(life.from, from) > MIN_RUN_MS,
    )
    .map((life) => ({ from: life.from, to: instant(Math.min(life.to, down.to)) }))
    .sort((a, b) => a.from - b.from);
  const granted = sessions.filter(
    (at) => from + STATE_TOLERANCE_MS < at && at < down.to - STATE_TOLERANCE_MS,
  );
  if (runs.length + granted.length === 0) return [down];
  const periods: RolePeriod[] = [{ ...down, to: from }];
  const gap = { role: 'unknown', note: t('no log covers this time') } as const;
  const note = t('inferred from its GC log and the session of a client');
  if (isStandalone)
    for (const run of runs) {
      const servedAt = granted.find((at) => Math.max(from, run.from) < at && at < run.to);
      if (servedAt === undefined) continue;
      periods.push({ ...gap, from, to: servedAt }, { role: 'standalone', from: servedAt, to: run.to, note });
      from = run.to;
    }
  return [...periods, { ...gap, from, to: down.to }];
}
