import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'Shows the outline, the hovers and the language status of a log';

export default async (open) => {
  const following = event('first.following');
  const lineInRole = following.line + 60;
  const workbench = await open({ openFile: inIncident(following.file), line: lineInRole });
  const { page } = workbench;
  await workbench.waitForLanguageMode('ZooKeeper Log');

  // Events are nested under the role in which they happened.
  await workbench.runCommand('Focus on Outline View');
  await page.locator('.pane-header', { hasText: 'samples' }).first().click();
  const rows = await eventually(
    () => outlineRows(page),
    (shownRows) => shownRows.some(({ label, level }) => /^Leader lost/.test(label) && level > 1),
    'an event within a role in the outline',
  );
  assert.ok(rows.some(({ label, level }) => /^Became follower/.test(label) && level === 1));
  await workbench.waitUntilStill();
  await workbench.screenshot('outline');

  // The breadcrumbs name the role that a line is in, so sticky scroll need not show any line.
  await eventually(
    () => page.locator('.editor-group-container.active .monaco-breadcrumbs').innerText(),
    (text) => text.includes('Became follower'),
    'the role in the breadcrumbs',
  );
  assert.equal(await page.locator('.sticky-widget:visible .sticky-line-content').count(), 0);

  const goodbye = event('first.goodbye');
  await workbench.openFile(inIncident(goodbye.file), goodbye.line);
  await workbench.hoverText(goodbye.line, 'LearnerHandler-', /Leader's handler for one learner/);
  await workbench.waitUntilStill();
  await workbench.screenshot('hover-thread');
  await workbench.press('Escape');
  const [address] = /10[.\d]+:\d+ \*/.exec(await workbench.lineText(goodbye.line)) ?? [];
  const addressHover = await workbench.hoverText(
    goodbye.line,
    address,
    /Server 8's connection to the leader/,
  );
  assert.match(addressHover, /server 9 timed out at 14:17:48.*server 8 lost the connection/);
  await workbench.waitUntilStill();
  await workbench.screenshot('hover-address');
  await workbench.press('Escape');

  await page.locator('#status\\.languageStatus').hover();
  const status = page.locator('.hover-language-status');
  await eventually(
    async () => (await status.allInnerTexts()).join('\n'),
    (text) => /ZooKeeper server log/.test(text) && /\+08:00/.test(text),
    'the format of the log',
  );
  await workbench.waitUntilStill();
  await workbench.screenshot('language-status');
  await status.getByText('Details').first().click();
  await assertEventually(async () => {
    const items = await workbench.pickItems();
    assert.ok(items.some(({ label }) => /3\.5/.test(label)));
    assert.ok(items.some(({ description }) => /Set the Clock/.test(description)));
  });
  await workbench.waitUntilStill();
  await workbench.screenshot('language-status-details');
  await workbench.press('Escape');

  const folder = createLogFolder();
  try {
    fs.writeFileSync(path.join(folder, 'notes.txt'), 'a note\n');
    fs.writeFileSync(path.join(folder, 'gc.log'), MULTI_LINE_GC_LOG);
    await workbench.openFile(path.join(folder, 'gc.log'), 2);
    await workbench.waitForLanguageMode('JVM GC Log');
    await eventually(
      async () => {
        await workbench.runCommand('Fold');
        return (await workbench.lineText(3)) ?? 'folded';
      },
      (text) => text === 'folded',
      'the lines of a collection to be folded',
    );
    await workbench.waitUntilStill();
    await workbench.screenshot('folded-collection');
    await workbench.openFile(path.join(folder, 'notes.txt'), 1);
    await page.locator('#status\\.languageStatus').hover();
    await eventually(
      async () => (await status.allInnerTexts()).join('\n'),
      (text) => /Not a supported log format/.test(text),
      'the status of a file that is not a log',
    );
    await workbench.waitUntilStill();
    await workbench.screenshot('language-status-foreign');
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

const MULTI_LINE_GC_LOG = `2023-10-25T09:34:50.761+0000: 3176.004: [GC (Allocation Failure) [PSYoungGen: 232448K->147728K(412160K)] 1461234K->1376394K(1640960K), 0.0120000 secs] [Times: user=0.04 sys=0.00, real=0.01 secs]
2023-10-25T09:34:55.761+0000: 3181.004: [GC pause (G1 Evacuation Pause) (young), 0.0110000 secs]
   [Parallel Time: 10.4 ms, GC Workers: 4]
      [GC Worker Start (ms): Min: 3181004.1, Avg: 3181004.1, Max: 3181004.2, Diff: 0.1]
   [Other: 0.6 ms]
   [Eden: 24.0M(24.0M)->0.0B(13.0M) Survivors: 0.0B->3072.0K Heap: 24.0M(256.0M)->5436.0K(256.0M)]
 [Times: user=0.04 sys=0.00, real=0.01 secs]
2023-10-25T09:34:59.761+0000: 3185.004: [GC (Allocation Failure) [PSYoungGen: 232448K->147728K(412160K)] 1461234K->1376394K(1640960K), 0.0120000 secs] [Times: user=0.04 sys=0.00, real=0.01 secs]
`;

const outlineRows = (page) =>
  page.locator('.outline-pane .monaco-list-row, .outline-tree .monaco-list-row').evaluateAll((elements) =>
    elements.map((row) => ({
      label: row.querySelector('.label-name, .outline-element-label')?.textContent ?? '',
      level: Number(row.getAttribute('aria-level')),
    })),
  );
