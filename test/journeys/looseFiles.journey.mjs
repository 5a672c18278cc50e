import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = 'Finds both causes in four loose files without a workspace, and assigns a fifth';

/** The files of the sample, by the names that a browser gives them. The leader's log is last. */
const DOWNLOADS = {
  'gc.log.0.current': 'zk-8-node-141/gc.log.0.current',
  'tcpmon-export.txt': 'zk-9-node-143/tcpmon-export.txt',
  'zookeeper (1).log': 'zk-8-node-141/zookeeper.log',
  'zookeeper.log': 'zk-9-node-143/zookeeper.log',
};

const INCIDENTS = [
  {
    id: 'first',
    cause: 'Full GC 12.9 s',
    headline: /Server 8 paused for 12\.9 s \(Full GC\)/,
    keyLine: 'gc.log.0.current:143',
    shown: /^14:17:38\.214 … \[Full GC \(Allocation Failure\) … 12\.8713889 secs\]/,
    readable: '12.8713889 secs',
  },
  {
    id: 'second',
    cause: 'Packet loss',
    headline: /Server 8 was cut off .*by packet loss/,
    keyLine: 'tcpmon-export.txt:7404',
    shown: /^14:42:08 .* RetransTotal=3 {3}\(\+1\)/,
    readable: 'RetransTotal=3',
  },
];

/** In their own folders, the export next to the log of server 8 is found too, and has the same loss. */
const INCIDENTS_IN_OWN_FOLDERS = INCIDENTS.with(1, {
  ...INCIDENTS[1],
  keyLine: 'metrics.txt:3156',
  shown: /^14:42:08 .* RetransTotal=2 {3}\(\+\d\)/,
  readable: 'RetransTotal=2',
});

export default async (open) => {
  const options = { extension: await packagedExtension(), hasWorkspace: false };
  const folder = createLogFolder();
  try {
    for (const [copy, file] of Object.entries(DOWNLOADS))
      fs.copyFileSync(path.join(samplesFolder, 'generated', file), path.join(folder, copy));
    const workbench = await open({ ...options, folder });
    await checkCauses(workbench, Object.keys(DOWNLOADS), INCIDENTS, 'loose');
    await checkAssigning(workbench);

    await checkCauses(
      await open(options),
      Object.values(DOWNLOADS).map(inIncident),
      INCIDENTS_IN_OWN_FOLDERS,
      'own-folders',
    );
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

/** Opens the files one by one, and checks that tree, pick and page name the same causes. */
async function checkCauses(workbench, files, incidents, prefix) {
  const { page } = workbench;
  await page.setViewportSize({ width: 1366, height: 768 });
  for (const file of files) await workbench.openFile(file);
  await assertEventually(async () => {
    const labels = (await workbench.tree('Incidents')).map(({ label }) => label);
    assert.deepEqual(
      labels.filter((label) => /^server \d|server unknown/.test(label)),
      incidents.map(({ cause }) => `server 8 · ${cause}`),
    );
  });

  const hover = await workbench.hoverText(event('first.expiring').line, '0x80000af480856bb');
  assert.match(hover, /myid\s+0x08\s+8[^]*timestamp[^]*counter[^]*expired 14:17:41.*Full GC/);
  await workbench.screenshot(`${prefix}-hover`);

  for (const { id, headline, keyLine, shown, readable } of incidents) {
    const { line } = event(`${id}.readTimedOut`);
    // The way back from the last incident may still place the cursor.
    await workbench.waitUntilStill();
    await assertEventually(async () => {
      await workbench.clickText(line, 'ERROR');
      await workbench.waitUntilStill();
      assert.equal((await workbench.cursorPosition()).line, line);
    });
    await page.mouse.move(24, 500);
    await workbench.press('Control+Alt+k');
    await assertEventually(async () => {
      const rows = await workbench.waitForFinding(headline);
      assert.ok(
        rows.some(({ description }) => description.endsWith(keyLine)),
        JSON.stringify(rows),
      );
    });
    await eventually(workbench.visibleEditors, (editors) => editors.length === 2, 'the preview');
    await workbench.waitUntilStill();
    await workbench.screenshot(`${prefix}-${id}-pick`);
    await workbench.fillInput(keyLine);
    await eventually(() => workbench.isReadable(readable, 1), Boolean, `${readable} in view`);
    await workbench.press('Enter');
    // The focus returns to the starting editor for a moment.
    await workbench.waitUntilStill();
    await assertEventually(async () => {
      const [tab, cursor] = [await workbench.activeTab(), await workbench.cursorPosition()];
      assert.equal(`${tab?.name}:${cursor.line}`, keyLine);
      assert.match((await workbench.drawnLine(cursor.line)) ?? '', shown);
      assert.ok(await workbench.isReadable('Unexpected exception causing shutdown', 0));
      assert.match(await workbench.statusBarText(), /\| server [89]\b/);
    });
    await workbench.screenshot(`${prefix}-${id}-landing`);
    await workbench.press('Control+Alt+h');
    await eventually(workbench.cursorPosition, (cursor) => cursor.line === line, 'the way back');
  }

  await workbench.runCommand('View: Close Editors in Other Groups');
  for (const { id, cause } of incidents) {
    await workbench.clickTreeRow('Incidents', cause);
    await page.locator('.tab.active', { hasText: `${cause} · server 8` }).waitFor();
    await workbench.webview().getByRole('heading', { name: 'Evidence' }).waitFor();
    await workbench.screenshot(`${prefix}-${id}-page`);
  }
}

/** Assigns a GC log that fits any server, from each place that says that its server is unknown. */
async function checkAssigning(workbench) {
  const { page } = workbench;
  const file = 'gc (2).log';
  fs.writeFileSync(
    path.join(workbench.folder, file),
    '[2023-10-25T14:17:47.000+0800][9000.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 2.345ms\n',
  );
  const status = page.locator('.statusbar-item[id$="serverAtCursor"]');
  const waitForStatus = (pattern) =>
    assertEventually(async () => assert.match(await status.getAttribute('aria-label'), pattern));
  const waitForPick = () => page.locator('.quick-input-title', { hasText: `Server of ${file}` }).waitFor();
  const waitForUnknownRows = (count) =>
    assertEventually(async () => {
      const rows = await workbench.tree('Incidents');
      assert.equal(rows.filter(({ label }) => label.includes('server unknown')).length, count);
    });

  await workbench.openFile(file);
  await waitForStatus(/server unknown/);
  await workbench.clickTreeRow('Incidents', 'server unknown');
  await waitForPick();
  await workbench.screenshot('assign-pick');
  await workbench.choosePickItem('server 9');
  await waitForStatus(/server 9[^]*assigned by you/);
  // A notification stays while the pointer is on it.
  await page.locator('.notification-toast', { hasText: 'Undo' }).hover();
  await waitForUnknownRows(0);
  await workbench.screenshot('assign-done');
  await workbench.clickNotificationButton('Undo');
  await waitForStatus(/server unknown/);
  await waitForUnknownRows(1);

  await workbench.openFile('zookeeper.log', event('first.readTimedOut').line);
  await workbench.press('Control+Alt+k');
  await eventually(workbench.visibleEditors, (editors) => editors.length === 2, 'the preview');
  await workbench.screenshot('assign-in-correlate');
  await workbench.acceptMatch('Assign to a Server');
  await waitForPick();
  await workbench.press('Escape');

  await workbench.openFile(file);
  await workbench.tree('Nodes');
  // Collapse the Incidents view to make room for the Nodes view.
  await workbench.viewHeader('Incidents').click();
  await workbench.clickTreeRow('Nodes', file);
  await waitForPick();
  await workbench.fillInput('14');
  await eventually(workbench.pickItems, ([first]) => first.label.includes('server 14'), 'the typed myid');
  await workbench.screenshot('assign-typed');
  await workbench.press('Enter');
  await waitForStatus(/server 14/);

  await workbench.reload();
  await waitForStatus(/server 14/);
  // The items of the status bar move until the window has loaded.
  await eventually(workbench.incidentCounts, (text) => text.includes('2 incidents'), 'the incidents');
  await status.click();
  await waitForPick();
  await page.getByText('Detect automatically').click();
  await waitForStatus(/server unknown/);
}
