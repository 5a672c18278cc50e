import assert from 'node:assert/strict';
import { assertEventually, eventually } from './eventually.mjs';
import { assertInView } from './storyFit.mjs';

export const name = 'Shows why a server dropped out, without opening a log';

export default async (open) => {
  const workbench = await open();
  const { page } = workbench;
  await eventually(workbench.incidentCounts, (text) => text.includes('2 incidents · 5 servers'), 'the badge');
  assert.deepEqual(await workbench.notifications(), []);
  assert.doesNotMatch(await workbench.statusBarText(), /incident/);
  await page.locator('.activitybar .action-item:has([aria-label^="Log Lens"])').click();
  await page.locator('[role="tree"][aria-label="Incidents"]').waitFor();

  const rows = await eventually(
    () => workbench.tree('Incidents'),
    (all) => all.filter(({ description }) => /^\d\d:/.test(description)).length === 2,
    'both incidents',
  );
  const [summary, pause, loss, ...others] = rows.filter(({ level }) => level === 1);
  const [allLogs, timeline, unusual] = others.slice(others.findIndex(({ label }) => label === 'All Logs'));
  assert.deepEqual(
    [summary.label, allLogs.label, timeline.label, unusual.label],
    ['Summary', 'All Logs', 'Timeline', 'Unusual'],
  );
  assert.match(pause.label, /^server 8 · Full GC 12\.9 s$/);
  assert.equal(pause.description, '14:17:38');
  assert.equal(loss.label, 'server 8 · Packet loss');
  assert.match(loss.description, /^14:42:\d\d$/);
  const clipped = await page
    .locator('[role="tree"][aria-label="Incidents"] [aria-level="1"] .monaco-icon-label-container')
    .evaluateAll((labels) =>
      labels
        .slice(0, 6)
        .filter((label) => label.firstElementChild.offsetWidth > label.clientWidth)
        .map((label) => label.textContent),
    );
  assert.deepEqual(clipped, [], 'time, cause and server fit the side bar');
  const heading = page
    .locator('.pane', { has: page.locator('[aria-label="Incidents"]') })
    .locator('.message');
  await assertEventually(async () => {
    assert.match(
      await heading.first().innerText(),
      /2 incidents · 5 servers · 2023-10-25 14:00 to \d\d:\d\d \+08:00/,
    );
  });
  assert.deepEqual(await workbench.visibleEditors(), []);

  await workbench.screenshot('incidents');

  // A click opens the incident's page, and leaves the focus in the list.
  await page.setViewportSize({ width: 1366, height: 768 });
  await workbench.clickTreeRow('Incidents', pause.label);
  const incidentPage = workbench.webview();
  await incidentPage
    .getByRole('heading', { name: 'Server 8 (zk-8-node-141) paused for 12.9 s (Full GC)' })
    .waitFor();
  assert.equal(await page.locator('[role="tree"][aria-label="Incidents"]:focus').count(), 1);
  await assertInView(incidentPage.locator('h2:text-is("What to do") + table'), 'the whole advice');
  await workbench.screenshot('incident-page');

  // The page is as narrow as beside the chat pane.
  await page.setViewportSize({ width: 1066, height: 768 });
  const linesOf = (element) =>
    element.evaluate((node) => {
      const range = node.ownerDocument.createRange();
      range.selectNodeContents(node);
      return new Set([...range.getClientRects()].map(({ bottom }) => Math.round(bottom))).size;
    });
  await eventually(
    () => incidentPage.locator('body').evaluate((body) => body.clientWidth),
    (width) => width < 740,
    'the narrow page',
  );
  assert.equal(await linesOf(incidentPage.locator('h1')), 1, 'the headline stays whole');
  await page.setViewportSize({ width: 1366, height: 768 });

  // The button above the list saves all incidents, although one has the focus.
  await page.getByRole('button', { name: 'Save Report…' }).click();
  await eventually(
    () => page.locator('.quick-input-widget input:visible').first().inputValue(),
    (value) => value.endsWith('incidents.html'),
    'the name of the whole report',
  );
  await workbench.waitUntilStill();
  await workbench.press('Escape');
  await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });

  await workbench.followLink(incidentPage.getByRole('link', { name: 'gc.log.0.current' }).first());
  await eventually(workbench.activeTab, (tab) => tab?.name.startsWith('gc.log.0.current'), 'the GC log');
  assert.equal((await workbench.visibleEditors()).length, 2);
  await workbench.screenshot('incident-page-with-log');

  await incidentPage.getByRole('link', { name: 'Next' }).click();
  await incidentPage.getByRole('heading', { name: /packet loss/i }).waitFor();
  await incidentPage.getByRole('link', { name: 'Summary' }).click();
  await incidentPage.getByRole('heading', { name: 'Summary' }).waitFor();
  await workbench.screenshot('summary-page');

  // A headline leads to its incident.
  await incidentPage.getByRole('link', { name: 'Server 8 (zk-8-node-141) paused for 12.9 s' }).click();
  await incidentPage
    .getByRole('heading', { name: 'Server 8 (zk-8-node-141) paused for 12.9 s', level: 1 })
    .waitFor();
  // The rows that decide nothing are folded.
  await incidentPage.locator('summary', { hasText: 'All evidence' }).click();
  await workbench.followLink(
    incidentPage.locator('details .story tr', { hasText: 'server 8 rejoined' }).getByRole('link'),
  );
  await eventually(workbench.activeTab, (tab) => tab?.name.startsWith('zookeeper.log'), 'the server log');

  const secondIncidentRow = page.locator('.monaco-list-row', { hasText: loss.label });
  // A click is lost if the list refreshes under the pointer. A slow answer must not be taken for that.
  await eventually(
    async () => {
      await secondIncidentRow.hover();
      await secondIncidentRow.getByRole('button', { name: 'Correlate' }).click();
      return page
        .locator('.quick-input-widget')
        .waitFor({ timeout: 30_000 })
        .then(
          () => true,
          () => false,
        );
    },
    Boolean,
    'the quick pick of the correlation',
  );
  await assertEventually(async () => {
    assert.ok((await workbench.pickItems()).length > 5);
  });
  await workbench.screenshot('incidents-correlated');
  await workbench.press('Escape');

  // A counted row opens its lines.
  await workbench.clickTreeRow('Incidents', 'Summary');
  await workbench.webview().locator('summary', { hasText: 'Log lines' }).click();
  await workbench.followLink(workbench.webview().getByRole('link', { name: 'Link to a follower timed out' }));
  await eventually(workbench.activeTab, (tab) => tab?.name === 'All Logs', 'All Logs');
  await eventually(
    async () => workbench.lineText((await workbench.cursorPosition()).line),
    (text) => /Unexpected\sexception/.test(text),
    'the last of those lines',
  );
  await workbench.screenshot('counted-lines');
};
