import { ESCAPE } from '../../log/ascii.ts';
import { type RestoredLine, uncolouredLine, withPlainSpaces } from '../../log/copiedText.ts';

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
  if (!mayBeAltered(line)) return { text: line, columnOf: (index) => index };
  const { text, columnOf } = uncolouredLine(line.replace(TRAILING_BLANKS, ''));
  return { text: withPlainSpaces(text).replace(LONG_DASHES, '-'), columnOf };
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
