import assert from 'node:assert/strict';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { editorArea } from './editorArea.mjs';
import { assertEventually, assertThroughout, eventually, waitLimitMs } from './eventually.mjs';
import { event } from './incident.mjs';
import { packagedExtension } from './packagedExtension.mjs';
import { quickInput } from './quickInput.mjs';
import { workbenchParts } from './workbenchParts.mjs';

export const name = "Opens the samples at full width, and never mixes them with the user's logs";

const TRIGGER = 'iptables -P INPUT DROP';

export default async (open) => {
  const folder = createRunFolder();
  try {
    const workbench = await open({ extension: await packagedExtension(), folder });
    await workbench.page.setViewportSize({ width: 1366, height: 768 });
    await openFromExtensionPage(workbench);
    await openFromWalkthrough(workbench);
    await openBesideOwnLog(workbench);
  } finally {
    removeRunFolder(folder);
  }
};

async function assertFullWidth(workbench, title) {
  await eventually(workbench.activeTab, (tab) => tab?.name.includes(title), title);
  assert.equal(await workbench.page.locator('.editor-group-container').count(), 1);
}

const waitForIncidents = (workbench, count) =>
  eventually(
    () => workbench.tree('Incidents'),
    (rows) => rows.filter(({ description }) => /^\d\d:/.test(description)).length === count,
    'the incidents of this sample alone',
  );

async function openFromExtensionPage(workbench) {
  const { page } = workbench;
  await page.locator('.activitybar .codicon-extensions-view-icon').click();
  await page.locator('.extension-list-item', { hasText: 'Log Lens for Apache ZooKeeper' }).first().click();
  await workbench.webview().getByText('Log Lens: Open a Sample…').waitFor();
  await workbench.runCommand('Open a Sample…');
  await workbench.choosePickItem('Kafka');
  await assertFullWidth(workbench, 'server.log');
  await eventually(
    async () => workbench.drawnLine((await workbench.cursorPosition()).line),
    (line) => /^[\d:,]{12} INFO .*Session expired/.test(line ?? ''),
    "the broker's line",
  );
  await eventually(
    () => workbench.tree('Incidents'),
    (rows) => rows.some(({ label }) => label.includes('mq3')),
    "the broker's finding",
  );
  await workbench.screenshot('sample-kafka');
  await workbench.runCommand('Open a Sample…');
  await workbench.choosePickItem('Kubernetes');
  await assertFullWidth(workbench, 'app.log');
  await eventually(
    () => workbench.tree('Incidents'),
    (rows) => rows.some(({ label }) => label.includes('OOMKilled')),
    "the pod's finding",
  );
  await workbench.screenshot('sample-kubernetes');
  await workbench.runCommand('Open a Sample…');
  await workbench.choosePickItem('ZooKeeper');
  await assertFullWidth(workbench, 'zookeeper.log');
  await waitForIncidents(workbench, 2);
  await workbench.screenshot('sample-from-extension-page');
}

async function openFromWalkthrough(workbench) {
  const { page } = workbench;
  const step = (id) => page.locator(`.getting-started-step[data-step-id$="#${id}"]`);
  await workbench.runCommand('Welcome: Open Walkthrough...');
  await workbench.choosePickItem('Your first incident');
  await step('open').getByText('Collect Logs…').waitFor();
  assert.deepEqual(
    await page
      .locator('.getting-started-step')
      .evaluateAll((all) => all.map(({ dataset }) => dataset.stepId.split('#').at(-1))),
    ['open', 'hover', 'correlate', 'incidents'],
  );
  await workbench.runCommand('Open a Sample…');
  await workbench.choosePickItem('Syslog');
  await assertFullWidth(workbench, 'checkout.log');
  await waitForIncidents(workbench, 1);
  await workbench.screenshot('sample-from-walkthrough');

  // The walkthrough's button correlates from the log that the walkthrough hides.
  await page.locator('.tab', { hasText: /Walkthrough|Welcome/ }).click();
  await step('correlate').click();
  await step('correlate').getByText('Correlate Around This Line').click();
  await eventually(workbench.pickItems, (items) => JSON.stringify(items).includes(TRIGGER), 'the trigger');
  await eventually(workbench.visibleEditors, ({ length }) => length === 2, 'the preview');
  await workbench.waitUntilStill();
  await workbench.screenshot('sample-trigger-correlated');
  await workbench.press('Escape');
  await eventually(
    () => page.locator('.editor-group-container').count(),
    (count) => count === 1,
    'the end of the preview',
  );

  await workbench.runCommand('Show Unusual');
  await assertFullWidth(workbench, 'Unusual');
  await workbench.webview().getByRole('link', { name: TRIGGER }).waitFor();
  await workbench.screenshot('sample-trigger-unusual');
}

async function assertSampleStaysClosed(workbench, ownCounts) {
  const sampleTabs = workbench.page.locator('.tab', { hasText: /checkout\.log|syslog/ });
  const assertOnlyOwnLogs = async () => assert.equal(await workbench.incidentCounts(), ownCounts);
  await workbench.press('Control+Alt+h');
  await assertThroughout(1_500, async () => assert.equal(await sampleTabs.count(), 0));
  await workbench.runCommand('Reopen Closed Editor');
  await sampleTabs.first().waitFor();
  await assertThroughout(4_000, assertOnlyOwnLogs);
}

async function staysClosedAfterReload(page, input) {
  const archive = page.locator('.monaco-list-row', { hasText: /-incident\.tar\.zst/ });
  await archive.hover();
  await archive.locator('.action-label').last().click();
  await archive.waitFor({ state: 'hidden' });
  await input.runCommand('View: Close All Editors');
  const loaded = page.waitForEvent('load');
  await input.runCommand('Reload Window');
  await loaded;
  await page.locator('.statusbar-item').nth(2).waitFor();
  await assertThroughout(6_000, async () => assert.equal(await page.locator('.tab').count(), 0));
}

async function openBesideOwnLog(workbench) {
  const { page } = workbench;
  await page.locator('.tab', { hasText: 'checkout.log' }).click();
  await workbench.waitForLanguageMode('Log');
  await workbench.press('Control+Alt+k');
  await eventually(workbench.pickItems, (items) => JSON.stringify(items).includes(TRIGGER), 'the trigger');
  await workbench.acceptMatch(TRIGGER);
  await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
  await eventually(workbench.activeTab, (tab) => tab?.name !== 'checkout.log', 'the jump');
  await workbench.openFile(path.join(samplesFolder, 'recorded/incident/zk-4/zookeeper.log'));
  await page.locator('.notification-toast', { hasText: 'The sample was closed' }).waitFor();
  await page.locator('.tab', { hasText: 'checkout.log' }).waitFor({ state: 'hidden' });
  const isOwnAnswer = (counts) => /^\d incident.*2026-12-25 17:48 to 17:/.test(counts);
  const ownCounts = await eventually(workbench.incidentCounts, isOwnAnswer, 'the incidents of that log');
  await assertSampleStaysClosed(workbench, ownCounts);

  await workbench.runCommand('Open a Sample…');
  const [second] = await Promise.all([
    page.context().waitForEvent('page'),
    workbench.choosePickItem('tcpmon'),
  ]);
  second.setDefaultTimeout(waitLimitMs);
  const input = quickInput(second);
  const { cursorPosition, lineText } = editorArea(second, input);
  const { line } = event('first.readTimedOut');
  await assertEventually(async () => {
    assert.equal((await cursorPosition()).line, line);
    assert.match(await lineText(line + 1), /Read timed out/);
    assert.match(
      await workbenchParts(second, input).incidentCounts(),
      /^2 incidents · 5 servers · 2023-10-25/,
    );
  });
  await staysClosedAfterReload(second, input);
  // Unlike closing the page, navigating away lets VS Code shut down its extension host.
  await second.goto('about:blank');
  await second.close();
  assert.equal(await eventually(workbench.incidentCounts, Boolean, 'the badge'), ownCounts);
}
