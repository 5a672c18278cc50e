import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, assertThroughout, eventually } from './eventually.mjs';
import { readPanes } from './panes.mjs';

export const name = 'The target of a jump is readable in a small window, and the starting line stays in view';

export default async (open) => {
  const folder = createLogFolder();
  try {
    const recorded = path.join(folder, 'recorded');
    fs.cpSync(path.join(samplesFolder, 'recorded/incident'), recorded, { recursive: true });
    await checkJumpBelow(open, recorded);
    await checkLoneLog(open, recorded, path.join(folder, 'lone'));
    await checkJumpBeside(open, path.join(folder, 'short'));
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

const UPPER = 0;
const LOWER = 1;

async function checkJumpBelow(open, folder) {
  const file = 'zk-5/zookeeper.log';
  const lines = fs.readFileSync(path.join(folder, file), 'utf8').split('\n');
  const line = lines.findIndex((text) => text.includes('Unexpected exception in LearnerHandler')) + 1;
  const workbench = await open({ folder, openFile: file, settings: { 'logLens.nodes.badges': true } });
  const { page } = workbench;
  await page.setViewportSize({ width: 1366, height: 768 });
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await eventually(workbench.incidentCounts, (text) => text.includes('2 incidents'), 'the incidents');
  await workbench.goToLine(line);
  await workbench.waitUntilStill();
  const before = await workbench.editorGroups();
  const waitUntilReadable = (text) =>
    eventually(() => workbench.isReadable(text, LOWER), Boolean, `${text} in view`);
  const assertUnscrolled = async () => {
    const [{ firstLine, textLeft }] = await workbench.editorGroups();
    assert.deepEqual([firstLine, textLeft], [before[UPPER].firstLine, before[UPPER].textLeft]);
  };

  await workbench.press('Control+Alt+k');
  await waitUntilReadable('Exception when following the leader');
  await workbench.selectPickItem(/Full GC/);
  await waitUntilReadable('Pause Full (Allocation Failure) 8167M->7799M(8176M) 15747.018ms');
  // Lines are compact even in the first preview: the timestamp is visible, and the uptime is not.
  await waitUntilReadable('17:49:53.335');
  assert.equal(await workbench.isReadable('85.503s', LOWER), false);
  const [upper, lower] = await workbench.editorGroups();
  assert.equal(lower.left, upper.left);
  const pick = await page.locator('.quick-input-widget').boundingBox();
  assert.ok(pick.y + pick.height <= lower.top, 'the pick ends above the preview');
  await assertUnscrolled();
  await workbench.screenshot('landing-preview');

  // A line of the starting log is previewed in its own editor, until Escape.
  await workbench.fillInput('Expiring session');
  await assertEventually(async () => {
    const [own, other] = await readPanes(workbench);
    assert.deepEqual(
      own.marks.map((marked) => lines[marked - 1].includes('Expiring session')),
      [true],
    );
    assert.equal(other.tab, 'gc.log');
  });
  await workbench.press('Escape');
  await eventually(workbench.editorGroups, (groups) => groups.length === 1, 'the lower group to close');
  await assertEventually(async () => {
    assert.deepEqual(await workbench.editorGroups(), before);
  });

  await eventually(workbench.cursorPosition, (cursor) => cursor.line === line, 'the cursor where it was');
  await workbench.press('Control+Alt+k');
  await workbench.pickItems();
  await workbench.fillInput('Exception when following');
  await waitUntilReadable('Exception when following the leader');
  await workbench.press('Enter');
  await workbench.waitUntilStill();
  await waitUntilReadable('17:49:53,336');
  await waitUntilReadable('Exception when following the leader');
  await waitUntilReadable('java.net.SocketException: Broken pipe');
  await eventually(
    () => workbench.isReadable('Expiring session 0x400021d7c6d0000', UPPER),
    Boolean,
    'the start to be compact too',
  );
  await assertUnscrolled();
  await workbench.screenshot('landing-below');

  // Moving the cursor into the hidden thread name shows the line whole.
  assert.equal(await workbench.isReadable('QuorumPeer[myid=4]', LOWER), false);
  await workbench.clickText((await workbench.cursorPosition()).line, 'WARN');
  for (let step = 0; step < 10; step++) await workbench.press('ArrowRight');
  await waitUntilReadable('QuorumPeer[myid=4]');

  const visited = await stepToStart(workbench);
  const transactionLogs = visited.filter((tab) => tab.startsWith('log.'));
  assert.equal(transactionLogs.length, 1, visited.join(' | '));
  assert.match(transactionLogs[0], /^log\.100000001 \(server \d, decoded/);
  await assertUnscrolled();

  await checkServers(workbench);

  // The text of a packet has UTC. The status bar also shows its time in the time zone of the logs.
  await workbench.chooseFile(path.join(workbench.folder, 'zk-4/capture/quorum.pcap'));
  await eventually(workbench.activeTab, (tab) => tab?.name.startsWith('quorum.pcap ('), 'the packets');
  await workbench.goToLine(1477);
  await eventually(
    workbench.statusBarText,
    (text) => text.includes('UTC · 2026-12-25 17:50:29 +08:00'),
    'the time in the zone of the logs',
  );
}

/** Checks that the quiet servers share a row, that typing finds each, and that Next visits the other end and then each. */
async function checkServers(workbench) {
  const { page, press } = workbench;
  const breadcrumbs = page.locator('.editor-group-container.active .monaco-breadcrumb-item');
  const waitForLogOf = (myid) =>
    eventually(
      () => breadcrumbs.allInnerTexts(),
      ([folder, file]) => folder?.trim() === `zk-${myid}` && file?.trim() === 'zookeeper.log',
      `the log of server ${myid}`,
    );
  for (const [typed, myid, next] of [
    ['server 2', 2, [4, 3, 1]],
    ['zk-4', 4, [1]],
  ]) {
    // The key needs the focus, which follows the active group.
    await page.locator('.editor-group-container.active .monaco-editor.focused').waitFor();
    await workbench.waitUntilStill();
    await press('Control+Alt+k');
    await assertEventually(async () => {
      const labels = (await workbench.pickItems()).slice(0, 12).map(({ label }) => label.trim());
      // The other end follows the verdict. The unusual row came with the finding, so it has its place in time.
      assert.match(labels.slice(2, 6).join(), /^server 4.*,−9\.2 s.*,−1\.0 s/);
      assert.ok(!labels.some((label) => label.includes('→')), labels.join());
      assert.ok(labels.includes('server 1, server 2, server 3'), labels.join());
    });
    await page.keyboard.type(typed);
    await press('Enter');
    await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
    await waitForLogOf(myid);
    await workbench.waitUntilStill();
    for (const id of next) {
      await press('Control+Alt+BracketRight');
      await waitForLogOf(id);
    }
    await press('Control+Alt+h');
    await waitForLogOf(5);
  }
}

/** Checks that a log without others shows its cause, and is not opened a second time. */
async function checkLoneLog(open, recorded, folder) {
  const message = 'Exception when following the leader';
  const text = fs.readFileSync(path.join(recorded, 'zk-4/zookeeper.log'), 'utf8');
  fs.mkdirSync(folder);
  fs.writeFileSync(path.join(folder, 'zookeeper.log'), text);
  const line = text.split('\n').findIndex((logged) => logged.includes(message)) + 1;
  const workbench = await open({ folder, openFile: 'zookeeper.log' });
  await workbench.page.setViewportSize({ width: 1366, height: 768 });
  await eventually(workbench.incidentCounts, (status) => /\d incident/.test(status), 'the incidents');
  await workbench.goToLine(line - 13);
  await eventually(() => workbench.isReadable(message, UPPER), Boolean, 'the compact line');
  await workbench.clickText(line, 'Exception when');
  const before = await workbench.editorGroups();

  await workbench.press('Control+Alt+k');
  await workbench.waitForFinding(/Server 4 /);
  await assertThroughout(1_000, async () => assert.equal((await workbench.editorGroups()).length, 1));
  await workbench.screenshot('landing-lone-log');
  await workbench.press('Escape');
  await assertEventually(async () => assert.deepEqual(await workbench.editorGroups(), before));
}

/** Presses Next until the starting editor is active, and returns the names of the tabs on the way. */
async function stepToStart({ page, press, activeTab }) {
  const activeGroup = page.locator('.editor-group-container.active');
  // Tabs of different servers can have the same name.
  const describeTab = () => activeGroup.locator('.monaco-editor').first().getAttribute('data-uri');
  const visited = [];
  for (;;) {
    const previous = await describeTab();
    await press('Control+Alt+BracketRight');
    await eventually(describeTab, (label) => label !== previous, 'the next log');
    if ((await activeGroup.boundingBox()).y < 100) return visited;
    visited.push((await activeTab()).name);
  }
}

async function checkJumpBeside(open, folder) {
  for (const [node, messages] of Object.entries(MESSAGES)) {
    fs.mkdirSync(path.join(folder, node), { recursive: true });
    fs.writeFileSync(path.join(folder, node, 'zookeeper.log'), messages.map(record).join(''));
  }
  const stackTraceLine = 6;
  const settings = { 'logLens.correlate.openLogs': 'beside' };
  const workbench = await open({ folder, openFile: 'zk-1/zookeeper.log', line: stackTraceLine, settings });
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.runCommand('View: Split Editor Right');
  await eventually(workbench.visibleEditors, (editors) => editors.length === 2, 'two columns');

  // No log has a time zone. The quick pick says so in a row, not a notification. The row opens the Files
  // page.
  await workbench.press('Control+Alt+k');
  await assertEventually(async () => {
    const rows = await workbench.pickItems();
    assert.match(rows.at(-1).description, /^No time zone found for 2 logs\. Assuming /);
  });
  assert.equal(await workbench.page.locator('.notification-toast:visible').count(), 0);
  await workbench.screenshot('landing-assumed-zone');
  await workbench.acceptMatch('Set the Clock');
  const title = () => workbench.page.locator('.quick-input-title').innerText();
  await workbench.webview().getByRole('link', { name: 'Set the Clock…' }).waitFor();
  await workbench.runCommand('View: Close Editor');
  await workbench.waitForLanguageMode('ZooKeeper Log');

  await workbench.press('Control+Alt+k');
  await eventually(title, (text) => text.startsWith('Around'), 'the pick');
  await workbench.acceptMatch('Shutting down');
  await workbench.page.locator('[role="tree"][aria-label="Correlated Logs"]').waitFor();
  await eventually(() => workbench.isReadable('Shutting down', 0), Boolean, 'the message of the landing');
  assert.equal((await workbench.visibleEditors()).length, 2, 'no third column');
  await workbench.waitUntilStill();
  await workbench.screenshot('landing-beside');

  await workbench.runCommand('View: Focus Next Editor Group');
  await workbench.runCommand('Fold All');
  const isShown = async () => (await workbench.lineText(stackTraceLine)) !== undefined;
  await eventually(isShown, (shown) => !shown, 'the trace to be folded');
  await workbench.press('Control+Alt+h');
  await eventually(isShown, Boolean, 'the fold to open on the way back');
  await eventually(workbench.cursorPosition, (cursor) => cursor?.line === stackTraceLine, 'the way back');
}

const MESSAGES = {
  'zk-1': ['Something before', 'Exception when following the leader', 'Something after'],
  'zk-2': ['Nothing special', 'Shutting down the connection of a learner', 'Nothing special'],
};

const TRACE = Array.from(
  { length: 6 },
  (_, index) => `\tat a.package.of.Some.method${index}(Some.java:${index})\n`,
);

const record = (message, index) =>
  `2023-10-25 06:00:${10 + 20 * index},000 [myid:] - WARN  [QuorumPeer[myid=1](plain=/0:0:0:0:0:0:0:0:2181)(secure=disabled):QuorumPeer@1129] - ${message}\n${index === 1 ? `java.io.EOFException\n${TRACE.join('')}` : ''}`;
