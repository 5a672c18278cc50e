import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { unknownCauseLogs } from '../support/unknownCause.mjs';
import { eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = 'Finds an unknown cause in All Logs, and keeps it in the notes and the report';

const TRIGGER = 'replacing firewall rules, 4100';
const COMMENT = 'Before every dropout?';

export default async (open) => {
  const runFolder = createRunFolder();
  try {
    const folder = path.join(runFolder, 'logs');
    for (const [file, text] of Object.entries(unknownCauseLogs())) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    const extension = await packagedExtension();
    const themed = (theme) => ({
      extension,
      folder,
      settings: { 'editor.minimap.enabled': undefined, 'workbench.colorTheme': `Default ${theme} Modern` },
    });
    const workbench = await open(themed('Dark'));
    await investigate(workbench);
    await correlate(workbench);

    const chinese = await open({ ...themed('Light'), language: 'zh-cn' });
    await openFromIncident(chinese, /打开所有日志/);
    await waitForMarks(chinese, 1);
    await chinese.screenshot('all-logs-light-chinese');
  } finally {
    removeRunFolder(runFolder);
  }
};

/** One click on the first step of the incident shows the trigger and the timeout on one screen. */
async function openFromIncident(workbench, step) {
  const { page } = workbench;
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.locator('.activitybar .action-item:has([aria-label^="Log Lens"])').click();
  // VS Code drops a click on a row that is still being redrawn.
  await eventually(
    async () => {
      await page
        .locator('.monaco-list-row', { hasText: /10:02:11$/ })
        .first()
        .click();
      return page
        .locator('iframe.webview')
        .first()
        .waitFor({ state: 'attached', timeout: 15_000 })
        .then(
          () => true,
          () => false,
        );
    },
    Boolean,
    'the page of the incident',
  );
  await workbench.followLink(workbench.webview().getByRole('link', { name: step }));
  await waitForCursorOn(workbench, '10:02:11.250');
  for (const text of [TRIGGER, 'Read timed out'])
    await eventually(() => workbench.isReadable(text, 0), Boolean, `"${text}" in view`);
}

const waitForCursorOn = (workbench, text) =>
  eventually(
    async () => workbench.lineText((await workbench.cursorPosition()).line),
    (line) => line?.includes(text),
    `the cursor on "${text}"`,
  );

const waitForTab = (workbench, tabName) =>
  eventually(workbench.activeTab, (tab) => tab?.name === tabName, `the tab ${tabName}`);

/** Correlate leads from a log to All Logs. There, a key goes to the next warning, and Correlate works too. */
async function correlate(workbench) {
  await workbench.openFile('zk-1/messages', 7);
  // Over the quick pick, the pointer would open a tooltip that covers the button.
  await workbench.page.mouse.move(24, 500);
  await workbench.press('Control+Alt+k');
  await workbench.page.locator('.quick-input-titlebar [aria-label="All Logs"]').click();
  await waitForTab(workbench, 'All Logs');
  await waitForCursorOn(workbench, 'Started Session 76');
  await workbench.press('Control+Alt+w');
  await waitForCursorOn(workbench, 'Read timed out');
  await workbench.press('Control+Alt+k');
  await eventually(
    workbench.pickItems,
    (items) => JSON.stringify(items).includes(TRIGGER),
    'the trigger as a key line',
  );
  await workbench.screenshot('all-logs-correlate');
  await workbench.press('Escape');
}

const waitForMarks = ({ page }, count) =>
  eventually(
    () => page.locator('.glyph-margin-widgets [class*="TextEditorDecorationType"]').count(),
    (found) => found === count,
    `${count} marks in the gutter`,
  );

async function investigate(workbench) {
  const { page, folder } = workbench;
  const row = (text) => page.locator('.view-line', { hasText: text }).first();
  const clickRow = (text) => row(text).click({ position: { x: 40, y: 8 } });
  const waitForStatus = (pattern) =>
    eventually(workbench.statusBarText, (text) => pattern.test(text), `the status ${pattern}`);
  const waitForFile = (file, pattern) =>
    eventually(
      () => fs.promises.readFile(path.join(folder, file), 'utf8').catch(() => ''),
      (text) => pattern.test(text),
      `${pattern} in ${file}`,
    );
  const openFilter = async () => {
    await workbench.openFilterOfAllLogs();
    await page.locator('.quick-input-title', { hasText: 'Filter All Logs' }).waitFor();
  };
  await openFromIncident(workbench, /Open All Logs/);
  await workbench.screenshot('all-logs-opened');

  // Hide a message.
  await clickRow(/10:02:09.*Pushed/);
  await openFilter();
  await workbench.screenshot('all-logs-filter');
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Pushed metrics' }).click();
  await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
  await waitForStatus(/18 of 472 records · routine hidden · not "Pushed/);
  await waitForCursorOn(workbench, TRIGGER);

  // A search includes routine, and can be undone.
  await openFilter();
  await workbench.fillInput('/(/');
  await page.locator('.quick-input-title', { hasText: 'Unterminated group' }).waitFor();
  await workbench.fillInput('started session');
  await page.locator('.quick-input-title', { hasText: 'Enter searches' }).waitFor();
  await workbench.press('Enter');
  await waitForStatus(/30 of 472 records/);
  await page.locator('.codelens-decoration a', { hasText: 'Undo Filter' }).click();
  await waitForStatus(/18 of 472 records/);

  // Note the trigger, which is nearest to the hidden line.
  await waitForCursorOn(workbench, TRIGGER);
  await workbench.runCommand('Add to Notes');
  await workbench.choosePickItem('notes.md');
  await page.getByPlaceholder('Comment (optional)').fill(COMMENT);
  await workbench.press('Enter');
  await waitForFile('notes.md', /^Before every dropout\?\n\[server 1 .*\]\(zk-1\/messages#L8\)\n/);
  await waitForMarks(workbench, 1);
  await page.mouse.move(700, 10);
  await workbench.screenshot('all-logs');

  // The filter and the mark survive a reload.
  await workbench.reload();
  await waitForStatus(/18 of 472 records · routine hidden · not "Pushed/);
  await waitForMarks(workbench, 1);
  await workbench.waitForLanguageMode('All Logs');
  await page.locator('.editor-actions [aria-label^="Undo Filter"]').click();
  await waitForStatus(/of 472 records · routine hidden(?! ·)/);

  await workbench.runCommand('Save Report…');
  await eventually(
    () => page.locator('.quick-input-widget input:visible').first().inputValue(),
    (value) => value.endsWith('incidents.html'),
    'the name of the report',
  );
  await workbench.press('Enter');
  await waitForFile('incidents.html', /Before every dropout\?.*zk-1\/messages:8.*replacing firewall rules/);

  // The hover leads to the syslog, which has the mark too. Its message gets a lane, below the note.
  await clickRow(TRIGGER);
  await workbench.press('Control+k');
  await workbench.press('Control+i');
  await page.locator('.monaco-hover a', { hasText: 'zk-1/messages:8' }).click();
  await waitForTab(workbench, 'messages');
  await waitForMarks(workbench, 1);
  await workbench.runFromContextMenu('Show in Timeline');
  const timeline = workbench.webview();
  const lane = timeline.getByRole('button', { name: /fwreload/ });
  await lane.waitFor();
  await timeline.locator('#all').click();
  await timeline.locator('table', { hasText: COMMENT }).waitFor({ state: 'attached' });
  await workbench.screenshot('all-logs-timeline');
  await lane.click();
  await lane.waitFor({ state: 'detached' });

  // Deleting the entry removes the mark, and a new note leaves unsaved text unsaved.
  await workbench.openFile('notes.md', 1);
  await workbench.press('Control+a');
  await page.keyboard.insertText('Draft');
  await workbench.openFile('zk-1/messages', 2);
  await waitForMarks(workbench, 0);
  await workbench.runCommand('Add to Notes');
  await page.getByPlaceholder('Comment (optional)').press('Enter');
  await waitForMarks(workbench, 1);
  await workbench.openFile('notes.md', 1);
  await row('Started Session 71').waitFor();
  await workbench.press('Control+z');
  await row('Started Session 71').waitFor({ state: 'detached' });
  assert.equal(await workbench.lineText(1), 'Draft');
  assert.ok(fs.readFileSync(path.join(folder, 'notes.md'), 'utf8').startsWith(COMMENT));
  await workbench.runCommand('Revert File');
  await row(COMMENT).waitFor();
}
