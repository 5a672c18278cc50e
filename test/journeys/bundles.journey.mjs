import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import { pack } from 'tar-stream';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { enlargeArchives } from '../support/largeCollection.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { withCaseLogs } from './caseLogs.mjs';
import { assertEventually, assertThroughout, eventually } from './eventually.mjs';
import { event } from './incident.mjs';

export const name =
  'Opens bundles from the explorer, correlates from a log in one, and follows a problem into one';

const ROTATED_LOG = '2023-10-24 09:00:00,000 [myid:9] - INFO  [main:QuorumPeer@1480] - FOLLOWING\n';
const SYSLOG_LINE = 'Oct 25 14:10:01 node-109 systemd[1]: Started Session 7 of user root.\n';

export default async (open) => {
  const folder = createLogFolder();
  try {
    await writeFolder(folder);
    const workbench = await open({ folder });
    const { page } = workbench;

    const row = page.locator('.explorer-folders-view .monaco-list-row', { hasText: 'zk-77.tar.gz' });
    // The item appears once VS Code has loaded the extension's manifest.
    await eventually(
      async () => {
        await workbench.press('Escape');
        await row.click({ button: 'right' });
        return workbench.contextMenuItems();
      },
      (items) => items.includes('Open Log Bundle…'),
      'the menu of the bundle',
    );
    await workbench.chooseContextMenuItem('Open Log Bundle…');
    await workbench.viewHeader('Log Bundles').waitFor();
    // Collapse the Incidents view to make room for the bundle's tree.
    await workbench.viewHeader('Incidents').click();
    const labels = async () => (await workbench.tree('Log Bundles')).map(({ label }) => label);
    await eventually(labels, (rows) => rows.includes('var'), 'the content of the bundle');
    await assertEventually(async () => {
      assert.equal((await workbench.tree('Log Bundles'))[0]?.description, '1 log');
      assert.equal((await labels())[1], 'Skipped 1 link (var/log/zookeeper/current).');
    });
    await eventually(labels, (rows) => rows.includes('zookeeper.log'), 'the log');
    // The row moves while the view above it collapses.
    await eventually(
      async () => {
        await workbench.clickTreeRow('Log Bundles', 'zookeeper.log');
        await workbench.waitUntilStill();
        return workbench.activeTab();
      },
      (tab) => tab?.name === 'zookeeper.log',
      'the log in an editor',
    );
    await workbench.waitForLanguageMode('ZooKeeper Log');
    await workbench.waitUntilStill();
    await workbench.screenshot('bundle');

    // The Log Bundles view still has the focus, so click into the editor first.
    await page.locator('.monaco-editor .view-line').nth(5).click();
    await workbench.press('Control+Alt+k');
    await eventually(
      workbench.pickItems,
      (rows) =>
        rows.some(
          ({ label, description }) => label.endsWith('server 9 (zk-78)') && description.startsWith('0 ms'),
        ),
      'the same line in the other folder',
    );
    await workbench.acceptMatch('zk-78');
    await eventually(
      () => page.locator('.editor-group-container.active .monaco-breadcrumb-item').allInnerTexts(),
      ([first, second]) => first?.trim() === 'zk-78' && second?.trim() === 'zookeeper.log',
      'the landing outside the bundle',
    );
    // What is typed before the jump has taken the focus could end up in the log.
    await page.locator('.editor-group-container.active .monaco-editor.focused').waitFor();
    await workbench.waitUntilStill();

    // A click on a compressed log opens its text.
    fs.writeFileSync(path.join(folder, 'zookeeper.log.1.gz'), zlib.gzipSync(ROTATED_LOG));
    await workbench.runCommand('Focus on Folders View');
    await workbench.runCommand('Refresh Explorer');
    await page.locator('.explorer-folders-view .monaco-list-row', { hasText: 'zookeeper.log.1.gz' }).click();
    await eventually(workbench.activeTab, (tab) => tab?.name === 'zookeeper.log.1', 'the compressed log');
    await assertEventually(async () => assert.match((await workbench.lineText(1)) ?? '', /FOLLOWING/));
    await workbench.waitForLanguageMode('ZooKeeper Log');
    await checkAnyName(workbench);
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
  await withCaseLogs('five-hosts/rack-uplink', (collected) => checkForwardedArchives(open, collected));
};

/** What has been read as logs opens on a click, whatever its name. Any other archive is left to VS Code. */
async function checkAnyName(workbench) {
  const clickFile = async (name) => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.runCommand('Focus on Folders View');
    await workbench.page.locator('.explorer-folders-view .monaco-list-row', { hasText: name }).click();
  };
  const tabs = () => workbench.page.locator('.tab .label-name').allInnerTexts();
  const waitForTab = (name) => assertEventually(async () => assert.deepEqual(await tabs(), [name]));
  await clickFile('messages-20231025.gz');
  await waitForTab('messages-20231025');
  await clickFile('sources.tar.gz');
  await waitForTab('sources.tar.gz');
  await assertThroughout(1_000, async () => assert.deepEqual(await tabs(), ['sources.tar.gz']));
  await clickFile('node-109.tar.gz');
  await waitForTab('zookeeper.log');
  await clickFile('zk-77.tar.gz');
  await waitForTab('zookeeper.log');
}

/** The archives of `collect` are named after their hosts, and have no `.log-lens` beside them. */
async function checkForwardedArchives(open, folder) {
  enlargeArchives(folder);
  const workbench = await open({ folder });
  const { page } = workbench;
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.locator('.explorer-folders-view .monaco-list-row', { hasText: 'hci-33-23.tar.gz' }).click();
  await assertEventually(async () =>
    assert.deepEqual(await page.locator('.tab .label-name').allInnerTexts(), ['zookeeper.log']),
  );
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await checkFirstJump(workbench);
  await eventually(workbench.incidentCounts, (text) => text.includes('1 incident'), 'the incident');
  await workbench.goToLine(224);
  await assertEventually(async () => {
    assert.match((await workbench.drawnLine(224)) ?? '', / ERROR server 5 Unexpected exception/);
    assert.match((await workbench.drawnLine(237)) ?? '', / ERROR server 3 Unexpected exception/);
  });
  await workbench.screenshot('collected-archive');

  // The deciding evidence is in the leader's tcpmon data, but the leader is healthy.
  await page.locator('#status\\.problems').click();
  const problem = page.locator('.markers-panel .monaco-list-row', { hasText: 'Packet loss' });
  await problem
    .locator('.marker-message-line')
    .first()
    .click({ position: { x: 20, y: 8 } });
  await eventually(workbench.cursorPosition, ({ line }) => line === 122, 'the line of server 3');
  await eventually(workbench.statusBarText, (text) => text.includes('server 3'), 'the log of server 3');
  assert.doesNotMatch(await page.locator('.markers-panel').innerText(), /ping|pcap|tcpmon/);
  await workbench.screenshot('problem-opens-its-line');

  // A capture shows the time of the logs, and its remarks are in view.
  await workbench.runCommand('View: Toggle Panel Visibility');
  await workbench.clickTreeRow('Log Bundles', 'root');
  await eventually(
    () => workbench.tree('Log Bundles'),
    (rows) => rows.some(({ label }) => label.includes('.pcap')),
    'the capture',
  );
  await workbench.clickTreeRow('Log Bundles', 'tcpdump-trace-270104-130545.pcap0');
  await workbench.waitForLanguageMode('Packet Capture');
  await workbench.goToLine(3588);
  await assertEventually(async () =>
    assert.match((await workbench.drawnLine(3588)) ?? '', /^13:06:3\d\.\d{6} 10\.253\./),
  );
  await eventually(() => workbench.isReadable('retransmission', 0), Boolean, 'a retransmission in view');
  await workbench.screenshot('capture-in-local-time');
}

/** The pick may open before the traffic has been read. Its cause then moves no row, and Enter finds the other end. */
async function checkFirstJump(workbench) {
  await workbench.goToLine(224);
  await workbench.press('Control+Alt+k');
  const places = new Set();
  const rows = async () => {
    const items = await workbench.pickItems();
    places.add(items.findIndex(({ separator }) => separator === 'at this moment'));
    return items;
  };
  await rows();
  await workbench.screenshot('first-answer');
  await eventually(rows, (items) => items.some(({ label }) => label.includes('were cut off')), 'the cause');
  assert.equal(places.size, 1, 'the servers stay in their place');
  await workbench.screenshot('traffic-arrived');
  await workbench.press('Enter');
  // The preview shows that log already, but only Enter gives it the focus.
  await workbench.page.locator('.monaco-editor.focused[data-uri*="hci-31-57"]').waitFor();
  await eventually(workbench.statusBarText, (text) => text.includes('server 5'), 'the log of server 5');
  await workbench.runCommand('View: Close Editor');
  await eventually(
    workbench.visibleEditors,
    (editors) => editors.length === 1,
    'the log of the leader alone',
  );
}

async function writeFolder(folder) {
  const log = fs.readFileSync(path.join(samplesFolder, 'generated', event('first.readTimedOut').file));
  await writeArchive(path.join(folder, 'zk-77.tar.gz'), (tar) => {
    tar.entry({ name: 'var/log/zookeeper/zookeeper.log' }, log);
    tar.entry({ name: 'var/log/zookeeper/current', type: 'symlink', linkname: 'zookeeper.log' });
  });
  fs.mkdirSync(path.join(folder, 'zk-78'));
  fs.writeFileSync(path.join(folder, 'zk-78/zookeeper.log'), log);
  const follower = fs.readFileSync(path.join(samplesFolder, 'generated/zk-7-node-109/zookeeper.log'));
  await writeArchive(path.join(folder, 'node-109.tar.gz'), (tar) =>
    tar.entry({ name: 'zookeeper.log' }, follower),
  );
  await writeArchive(path.join(folder, 'sources.tar.gz'), (tar) =>
    tar.entry({ name: 'main.c' }, 'int main;'),
  );
  fs.writeFileSync(path.join(folder, 'messages-20231025.gz'), zlib.gzipSync(SYSLOG_LINE.repeat(9)));
}

async function writeArchive(file, addEntries) {
  const tar = pack();
  addEntries(tar);
  tar.finalize();
  const parts = [];
  for await (const part of tar) parts.push(part);
  fs.writeFileSync(file, zlib.gzipSync(Buffer.concat(parts)));
}
