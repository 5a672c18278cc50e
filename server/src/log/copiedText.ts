/** Terminal escape sequences: colours, cursor movements, window titles and links. */
// eslint-disable-next-line no-control-regex
const TERMINAL_CODES = /\x1b(?:\[[\d;?]*[A-Za-z]|\][^\x07\x1b\n]*(?:\x07|\x1b\\)|\(B)/g;
const NO_BREAK_SPACES = /[\u00a0\u2007\u202f]/g;

export const withoutTerminalCodes = (text: string): string => text.replaceAll(TERMINAL_CODES, '');

/** Lists the columns of the terminal escape sequences in a line. */
export const findTerminalCodes = (line: string): { start: number; end: number }[] =>
  [...line.matchAll(TERMINAL_CODES)].map(({ index, 0: code }) => ({
    start: index,
    end: index + code.length,
  }));

export const withPlainSpaces = (text: string): string => text.replaceAll(NO_BREAK_SPACES, ' ');

/**
 * Removes terminal escape sequences, and replaces the special spaces of chats and wikis. Line numbers are
 * preserved, but columns are not.
 */
export const plainText = (text: string): string => withPlainSpaces(withoutTerminalCodes(text));

/** How many lines are searched for the margin. A prompt or remark may precede the output. */
const MARGIN_LINES = 8;

/**
 * Lists the prefixes that pasting may have added to each line, shortest first: nothing, indentation, or the
 * `>` of a quotation.
 */
export function possibleMargins(lines: readonly string[]): string[] {
  const first = lines.filter((line) => /[^\s>]/.test(line)).slice(0, MARGIN_LINES);
  const margins = first.map((line) => /^[ \t>]*/.exec(line)?.[0] ?? '');
  return [...new Set(['', ...margins])].sort((a, b) => a.length - b.length);
}

/** Removes a margin from a line that has it. */
export const withoutMargin = (line: string, margin: string): string =>
  line.startsWith(margin) || line === margin.trimEnd() ? line.slice(margin.length) : line;
