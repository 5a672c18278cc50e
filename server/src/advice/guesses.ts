// A guess ends at its test: a repair that can lose data is not shown with a cause that is not proven.
import type { Certainty } from '../protocol/incidents.ts';
import { type AdviceStep, flatSteps, type Steps } from './step.ts';

/** Takes over the steps of another finding, together with the doubt about its cause. */
export const borrowSteps = (certainty: Certainty, steps: Steps): Steps =>
  certainty === 'proven' ? steps : flatSteps(steps).map((step) => ({ ...step, restsOnGuess: true }));

/** Counts the steps up to the last one that can refute a guess before data is at risk. Otherwise counts all. */
export function countUpToTest(steps: readonly AdviceStep[], certainty: Certainty): number {
  const firstRisk = steps.findIndex(
    ({ risk, restsOnGuess }) => risk === 'data' && (certainty !== 'proven' || restsOnGuess),
  );
  if (firstRisk < 0) return steps.length;
  const test = steps
    .slice(0, firstRisk)
    .findLastIndex(({ isComparison, isFaultCheck }) => isComparison ?? isFaultCheck);
  return test < 0 ? firstRisk : test + 1;
}
