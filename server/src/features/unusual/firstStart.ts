import type { LogMessages } from '../../facts/routine/logMessages.ts';
import { reportsTrouble } from '../../facts/routine/routine.ts';
import { readAction } from '../../log/hostActivity.ts';
import type { UnusualEvent } from './events.ts';
import type { Focus } from './focus.ts';
import { traitsOf } from './messageTraits.ts';
import { isAppearance, type Observation } from './observations.ts';
import { START_KINDS } from './serverMessages.ts';

/** The other services of a host start within this time of ZooKeeper. */
const START_MS = 20_000;

/**
 * Builds the test for the events that only show services starting together with the servers, where their logs begin.
 * If trouble follows at once, no start is ordinary.
 */
export function ordinaryStartTest(
  logs: readonly LogMessages[],
  focus: Focus,
): (event: UnusualEvent) => boolean {
  const starts = logs.flatMap(({ messages, activeTime }) =>
    messages
      .filter(({ template }) => START_KINDS.has(template.kind ?? ''))
      .flatMap(({ occurrences: [first] }) =>
        first && first.from - activeTime.start < START_MS ? first.from : [],
      ),
  );
  const start = starts.reduce((earliest, at) => Math.min(earliest, at), Infinity);
  return ({ members }) => {
    const { at } = members[0].citations[0];
    return Math.abs(at - start) <= START_MS && focus.leadMs(at) > START_MS && members.every(isPartOfStart);
  };
}

function isPartOfStart(found: Observation): boolean {
  const { message } = found;
  if (!isAppearance(found) || reportsTrouble(message) || message.template.kind === 'transaction')
    return false;
  const { activity, isChange } = traitsOf(message);
  return activity ? readAction(message.template.text)?.kind === 'start' : !isChange;
}
