import { prepareProblems } from '../../findings/list/problems.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import type { Span } from '../../log/instant.ts';
import { INCIDENT_TOLERANCE_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { UnusualEvent } from './events.ts';
import { traitsOf } from './messageTraits.ts';

/** Clients go on reacting for this long after trouble has ended. */
const AFTERMATH_MS = 30_000;
/** A problem or an ongoing incident can last for days, and accounts only for what is new this soon in it. */
const ONSET_MS = 120_000;

export const onsetOf = ({ from, to }: Span): Span => ({ from, to: Math.min(to, from + ONSET_MS) });

/** Whether an event is an effect of an incident that was over before other trouble began. */
export function isEffectOfEarlier(
  { members: [{ message, citations }] }: UnusualEvent,
  start: number,
  incidents: readonly Span[],
): boolean {
  const [{ at }] = citations;
  const { isRun, reach } = traitsOf(message);
  if (isRun || reach !== 'event' || at >= start - INCIDENT_TOLERANCE_MS) return false;
  return incidents.some(
    ({ from, to }) => to < start && from - SAME_EVENT_MS <= at && at <= to + INCIDENT_TOLERANCE_MS,
  );
}

/** Builds the test for events that belong to the story of another finding. Rejects with the signal's reason. */
export async function belongsToOtherFinding(
  own: Span,
  incidents: readonly Span[],
  snapshot: Snapshot,
  { signal }: TaskControl,
): Promise<(event: UnusualEvent) => boolean> {
  const found = await mapConcurrently(await snapshot.ensembles(signal), 1, async (part) =>
    prepareProblems(await findIncidents(part, { signal }), part),
  );
  const problems = found.flatMap((ofEnsemble) => ofEnsemble.problems);
  // What began together is one trouble.
  const isOther = ({ from }: Span): boolean => Math.abs(from - own.from) > INCIDENT_TOLERANCE_MS;
  const others = [
    ...incidents.filter(isOther).map((other) => (other.to < own.from ? other : onsetOf(other))),
    ...problems.filter(isOther).map(onsetOf),
  ];
  const previous = incidents.findLast((other) => isOther(other) && other.to < own.from);
  return ({ members: [{ kind, message, citations }] }) => {
    const [{ at }] = citations;
    const { isRun, reach } = traitsOf(message);
    // No fault runs a command.
    if (isRun) return false;
    const isReaction = reach === 'event' || message.template.kind === 'transaction';
    if (isReaction && kind !== 'number' && previous && at < previous.from) return true;
    const hasAftermath = isReaction && at < own.from - INCIDENT_TOLERANCE_MS;
    // A log in whole seconds may show an effect just before the start.
    return others.some(
      ({ from, to }) => from - SAME_EVENT_MS <= at && at <= to + (hasAftermath ? AFTERMATH_MS : 0),
    );
  };
}
