import { hostPrefix } from '../../log/syslogHeader.ts';
import { withoutHeader } from '../../protocol/messageHeader.ts';
import type { LoggedMessage, LogMessages } from './logMessages.ts';
import { cached } from '../../log/cached.ts';
import { reportsChange } from '../../log/templates/families.ts';
import { keyOf, Shape } from '../../log/templates/shape.ts';

const shape = new Shape();

/** Removes from the start of a message the host, thread and class that wrote it. */
const withoutSource = (text: string): string => withoutHeader(text.slice(hostPrefix(text).length)) || text;

/** Identifies a message in any log, whichever host, thread or class wrote it. */
export const identityOf = cached(({ template }: LoggedMessage): number =>
  keyOf(shape.readText(withoutSource(template.text))),
);

/** Like {@link identityOf}, but a change to another value is another change. */
export const wordingOf = cached((message: LoggedMessage): number | string => {
  const { text } = message.template;
  return reportsChange(text) ? withoutSource(text).replace(/\[\d+\]/, '') : identityOf(message);
});

/** Builds the function that says how often a message comes. What is common on one host is not rare on another. */
export function burstsAcross(logs: readonly LogMessages[]): (message: LoggedMessage) => number {
  const bursts = new Map<number, number>();
  for (const [identity, same] of Map.groupBy(
    logs.flatMap(({ messages }) => messages),
    identityOf,
  )) {
    const wordings = [...Map.groupBy(same, wordingOf).values()];
    bursts.set(
      identity,
      wordings.reduce(
        (sum, alike) => sum + alike.reduce((most, message) => Math.max(most, message.bursts), 0),
        0,
      ),
    );
  }
  return (message) => bursts.get(identityOf(message)) ?? message.bursts;
}
