import assert from 'node:assert/strict';
import { assertEventually, eventually } from './eventually.mjs';

/**
 * Checks in a small window that the story and the first step of each finding are in view, and that the last row
 * stays in view when its log opens.
 * @param {import('./workbench.mjs').Workbench} workbench
 * @param {string} name begins the names of the screenshots
 */
export async function checkStoriesFit(workbench, name) {
  const { page } = workbench;
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.locator('.activitybar .action-item:has([aria-label^="Log Lens"])').click();
  const findings = await eventually(
    async () => (await workbench.tree('Incidents')).filter(({ label }) => label.includes(' · ')),
    (rows) => rows.length > 0,
    'the findings',
  );
  const webview = workbench.webview();
  const story = webview.locator('h2:text-is("Evidence") + .story');
  const lastRow = story.locator('tr:has(a)').last();
  let shown;
  for (const [index, { label }] of findings.entries()) {
    await workbench.clickTreeRow('Incidents', label);
    const previous = shown;
    shown = await eventually(
      () => story.innerText().catch(() => previous),
      (text) => text !== previous,
      `the story of ${label}`,
    );
    await workbench.screenshot(`${name}-${index + 1}`);
    await assertInView(story, `the story of ${label}`);
    const advice = webview.locator('h2:text-is("What to do") + table');
    await assertInView(advice.locator('li, td:not(:has(li))').first(), `the first step of ${label}`);
  }
  await workbench.followLink(lastRow.getByRole('link'));
  await eventually(workbench.visibleEditors, ({ length }) => length === 2, 'the log below the page');
  await eventually(
    () => lastRow.evaluate((row) => row.ownerDocument.defaultView.innerHeight).catch(() => Infinity),
    (height) => height < 400,
    'the page at half of its height',
  );
  await assertInView(lastRow, 'the clicked row');
  await workbench.screenshot(`${name}-with-log`);
}

/** Waits until all of an element is in view. Reading it fails while VS Code replaces the page's frame. */
export const assertInView = (locator, what) =>
  assertEventually(async () =>
    assert.ok(await locator.evaluate(isInView).catch(() => false), `${what} is in view`),
  );

function isInView(element) {
  const { top, bottom, right } = element.getBoundingClientRect();
  const { innerHeight, innerWidth } = element.ownerDocument.defaultView;
  return (
    top >= 0 && bottom <= innerHeight && right <= innerWidth && element.scrollWidth <= element.clientWidth
  );
}
