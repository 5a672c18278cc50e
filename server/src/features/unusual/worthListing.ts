// Which events get a row. Fewer rows are better than a list that is filled up.
import { BURST_MS } from '../../log/templates/table.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import type { UnusualEvent } from './events.ts';
import type { Focus } from './focus.ts';
import { traitsOf } from './messageTraits.ts';

/** Beyond this many rows, each needs this share of the weight that the best ones have. */
const SHORT_LIST_ROWS = 15;
const MIN_SHARE = 0.5;
/** Before one moment, a row needs this weight, and twice as much if enough others have that. */
const MIN_WEIGHT = 0.25;
const ENOUGH_ROWS = 3;

/** Whether the first line of an event is shown already or, unless it is an action, one that was written with it. */
export function isShownBy(lines: readonly LineLocation[], { members }: UnusualEvent): boolean {
  const [first] = members;
  return (traitsOf(first.message).reach === 'event' ? members : [first])
    .filter(({ citations }) => Math.abs(citations[0].at - first.citations[0].at) < BURST_MS)
    .some(({ citations: [{ dated, line }] }) =>
      lines.some((shown) => isSameLine(shown, { uri: dated.log.uri, line })),
    );
}

/** Chooses the events that lead up to the user's line or time. */
export function nearMoment(bestFirst: readonly UnusualEvent[]): UnusualEvent[] {
  const minWeight = (bestFirst[ENOUGH_ROWS - 1]?.weight ?? 0) >= 2 * MIN_WEIGHT ? 2 * MIN_WEIGHT : MIN_WEIGHT;
  return bestFirst.filter(({ weight }) => weight >= minWeight);
}

/** In a story, an ordinary line from minutes before would pass for a trigger. */
export function fitsStory({ members: [{ kind, message, citations }] }: UnusualEvent, focus: Focus): boolean {
  const { reach, isError } = traitsOf(message);
  return (
    reach !== 'event' || isError || kind === 'number' || kind === 'rate' || focus.isRecent(citations[0].at)
  );
}

/** Errors and changes count at any distance. Rows far weaker than the best ones do not make a list long. */
export function nearTrouble(bestFirst: readonly UnusualEvent[], focus: Focus): UnusualEvent[] {
  const minWeight = MIN_SHARE * (bestFirst[ENOUGH_ROWS - 1]?.weight ?? 0);
  return bestFirst
    .filter(({ members: [{ message, citations }] }) => {
      const { isError, isChange } = traitsOf(message);
      return isError || isChange || focus.isAtTrouble(citations[0].at);
    })
    .filter(({ weight }, rank) => rank < SHORT_LIST_ROWS || weight >= minWeight);
}
