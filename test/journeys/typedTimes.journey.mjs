import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = "Correlates from a ticket's minute, and from an application's line in notes";

const line = (day) =>
  `2023-10-${day} 09:40:10,000 [myid:1] - WARN  [main:QuorumPeer@1000] - Message of day ${day}\n`;

export default async (open) => {
  const folder = createLogFolder();
  try {
    const start =
      '2023-10-24 09:00:00,000 [myid:1] - INFO  [QuorumPeer[myid=1]:QuorumPeer@1000] - FOLLOWING\n';
    fs.writeFileSync(path.join(folder, 'zookeeper.log'), start + line(24) + line(25));
    fs.writeFileSync(
      path.join(folder, 'ticket.md'),
      'The alert:\n\n> 2023.10.25 09:40:11.500000 [ 7 ] {} <Error> Insert failed\n',
    );
    const workbench = await open({ folder });
    const pickText = () => workbench.page.locator('.quick-input-widget').innerText();
    await workbench.openFile('zookeeper.log');
    await workbench.runCommand('Correlate Around a Time…');
    await eventually(pickText, (text) => text.includes('Enter a time'), 'the prompt');
    await workbench.fillInput('9:40');
    await workbench.press('Enter');
    await assertEventually(async () => {
      const days = (await workbench.pickItems()).map(({ label }) => label);
      assert.deepEqual(days, ['2023-10-25', '2023-10-24']);
    });
    await workbench.screenshot('time-days');
    await workbench.press('ArrowDown');
    await workbench.press('Enter');
    await eventually(pickText, (text) => /Around [^]*Message of day 24/.test(text), 'the chosen day');
    await workbench.press('Escape');

    await workbench.openFile('ticket.md');
    await workbench.goToLine(3);
    await workbench.press('Control+Alt+k');
    await eventually(pickText, (text) => /09:40:11[^]*Message of day 25/.test(text), 'the quoted time');
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};
