// Compares a quote in notes with a line of a log. Users edit quotes, and releases print converted lines differently.

/** How much of a line a quote has: all of it, its whole message, or some of its words. */
export type Agreement = 'whole' | 'message' | 'part';

const TIME_OF_DAY = /(?<![\d:])\d\d?:\d\d:\d\d(?:[.,]\d{3})?/g;
/** A collector's time may precede the logger's. Later times are in the message, or in a remark. */
const OWN_TIMES = 2;
const WORD = /[\p{L}\p{N}]+/gu;
/** What a user wrote after a line, such as `<-- here`. */
const REMARK = /\s(?:<[-=]|←|#\s|\/\/\s).*/;
/** What we put before the line of an export, and a syslog before its message. */
const EXPORT_PREFIX = /^\S{1,500} \| (?:\S{1,40}Z )?/;
const PROGRAM = /^(?:\S{1,250} )?\S{1,250}: /;
/** The rest of a longer line is not compared. */
const MAX_LENGTH = 4_000;

/** Lists the times of day with which a line begins, as `10:16:21.334` or `10:16:21`. */
export const timesIn = (text: string): string[] =>
  (text.slice(0, MAX_LENGTH).match(TIME_OF_DAY) ?? [])
    .slice(0, OWN_TIMES)
    .map((time) => time.replace(',', '.'));

/** Whether a line has one of some times. A time may lack its fraction. */
export const hasTime = (line: string, times: readonly string[]): boolean =>
  timesIn(line).some((own) => times.some((time) => own.startsWith(time) || time.startsWith(own)));

export const withoutRemark = (quote: string): string => quote.replace(REMARK, '').trimEnd();

const wordsOf = (text: string): string[] => text.slice(0, MAX_LENGTH).match(WORD) ?? [];

/** Compares words, so that dashes, quotation marks and spaces do not count. Undefined if the texts differ. */
export function compareQuote(quote: string, line: string, message: string): Agreement | undefined {
  const quoted = wordsOf(quote);
  if (hasInOrder(quoted, wordsOf(line))) return 'whole';
  if (hasInOrder(wordsOf(line), wordsOf(withoutRemark(quote)), true)) return 'part';
  const messages = [message.replace(PROGRAM, ''), line.replace(EXPORT_PREFIX, '')];
  return messages.some((text) => hasInOrder(quoted, wordsOf(text))) ? 'message' : undefined;
}

/** Counts the words that only one of two texts has. */
export function countDifferences(quote: string, line: string): number {
  const quoted = new Set(wordsOf(quote));
  const own = new Set(wordsOf(line));
  const common = [...quoted].filter((word) => own.has(word)).length;
  return quoted.size + own.size - 2 * common;
}

/** Whether a text has some words in their order. A cut may have left a part of a word, but not of a number. */
function hasInOrder(text: readonly string[], words: readonly string[], mayBeCut = false): boolean {
  let next = 0;
  for (const own of text) {
    const word = words[next];
    if (word === undefined) break;
    const isCut = mayBeCut && (next === words.length - 1 || /\D/.test(word)) && own.includes(word);
    if (own === word || isCut) next++;
  }
  return words.length > 0 && next === words.length;
}
