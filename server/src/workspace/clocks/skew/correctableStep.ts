import type { MeasuredStep } from '../../../log/clock.ts';
import { only } from '../../../log/lists.ts';
import { MINUTE_MS } from '../../../protocol/units.ts';
import type { Ensemble } from '../../nodes/ensemble.ts';
import type { LogWithClock } from '../../rotation/rotationParts.ts';
import { stepsBackIn } from '../stepsBack.ts';

/** A log that goes on for longer after a step has too much that no other log shows. */
export const MAX_REST_MS = 10 * MINUTE_MS;

/**
 * Chooses the step to correct, if a server has only one. Around a step that is not located, a timestamp can mean
 * two moments. It is corrected only for the sake of a long rest of the logs, which are in time order.
 */
export async function correctableStep(
  steps: readonly MeasuredStep[],
  logs: readonly LogWithClock[],
  { roster }: Ensemble,
): Promise<MeasuredStep | undefined> {
  const step = only(steps);
  if (!step || step.isLocated) return step;
  const last = logs.at(-1);
  const end = last && roster.factsByLog.get(last.log.uri)?.last;
  if (!last || end === undefined || last.clock.toInstant(end) - step.before <= MAX_REST_MS) return undefined;
  if (step.byMs > 0) return step;
  // The log may have gone on between its last commit and the step.
  for (const { log, clock } of logs)
    for (const { from, to } of (await stepsBackIn(log).catch(() => undefined))?.steps ?? [])
      if (clock.toInstant(from) >= step.after && clock.toInstant(to) <= step.before)
        return { ...step, after: clock.toInstant(from) };
  return step;
}
