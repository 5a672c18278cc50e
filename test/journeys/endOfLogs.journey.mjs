import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = "Draws the logs' last line, counts an application's lines, and clears the timeline";

const LOG = 'zk-5/zookeeper.log';
const SESSION = '0x400021d7c6d0007';

export default async (open) => {
  const folder = createLogFolder();
  try {
    const whole = fs.readFileSync(path.join(samplesFolder, 'recorded/incident', LOG), 'utf8');
    fs.mkdirSync(path.join(folder, 'zk-5'));
    // The log ends with its only error.
    fs.writeFileSync(path.join(folder, LOG), whole.slice(0, whole.indexOf('2026-12-25 17:49:46,805')));
    const lock = (second) =>
      `2026-12-25 17:49:0${second},000 INFO lock held by ZooKeeper session ${SESSION}\n`;
    fs.writeFileSync(path.join(folder, 'app.log'), lock(1) + lock(2));
    const workbench = await open({ folder, openFile: LOG });
    await eventually(workbench.statusBarText, (text) => text.includes('2026-12-25'), 'the date');

    await workbench.runCommand('Decode Session ID');
    await workbench.fillInput(SESSION);
    await workbench.press('Enter');
    await assertEventually(async () =>
      assert.match(await workbench.webview().locator('main').textContent(), /Found in\s*1 log, 2 lines/),
    );
    await workbench.runCommand('View: Close All Editors');

    await workbench.runCommand('Show Timeline');
    const picture = workbench.webview().locator('#picture');
    await eventually(() => picture.evaluate(hasRedAtEnd), Boolean, 'the last error');
    await workbench.screenshot('timeline-last-line');
    fs.rmSync(path.join(folder, LOG));
    await picture.waitFor({ state: 'hidden' });
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

/** Runs in the page. The orange of an incident has more green than the red of an error. */
function hasRedAtEnd(canvas) {
  const { data } = canvas.getContext('2d').getImageData(canvas.width - 12, 0, 12, canvas.height);
  return data.some((red, at) => at % 4 === 0 && red > 200 && data[at + 1] < 100 && data[at + 3] > 200);
}
