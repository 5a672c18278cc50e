import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { withCaseLogs } from './caseLogs.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Shares a finding, and its recipient hovers and correlates in the zip';

export default async (open) => {
  const inbox = createLogFolder();
  try {
    await withCaseLogs('faults/partition-one-way', async (folder) => {
      const zip = await shareFinding(await open({ folder }));
      fs.copyFileSync(zip, path.join(inbox, 'case.zip'));
    });
    await receive(await open({ folder: inbox, hasWorkspace: false }));
  } finally {
    fs.rmSync(inbox, { recursive: true });
  }
};

async function shareFinding(workbench) {
  const { page, folder } = workbench;
  await workbench.runCommand('Log Lens: Show Incidents');
  await eventually(workbench.incidentCounts, (status) => /1 incident/.test(status), 'the analysis');
  await page.locator('[role="tree"][aria-label="Incidents"] .monaco-list-row').first().click();
  await workbench
    .webview()
    .getByRole('heading', { name: /^Server 1/ })
    .waitFor();
  await workbench.runFromContextMenu('Share Logs…');
  const zip = path.join(folder, 'zookeeper-incident-2026-12-26.zip');
  const input = page.locator('.quick-input-widget input:visible').first();
  await assertEventually(async () => assert.equal(await input.inputValue(), zip));
  await page.getByRole('button', { name: 'OK', exact: true }).click();

  const summary = page.locator('.monaco-dialog-box', { hasText: 'Wrote zookeeper-incident-2026-12-26.zip' });
  assert.match(await summary.innerText(), /It gives the same finding\.\s+Replaced: .*addresses/);
  await workbench.screenshot('share-summary');
  await summary.getByRole('button', { name: 'Show Names' }).click();
  await eventually(() => workbench.isReadable('Keep this file to yourself', 0), Boolean, 'the list of names');
  await eventually(workbench.incidentCounts, (status) => /1 incident/.test(status), 'only the originals');
  return zip;
}

async function receive(workbench) {
  const { page } = workbench;
  await workbench.chooseFile(path.join(workbench.folder, 'case.zip'));
  await eventually(workbench.incidentCounts, (status) => /1 incident/.test(status), 'the analysis');
  await workbench.screenshot('share-received');

  await workbench.waitForLanguageMode('ZooKeeper Log');
  await page.locator('.monaco-editor .view-line').nth(5).click();
  await workbench.goToLine(168);
  assert.match(await workbench.hoverText(168, '0x201232892210000', /counter/i), /myid\s+0x02\s+2 · zk-2/);
  await workbench.press('Escape');
  await workbench.goToLine(181);
  await workbench.press('Control+Alt+k');
  await workbench.waitForFinding(/Server 1/);
  await eventually(() => workbench.isReadable('Unexpected exception', 1), Boolean, "the leader's line");
  await workbench.screenshot('share-correlated');
  await workbench.press('Escape');

  await workbench.clickTreeRow('Incidents', 'Incomplete');
  await workbench.webview().getByText('These logs are anonymised').first().waitFor();
}
