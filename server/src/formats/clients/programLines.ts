import { PROGRAMS } from '../../zookeeper/programs/index.ts';
import type { ClientLibrary, ClientMessage } from '../../log/clientEvent.ts';

/** Some messages with the library that writes them, and the program that they identify. */
export type MessageGroup = readonly [ClientLibrary | undefined, readonly ClientMessage[], program?: string];

export const PROGRAM_MESSAGES = PROGRAMS.flatMap(
  ({ name, library, messages = [], commonMessages = [] }): MessageGroup[] => [
    [library, messages, name],
    [library, commonMessages],
  ],
);

const REACTIONS = PROGRAMS.flatMap(({ reactions }) => reactions);

export const PROGRAM_TEXTS = [
  ...PROGRAM_MESSAGES.flatMap(([, messages]) => messages.map(([text]) => text)),
  ...REACTIONS.flatMap(({ texts }) => texts),
];

let anyText: RegExp | undefined;

/** Whether a line may have a message or a reaction of a known program. One search rules most lines out. */
export function hasProgramText(line: string): boolean {
  anyText ??= new RegExp(PROGRAM_TEXTS.map((text) => RegExp.escape(text)).join('|'));
  return anyText.test(line);
}

/** Returns the text of the reaction on a line. */
export function reactionOn(line: string): string | undefined {
  for (const { texts, pattern } of REACTIONS) {
    const found = texts.find((text) => line.includes(text));
    if (found && (!pattern || pattern.test(line))) return found;
  }
  return undefined;
}
