import { visibleText } from './visibleText.ts';

const ASCII_REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g, ' '],
  [/[\u2010-\u2015\u2212]/g, '-'],
  [/[\u00b4\u2018-\u201b\u2032]/g, "'"],
  [/[“”]/g, '"'],
  [/·/g, '|'],
  [/×/g, 'x'],
  [/µ/g, 'u'],
  [/±/g, '+/-'],
  [/→/g, '->'],
  [/…/g, '...'],
  [/≥/g, '>='],
  [/≤/g, '<='],
];

/**
 * Replaces typographic and full-width punctuation with ASCII. VS Code draws a box around ASCII lookalikes,
 * and in Restricted Mode around all other characters.
 */
export function asciiPunctuation(text: string): string {
  if (!/[^ -~]/.test(text)) return text;
  return ASCII_REPLACEMENTS.reduce(
    (plain, [pattern, ascii]) => plain.replace(pattern, ascii),
    visibleText(text),
  ).replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC'));
}
