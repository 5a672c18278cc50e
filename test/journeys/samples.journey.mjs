import assert from 'node:assert/strict';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = "Opens the samples at full width, from the extension's page and the walkthrough";

const TRIGGER = 'iptables -P INPUT DROP';

export default async (open) => {
  const folder = createRunFolder();
  try {
    const workbench = await open({ extension: await packagedExtension(), folder });
    await workbench.page.setViewportSize({ width: 1366, height: 768 });
    await openFromExtensionPage(workbench);
    await openFromWalkthrough(workbench);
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
    (rows) => rows.filter(({ description }) => description.startsWith('#')).length === count,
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
  await step('unusual').click();
  await step('unusual').getByText('Open the Sample with a Trigger').click();
  await assertFullWidth(workbench, 'checkout.log');
  await waitForIncidents(workbench, 1);
  await workbench.screenshot('sample-from-walkthrough');

  // The walkthrough's button correlates from the log that the walkthrough hides.
  await page.locator('.tab', { hasText: /Walkthrough|Welcome/ }).click();
  await step('correlate').click();
  await step('correlate').getByText('Correlate Around This Line').click();
  await eventually(workbench.pickItems, (items) => JSON.stringify(items).includes(TRIGGER), 'the trigger');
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
