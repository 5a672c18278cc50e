import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { assertEventually, assertThroughout, eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'Each format is readable as it opens, and one button shows the whole lines';

const MESSAGE = 'Unexpected exception causing shutdown while sock still open';

export default async (open) => {
  const { file, line } = event('first.readTimedOut');
  const workbench = await open({ openFile: inIncident(file), line });
  const { page } = workbench;
  await page.setViewportSize({ width: 1366, height: 768 });
  const waitForLine = (number, pattern) =>
    assertEventually(async () => assert.match((await workbench.drawnLine(number)) ?? '', pattern));
  const waitUntilReadable = (text) =>
    eventually(() => workbench.isReadable(text, 0), Boolean, `${text} in view`);
  // This connection began before the log, so no line names its server.
  const compactLine = new RegExp(`^14:17:48,213 … ERROR 10\\.20\\.0\\.141 ${MESSAGE}$`);
  const wholeLine = /^2023-10-25T14:17:48,213 \[myid:\] - ERROR \[LearnerHandler/;
  const wrappedLine = new RegExp(`${wholeLine.source}(?!.*still open)`);

  await waitForLine(line, compactLine);
  await waitUntilReadable(MESSAGE);
  await eventually(workbench.incidentCounts, (text) => text.includes('2 incidents'), 'the incidents');
  await eventually(() => rulerHasErrors(page), Boolean, 'errors in the overview ruler');
  await workbench.screenshot('compact-server-log');

  assert.match(
    await hoverAddedText(workbench, '10.20.0.141'),
    /\[LearnerHandler-\/10\.20\.0\.141:37630:LearnerHandler@629\]/,
  );
  await workbench.screenshot('compact-hidden-thread');
  assert.match(await hoverAddedText(workbench, '…'), /\[myid:\] -/);
  await page.locator('.part.statusbar').hover();

  // Neither a click nor moving up and down changes a line. An expansion would come within this time.
  const assertStaysCompact = () =>
    assertThroughout(1_500, async () => assert.match(await workbench.drawnLine(line), compactLine));
  await workbench.clickText(line, 'Unexpected');
  await assertStaysCompact();
  await workbench.press('ArrowUp');
  await workbench.press('ArrowDown');
  await assertStaysCompact();
  await workbench.screenshot('compact-clicked-line');

  // The cursor enters the hidden thread name.
  await workbench.clickText(line, 'ERROR');
  for (let step = 0; step < 10; step++) await workbench.press('ArrowRight');
  await waitForLine(line, wholeLine);
  await workbench.screenshot('compact-cursor-line');
  await workbench.press('ArrowDown');
  await waitForLine(line, compactLine);

  // A double click selects the word that it began on, and Find starts with that word.
  const findInput = page.locator('.find-widget textarea').first();
  await workbench.clickText(line, 'shutdown', { clickCount: 2 });
  await workbench.press('Control+f');
  await eventually(
    () => findInput.inputValue(),
    (text) => text === 'shutdown',
    'the selected word',
  );
  await findInput.fill('37630:LearnerHandler@629');
  await waitUntilReadable('37630:LearnerHandler@629');
  await workbench.press('Escape');

  await workbench.openFile(inIncident('zk-8-node-141/gc.log.0.current'), 143);
  await waitForLine(143, /^14:17:38\.214 … \[Full GC \(Allocation Failure\) … 12\.8713889 secs\]/);
  await eventually(() => rulerHasErrors(page), Boolean, 'the pause in the overview ruler');
  await workbench.screenshot('compact-gc-jdk8');
  await workbench.openFile(inIncident('zk-7-node-109/gc.log'), 30);
  await waitForLine(30, /^01:54:27\.005 … GC\(1186\)/);
  await workbench.screenshot('compact-gc-unified');
  await workbench.openFile(inIncident('zk-9-node-143/tcpmon-export.txt'), 7404);
  await waitForLine(7404, /^14:42:08 {2}:2888 → 10\.20\.0\.141:42652 … RetransTotal=\d+ {3}\(\+\d\)$/);
  await workbench.hoverText(7404, 'RetransTotal', /segment/);
  await workbench.press('Escape');
  await workbench.screenshot('compact-tcpmon');
  await checkThirdOfWindow(workbench, waitForLine);

  const toggle = () => page.getByRole('button', { name: 'Toggle Compact View' }).click();
  await toggle();
  await waitForLine(7404, /^tcp,LocalAddr=.* \d{10}$/);
  // The choice applies to all logs, and outlasts the extension.
  await workbench.openFile(inIncident(file), line);
  await workbench.reload();
  await eventually(workbench.incidentCounts, (text) => text.includes('2 incidents'), 'the incidents');
  await workbench.goToLine(line);
  await waitForLine(line, wholeLine);
  await toggle();
  await waitForLine(line, compactLine);

  // Alt+Z wraps whole lines, and brings the compact view back.
  await workbench.clickText(line, 'Unexpected');
  await workbench.press('Alt+z');
  await waitForLine(line, wrappedLine);
  await workbench.press('Alt+z');
  await waitForLine(line, compactLine);
  // So does the command of the View menu and the palette, also in turn with the key.
  await workbench.runCommand('View: Toggle Word Wrap');
  await waitForLine(line, wrappedLine);
  for (let press = 0; press < 3; press++) await workbench.press('Alt+z');
  await workbench.waitUntilStill();
  await waitForLine(line, compactLine);
  await waitUntilReadable(MESSAGE);
  assert.deepEqual(await workbench.notifications(), []);

  await checkOtherPrograms(workbench, waitForLine);
  await checkWordWrap(
    await open({ openFile: inIncident(file), line, settings: { 'editor.wordWrap': 'on' } }),
  );
};

/** Points at a text that is drawn in place of hidden text, in the cursor's line, and returns the hover. */
function hoverAddedText({ page }, text) {
  const readHover = async () => {
    await page.locator('.part.statusbar').hover();
    await page.locator('.monaco-hover:visible').waitFor({ state: 'hidden' });
    const { x, y } = await page
      .locator('.editor-instance .view-line', { hasText: MESSAGE })
      .evaluate((line, wanted) => {
        const isWanted = (span) => window.getComputedStyle(span, '::before').content === `"${wanted}"`;
        const box = [...line.querySelectorAll('span')].find(isWanted).getBoundingClientRect();
        return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
      }, text);
    await page.mouse.move(x, y, { steps: 2 });
    return page.locator('.monaco-hover:visible').innerText({ timeout: 3_000 });
  };
  return eventually(
    () => readHover().catch(() => ''),
    (hover) => hover.includes('['),
    `the hover on ${text}`,
  );
}

/** Checks that a sample's field and value fit one of three panes, and that one pane has the whole socket again. */
async function checkThirdOfWindow(workbench, waitForLine) {
  await workbench.runCommand('View: Close Primary Side Bar');
  for (let pane = 0; pane < 2; pane++) await workbench.runCommand('View: Split Editor Right');
  await waitForLine(7404, /^14:42:08 …141:42652 RetransTotal=\d+ \(\+\d\)$/);
  await eventually(() => workbench.isReadable('RetransTotal=3', 2), Boolean, 'the value in view');
  await workbench.screenshot('compact-tcpmon-third');
  await workbench.runCommand('View: Close Editors in Other Groups');
  await waitForLine(7404, /^14:42:08 {2}:2888 → /);
}

/** Checks the language, the compact view and the clock of logs that never mention ZooKeeper. */
async function checkOtherPrograms(workbench, waitForLine) {
  for (const [file, text, shown] of [
    ['shop.out', 'WARN 12 --- [main] a.b.Orders : Order failed', /^14:17:41\.250 … WARN … Order failed$/],
    ['syslog', 'shop-1 agent[7]: state=failed', /^14:17:41\.250 … agent … state=failed$/],
  ]) {
    const lines = [1, 2, 3, 4, 5].map((second) => `2023-10-25T14:17:4${second}.250+05:30 ${text}\n`);
    fs.writeFileSync(path.join(workbench.folder, inIncident(file)), lines.join(''));
    await workbench.openFile(inIncident(file));
    await workbench.waitForLanguageMode('Log');
    await waitForLine(1, shown);
    await eventually(workbench.statusBarText, (status) => status.includes('+05:30'), 'the clock');
  }
}

/** Checks that wrapped lines are shown whole. */
async function checkWordWrap(workbench) {
  const { page } = workbench;
  await eventually(workbench.incidentCounts, (text) => text.includes('2 incidents'), 'the incidents');
  await page.getByRole('button', { name: 'Toggle Compact View' }).click();
  await eventually(workbench.statusBarText, (text) => text.includes('while word wrap is on'), 'the reason');
  assert.ok(await workbench.isReadable('2023-10-25T14:17:48,213 [myid:] - ERROR [LearnerHandler', 0));
  await workbench.screenshot('compact-word-wrap');
  await workbench.runCommand('View: Toggle Word Wrap');
  await eventually(
    () => workbench.isReadable('[myid:]', 0),
    (isShown) => !isShown,
    'compact lines',
  );
}

/** Whether the overview ruler has a red mark. */
const rulerHasErrors = (page) =>
  page
    .locator('.editor-instance canvas.decorationsOverviewRuler')
    .first()
    .evaluate((canvas) => {
      const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
      return data.some((red, at) => at % 4 === 0 && red > 150 && data[at + 1] < red / 2);
    });
