import { ESCAPE } from '../log/ascii.ts';

/** A line restored to its original form. */
export interface RestoredLine {
  readonly text: string;
  /** Maps an index in {@link text}, up to its length, to a column of the line in the file. */
  columnOf(index: number): number;
}

/** A terminal escape code that sets a colour or clears the rest of the line. */
const ESCAPE_CODE = '\x1b\\[[\\d;]*[mK]';
const ESCAPE_CODES = new RegExp(ESCAPE_CODE, 'g');
const NO_BREAK_SPACES = /[\u00a0\u2007\u202f]/g;
const LONG_DASHES = /[\u2010-\u2015\u2212]/g;
const TRAILING_BLANKS = /(?<![ \t])[ \t]+$/;

/** Whether a line has trailing whitespace, control or non-ASCII characters. Few lines do. */
export const mayBeAltered = (line: string): boolean =>
  line.endsWith(' ') || line.endsWith('\t') || /[^\t -~]/.test(line);

/**
 * Undoes changes by chats, word processors and terminals: no-break spaces, long dashes, colours and trailing
 * spaces.
 */
export function restoreLine(line: string): RestoredLine {
  const text = !mayBeAltered(line)
    ? line
    : line
        .replace(TRAILING_BLANKS, '')
        .replace(ESCAPE_CODES, '')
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
  for (const { index, 0: code } of line.matchAll(ESCAPE_CODES)) {
    for (; column < index; column++) columns.push(column);
    column += code.length;
  }
  for (; column <= line.length; column++) columns.push(column);
  return columns;
}

const BLANKS = new Set<number | undefined>([0x09, 0x20]);
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
const encoder = new TextEncoder();

/** Applies {@link restoreLine} to the line `bytes[start, end)`. Undefined if the line is unchanged. */
export function restoreLineBytes(bytes: Uint8Array, start: number, end: number): Uint8Array | undefined {
  let at = start;
  while (at < end && (bytes[at] ?? 0) < 0x80 && bytes[at] !== ESCAPE) at++;
  const endsWithBlank = end > start && BLANKS.has(bytes[end - 1]);
  return at === end && !endsWithBlank
    ? undefined
    : encoder.encode(restoreLine(decoder.decode(bytes.subarray(start, end))).text);
}
