import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Jumps from an effect to its cause far down in the same log';

const LOGS = path.join(import.meta.dirname, '../fixtures/stalledDisks/slow');
const FRAMES = '\tat org.apache.zookeeper.server.quorum.Learner.readPacket(Learner.java:228)\n'.repeat(100);

export default async (open) => {
  const folder = createLogFolder();
  try {
    fs.cpSync(LOGS, folder, { recursive: true });
    const file = path.join(folder, 'zk-1/zookeeper.log');
    const text = fs.readFileSync(file, 'utf8').replace('java.io.EOFException\n', `$&${FRAMES}`);
    fs.writeFileSync(file, text);
    const lineWith = (phrase) => text.split('\n').findIndex((line) => line.includes(phrase)) + 1;
    const workbench = await open({ folder, openFile: file, line: lineWith('Exception when following') });
    await eventually(workbench.incidentCounts, (status) => status.includes('3 incidents'), 'the incidents');

    await workbench.press('Control+Alt+k');
    await workbench.waitForFinding(/Server 1 .*fsync/);
    await assertEventually(async () => assertSections(await workbench.pickItems()));
    await workbench.screenshot('pick-sections');
    await workbench.selectPickItem(/Server 1 .*fsync/);
    await workbench.press('Enter');
    await eventually(
      workbench.cursorPosition,
      (cursor) => cursor?.line === lineWith('fsync-ing'),
      'the landing',
    );
    await eventually(() => workbench.isReadable('fsync-ing', 0), Boolean, 'the slow fsync in view');
    assert.equal((await workbench.editorGroups()).length, 1, 'the log is not opened a second time');
    await workbench.screenshot('cause-in-same-log');
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

/** @param {import('./quickInput.mjs').PickItem[]} rows */
function assertSections(rows) {
  const headings = rows.map(({ separator }) => separator);
  assert.deepEqual(headings.filter(Boolean), ['other end', 'in time order', 'at this moment']);
  const keyLines = rows
    .slice(headings.indexOf('in time order'), headings.indexOf('at this moment'))
    .filter(({ label }) => !label.includes('more line'));
  assert.ok(keyLines.length <= 5, 'five key lines at most');
  const distances = keyLines.map(({ label, description }) => {
    const [, sign, amount, unit] = /([−+]?)([\d.]+) (m?s)\s+server \d$/.exec(label) ?? [];
    assert.ok(
      unit && /zookeeper\.log:\d+$/.test(description),
      `distance, server, place and message in "${label}"`,
    );
    return Number(amount) * (sign === '−' ? -1 : 1) * (unit === 's' ? 1000 : 1);
  });
  assert.deepEqual(
    distances,
    distances.toSorted((a, b) => a - b),
    'key lines in time order',
  );
  assert.deepEqual(
    rows.filter(({ detail }) => detail),
    [],
    'every row is one line high',
  );
}
