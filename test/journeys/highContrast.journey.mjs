import assert from 'node:assert/strict';
import { assertEventually, eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'All Logs and the prompt are readable in high contrast, and in Restricted Mode';

/** What WCAG asks of normal text. */
const MIN_CONTRAST = 4.5;

const RESTRICTED_MODE = {
  'security.workspace.trust.enabled': true,
  'security.workspace.trust.startupPrompt': 'never',
};

export default async (open) => {
  const timeout = event('first.readTimedOut');
  for (const [theme, picture] of [
    ['Default High Contrast', 'high-contrast-dark'],
    ['Default High Contrast Light', 'high-contrast-light'],
  ]) {
    const settings = { ...RESTRICTED_MODE, 'workbench.colorTheme': theme };
    const workbench = await open({ openFile: inIncident(timeout.file), line: timeout.line, settings });
    const { page } = workbench;
    const unicodeBoxes = page.locator('.editor-group-container.active .unicode-highlight');
    await page.setViewportSize({ width: 1366, height: 768 });
    await workbench.waitForLanguageMode('ZooKeeper Log');
    await workbench.runCommand('Show All Logs');
    await assertEventually(async () => {
      const contrasts = await page.evaluate(measureLevels);
      assert.deepEqual(Object.keys(contrasts).sort(), ['ERROR', 'INFO', 'WARN']);
      for (const [level, contrast] of Object.entries(contrasts))
        assert.ok(contrast >= MIN_CONTRAST, `${level} has a contrast of ${contrast} in ${theme}`);
    });
    await workbench.screenshot(picture);
    assert.equal(await unicodeBoxes.count(), 0);

    await workbench.runCommand('Ask an Assistant');
    await eventually(workbench.activeTab, (tab) => tab?.name.startsWith('Prompt'), 'the prompt');
    await page.locator('.editor-group-container.active .view-line', { hasText: '·' }).first().waitFor();
    await workbench.waitUntilStill();
    await workbench.screenshot(`${picture}-prompt`);
    assert.equal(await unicodeBoxes.count(), 0);
  }
};

/** Runs in the page: returns the contrast of each level that All Logs has coloured. */
function measureLevels() {
  const editor = document.querySelector(
    '.editor-group-container.active .monaco-editor[data-uri^="log-lens-merged"]',
  );
  if (!editor) return {};
  const channelsOf = (colour) => colour.match(/[\d.]+/g).map(Number);
  const background = channelsOf(window.getComputedStyle(editor).backgroundColor);
  const luminanceOf = ([red, green, blue, alpha = 1]) =>
    [red, green, blue]
      .map((value, index) => (alpha * value + (1 - alpha) * background[index]) / 255)
      .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4))
      .reduce((sum, value, index) => sum + value * [0.2126, 0.7152, 0.0722][index], 0.05);
  const contrasts = {};
  for (const span of editor.querySelectorAll('.view-line span[class*="TextEditorDecorationType"]')) {
    const level = span.textContent.trim();
    if (!/^(?:ERROR|WARN|INFO)$/.test(level)) continue;
    const ratio = luminanceOf(channelsOf(window.getComputedStyle(span).color)) / luminanceOf(background);
    contrasts[level] = Math.max(ratio, 1 / ratio);
  }
  return contrasts;
}
