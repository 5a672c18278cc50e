import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { unknownCauseLogs } from '../support/unknownCause.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = "Keeps every byte of the user's notes, and the comments in their settings";

const LOG = 'zk-3/zookeeper.log';
const COMMENT = '又断了';
const NOTES = '# 故障记录\r\n\r\n集群主节点断开,等待下个故障出现。\n';
/** The same text in GBK. */
const GBK =
  '2320b9cad5cfbcc7c2bc0d0a0d0abcafc8bad6f7bddab5e3b6cfbfaa2cb5c8b4fdcfc2b8f6b9cad5cfb3f6cfd6a1a30a';
const ENCODED = {
  gbk: Buffer.from(GBK, 'hex'),
  'utf-16le': Buffer.from(`\ufeff${NOTES}`, 'utf16le'),
  'utf-8': Buffer.from(`\ufeff${NOTES}`),
};
const SETTINGS = `{
  "logLens.zones": {
    // The hosts were never moved to local time.
    "zk-2": "UTC" // asked the network team
  }
}
`;

export default async (open) => {
  const folder = createLogFolder();
  const elsewhere = createLogFolder();
  try {
    for (const [file, text] of Object.entries({ ...unknownCauseLogs(), '.vscode/settings.json': SETTINGS })) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    fs.writeFileSync(path.join(folder, 'notes.md'), '');
    const workbench = await open({ folder, openFile: LOG });
    await eventually(workbench.incidentCounts, (status) => /incident/.test(status), 'the analysis');
    await appendsInEachEncoding(workbench, path.join(folder, 'notes.md'));
    await leavesReadOnlyAndRenamedNotes(workbench, path.join(folder, 'notes.md'));
    await reportsOnlyOwnNotes(workbench, elsewhere);
    await keepsComments(workbench, path.join(folder, '.vscode/settings.json'));
  } finally {
    for (const each of [folder, elsewhere]) fs.rmSync(each, { recursive: true });
  }
};

async function addNote(workbench, chosenFile) {
  await workbench.runCommand('Add to Notes');
  if (chosenFile) await workbench.choosePickItem(chosenFile);
  await workbench.page.getByPlaceholder('Comment (optional)').fill(COMMENT);
  await workbench.press('Enter');
}

async function assertAppended(file, before, encoding) {
  const after = await eventually(
    () => fs.readFileSync(file),
    ({ length }) => length > before.length,
    `the note in ${encoding}`,
  );
  assert.deepEqual(after.subarray(0, before.length), before);
  const added = new TextDecoder(encoding, { ignoreBOM: true }).decode(after.subarray(before.length));
  assert.match(added, /^\r\n又断了\r\n\[server 3 · .*#L1\)\r\n```\r\n/);
}

async function appendsInEachEncoding(workbench, file) {
  for (const [encoding, bytes] of Object.entries(ENCODED)) {
    fs.writeFileSync(file, bytes);
    await addNote(workbench, encoding === 'gbk' ? 'notes.md' : undefined);
    await assertAppended(file, bytes, encoding);
  }
  // The editor shows GBK as UTF-8, and saving that would destroy it.
  fs.writeFileSync(file, ENCODED.gbk);
  await workbench.openFile('notes.md');
  await workbench.openFile(LOG, 1);
  await addNote(workbench);
  await assertAppended(file, ENCODED.gbk, 'gbk');
}

const remarksIn = ({ page }) =>
  page
    .locator('.view-line span')
    .evaluateAll((spans) => spans.map((span) => globalThis.getComputedStyle(span, '::after').content).join());

async function leavesReadOnlyAndRenamedNotes(workbench, file) {
  const before = fs.readFileSync(file);
  fs.chmodSync(file, 0o444);
  await addNote(workbench);
  await eventually(
    workbench.notifications,
    (all) => /Cannot write notes\.md/.test(all.join()),
    'the refusal',
  );
  assert.deepEqual(fs.readFileSync(file), before);

  const renamed = file.replace('notes.md', 'outage.md');
  fs.rmSync(file);
  fs.writeFileSync(
    renamed,
    `# Own title\n\n[server 9 · 10:00:00](zk-9/zookeeper.log#L1)\n\`\`\`\ngone\n\`\`\`\n`,
  );
  await addNote(workbench, 'outage.md');
  await assertEventually(() => assert.match(fs.readFileSync(renamed, 'utf8'), /又断了/));
  assert.ok(!fs.existsSync(file));
  await workbench.openFile('outage.md', 1);
  await assertEventually(async () => assert.match(await remarksIn(workbench), /not in the logs/));
  await workbench.screenshot('notes-line-gone');
}

/** Saves a report beside the notes of another incident, opens it, and saves it again. */
async function reportsOnlyOwnNotes(workbench, elsewhere) {
  const line =
    '2026-03-02 10:02:11,000 [myid:7] - WARN  [main:Follower@1] - Exception when following the leader';
  const otherNotes = `# Other customer\n\nTheir note\n[server 7 · 10:02:11](zk-7/a.log#L1)\n\`\`\`\n${line}\n\`\`\`\n`;
  fs.writeFileSync(path.join(elsewhere, 'notes.md'), otherNotes);
  for (const file of ['first.md', 'second.md'].map((each) => path.join(elsewhere, each))) {
    await workbench.runCommand('Save Report…');
    const input = workbench.page.locator('.quick-input-widget input:visible').first();
    await assertEventually(async () => assert.match(await input.inputValue(), /incidents\.html$/));
    // The dialog overwrites what is typed while it is still listing a folder.
    await assertEventually(async () => {
      if (!(await input.isVisible())) return;
      await input.fill(file);
      await workbench.page.getByRole('button', { name: 'OK', exact: true }).click();
      await input.waitFor({ state: 'hidden', timeout: 1_000 });
    });
    await workbench.clickNotificationButton('Open');
    await eventually(workbench.activeTab, (tab) => tab?.name === path.basename(file), 'the report');
    const report = fs.readFileSync(file, 'utf8');
    assert.match(report, /^# Own title/);
    assert.doesNotMatch(report, /Other customer|Their note/);
  }
}

async function keepsComments(workbench, file) {
  await workbench.openFile(LOG, 1);
  await workbench.runCommand('Set the Clock of This Log…');
  await eventually(
    workbench.pickItems,
    (items) => items.some(({ description }) => description === 'in use'),
    'the zones',
  );
  await workbench.acceptMatch('Enter a UTC offset');
  await workbench.page.getByPlaceholder('+08:00').fill('+80:00');
  await workbench.page.locator('.quick-input-message', { hasText: 'Enter an offset such as' }).waitFor();
  await workbench.fillInput('+08:00');
  await workbench.press('Enter');
  // A notification stays while the pointer is on it.
  await workbench.page.locator('.notification-toast', { hasText: 'Undo' }).hover();
  const changed = SETTINGS.replace(/"UTC"(.*)/, `"UTC",$1\n    "${LOG}": "+08:00"`);
  assert.equal(fs.readFileSync(file, 'utf8'), changed);
  await workbench.clickNotificationButton('Undo');
  await assertEventually(() => assert.equal(fs.readFileSync(file, 'utf8'), SETTINGS));
}
