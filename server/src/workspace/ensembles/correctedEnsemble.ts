import { errorsOfLoggedSteps, findClockErrors } from '../clocks/clockErrors.ts';
import type { ClockErrors } from '../clocks/datedLogs.ts';
import { findLoggedSteps } from '../clocks/loggedSteps.ts';
import { measureSkews } from '../clocks/skew/measureSkews.ts';
import { alsoForCopies } from '../copies/distinctLogs.ts';
import { type Ensemble, type EnsembleLimits, ensembleOf, type EnsembleSources } from '../nodes/ensemble.ts';

/** Builds an ensemble with its proven clock errors corrected, and returns those errors too. */
export async function correctedEnsembleOf(
  sources: EnsembleSources,
  limits: EnsembleLimits | undefined,
): Promise<[Ensemble, ClockErrors]> {
  const first = await ensembleOf(sources, limits);
  const found =
    (await withLoggedSteps(first, sources, limits)) ?? (await findClockErrors(first, sources.settings));
  const errors = alsoForCopies(found, first.roster.copies);
  return [errors.size > 0 ? await ensembleOf(sources, { ...limits, errors }) : first, errors];
}

/**
 * Undoes the steps that time daemons logged, and then measures the offsets that remain. Undefined if the servers'
 * messages contradict that, as after a step that only makes up for a suspend.
 */
async function withLoggedSteps(
  first: Ensemble,
  sources: EnsembleSources,
  limits: EnsembleLimits | undefined,
): Promise<ClockErrors | undefined> {
  const { settings } = sources;
  const steps = settings.correctsClocks ? await findLoggedSteps(first, sources) : undefined;
  if (!steps?.size) return undefined;
  const logged = errorsOfLoggedSteps(steps, first);
  const undone = await ensembleOf(sources, { ...limits, errors: alsoForCopies(logged, first.roster.copies) });
  const { skews } = await measureSkews(undone, String, { isSample: true });
  const remaining = await findClockErrors(undone, settings);
  if (skews.moves.length > 0 || remaining.values().some((error) => error.steps.length > 0)) return undefined;
  const errors = new Map(remaining);
  for (const [uri, error] of logged) {
    const { aheadMs = 0, isCorrected = true, notes = [] } = remaining.get(uri) ?? {};
    errors.set(uri, { ...error, aheadMs, isCorrected, notes: [...notes, ...error.notes] });
  }
  return errors;
}
