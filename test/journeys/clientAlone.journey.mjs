import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { eventually } from './eventually.mjs';

export const name = "Hovers in a client's rotated log without servers, and keeps its page at full size";

/** VS Code opens this name as plain text. Its language changes once the language server has seen it. */
const ROTATED = 'server.log.2026-12-26-16';
const SESSION_LINE = 38;

export default async (open) => {
  const folder = createLogFolder();
  try {
    fs.cpSync(path.join(samplesFolder, 'recorded/client-pause/broker-1'), folder, { recursive: true });
    fs.renameSync(path.join(folder, 'server.log'), path.join(folder, ROTATED));
    const workbench = await open({ folder, openFile: ROTATED, line: SESSION_LINE });
    await workbench.waitForLanguageMode('Log');
    assert.match(await workbench.hoverText(SESSION_LINE, '0x2000', /myid/), /myid\s+0x02/);
    await checkGroups(workbench);

    await workbench.openFile(ROTATED, SESSION_LINE);
    await workbench.runCommand('Add to Notes');
    await workbench.choosePickItem('notes.md');
    await workbench.page.getByPlaceholder('Comment (optional)').press('Enter');
    const notes = path.join(folder, 'notes.md');
    await eventually(
      () => fs.existsSync(notes) && fs.readFileSync(notes, 'utf8').includes(`(${ROTATED}#L`),
      Boolean,
      'the entry in the notes',
    );
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

async function checkGroups(workbench) {
  const waitForEditors = (count) =>
    eventually(workbench.visibleEditors, ({ length }) => length === count, `${count} editors`);
  const waitForTab = (start) => eventually(workbench.activeTab, (tab) => tab?.name.startsWith(start), start);
  const jumpTo = async (row, file) => {
    await workbench.press('Control+Alt+k');
    await workbench.page
      .locator('.quick-input-list .monaco-list-row:visible', { hasText: row })
      .first()
      .click();
    await workbench.page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
    await waitForTab(file);
  };
  await workbench.runCommand('Show Incidents');
  const finding = await eventually(
    async () => (await workbench.tree('Incidents')).find(({ label }) => label.endsWith('session expired')),
    Boolean,
    'the finding',
  );
  await workbench.clickTreeRow('Incidents', finding.label);
  await workbench.followLink(workbench.webview().getByRole('link', { name: ROTATED }).last());
  await waitForTab(ROTATED);

  // The second jump reuses the rows of the first.
  await jumpTo('s for GC', 'gc.log');
  await jumpTo(ROTATED, ROTATED);
  await waitForEditors(3);
  await workbench.clickTreeRow('Incidents', finding.label);
  await waitForEditors(1);
  await waitForTab('Client GC');

  // A split that the user made stays.
  await workbench.openFile('gc.log');
  await workbench.runCommand('Split Editor Down');
  await waitForEditors(2);
  await workbench.clickTreeRow('Incidents', 'Files');
  await workbench.webview().getByRole('heading', { name: 'Files' }).waitFor();
  await waitForEditors(2);
}
