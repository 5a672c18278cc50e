import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { commentedSettings } from '../support/commentedSettings.mjs';
import { unknownCauseLogs } from '../support/unknownCause.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name =
  'Undo restores the settings, a note follows its line, and a report takes only its own notes';

const LOG = 'zk-3/zookeeper.log';
const FENCE = '```';
const SEED = Number(process.env.SEED ?? 1);
const LOGS = unknownCauseLogs();

const entryOf = (comment, line, quote = LOGS[LOG].split('\n')[line - 1]) =>
  `${comment}\n[server 3 · 10:00](${LOG}#L${line})\n${FENCE}\n${quote}\n${FENCE}\n`;

const FILES = {
  ...LOGS,
  'README.md': `# Runbook\n\n[restart.sh](scripts/restart.sh#L12)\n${FENCE}\nsystemctl restart\n${FENCE}\n`,
  'old-case/notes.md': `# Other customer\n\n${entryOf('Their note', 1, '2025-01-01 09:00:00,000 WARN Theirs')}`,
  'outage.md': `# Own title\n\nIt was the job.\n\n${entryOf('A **slow** probe', 30)}\nA remark.\n\n${entryOf('Later', 40)}`,
};

export default async (open) => {
  const folder = createLogFolder();
  try {
    for (const [file, text] of Object.entries(FILES)) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    const workbench = await open({ folder, openFile: LOG });
    await eventually(workbench.incidentCounts, (status) => /2 incidents/.test(status), 'the analysis');
    await reportsOwnNotes(workbench);
    await undoRestoresSettings(workbench);
    await removesEnteredOffset(workbench);
    await keepsRefusedComment(workbench);
    await linkFollowsRotation(workbench);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

async function reportsOwnNotes(workbench) {
  const file = path.join(workbench.folder, 'incidents.html');
  await workbench.runCommand('Save Report…');
  const input = workbench.page.locator('.quick-input-widget input:visible').first();
  await assertEventually(async () => assert.equal(await input.inputValue(), file));
  await workbench.page.getByRole('button', { name: 'OK', exact: true }).click();
  await eventually(workbench.notifications, (all) => /Saved incidents/.test(all.join()), 'the report');
  const report = fs.readFileSync(file, 'utf8');
  assert.match(report, /<h1>Own title<[^]*A slow probe[^]*Later/);
  assert.doesNotMatch(report, /Runbook|restart\.sh|Other customer|Their note|A remark/);
}

async function chooseClock(workbench, choice) {
  await workbench.runCommand('Set the Clock of This Log…');
  await eventually(
    workbench.pickItems,
    (items) => items.some(({ description }) => description === 'in use'),
    'the zones',
  );
  await workbench.acceptMatch(choice);
}

async function enterOffset(workbench) {
  await chooseClock(workbench, 'Enter a clock offset');
  await workbench.page.getByPlaceholder('+3.2s').fill('+3s');
  await workbench.press('Enter');
}

/** Each command that changes the settings, and the value that it stores. */
const COMMANDS = [
  ['"Asia/Tokyo"', (workbench) => chooseClock(workbench, 'Asia/Tokyo')],
  ['"+3s"', enterOffset],
  [
    `"${LOG}": 2`,
    async (workbench) => {
      await workbench.clickTreeRow('Incidents', 'Files');
      const row = workbench.webview().locator('tbody tr', { hasText: LOG });
      await workbench.followLink(row.getByRole('link', { name: '3', exact: true }));
      await workbench.choosePickItem('server 2');
    },
  ],
];

/** A notification stays while the pointer is on it. */
const holdUndo = ({ page }) => page.locator('.notification-toast', { hasText: 'Undo' }).hover();

async function undoRestoresSettings(workbench) {
  const file = path.join(workbench.folder, '.vscode/settings.json');
  const texts = [undefined, ...COMMANDS.map((_, index) => commentedSettings(SEED * 100 + index))];
  for (const [index, text] of texts.entries()) {
    if (text !== undefined) {
      fs.mkdirSync(path.dirname(file), { recursive: true });
      fs.writeFileSync(file, text);
    }
    const [stored, run] = COMMANDS[index % COMMANDS.length];
    await workbench.runCommand('Clear All Notifications');
    await workbench.openFile(LOG);
    await run(workbench);
    await holdUndo(workbench);
    assert.ok(fs.readFileSync(file, 'utf8').includes(stored), stored);
    await workbench.clickNotificationButton('Undo');
    await assertEventually(() => {
      if (text === undefined) assert.ok(!fs.existsSync(path.dirname(file)), 'our folder is gone');
      else assert.equal(fs.readFileSync(file, 'utf8'), text);
    });
  }
}

async function removesEnteredOffset(workbench) {
  const file = path.join(workbench.folder, '.vscode/settings.json');
  const clock = workbench.page.locator('.statusbar-item[id$="clockAtCursor"]');
  await enterOffset(workbench);
  await assertEventually(async () => assert.match(await clock.innerText(), /3\.0 s fast/));
  const withOffset = fs.readFileSync(file, 'utf8');
  await workbench.runCommand('Clear All Notifications');
  await chooseClock(workbench, 'Remove the clock offset');
  await holdUndo(workbench);
  await assertEventually(async () => assert.doesNotMatch(await clock.innerText(), /fast/));
  assert.doesNotMatch(fs.readFileSync(file, 'utf8'), /\+3s/);
  await workbench.clickNotificationButton('Undo');
  await assertEventually(() => assert.equal(fs.readFileSync(file, 'utf8'), withOffset));
}

async function keepsRefusedComment(workbench) {
  const file = path.join(workbench.folder, 'outage.md');
  const box = workbench.page.getByPlaceholder('Comment (optional)');
  fs.chmodSync(file, 0o444);
  for (const isRefused of [true, false]) {
    await workbench.runCommand('Add to Notes');
    await workbench.choosePickItem('outage.md');
    if (isRefused) await box.fill('A long thought');
    assert.equal(await box.inputValue(), 'A long thought');
    await workbench.press('Enter');
    if (isRefused)
      await eventually(workbench.notifications, (all) => /Cannot write/.test(all.join()), 'the refusal');
    fs.chmodSync(file, 0o644);
  }
  await assertEventually(() => assert.match(fs.readFileSync(file, 'utf8'), /A long thought\n\[server 3/));
}

async function linkFollowsRotation(workbench) {
  const log = path.join(workbench.folder, LOG);
  await workbench.openFile('outage.md', 1);
  fs.renameSync(log, `${log}.1`);
  fs.writeFileSync(log, LOGS[LOG].replaceAll('2026-03-02', '2026-03-03'));
  await assertEventually(async () => {
    await workbench.openFile('outage.md');
    await workbench.clickText(6, 'zookeeper.log#');
    await workbench.runCommand('Open Link');
    await eventually(workbench.activeTab, (tab) => tab?.name !== 'outage.md', 'the log');
    assert.equal((await workbench.activeTab()).name, 'zookeeper.log.1');
  });
  const position = workbench.page.locator('#status\\.editor\\.selection');
  await assertEventually(async () => assert.match(await position.innerText(), /^Ln 30,/));
  await workbench.screenshot('note-after-rotation');
}
