/** A line as it was written at first. */
export interface WrittenLine {
  readonly text: string;
  /** The column in the line at hand of each character of {@link text}, and of what follows the last one. */
  columnOf(index: number): number;
}

/** What a terminal takes for a colour, or to clear the rest of a line. */
const CODE = '\x1b\\[[\\d;]*[mK]';
const CODES = new RegExp(CODE, 'g');
const NO_BREAK_SPACES = /[\u00a0\u2007\u202f]/g;
const LONG_DASHES = /[\u2010-\u2015\u2212]/g;
const BLANKS_AT_END = /(?<![ \t])[ \t]+$/;

/** A quick test that nearly all lines fail. */
export const mayBeChanged = (line: string): boolean =>
  line.endsWith(' ') || line.endsWith('\t') || /[^\t -~]/.test(line);

/**
 * Undoes what chats, word processors and terminals make of a line: spaces that do not break, longer dashes, colours, blanks at the end.
 */
export function asWritten(line: string): WrittenLine {
  const text = !mayBeChanged(line)
    ? line
    : line
        .replace(BLANKS_AT_END, '')
        .replace(CODES, '')
        .replace(NO_BREAK_SPACES, ' ')
        .replace(LONG_DASHES, '-');
  if (text === line) return { text, columnOf: (index) => index };
  let columns: number[] | undefined;
  return { text, columnOf: (index) => (columns ??= columnsWithoutCodes(line))[index] ?? line.length };
}

/** The columns of a line, without those of its colour codes. */
function columnsWithoutCodes(line: string): number[] {
  const columns: number[] = [];
  let column = 0;
  for (const { index, 0: code } of line.matchAll(CODES)) {
    for (; column < index; column++) columns.push(column);
    column += code.length;
  }
  for (; column <= line.length; column++) columns.push(column);
  return columns;
}

const ESCAPE = 0x1b;
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
const encoder = new TextEncoder();

/** Does what {@link asWritten} does for the line `bytes[start, end)`; undefined where nothing has changed it. */
export function bytesAsWritten(bytes: Uint8Array, start: number, end: number): Uint8Array | undefined {
  let at = start;
  while (at < end && (bytes[at] ?? 0) < 0x80 && bytes[at] !== ESCAPE) at++;
  return at === end ? undefined : encoder.encode(asWritten(decoder.decode(bytes.subarray(start, end))).text);
}
