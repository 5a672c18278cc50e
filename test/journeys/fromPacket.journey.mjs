import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { unpackCase } from './recordedCase.mjs';

export const name = "Follows a hover's link to a packet and back, and correlates from that packet";

const LEADER = 'hci-33-23/var/log/zookeeper/zookeeper.log';
/** Two followers drop out together. The leader's error about this one is the second. */
const FOLLOWER = '10.253.0.56:53176';

export default async (open) => {
  const parent = createLogFolder();
  try {
    const folder = await unpackCase('five-hosts/rack-uplink', parent);
    const lines = fs.readFileSync(path.join(folder, LEADER), 'utf8').split('\n');
    const lineWith = (text) => lines.findIndex((line) => line.includes(text) && line.includes(FOLLOWER)) + 1;
    const workbench = await open({ folder, openFile: LEADER });
    await workbench.page.setViewportSize({ width: 1366, height: 768 });
    await eventually(workbench.incidentCounts, (status) => /1 incident/.test(status), 'the analysis');

    await followLink(workbench, lineWith('GOODBYE'));
    await workbench.press('Control+Alt+h');
    await assertEventually(async () => {
      assert.equal((await workbench.activeTab()).name, 'zookeeper.log');
      assert.equal((await workbench.cursorPosition()).line, lineWith('GOODBYE'));
    });

    await followLink(workbench, lineWith('GOODBYE'));
    await workbench.press('Control+Alt+k');
    await workbench.waitForFinding(/cut off/);
    await workbench.waitUntilStill();
    await workbench.screenshot('from-packet');
    await workbench.selectPickItem('Unexpected exception');
    await workbench.press('Enter');
    await assertEventually(async () => {
      assert.equal((await workbench.activeTab()).name, 'zookeeper.log');
      assert.equal((await workbench.cursorPosition()).line, lineWith('Unexpected exception'));
    });
    await workbench.runCommand('View: Three Columns Editor Layout');
    await eventually(() => workbench.isReadable('[P.]', 0), Boolean, 'the flags in a narrow pane');
    await workbench.screenshot('from-packet-panes');
  } finally {
    fs.rmSync(parent, { recursive: true });
  }
};

async function followLink(workbench, line) {
  await workbench.goToLine(line);
  await workbench.hoverText(line, FOLLOWER, /retransmi/);
  await workbench.screenshot('hover-with-packets');
  await workbench.page
    .locator('.monaco-hover:visible a', { hasText: /^at 13:06:37/ })
    .first()
    .click();
  await workbench.waitForLanguageMode('Packet Capture');
}
