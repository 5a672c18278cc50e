import assert from 'node:assert/strict';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Shows the incidents on the timeline, and jumps between it and the logs';

export default async (open) => {
  const workbench = await open();
  const { page } = workbench;
  const errors = [];
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await workbench.runCommand('Show Timeline');
  const timeline = workbench.webview();
  const statusText = () => timeline.locator('#announcement').innerText();
  await eventually(statusText, (text) => text.startsWith('2 incidents among 5 servers'), 'the timeline');
  await workbench.screenshot('timeline');

  assert.match(await timeline.locator('#legend').innerText(), /Leader\s+Follower/);

  const blankHeight = await timeline
    .locator('body')
    .evaluate(
      ({ parentElement: root, offsetHeight }) =>
        root.scrollHeight - Math.max(offsetHeight, root.clientHeight),
    );
  assert.ok(blankHeight <= 1, `${blankHeight} px of blank space below the chart`);

  // Use the keyboard to go to the first incident, and then to the log line of its cause.
  await page.keyboard.press('n');
  await assertEventually(async () => {
    assert.match(
      await statusText(),
      /^Incident 1 of 2 · 14:17:38\.\d{3} · Server 8 paused for 12\.9 s \(Full GC/,
    );
  });
  await workbench.screenshot('timeline-incident');
  // The incident fills the middle of the view. Its tooltip quotes lines, each with its time.
  const { width } = await timeline.locator('#overlay').boundingBox();
  await timeline.locator('#overlay').hover({ position: { x: width * 0.55, y: 32 } });
  await assertEventually(async () => {
    assert.match(
      await timeline.locator('#tip').innerText(),
      /^Incident 1[^]*\n14:17:\d\d\.\d{3} · \S+:\d+\n/,
    );
  });
  await workbench.screenshot('timeline-tooltip');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await eventually(
    workbench.editorGroups,
    ([upper, lower]) => lower?.top > upper.top && lower.textLeft > 0,
    'a log below the timeline',
  );
  // The timeline keeps the focus, and VS Code's own keys still work.
  await page.keyboard.press('n');
  await eventually(statusText, (text) => text.startsWith('Incident 2 of 2'), 'the next incident');
  await workbench.screenshot('timeline-with-log');
  await page.keyboard.press('F1');
  await page.locator('.quick-input-widget:visible').waitFor();
  await workbench.press('Escape');

  // A selection around the second incident is correlated as a whole, in the time zone of the axis.
  const box = await timeline.locator('#overlay').boundingBox();
  await page.mouse.move(box.x + box.width * 0.35, box.y + 60);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.9, box.y + 60, { steps: 4 });
  await page.mouse.up();
  await timeline.locator('#correlate').click();
  await eventually(
    () => page.locator('.quick-input-widget').innerText(),
    (text) => /Around [^\n]*14:\d\d[^\n]*\+08:00[^]*server \d/i.test(text),
    'the correlation of the selection',
  );
  await workbench.screenshot('timeline-correlate');
  await workbench.press('Escape');

  // Jump from a log line to its time on the timeline.
  await workbench.openFile('incident/zk-9-node-143/zookeeper.log');
  await workbench.goToLine(228);
  await workbench.runFromContextMenu('Show in Timeline');
  await eventually(
    statusText,
    (text) => text.startsWith('14:17:48.213 · Server 9, leader'),
    'the moment of the line',
  );
  // The chart of the line's message comes later, and moves the table down.
  await eventually(
    () => timeline.locator('table').textContent(),
    (text) => /Incident 1[^]*Incident 2/.test(text),
    'both occurrences of the message',
  );
  await timeline.getByRole('button', { name: 'Table' }).click();
  await eventually(
    () =>
      timeline
        .locator('tr')
        .first()
        .evaluate((row) => row.getBoundingClientRect().bottom < row.ownerDocument.defaultView.innerHeight),
    Boolean,
    'the table in view',
  );
  await workbench.screenshot('timeline-table');
  assert.deepEqual(
    errors.filter((text) => /Content Security Policy|timeline/i.test(text)),
    [],
  );
};
