import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { noisyLogs, ROOT } from '../support/noisyLogs.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = 'Finds what started the trouble among noisy logs, two clicks from the summary';

export default async (open) => {
  const runFolder = createRunFolder();
  try {
    const folder = path.join(runFolder, 'logs');
    for (const [file, text] of Object.entries(noisyLogs())) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    const settings = { 'editor.minimap.enabled': undefined, 'workbench.colorTheme': 'Default Dark Modern' };
    await findRoot(await open({ extension: await packagedExtension(), folder, settings }));
  } finally {
    removeRunFolder(runFolder);
  }
};

async function findRoot(workbench) {
  const { page } = workbench;
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.locator('.activitybar .action-item:has([aria-label^="Log Lens"])').click();
  await eventually(
    () => workbench.tree('Incidents'),
    (rows) => rows.some(({ label }) => label === 'Unusual'),
    'the row Unusual',
  );
  await workbench.clickTreeRow('Incidents', 'Summary');
  const webview = workbench.webview();
  await webview.getByRole('heading', { name: 'Summary' }).waitFor();
  const root = webview.getByRole('link', { name: ROOT });

  // The root is too early for the page of an incident, which links to it.
  await webview.locator('h3 a').first().click();
  const more = webview.getByRole('link', { name: 'Look for more unusual lines' });
  await more.waitFor();
  assert.equal(await root.count(), 0);
  await more.click();
  await root.waitFor();
  await workbench.screenshot('unusual-on-incident');

  await workbench.clickTreeRow('Incidents', 'Unusual');
  await webview.getByRole('heading', { name: 'Unusual before and during the trouble' }).waitFor();
  await assertEventually(async () => assert.ok(await root.evaluate(isInView), 'the root is in view'));
  assert.doesNotMatch(await webview.locator('main').innerText(), /Invalid user|SMART|receipt/);
  await workbench.screenshot('unusual');

  await root.click();
  await eventually(workbench.activeTab, (tab) => tab?.name === 'All Logs', 'All Logs');
  await eventually(
    async () => workbench.lineText((await workbench.cursorPosition()).line),
    (line) => line?.includes('egress.limit'),
    'the cursor on the root',
  );
  await workbench.screenshot('unusual-in-all-logs');

  // A filter that hides the line gives way.
  await workbench.runFromContextMenu('Hide Lines Like This');
  await eventually(workbench.statusBarText, (text) => text.includes('not "'), 'the filter');
  await workbench.clickTreeRow('Incidents', 'Unusual');
  await workbench.followLink(root);
  await eventually(
    workbench.statusBarText,
    (text) => text.includes('The filter hid this line'),
    'the notice',
  );
  await assertEventually(async () =>
    assert.match(await workbench.lineText((await workbench.cursorPosition()).line), /egress\.limit/),
  );
}

function isInView(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return top >= 0 && bottom <= element.ownerDocument.defaultView.innerHeight;
}
