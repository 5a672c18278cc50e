/**
 * How the kubelet repeats the command of a probe or a hook in a message. A long message is cut, so the closing
 * text may be missing.
 */
const REPEATED_COMMANDS = [
  /(?<=\bcommand (?:timed out: )?")(?:[^"\\]|\\.?)*/gs,
  /(?<=\bcommand ').*?(?=' exited with |$)/gs,
  /(?<=\bhook \(\[).*?(?=\]\) for Container |$)/gs,
];

/** Masks the commands in an event's message, whose arguments may be passwords. */
export const withoutCommands = (message: string): string =>
  REPEATED_COMMANDS.reduce((text, command) => text.replace(command, '***'), message);
