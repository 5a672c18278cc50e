// Keeps the overview of a recurrence from naming another command than the verdicts of its occurrences do.
import { type ComparedMessage, locationAt } from '../../facts/recurring/comparedMessages.ts';
import type { Precursor } from '../../facts/recurring/precursors.ts';
import type { Incident } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { MINUTE_MS } from '../../protocol/units.ts';

type Candidate = Precursor<ComparedMessage>;

/** A shorter time of normal operation does not show whether a job is routine. */
const MIN_BASELINE_MS = 10 * MINUTE_MS;

/**
 * Drops the commands and jobs that the verdicts do not name. If they name none, one stays only if it stands out in a
 * long comparison, and no other ties with it. `actionOf` returns what a message ran, if it logs an action.
 */
export function withoutOtherActions(
  candidates: readonly Candidate[],
  occurrences: readonly Incident[],
  actionOf: (message: ComparedMessage) => string | undefined,
): Candidate[] {
  const named = occurrences.flatMap(({ precededBy = [] }) => precededBy.flatMap(({ lines }) => lines));
  const isNamed = ({ message, leadTimes }: Candidate): boolean =>
    leadTimes.some(({ at }) => named.some((line) => isSameLine(line, locationAt(message, at))));
  const actions = candidates.filter(({ message }) => actionOf(message) !== undefined);
  const hasRival = (action: Candidate): boolean =>
    actions.some(
      (other) =>
        actionOf(other.message) !== actionOf(action.message) &&
        other.isHourly === action.isHourly &&
        other.occurrences.hits >= action.occurrences.hits &&
        other.ordinary.hits <= action.ordinary.hits,
    );
  const standsOut = (action: Candidate): boolean =>
    action.ordinary.total * action.windowMs >= MIN_BASELINE_MS && !hasRival(action);
  const isKept = actions.some(isNamed) ? isNamed : standsOut;
  return candidates.filter((candidate) => !actions.includes(candidate) || isKept(candidate));
}
