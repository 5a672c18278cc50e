import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Commands prompt only for what is missing, under their own title';

export default async (open) => {
  const folder = createLogFolder();
  try {
    fs.writeFileSync(path.join(folder, 'data.json'), '{ "no": "log" }\n');
    const workbench = await open({ folder, openFile: 'data.json' });
    await workbench.runCommand('Set the Clock of This Log…');
    const notice = workbench.page.locator('.notification-toast', { hasText: 'No supported log was found' });
    await notice.waitFor();
    await workbench.screenshot('prompt-no-log');

    writeLogs(folder);
    const title = () => workbench.page.locator('.quick-input-title:visible').innerText();
    const message = () => workbench.page.locator('.quick-input-message:visible').innerText();

    for (const [command, expectedTitle] of [
      ['Set the Clock of This Log…', 'Set the Clock of a Log'],
      ['Open Around This Time', 'Open Around This Time'],
    ]) {
      await workbench.runCommand(command);
      await eventually(title, (text) => text === expectedTitle, `the title of ${command}`);
      await assertEventually(async () => {
        const labels = (await workbench.pickItems()).map(({ label }) => label).sort();
        assert.deepEqual(labels, ['zk-1/gc.log', 'zk-1/zookeeper.log', 'zk-2/zookeeper.log']);
      });
      await workbench.screenshot('prompt-which-log');
      await workbench.press('Escape');
    }

    // VS Code hides the text of a large file from extensions. It must still count as the active log.
    await workbench.openFile('zk-1/zookeeper.log');
    await workbench.runCommand('Set the Clock of This Log…');
    await eventually(title, (text) => text === 'Clock of zk-1/zookeeper.log', 'the clock of a large log');
    await workbench.press('Escape');

    // This log's timestamps include a UTC offset, so no time zones are offered.
    await workbench.openFile('zk-1/gc.log');
    await workbench.runCommand('Set the Clock of This Log…');
    await eventually(title, (text) => text === 'Clock of zk-1/gc.log', 'the clock of a GC log');
    const zones = (await workbench.pickItems()).filter(({ label }) => /^(?:UTC|Africa)/.test(label));
    assert.deepEqual(zones, []);
    await workbench.press('Escape');

    await workbench.runCommand('Correlate Around a Time…');
    await eventually(
      message,
      (text) => text.includes('The default time zone is that of the open log: +08:00'),
      'the zone of the open log',
    );
    await workbench.screenshot('prompt-time');
    await workbench.fillInput('6:00:10.000');
    await workbench.press('Enter');
    await eventually(title, (text) => text.startsWith('Around 06:00:10.000 +08:00'), 'the answer');
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

function writeLogs(folder) {
  const start = Date.UTC(2023, 9, 25, 6);
  const line = (index) =>
    `${new Date(start + index * 10).toISOString().slice(0, 23).replace('.', ',')} [myid:] - INFO  [SyncThread:1:FileTxnLog@${index % 900}] - Creating new log file: log.${(index + 0x11100000).toString(16)}\n`;
  for (const [node, count] of [
    ['zk-1', 520_000],
    ['zk-2', 2_000],
  ]) {
    fs.mkdirSync(path.join(folder, node));
    const lines = Array.from({ length: count }, (_, index) => line(index));
    fs.writeFileSync(path.join(folder, node, 'zookeeper.log'), lines.join(''));
  }
  fs.writeFileSync(
    path.join(folder, 'zk-1/gc.log'),
    '2023-10-25T06:00:00.000+0800: 1.000: [GC (Allocation Failure) [PSYoungGen: 10K->1K(20K)] 30K->21K(60K), 0.0010000 secs] [Times: user=0.00 sys=0.00, real=0.00 secs]\n',
  );
}
