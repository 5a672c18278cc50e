import assert from 'node:assert/strict';
import path from 'node:path';
import { Replay } from '../support/replay.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

const RECORDING = path.join(import.meta.dirname, '../../samples/recorded/incident');

/** Replays the sample while the list, the summary, the timeline and All Logs are on screen. */
export async function replayInAllViews(open, folder, hasWorkspace) {
  const pathOf = (name) => path.join(folder, hasWorkspace ? name : name.replace('/', '-'));
  const [replay, log] = [new Replay(RECORDING, pathOf), pathOf('zk-5/zookeeper.log')];
  replay.until('49:00');
  const workbench = await open({ extension: await packagedExtension(), folder, hasWorkspace, openFile: log });
  const { page } = workbench;
  const screenshot = (name) => workbench.screenshot(`growing-${hasWorkspace ? 'folder' : 'loose'}-${name}`);
  const waitForTab = (name) =>
    eventually(workbench.activeTab, (tab) => tab?.name === name, `the tab ${name}`);
  await page.setViewportSize({ width: 1366, height: 768 });
  await eventually(workbench.incidentCounts, (text) => text.includes('no incidents'), 'the first answer');
  await workbench.runCommand('Show All Logs');
  await waitForTab('All Logs');
  await workbench.runCommand('New Editor Group Below');
  await workbench.runCommand('Show Timeline');
  await waitForTab('Timeline');
  const timeline = await frameWith(page, '#stage');
  await workbench.runCommand('New Editor Group to the Right');
  // VS Code gives the focus back to the timeline after the command.
  await assertEventually(async () => {
    await page.locator('.editor-group-container.empty').click();
    await workbench.waitUntilStill();
    assert.equal(await page.locator('.editor-group-container.empty.active').count(), 1);
  });
  // Without a finding, this row opens the summary.
  await workbench.clickTreeRow('Incidents', 'Scope and caveats');
  const summary = await frameWith(page, '#page');
  await workbench.runCommand('Focus First Editor Group');
  await waitForTab('All Logs');
  await workbench.press('Control+End');

  const cursorText = async () => workbench.lineText((await workbench.cursorPosition()).line);
  const viewsAgreeOn = (count, latestFinding) =>
    assertEventually(async () => {
      const renew = page.locator('.statusbar-item', { hasText: 'Read up to' });
      if (await renew.isVisible()) await renew.click({ timeout: 1_000 }).catch(() => undefined);
      assert.match(await page.locator('.sidebar').innerText(), count);
      assert.match(await summary.locator('main').innerText(), latestFinding);
      assert.match(await timeline.locator('#announcement').innerText(), count);
      assert.equal(await renew.isVisible(), false);
    });
  await viewsAgreeOn(/No incident/, /No incident/);

  replay.until('50:00');
  await assertEventually(async () => assert.match(await cursorText(), /^17:(?:49:5|50:00)/));
  await viewsAgreeOn(/1 incident/, /Full GC/);
  assert.equal((await workbench.activeTab()).name, 'All Logs');
  await screenshot('following');

  // Away from the end, nothing moves.
  await timeline.locator('#in').click();
  const zoom = () => timeline.locator('#axis').evaluate((canvas) => canvas.toDataURL());
  await find(workbench, '-- Incident 1');
  await workbench.waitUntilStill();
  const place = async () => [
    await cursorText(),
    await zoom(),
    (await page.locator('.editor-group-container.active .cursor').first().boundingBox()).y,
  ];
  const before = await place();
  replay.until('50:45');
  await viewsAgreeOn(/2 incidents/, /cut off from server 5/);
  await assertEventually(async () => assert.deepEqual(await place(), before));
  await find(workbench, '-- Incident 2');
  await workbench.press('ArrowDown');
  await assertEventually(async () => assert.match(await cursorText(), /^17:50:\d\d\.\d+ {2}\d/));
  await screenshot('second-incident');

  await workbench.openFile(log, 286);
  await workbench.press('Control+Alt+k');
  await workbench.waitForFinding(/Full GC/);
  await workbench.selectPickItem(/Full GC/);
  await workbench.press('Enter');
  await eventually(workbench.activeTab, (tab) => tab?.name.endsWith('gc.log'), 'the focus in the GC log');
  await assertEventually(async () => assert.match(await cursorText(), /Pause Full/));
  const marks = () => page.locator('.glyph-margin-widgets .cgmr').count();
  await eventually(marks, (count) => count > 0, 'the marks');
  replay.rotate(log);
  replay.until('59:59');
  await eventually(marks, (count) => count === 0, 'no marks after the rotation');
  await screenshot('rotated');
  await page.locator('.tab', { hasText: 'All Logs' }).click();
  await find(workbench, '-- Incident 1');
  await find(workbench, 'Read timed out');
  await assertEventually(async () => {
    const { line } = await workbench.cursorPosition();
    await page.mouse.move(24, 500);
    assert.match(await workbench.hoverText(line, '17:'), /zookeeper\.log\.1:286/);
  });
  await assertEventually(async () =>
    assert.match(await workbench.incidentCounts(), /^2 incidents · 5 servers/),
  );
  return workbench;
}

const frameWith = (page, selector) =>
  eventually(
    async () => {
      for (const frame of page.frames())
        if (
          await frame
            .locator(selector)
            .count()
            .catch(() => 0)
        )
          return frame;
      return undefined;
    },
    Boolean,
    `the page with ${selector}`,
  );

/** Puts the cursor at the start of the next line of All Logs that has a text. */
async function find(workbench, text) {
  await workbench.runCommand('Focus First Editor Group');
  await assertEventually(async () => {
    await workbench.runCommand('Find');
    await workbench.page.locator('.editor-group-container.active .find-widget textarea').first().fill(text);
    for (const key of ['Escape', 'Home']) await workbench.press(key);
    await workbench.waitUntilStill();
    assert.ok((await workbench.lineText((await workbench.cursorPosition()).line))?.includes(text), text);
  });
}
