import { ESCAPE } from '../log/ascii.ts';
import { findTerminalCodes, plainText } from '../log/copiedText.ts';

/** A line restored to its original form. */
export interface RestoredLine {
  readonly text: string;
  /** Maps an index in {@link text}, up to its length, to a column of the line in the file. */
  columnOf(index: number): number;
}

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
  const text = mayBeAltered(line)
    ? plainText(line.replace(TRAILING_BLANKS, '')).replace(LONG_DASHES, '-')
    : line;
  if (text === line) return { text, columnOf: (index) => index };
  let columns: number[] | undefined;
  return { text, columnOf: (index) => (columns ??= columnsWithoutCodes(line))[index] ?? line.length };
}

/** The columns of a line, without those of its colour codes. */
function columnsWithoutCodes(line: string): number[] {
  const columns: number[] = [];
  let column = 0;
  for (const { start, end } of findTerminalCodes(line)) {
    for (; column < start; column++) columns.push(column);
    column = end;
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
