import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, assertThroughout, eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = "Works in a log of 55 MB while the user debugs, and leaves what is the user's alone";

const SESSION = '0x1000a2b3c4d0001';
const SESSION_LINES = [120, 400_000];
const LARGE = 'zk-1/zookeeper.log';
const SMALL = 'zk-2/zookeeper.log';

export default async (open) => {
  const folder = createLogFolder();
  try {
    writeProject(folder);
    // Only the installed package runs beside VS Code's debugger.
    const workbench = await open({ extension: await packagedExtension(), folder, openFile: SMALL, line: 5 });
    await eventually(workbench.incidentCounts, Boolean, 'the analysis');
    await keepsNotification(workbench);
    await keepsBreakpointsOff(workbench);
    await asksWhileDebugging(workbench);
    await actsOnUsersPlace(workbench);
    await searchesAllLogs(workbench);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

const waitForTitle = ({ page }, hasText) => page.locator('.quick-input-title:visible', { hasText }).waitFor();

async function closePick(workbench) {
  await workbench.waitUntilStill();
  await workbench.press('Escape');
  await workbench.page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
  await workbench.waitUntilStill();
}

async function keepsNotification(workbench) {
  const { page, folder } = workbench;
  await workbench.openFile('drafts/mail.txt');
  await page.keyboard.type('x');
  fs.rmSync(path.join(folder, 'drafts'), { recursive: true });
  fs.writeFileSync(path.join(folder, 'drafts'), '');
  await workbench.press('Control+s');
  const error = page.locator('.notification-toast', { hasText: 'Failed to save' });
  await error.waitFor();
  await workbench.openFile(SMALL, 5);
  await workbench.press('Control+Alt+k');
  await waitForTitle(workbench, 'Around');
  await assertThroughout(1_000, async () => assert.ok(await error.isVisible()));
  await workbench.screenshot('notification-stays');
  await closePick(workbench);
  fs.rmSync(path.join(folder, 'drafts'));
  await error.getByRole('button', { name: 'Retry' }).click();
}

/** Presses the key in the plain tab of the large log, and answers its question. */
async function correlateInLargeLog(workbench, answer, time) {
  await workbench.openFile(LARGE);
  await workbench.page.locator('.editor-group-container.active [aria-label^="Open a Slice Here"]').waitFor();
  await workbench.press('Control+Alt+k');
  await waitForTitle(workbench, 'Line of zookeeper.log');
  await workbench.fillInput(answer);
  await workbench.screenshot('line-of-large-log');
  await workbench.press('Enter');
  await waitForTitle(workbench, `Around ${time}`);
  await closePick(workbench);
}

async function keepsBreakpointsOff(workbench) {
  const inactive = workbench.page.locator('.glyph-margin-widgets .codicon-debug-breakpoint-disabled');
  await workbench.openFile('app.js');
  await workbench.press('F9');
  await workbench.page.locator('.glyph-margin-widgets .codicon-debug-breakpoint').waitFor();
  await workbench.runCommand('Toggle Activate Breakpoints');
  await inactive.waitFor();
  await correlateInLargeLog(workbench, '120', '06:00:01.190');
  await workbench.openFile('app.js');
  await inactive.waitFor();
  await workbench.runCommand('Remove All Breakpoints');
  await inactive.waitFor({ state: 'detached' });
}

async function asksWhileDebugging(workbench) {
  const toolbar = workbench.page.locator('.debug-toolbar');
  await workbench.press('F5');
  await toolbar.waitFor();
  await eventually(() => fs.existsSync(path.join(workbench.folder, 'running')), Boolean, 'the program');
  await correlateInLargeLog(workbench, '06:00:10.500', '06:00:10.500');
  await workbench.press('Shift+F5');
  await toolbar.waitFor({ state: 'hidden' });
}

async function actsOnUsersPlace(workbench) {
  const { page } = workbench;
  const [line] = SESSION_LINES;
  await workbench.openFile(LARGE, line);
  await workbench.runCommand('Ask an Assistant');
  await workbench.waitForLanguageMode('Log Lens Prompt');
  await workbench.runCommand('View: Close Editor');

  await workbench.openFile(LARGE, line);
  await workbench.runCommand('Explain Selection or Clipboard');
  const offer = page.locator('.notification-toast', { hasText: 'hides the selection' });
  await offer.hover();
  await workbench.screenshot('selection-of-large-log');
  await offer.getByRole('button', { name: 'Open a Slice Here' }).click();
  const isAtLine = (number) => (text) => text.includes(`Line ${number} of zookeeper.log`);
  await eventually(workbench.statusBarText, isAtLine(line), 'the slice');

  await workbench.hoverText(line, SESSION, /References/);
  await page.locator('.monaco-hover').getByText('References').click();
  const rows = page.locator('.reference-zone-widget .ref-tree .monaco-list-row');
  // Each of the two mentions is in a slice, and the small log has the third.
  await assertEventually(async () => {
    const files = await rows.locator('.reference-file .label-name').allInnerTexts();
    assert.equal(files.filter((file) => file.startsWith('zookeeper.log (')).length, 2, files.join());
  });
  await rows.locator('.referenceMatch', { hasText: SESSION }).first().waitFor();
  assert.match((await workbench.activeTab()).name, /^zookeeper\.log \(/);
  await workbench.screenshot('references-in-slices');
  await workbench.press('Escape');
}

async function searchesAllLogs(workbench) {
  await workbench.openFile(SMALL, 5);
  await workbench.runCommand('Show All Logs');
  await workbench.waitForLanguageMode('All Logs');
  await workbench.press('Control+f');
  await workbench.page.getByPlaceholder('Type a text').fill('readPacket');
  await waitForTitle(workbench, 'Enter searches');
  await workbench.press('Enter');
  await workbench.page.locator('.view-line', { hasText: 'Learner.readPacket' }).waitFor();
  await workbench.screenshot('find-in-all-logs');
}

function writeProject(folder) {
  const start = Date.UTC(2023, 9, 25, 6);
  const logOf = (myid, count) =>
    Array.from({ length: count }, (_, index) => {
      const stamp = new Date(start + index * 10).toISOString().slice(0, 23).replace('.', ',');
      const message = SESSION_LINES.includes(index + 1)
        ? `[main:ZooKeeperServer@1] - Client attempting to renew session ${SESSION}`
        : `[SyncThread:${myid}:FileTxnLog@1] - Creating new log file: log.${(index + 0x11100000).toString(16)}`;
      return `${stamp} [myid:${myid}] - INFO  ${message}\n`;
    }).join('');
  const launch = { name: 'App', type: 'node', request: 'launch', program: path.join(folder, 'app.js') };
  const files = {
    [LARGE]: logOf(1, 540_000),
    // A rotation has cut a stack trace.
    [SMALL]: `\tat org.apache.zookeeper.server.quorum.Learner.readPacket(Learner.java:153)\n${logOf(2, 2_000)}`,
    'drafts/mail.txt': 'Dear team\n',
    'app.js': "require('fs').writeFileSync(__dirname + '/running', '');\nsetTimeout(() => {}, 600_000);\n",
    '.vscode/launch.json': JSON.stringify({
      configurations: [
        { ...launch, runtimeExecutable: process.execPath, internalConsoleOptions: 'neverOpen' },
      ],
    }),
  };
  for (const [file, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    fs.writeFileSync(path.join(folder, file), text);
  }
}
