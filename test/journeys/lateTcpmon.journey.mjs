import assert from 'node:assert/strict';
import { withCaseLogs } from './caseLogs.mjs';
import { assertEventually, assertThroughout, eventually } from './eventually.mjs';

export const name = 'Opens All Logs without raw tcpmon data, whose arrival moves no line';

export default (open) =>
  withCaseLogs('collected-links/repeats', async (folder) => {
    const workbench = await open({ folder });
    const { page } = workbench;
    await page.setViewportSize({ width: 1366, height: 768 });
    await workbench.runCommand('Show Incidents');
    await workbench.clickTreeRow('Incidents', 'All Logs');
    await workbench.waitForLanguageMode('All Logs');
    await page.locator('.monaco-breadcrumbs', { hasText: 'Incident' }).waitFor();
    await page.locator('.sticky-widget .sticky-line-content').first().waitFor();
    await workbench.waitUntilStill();

    const status = page.locator('.statusbar-item[id$="logLens.lateData"]');
    assert.match(await status.innerText(), /tcpmon/);
    const before = await linesInView(page);
    assert.match(textOf(before), /-- Incident/);
    assert.doesNotMatch(textOf(before), /tcpmon-dataf/);
    await workbench.screenshot('all-logs-before-tcpmon');

    await status.getByText('Add tcpmon Data').waitFor();
    await assertThroughout(500, async () => assert.deepEqual(await linesInView(page), before));
    await workbench.screenshot('all-logs-tcpmon-read');

    const cursorText = async () => workbench.lineText((await workbench.cursorPosition()).line);
    const record = await cursorText();
    await status.click();
    await status.waitFor({ state: 'hidden' });
    await assertEventually(async () => {
      assert.match(textOf(await linesInView(page)), /tcpmon-dataf/);
      assert.equal(await cursorText(), record);
    });
    await workbench.screenshot('all-logs-with-tcpmon');

    await checkTimeline(workbench);
  });

const textOf = (lines) => lines.map(({ text }) => text).join('\n');

/** Returns the text and the position of each line that the editor draws, from the top. */
const linesInView = (page) =>
  page.locator('.editor-instance .view-lines .view-line').evaluateAll((lines) =>
    lines
      .map((line) => {
        const { top, left } = line.getBoundingClientRect();
        return { top, left, text: line.textContent.replaceAll('\u00a0', ' ') };
      })
      .sort((a, b) => a.top - b.top),
  );

/** No incident involves a pause, so the heap chart is left out, whether one is selected or not. */
async function checkTimeline(workbench) {
  await workbench.runCommand('Show Timeline');
  const timeline = workbench.webview();
  const announced = (hasText) => timeline.locator('#announcement', { hasText }).waitFor();
  const heightAfter = async (key, announcement) => {
    await timeline.locator('#stage').press(key);
    await announced(announcement);
    return (await timeline.locator('#overlay').boundingBox()).height;
  };
  await announced('3 incidents among');
  await eventually(
    async () => (await heightAfter('0', '3 incidents among')) - (await heightAfter('n', 'Incident 1 of')),
    (difference) => Math.round(difference) === 0,
    'the same charts',
  );
  await workbench.screenshot('timeline-network-fault');
}
