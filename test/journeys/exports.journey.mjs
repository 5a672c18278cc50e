import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Hovers and correlates in a JSON and a CSV export, and opens each as a log';

const SESSION = '0x400021d7c6d0000';

/** The lines of the recorded servers, newest first. */
function events() {
  const all = ['zk-3', 'zk-4', 'zk-5'].flatMap((pod) => {
    const log = fs.readFileSync(path.join(samplesFolder, 'recorded/incident', pod, 'zookeeper.log'), 'utf8');
    let time = '';
    return log
      .trimEnd()
      .split('\n')
      .map((message) => {
        if (/^\d{4}-/.test(message))
          time = `${message.slice(0, 10)}T${message.slice(11, 23).replace(',', '.')}+08:00`;
        return { time, pod, message };
      });
  });
  return all.sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
}

const rowOf = ({ time, pod, message }) =>
  `${'team=storage;'.repeat(32)},${pod},"${message.replaceAll('"', '""')}",${time}\n`;

export default async (open) => {
  const exports = {
    'download.json': JSON.stringify(events(), undefined, 2),
    'download.csv': `labels,pod,message,time\n${events().map(rowOf).join('')}`,
  };
  for (const [file, text] of Object.entries(exports)) {
    const folder = createLogFolder();
    try {
      fs.writeFileSync(path.join(folder, file), text);
      await checkExport(await open({ folder }), file, text);
    } finally {
      fs.rmSync(folder, { recursive: true });
    }
  }
};

async function checkExport(workbench, file, text) {
  const line = text.split('\n').findIndex((row) => row.includes(`Expiring session ${SESSION}`)) + 1;
  await workbench.openFile(file, line);
  await acceptOffer(workbench, `${file} is a log export.`);
  await eventually(workbench.activeTab, (tab) => tab?.name === 'download.log', 'the converted log');
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.screenshot(`${file}-as-log`);

  await workbench.openFile(file, line);
  // The id is near the end of a wide row.
  await workbench.press('End');
  assert.match(await workbench.hoverText(line, SESSION), /myid\s+0x04/);
  await workbench.screenshot(`${file}-hover`);
  await workbench.press('Control+Alt+k');
  await assertEventually(async () =>
    assert.match(JSON.stringify(await workbench.pickItems()), /server 4[^]*download\.log:\d/),
  );
  await workbench.screenshot(`${file}-pick`);
}

/** Uses the notification center, because the toast may be gone. VS Code closes the center whenever it becomes empty. */
function acceptOffer({ page }, hasText) {
  const center = page.locator('.notifications-center');
  const button = center
    .locator('.notification-list-item', { hasText })
    .getByRole('button', { name: 'Open as Log' });
  const isOffered = async () => {
    if (!(await center.isVisible())) await page.locator('#status\\.notifications').click();
    return button.isVisible();
  };
  return eventually(isOffered, Boolean, 'the offer').then(() => button.click());
}
