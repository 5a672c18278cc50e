import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { assertEventually, eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'Lists the servers, and shows the one at the cursor';

export default async (open) => {
  const timeout = event('first.readTimedOut');
  const settings = { 'logLens.nodes.badges': true };
  const workbench = await open({ openFile: inIncident(timeout.file), line: timeout.line, settings });
  const { page } = workbench;
  await workbench.waitForLanguageMode('ZooKeeper Log');

  // The status bar shows the time zone, and the server once the logs have been read. Their tooltips describe
  // the line at the cursor.
  const atCursor = () =>
    page
      .locator('.statusbar-item[id$="AtCursor"]:visible')
      .evaluateAll((items) => items.map(({ ariaLabel }) => ariaLabel).join('\n'));
  const status = await eventually(atCursor, (text) => /9 · .*leader/.test(text), 'the node at the cursor');
  assert.match(status, /\+08:00 from GC log[^]*previous log entry: \d+\.\d{3} s/);
  assert.match(status, /server 9[^]*Why this server: /);
  assert.doesNotMatch(await workbench.statusBarText(), /Δ|leader/);
  await workbench.goToLine(timeout.line + 40);
  await eventually(atCursor, (text) => /9 · .*leader/.test(text) && text !== status, 'another distance');
  await workbench.goToLine(timeout.line);

  // VS Code draws the myid badge as an `::after` element of the tab's label.
  const badge = () =>
    page
      .locator('.tab.active .monaco-icon-label')
      .first()
      .evaluate((label) => label.ownerDocument.defaultView.getComputedStyle(label, '::after').content);
  await eventually(badge, (content) => content === '"#9"', 'the badge of the tab');

  // The view is hidden until it is asked for.
  await workbench.tree('Incidents');
  assert.equal(await workbench.viewHeader('Nodes').count(), 0);
  const labels = async () => (await workbench.tree('Nodes')).map((row) => row.label);
  await eventually(labels, (rows) => rows.includes('Leaders'), 'the Nodes view');
  // Collapse the Incidents view to make room for the Nodes view.
  await workbench.viewHeader('Incidents').click();
  await eventually(labels, (rows) => rows.includes('9 · 10.20.0.143 · leader'), 'the nodes');
  await assertEventually(async () => {
    assert.deepEqual(
      (await workbench.tree('Nodes')).map(({ label, description }) => `${label} ${description}`),
      [
        'Leaders 2023-10-25 · +08:00',
        '14:00:04 Leader: server 9 59 min 55 s · epoch 273 · 4 to 5 of 5 available · until the logs end',
        '2 · 10.20.0.96 · follower zk-2-node-96',
        '3 · 10.20.0.97 · follower zk-3-node-97',
        '7 · 10.20.0.109 · follower zk-7-node-109',
        '8 · 10.20.0.141 · follower zk-8-node-141',
        '9 · 10.20.0.143 · leader zk-9-node-143',
      ],
    );
  });
  await workbench.expandTreeRow('Nodes', '8 · 10.20.0.141 · follower');
  await eventually(labels, (rows) => rows.includes('Roles'), 'the details of the node');
  await workbench.waitUntilStill();
  await workbench.screenshot('nodes');

  // Collapse the Leaders row, so that the row below comes into view.
  await workbench.clickTreeRow('Nodes', 'Leaders');
  await workbench.clickTreeRow('Nodes', '14:17:51 follower');
  await eventually(atCursor, (text) => /8 · .*follower/.test(text), 'the node of the other log');

  // New logs appear, logs of unknown servers are listed separately, and conflicts are marked.
  await workbench.clickTreeRow('Nodes', '8 · 10.20.0.141 · follower');
  writeExtraLogs(workbench.folder);
  await eventually(labels, (rows) => rows.includes('Other logs'), 'the new logs');
  // Some rows are missing while the tree refreshes.
  await assertEventually(async () => {
    const tree = await workbench.tree('Nodes');
    assert.deepEqual(
      tree.filter(({ level }) => level === 1).map(({ label, description }) => `${label} ${description}`),
      [
        'Leaders 2023-10-25 · +08:00',
        '2 · 10.20.0.96 · follower zk-2-node-96',
        '3 · 10.20.0.97 · follower zk-3-node-97',
        '7 · 10.20.0.109 · follower zk-7-node-109',
        '8 · 10.20.0.141 · follower zk-8-node-141',
        '9 · 10.9.9.9 · looking $(zap) **stray** · 1 conflict',
        '9 · 10.20.0.143 · leader zk-9-node-143 · 1 conflict',
        'Other logs 2 logs, server unknown',
      ],
    );
  });

  await workbench.expandTreeRow('Nodes', '9 · 10.9.9.9 · looking');
  await workbench.waitUntilStill();
  await workbench.screenshot('nodes-in-conflict');

  await page.locator('.monaco-editor .view-line').nth(5).click();
  await workbench.press('Control+Alt+k');
  const rows = await eventually(
    workbench.pickItems,
    // Two servers have myid 9, so the label includes the folder.
    (items) => items.some(({ label }) => label.includes('server 9 (zk-9-node-143)')),
    'the nodes in the pick',
  );
  assert.ok(rows.length > 5);
  await workbench.waitUntilStill();
  await workbench.screenshot('nodes-in-pick');
  await workbench.press('Enter');
  await workbench.showCorrelatedLogs();
  await eventually(atCursor, (text) => /\d · .*(?:leader|follower)/.test(text), 'the node landed on');
  await workbench.waitUntilStill();
  await workbench.screenshot('nodes-beside-correlated-logs');
};

/**
 * Writes a log with a duplicate myid, and two logs of unknown servers. The first one's folder name has icon
 * and Markdown syntax, which must be shown literally.
 */
function writeExtraLogs(folder) {
  const write = (file, text) => {
    fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    fs.writeFileSync(path.join(folder, file), text);
  };
  // Without the server list, the log would belong to another ensemble.
  write(
    'incident/$(zap) **stray**/zoo.cfg',
    fs
      .readFileSync(path.join(folder, inIncident('zk-2-node-96/zoo.cfg')), 'utf8')
      .replace(/^clientPortAddress.*/m, ''),
  );
  write(
    'incident/$(zap) **stray**/zookeeper.log',
    '2023-10-24 10:30:00,000 [myid:] - INFO  [QuorumPeer[myid=9](plain=10.9.9.9:2181)(secure=disabled):QuorumPeer@1] - LOOKING\n',
  );
  for (const [ms, name] of ['one', 'two'].entries())
    write(
      `loose/${name}.log`,
      `2023-10-24 10:30:00,00${ms} [myid:] - INFO  [main:ZooKeeperServer@1] - Reading snapshot /data/version-2/snapshot.1\n`,
    );
}
