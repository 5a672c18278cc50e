import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { readPanes } from './panes.mjs';

export const name = 'Reads each paste once, and follows the lines of a log with unsaved edits';

const SESSION = '0x400021d7c6d0000';
const record = (second, level, source, message) =>
  `2026-03-02 10:00:0${second},000 [myid:1] - ${level}  [${source}] - ${message}\n`;
const expiry = (second, id) =>
  record(
    second,
    'INFO',
    'SessionTracker:ZooKeeperServer@632',
    `Expiring session ${id}, timeout of 8000ms exceeded`,
  );

const FIRST_PASTE = expiry(1, SESSION) + expiry(2, '0x400021d7c6d0001') + expiry(3, '0x400021d7c6d0002');
const SECOND_PASTE =
  record(
    5,
    'WARN',
    'SyncThread:1:FileTxnLog@403',
    'fsync-ing the write ahead log in SyncThread:1 took 4200ms which will adversely effect operation latency.File size is 67108880 bytes. See the ZooKeeper troubleshooting guide',
  ) + expiry(6, '0x400021d7c6d0003');

const HANDLER = 'LearnerHandler-/10.0.0.1:40100:LearnerHandler@719';
const peer = (myid, name) =>
  `QuorumPeer[myid=${myid}](plain=10.0.0.${myid}:2181)(secure=disabled):${name}@128`;
/** A leader's lines above its follower's, with an empty `myid` field. */
const TWO_WRITERS = [
  record(1, 'INFO', peer(3, 'Leader'), 'LEADING - LEADER ELECTION TOOK - 210 MS'),
  record(2, 'ERROR', HANDLER, 'Unexpected exception causing shutdown while sock still open'),
  'java.net.SocketTimeoutException: Read timed out\n',
  record(2, 'WARN', HANDLER, '******* GOODBYE /10.0.0.1:40100 ********'),
  record(3, 'WARN', peer(1, 'Follower'), 'Exception when following the leader'),
  'java.io.EOFException\n',
]
  .join('')
  .replaceAll('[myid:1]', '[myid:]');

export default async (open) => {
  const folder = createLogFolder();
  try {
    const workbench = await open({ folder });
    await workbench.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const first = await pasteTwice(workbench);
    assert.deepEqual(await pasteTwice(workbench), first);
    assert.doesNotMatch(first.join('\n'), /2×|:[6-9]\b(?!\d)/);
    await pasteTwoWriters(workbench);

    for (const server of ['zk-4', 'zk-5']) {
      const log = path.join(server, 'zookeeper.log');
      fs.cpSync(path.join(samplesFolder, 'recorded/incident', log), path.join(folder, log));
    }
    await marksEditedLog(workbench);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

async function paste({ page, press }, text) {
  await page.evaluate((copied) => globalThis.navigator.clipboard.writeText(copied), text);
  await press('Control+v');
}

/** Pastes into a new file, and closes it. @returns {Promise<string[]>} the rows of Correlate */
async function pasteTwice(workbench) {
  await workbench.runCommand('File: New Untitled Text File');
  await eventually(workbench.activeTab, (tab) => tab?.name.includes('Untitled-1'), 'the new file');
  await paste(workbench, FIRST_PASTE);
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.hoverText(1, SESSION, /myid/);
  await paste(workbench, SECOND_PASTE);
  const hover = await workbench.hoverText(5, '0x400021d7c6d0003', /myid/);
  assert.equal(hover.match(/counter/g).length, 1, hover);
  await workbench.goToLine(4);
  await workbench.press('Control+Alt+k');
  const items = await workbench.waitForFinding(/fsync|disk/i);
  await workbench.screenshot('pasted-twice');
  await workbench.press('Escape');
  await workbench.runCommand('View: Revert and Close Editor');
  await workbench.page.locator('.tab').waitFor({ state: 'hidden' });
  return items.map(({ label, description }) => `${label} ${description}`);
}

async function pasteTwoWriters(workbench) {
  await workbench.runCommand('File: New Untitled Text File');
  await eventually(workbench.activeTab, (tab) => tab?.name.includes('Untitled-1'), 'the new file');
  await paste(workbench, TWO_WRITERS);
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await assertEventually(async () => {
    assert.match((await workbench.drawnLine(2)) ?? '', /^server 3 +10:00:02,000 .*Unexpected exception/);
    assert.match((await workbench.drawnLine(5)) ?? '', /^server 1 +10:00:03,000 .*Exception when/);
  });
  await workbench.goToLine(5);
  await workbench.press('Control+Alt+k');
  const items = await workbench.waitForFinding(/Server 1/);
  await workbench.screenshot('two-writers');
  const rows = items.map(({ label, description }) => `${label} ${description}`).join('\n');
  assert.match(rows, /server 3.*Untitled-1:2\b/is);
  assert.doesNotMatch(rows, /untitled:|myid-/);
  await workbench.press('Escape');
  await workbench.runCommand('View: Revert and Close Editor');
  await workbench.page.locator('.tab').waitFor({ state: 'hidden' });
}

async function marksEditedLog(workbench) {
  await workbench.openFile('zk-5/zookeeper.log', 1);
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.page.keyboard.type('My remark\n');
  await workbench.goToLine(287);
  await workbench.press('Control+Alt+k');
  await workbench.waitForFinding(/Server 4/);
  await assertEventually(async () => assert.deepEqual((await readPanes(workbench))[0].marks, [287]));
  await workbench.screenshot('unsaved-line-above');
  await workbench.press('Escape');
  await workbench.openFile('zk-5/zookeeper.log');
  await workbench.runCommand('View: Revert and Close Editor');
}
