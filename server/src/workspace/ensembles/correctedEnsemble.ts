import { findClockErrors } from '../clocks/clockErrors.ts';
import type { ClockErrors } from '../clocks/datedLogs.ts';
import { alsoForCopies } from '../copies/distinctLogs.ts';
import { type Ensemble, type EnsembleLimits, ensembleOf, type EnsembleSources } from '../nodes/ensemble.ts';

/** Builds an ensemble with its proven clock errors corrected, and returns those errors too. */
export async function correctedEnsembleOf(
  sources: EnsembleSources,
  limits: EnsembleLimits | undefined,
): Promise<[Ensemble, ClockErrors]> {
  const first = await ensembleOf(sources, limits);
  const errors = alsoForCopies(await findClockErrors(first, sources.settings), first.roster.copies);
  return [errors.size > 0 ? await ensembleOf(sources, { ...limits, errors }) : first, errors];
}
