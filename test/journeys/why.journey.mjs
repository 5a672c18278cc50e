import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { blockedClientLogs, COMMAND, COMPLAINT } from '../support/blockedClient.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = "Goes from an application's error to the command before it";

export default async (open) => {
  const runFolder = createRunFolder();
  try {
    const [folder, logs] = [path.join(runFolder, 'logs'), blockedClientLogs()];
    for (const [file, text] of Object.entries(logs)) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    const lineWith = (file, text) => logs[file].split('\n').findIndex((line) => line.includes(text)) + 1;
    const workbench = await open({
      extension: await packagedExtension(),
      folder,
      openFile: path.join(folder, 'shop-1/catalogue.log'),
      line: lineWith('shop-1/catalogue.log', COMPLAINT),
    });
    const { page } = workbench;
    await page.setViewportSize({ width: 1366, height: 768 });
    await eventually(workbench.incidentCounts, (status) => status.includes('no incidents'), 'the extension');
    await workbench.press('Control+Alt+k');
    const isRoot = ({ description, detail }) => `${description} ${detail}`.includes(COMMAND);
    const rows = await eventually(workbench.pickItems, (items) => items.some(isRoot), 'the command');
    assert.match(rows[0].label, /ZooKeeper kept its quorum/);
    assert.match(rows.find(isRoot).label, /−20\.0 s\s+shop-1$/);
    await eventually(
      () => selectedRow(workbench),
      (text) => text.includes('nft add rule'),
      'the selection on the command',
    );
    await workbench.selectPickItem(/server 2, server 3/);
    await workbench.press('Enter');
    await eventually(
      () => selectedRow(workbench),
      (text) => /server 2\s+zk-2/.test(text),
      'the quiet servers to unfold',
    );
    await workbench.selectPickItem(/nft add rule/);
    await workbench.screenshot('why');
    await workbench.press('Enter');
    await eventually(
      workbench.cursorPosition,
      (cursor) => cursor?.line === lineWith('shop-1/syslog', COMMAND),
      'the landing',
    );
    await eventually(() => workbench.isReadable('nft add rule', 1), Boolean, 'the command in view');
    await workbench.screenshot('why-landing');
    await checkVerdict(open, path.join(runFolder, 'kafka'));
  } finally {
    removeRunFolder(runFolder);
  }
};

const selectedRow = ({ page }) => page.locator('.quick-input-list .monaco-list-row.focused').innerText();

const SNAPSHOT = 'snapshot --volume /var/lib/kafka --label before-upgrade --freeze';
const SYSLOG = [
  'Dec 31 17:00:40 mq3 systemd[1]: Started cron.service - Regular background program processing daemon.',
  `Dec 31 17:02:36 mq3 sudo:      ops : TTY=pts/0 ; PWD=/home/ops ; USER=root ; COMMAND=/usr/local/sbin/${SNAPSHOT}`,
  'Dec 31 17:03:30 mq3 sshd[901]: Disconnected from user ops 10.0.0.9 port 40112',
];
const EXPIRED_LINE = 493;

/** Checks that the pick leads with the verdict, and selects the command before a freeze, all of which is in view. */
async function checkVerdict(open, folder) {
  fs.cpSync(path.join(samplesFolder, 'recorded/kafka'), folder, { recursive: true });
  fs.writeFileSync(path.join(folder, 'mq3/syslog'), `${SYSLOG.join('\n')}\n`);
  const extension = await packagedExtension();
  const workbench = await open({ extension, folder, openFile: 'mq3/server.log', line: EXPIRED_LINE });
  await workbench.page.setViewportSize({ width: 1366, height: 768 });
  await eventually(workbench.incidentCounts, (status) => status.includes('1 problem'), 'the problem');
  await workbench.press('Control+Alt+k');
  await assertEventually(async () => {
    const [state, headline, action, ...others] = await workbench.pickItems();
    assert.match(state.label, /ZooKeeper kept its quorum/);
    assert.match(headline.label, /mq3 froze .*lost its session/);
    assert.ok(`${action.label} ${action.detail}`.includes(SNAPSHOT), action.label);
    assert.doesNotMatch(JSON.stringify(others), /--freeze/);
    assert.match(await selectedRow(workbench), /It began|at about the same time/);
  });
  const clipped = await workbench.page
    .locator('.quick-input-list .monaco-list-row.focused .monaco-icon-label-container')
    .evaluateAll((labels) => labels.filter((label) => label.scrollWidth > label.clientWidth).length);
  assert.equal(clipped, 0, 'the whole command is in view');
  await workbench.screenshot('why-verdict');
  await workbench.press('Enter');
  await eventually(workbench.activeTab, (tab) => tab?.name === 'syslog', 'the landing');
  await eventually(workbench.cursorPosition, (cursor) => cursor?.line === 2, 'the line of the command');
}
