import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../scripts/editor/releases.mjs';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Reads All Logs like a log: date in view, hovers, search and check boxes';

const SESSION = '0x400021d7c6d0000';

export default async (open) => {
  const runFolder = createRunFolder();
  try {
    const folder = path.join(runFolder, 'incident');
    fs.cpSync(path.join(projectRoot, 'samples/recorded/incident'), folder, { recursive: true });
    const workbench = await open({ folder, settings: { 'editor.minimap.enabled': undefined } });
    await workbench.page.setViewportSize({ width: 1366, height: 768 });
    await openFromTree(workbench);
    await searchAndHover(workbench);
    await leaveCorrelate(workbench);
  } finally {
    removeRunFolder(runFolder);
  }
};

const waitForStatus = (workbench, pattern) =>
  eventually(workbench.statusBarText, (text) => pattern.test(text), `the status ${pattern}`);

async function openFromTree(workbench) {
  const { page } = workbench;
  await page.locator('.activitybar .action-item:has([aria-label^="Log Lens"])').click();
  await workbench.clickTreeRow('Incidents', 'All Logs');
  await workbench.waitForLanguageMode('All Logs');
  await page.locator('.sticky-widget .sticky-line-content', { hasText: '2026-12-25' }).waitFor();
  await page.locator('.monaco-breadcrumbs', { hasText: 'Incident 1' }).waitFor();
  assert.equal(await page.locator('.editor-instance .minimap').evaluate((map) => map.offsetWidth), 0);
  await workbench.screenshot('all-logs-sample');
}

/** Types into the filter pick, and presses Enter once its title says what that will do. */
async function enter(workbench, text, title) {
  const titled = (hasText) => workbench.page.locator('.quick-input-title', { hasText }).waitFor();
  await workbench.openFilterOfAllLogs();
  await titled('Filter All Logs');
  await workbench.fillInput(text);
  await titled(title);
  await workbench.press('Enter');
}

/** Returns the number of the first line in view that matches. */
async function lineWith(workbench, pattern) {
  const lines = Array.from({ length: 30 }, (_, index) => index + 1);
  const find = async () =>
    (await Promise.all(lines.map(workbench.lineText))).findIndex((text) => pattern.test(text ?? '')) + 1;
  await workbench.goToLine(1);
  return eventually(find, Boolean, `a row with ${pattern}`);
}

async function searchAndHover(workbench) {
  await enter(workbench, SESSION, 'Enter searches');
  await waitForStatus(workbench, new RegExp(`records · "${SESSION}"`));
  // A transaction's row is no copy of its line, and an application's log has hovers only on demand.
  for (const row of [/ log\.100000001 +createSession/, / backup-a +connection: SyncConnected/])
    assert.match(await workbench.hoverText(await lineWith(workbench, row), SESSION, /myid/), /counter/);
  const creation = await lineWith(workbench, /create \/progress\/backup-a/);
  assert.match(await workbench.hoverText(creation, '/progress/backup-a', /Created/), /by 0x400021d7c6d0000/);
  await workbench.screenshot('all-logs-search');

  await enter(workbench, 'Young GC', 'Enter searches');
  await waitForStatus(workbench, /^(?!.*\b0 of).*records · "Young GC"/);
  await enter(workbench, 'server 4', 'Enter shows only server 4');
  await waitForStatus(workbench, /records · server 4 · "Young GC"/);
  await lineWith(workbench, /^\S+ +4 +gc\.log +Young GC/);
}

/** A click on a row of the Incidents view closes the Correlate pick, and its page stays in front. */
async function leaveCorrelate(workbench) {
  await workbench.openFile('zk-5/zookeeper.log', 287);
  await workbench.press('Control+Alt+k');
  await eventually(workbench.visibleEditors, (tabs) => tabs.length === 2, 'the preview');
  await workbench.clickTreeRow('Incidents', 'Files');
  await eventually(workbench.visibleEditors, (tabs) => tabs.length === 1, 'the end of the preview');
  await workbench.webview().getByRole('heading', { name: 'Files' }).waitFor();
  await assertEventually(async () => assert.equal((await workbench.activeTab())?.name, 'Files'));
}
