import type { ClientLine } from '../../log/clientEvent.ts';
import { type Instant, shift } from '../../log/instant.ts';
import type { LineLocation } from '../../protocol/incidents.ts';

type Occurrence = LineLocation & { readonly at: Instant };
type Repeated = Occurrence & Pick<ClientLine, 'repeats'>;

/** Counts some events with their repeats. */
export const countWithRepeats = (events: readonly Repeated[]): number =>
  events.reduce((sum, { repeats }) => sum + 1 + (repeats?.length ?? 0) / 2, 0);

/** Returns when an event came last: at its last repeat, if it has any. */
export const lastTimeOf = ({ at, repeats }: Repeated): Instant => shift(at, repeats?.at(-1) ?? 0);

/** Lists each event and then its repeats, so not in time order. */
export function* withRepeats(events: readonly Repeated[]): Generator<Occurrence> {
  for (const event of events) {
    const { uri, line, at, repeats = [] } = event;
    yield event;
    for (let index = 0; index < repeats.length; index += 2)
      yield { uri, line: line + (repeats[index] ?? 0), at: shift(at, repeats[index + 1] ?? 0) };
  }
}

/** Narrows an event and its repeats to those at the accepted times. The first of them becomes the event. */
export function onlyAt<Event extends Repeated>(
  event: Event,
  accepts: (at: number) => boolean,
): Event | undefined {
  if (!event.repeats) return accepts(event.at) ? event : undefined;
  const [first, ...later] = [...withRepeats([event])].filter(({ at }) => accepts(at));
  if (!first) return undefined;
  const repeats = Int32Array.from(later.flatMap(({ line, at }) => [line - first.line, at - first.at]));
  return { ...event, line: first.line, at: first.at, repeats };
}
