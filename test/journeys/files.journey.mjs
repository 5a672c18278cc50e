import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'The Files page corrects the time zone of several syslogs at once, and undoes that';

const logsOf = (myid) => ({
  'zookeeper.log': (time) => `2023-10-24 ${time},000 [myid:${myid}] - INFO  [main:QuorumPeer@1] - LOOKING\n`,
  syslog: (time) => `Oct 24 ${time} zk${myid} systemd[1]: Started Session 1 of user root.\n`,
});

export default async (open) => {
  const folder = createLogFolder();
  try {
    for (const myid of [1, 2]) {
      fs.mkdirSync(path.join(folder, `zk${myid}`));
      for (const [file, line] of Object.entries(logsOf(myid)))
        fs.writeFileSync(
          path.join(folder, `zk${myid}`, file),
          ['10:00:00', '10:02:00', '10:05:00'].map(line).join(''),
        );
    }
    const syslog = path.join(folder, 'zk1/syslog');
    fs.writeFileSync(`${syslog}.gz`, gzipSync(fs.readFileSync(syslog)));
    fs.rmSync(syslog);
    await checkFilesPage(await open({ folder, openFile: 'zk1/zookeeper.log' }));
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

async function checkFilesPage(workbench) {
  const { page } = workbench;
  const rows = (hasText) => workbench.webview().locator('tbody tr', { hasText });
  const waitForRows = (pattern, count) =>
    assertEventually(async () => assert.equal(await rows(pattern).count(), count));
  const waitForPick = (hasText) => page.locator('.quick-input-title', { hasText }).waitFor();

  await workbench.clickTreeRow('Incidents', 'Files');
  await waitForRows(/assumed/, 4);
  await workbench.followLink(workbench.webview().getByRole('link', { name: 'Set Several Clocks…' }));
  await waitForPick('Set the Clock of a Log');
  await page.keyboard.type('/syslog');
  await eventually(workbench.pickItems, (items) => items.length === 2, 'the syslogs');
  await page.locator('.quick-input-header').getByRole('checkbox').click();
  await page.getByRole('button', { name: 'OK', exact: true }).click();
  await waitForPick('Clock of 2 files');
  await eventually(
    workbench.pickItems,
    (items) => items.some(({ description }) => description === 'in use'),
    'the zones',
  );
  await workbench.acceptMatch('Asia/Tokyo');
  // A notification stays while the pointer is on it.
  await page.locator('.notification-toast', { hasText: 'Undo' }).hover();
  await waitForRows(/syslog.*Asia\/Tokyo set by you/, 2);
  await workbench.screenshot('files-corrected');
  await workbench.clickNotificationButton('Undo');
  await waitForRows(/assumed/, 4);

  await workbench.followLink(rows('zk2/syslog').getByRole('link', { name: '2', exact: true }));
  await waitForPick('Server of syslog');
  await workbench.choosePickItem('server 1');
  await rows('zk2/syslog').getByTitle('zk1: assigned by you').waitFor();
}
