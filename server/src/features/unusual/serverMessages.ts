import type { LogMessages } from '../../facts/routine/logMessages.ts';
import { announcesWork } from '../../facts/routine/routine.ts';
import { countBelow } from '../../log/bisect.ts';
import { hasMeasurements } from '../../log/format.ts';
import { isWarning } from '../../log/record.ts';
import type { Focus } from './focus.ts';
import type { Observation } from './observations.ts';

export const START_KINDS: ReadonlySet<string> = new Set([
  'process-started',
  'banner',
  'environment',
  'configuration-read',
]);
/** A process logs its start from this long before one of those messages until this long after it. */
const BEFORE_START_MS = 10_000;
const AFTER_START_MS = 20_000;

/**
 * Builds the test for the observations about a server's logs that add something to the findings. What a server logs
 * as it starts, drops out or rejoins is rare, but belongs to that event. `outages` has the times of all incidents.
 */
export function addsToFindings(
  { messages }: LogMessages,
  outages: Focus,
): (observation: Observation) => boolean {
  const starts = messages
    .filter(({ template }) => START_KINDS.has(template.kind ?? ''))
    .flatMap(({ occurrences }) => occurrences.flatMap(({ from, to }) => [from, to]))
    .sort((a, b) => a - b);
  const isStarting = (at: number): boolean => {
    const start = starts[countBelow(starts, at - AFTER_START_MS)];
    return start !== undefined && start <= at + BEFORE_START_MS;
  };
  return ({ kind, message: { template }, citations: [{ at, dated }] }) => {
    const { dialect } = dated.log;
    if (hasMeasurements(dialect))
      return isWarning(template) && kind !== 'number' && !outages.isDuringTrouble(at);
    if (!dialect.catalogue) return true;
    if (template.kind === undefined)
      return !isStarting(at) || (isWarning(template) && template.level !== 'WARN');
    if (isStarting(at) || outages.isDuringTrouble(at)) return false;
    if (kind === 'rate' || announcesWork(template.kind, template.text)) return kind !== 'stopped';
    return isWarning(template);
  };
}
