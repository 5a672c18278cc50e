import assert from 'node:assert/strict';

/**
 * Returns the visible size of the open hover and the size of its content, in px.
 * @param {import('playwright-core').Page} page
 */
export const hoverSize = (page) =>
  page
    .locator('.monaco-resizable-hover .monaco-hover:visible .monaco-hover-content')
    .evaluate(({ clientHeight, scrollHeight, clientWidth, scrollWidth }) => ({
      clientHeight,
      scrollHeight,
      clientWidth,
      scrollWidth,
    }));

/**
 * Hovers over a text, asserts that all of the hover is visible without scrolling, and returns its text.
 * @param {import('./workbench.mjs').Workbench} workbench
 * @param {number} line counted from 1
 * @param {string} text
 * @param {RegExp} containing waits for a hover that matches
 */
export async function hoverWithoutScrolling(workbench, line, text, containing) {
  const hoverText = await workbench.hoverText(line, text, containing);
  const size = await hoverSize(workbench.page);
  const fits = size.scrollHeight <= size.clientHeight + 1 && size.scrollWidth <= size.clientWidth + 1;
  assert.ok(fits, `The hover on ${text} scrolls: ${JSON.stringify(size)}\n${hoverText}`);
  return hoverText;
}
