import { textWidth } from './textWidth.ts';

/** Keeps the first characters of a text, and adds an ellipsis if it has more. */
export const truncated = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;

/** Truncates a text so that it fits into a width in columns, with its ellipsis. */
export function truncatedToWidth(text: string, width: number): string {
  if (textWidth(text) <= width) return text;
  let kept = '';
  let used = 0;
  for (const character of text) {
    used += textWidth(character);
    if (used >= width) break;
    kept += character;
  }
  return truncated(text, kept.trimEnd().length);
}
