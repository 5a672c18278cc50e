import { countBelow } from './bisect.ts';

/** Terminal escape sequences. Node's `stripVTControlCharacters` garbles window titles and links. */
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

/** A line as its program wrote it. */
export interface RestoredLine {
  readonly text: string;
  /** Maps an index in {@link text}, up to its length, to a column of the line in the file. */
  readonly columnOf: (index: number) => number;
}

/** Removes terminal escape sequences, and keeps the way back to the line's columns. */
export function uncolouredLine(line: string): RestoredLine {
  // The position of each code in the remaining text, and the total width of the codes up to it.
  const positions: number[] = [];
  const widths: number[] = [];
  let width = 0;
  for (const { start, end } of findTerminalCodes(line)) {
    positions.push(start - width);
    width += end - start;
    widths.push(width);
  }
  return {
    text: withoutTerminalCodes(line),
    columnOf: (index) => index + (widths[countBelow(positions, index + 1) - 1] ?? 0),
  };
}

/** A colour code whose ESC was dropped, or spelled out as syslog and kubectl do. */
const BROKEN_CODES = /(?:\^\[|#033|\\x1b|\\u001b|\\033|\ufffd)?\[\d{1,3}(?:;\d{1,3}){0,8}m(?!\])/g;
/** Without ESC, `[5m` may be a duration. A reset or a list of attributes is none. */
const SIGN_OF_CODES = /\[(?:0|\d{1,3}(?:;\d{1,3}){1,8})m(?![\]s])/;

/** Removes terminal escape sequences, and the colour codes whose ESC was lost. */
export function withoutColourCodes(text: string): string {
  const plain = withoutTerminalCodes(text);
  return SIGN_OF_CODES.test(plain) ? plain.replace(BROKEN_CODES, '') : plain;
}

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
