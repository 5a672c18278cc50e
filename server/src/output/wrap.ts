import { textWidth } from '../protocol/textWidth.ts';

/**
 * Matches text that must stay on one line: a word, a quoted text (so that grep finds it), or a number with
 * its unit. Chinese wraps after punctuation.
 */
const UNBREAKABLE =
  /(?:“[^”]*”?|\d (?:ms|s|min|h|d|[KMG]B)\b|#\d+ (?=\d)|[^ “，。；])+[，。；]* *|[ ，。；]+/g;
const WORD = /[^ ，。；]+[，。；]* *|[ ，。；]+/g;
const COMMAND = /^ +\$ /;

/** Wraps our own sentences. An unbreakable part may exceed the width. */
export const wrapText = (firstPrefix: string, text: string, indent: string, width: number): string[] =>
  fillLines(firstPrefix, text.match(UNBREAKABLE) ?? [], indent, width);

/** Wraps each line that is wider than a terminal. Commands stay whole, so that they can be copied. */
export const fitToWidth = (text: string, width: number): string =>
  text
    .split('\n')
    .flatMap((line) => (textWidth(line) <= width || COMMAND.test(line) ? line : wrapLine(line, width)))
    .join('\n');

/** Continues a line under the last of its columns that begins in the left third. */
function wrapLine(line: string, width: number): string[] {
  const columns = /^.* {2}(?=\S)/.exec(line.slice(0, width / 3))?.[0] ?? '';
  return wrapLogText(columns, line.slice(columns.length), ' '.repeat(textWidth(columns) + 2), width);
}

/** Wrapped log text must not pass for a command. */
export const notACommand = (row: string): string => row.replace(/^( +) (?=\$ )/, '$1…');

/** Wraps any text, and splits the words that are too wide. */
export function wrapLogText(firstPrefix: string, text: string, indent: string, width: number): string[] {
  const room = width - indent.length;
  const words = (text.match(UNBREAKABLE) ?? [])
    .flatMap((part) => (textWidth(part) > room ? (part.match(WORD) ?? []) : part))
    .flatMap((word) => (textWidth(word.trimEnd()) > room ? splitWord(word, room) : word));
  return fillLines(firstPrefix, words, indent, width).map((row, index) =>
    index > 0 ? notACommand(row) : row,
  );
}

/** Splits a word after its slashes, dots and commas. A part that is still too wide becomes single characters. */
const splitWord = (word: string, room: number): string[] =>
  word
    .split(/(?<=[/\\.,])(?! )/)
    .flatMap((part) => (textWidth(part) > room ? (part.match(/. */gu) ?? []) : part));

function fillLines(firstPrefix: string, words: readonly string[], indent: string, width: number): string[] {
  const lines: string[] = [];
  let line = firstPrefix;
  for (const [index, word] of words.entries()) {
    if (index > 0 && textWidth(line + word.trimEnd()) > width) {
      lines.push(line.trimEnd());
      line = indent;
    }
    line += word;
  }
  return [...lines, line];
}
