import { visibleText } from '../protocol/visibleText.ts';

/** Escapes log text for HTML, also inside a quoted attribute. */
export const escapeHtml = (text: string): string =>
  visibleText(text).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
