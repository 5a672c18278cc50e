// Compares a template with the string literals from which a class builds its messages.

/** A shorter text is found by chance. */
const MIN_LENGTH = 6;
/** A value in a format of SLF4J or of `String.format`. */
const VALUE = /\{\}|%[\d.]*[a-z]|0x/g;
const FREE_TEXT = /…|[{:](?:text|rest|path)\}/;

/** Spaces do not count, as when a template is matched. */
const compact = (text: string): string => text.replaceAll(/\s/g, '');

const piecesOf = (template: string): string[] => template.split(/\{[^{}]*\}|…/).map(compact);

export const isCheckable = (template: string): boolean =>
  piecesOf(template).some(({ length }) => length >= MIN_LENGTH);

/** Whether a text is one whole literal and the beginning of another. Older compilers do not join them. */
const isJoined = (piece: string, texts: readonly string[]): boolean =>
  texts.some(
    (first) =>
      first.length > 1 &&
      piece.startsWith(first) &&
      texts.some((second) => second.startsWith(piece.slice(first.length))),
  );

/**
 * Whether a class can print a template. It must have each fixed text, and the first at the start of a literal. The
 * literal with the longest has no further words, unless free text can take them.
 */
export function canPrint(template: string, literals: readonly string[]): boolean {
  const pieces = piecesOf(template);
  const longest = pieces.reduce((a, b) => (b.length > a.length ? b : a));
  const texts = literals.map(compact);
  const addsWord = (literal: string): boolean =>
    !FREE_TEXT.test(template) &&
    (literal.replaceAll(VALUE, ' ').match(/[a-z]+/gi) ?? []).some(
      (word) => !pieces.some((piece) => piece.includes(word)),
    );
  return pieces.every((piece, index) => {
    const holders = literals.filter((_, at) =>
      index === 0 ? texts[at]?.startsWith(piece) : texts[at]?.includes(piece),
    );
    if (holders.length === 0) return isJoined(piece, texts);
    return piece !== longest || !holders.every(addsWord);
  });
}
