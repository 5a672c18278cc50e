import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { blockedClientLogs, COMMAND, COMPLAINT } from '../support/blockedClient.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertThroughout, eventually } from './eventually.mjs';

export const name = 'Hands the evidence to an assistant, and sends nothing';

const LOG = 'shop-1/catalogue.log';
const SERVER_LOG = 'zk-2/zookeeper.log';
const EDIT = 'Be brief. ';
const QUESTION = /^Be brief\. From this evidence about ZooKeeper/;
const COPIED = 'Prompt copied. Paste it into your assistant.';

const clipboardOf = ({ page }) => page.evaluate(() => globalThis.navigator.clipboard.readText());

export default async (open) => {
  const [folder, logs] = [createLogFolder(), blockedClientLogs()];
  try {
    for (const [file, text] of Object.entries(logs)) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    const line = logs[LOG].split('\n').findIndex((text) => text.includes(COMPLAINT)) + 1;
    const openAtError = async (isChatDisabled) => {
      const settings = { 'chat.disableAIFeatures': isChatDisabled };
      const workbench = await open({ folder, openFile: LOG, line, settings });
      await workbench.page.setViewportSize({ width: 1366, height: 768 });
      await workbench.page.evaluate(() => globalThis.navigator.clipboard.writeText('untouched'));
      await eventually(workbench.incidentCounts, (status) => status.includes('no incidents'), 'the analysis');
      return workbench;
    };
    const workbench = await openAtError(false);
    await showTwoLogs(workbench);
    await askInPick(workbench);
    await editPrompt(workbench);
    await clickButton(workbench, 'Put in Chat');
    const warning = workbench.page.locator('.monaco-dialog-box', { hasText: 'can read your logs, unmasked' });
    await warning.waitFor();
    await workbench.screenshot('ask-chat-warning');
    await warning.getByRole('button', { name: 'Put in Chat' }).click();
    await assertUnsentInChat(workbench);

    const withoutChat = await openAtError(true);
    await withoutChat.runCommand('Ask an Assistant');
    await editPrompt(withoutChat);
    await clickButton(withoutChat, 'Copy');
    await assertCopied(withoutChat);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

const clickButton = ({ page }, hasText) => page.locator('.codelens-decoration a', { hasText }).click();
const visibleTabs = async ({ page }) =>
  (await page.locator('.tab.active .label-name').allInnerTexts()).map((label) => label.replace('.log', ''));

/** Shows a server's log and the client's beside the first group, which gets the prompt. */
async function showTwoLogs(workbench) {
  const waitForTabs = (isDone) => eventually(() => visibleTabs(workbench), isDone, 'the tabs');
  await workbench.runCommand('View: Split Editor Down');
  await waitForTabs(({ length }) => length === 2);
  await workbench.runCommand('View: Split Editor Right');
  await waitForTabs(({ length }) => length === 3);
  await workbench.openFile(SERVER_LOG);
  await waitForTabs((tabs) => tabs.includes('zookeeper'));
  await workbench.page.locator('.tab.active').first().click();
}

async function editPrompt(workbench) {
  await workbench.page.locator('.codelens-decoration a', { hasText: 'Copy' }).waitFor();
  assert.equal(await clipboardOf(workbench), 'untouched');
  await workbench.page.keyboard.insertText(EDIT);
  await workbench.page.locator('.view-line', { hasText: /^Be\sbrief/ }).waitFor();
  await workbench.screenshot('ask-prompt');
}

/** Opens the changes, and clicks the button. */
async function askInPick(workbench) {
  const clickRow = (hasText) =>
    workbench.page.locator('.quick-input-list .monaco-list-row', { hasText }).click();
  await workbench.press('Control+Alt+k');
  const isFold = ({ label }) => /Changes on all hosts \(\d+\)/.test(label);
  const rows = await eventually(workbench.pickItems, (items) => items.some(isFold), 'the changes');
  assert.ok(!rows.some(({ label }) => label.includes('Ask an Assistant')), 'the button has no row');
  assert.ok(rows.filter(({ detail }) => detail).length + rows.length <= 12, 'all rows are in view');
  await workbench.screenshot('ask-pick');
  await clickRow('Changes on all hosts');
  const isChange = ({ label, description }) =>
    label.endsWith('shop-1') && description.includes('nft add rule');
  await eventually(
    workbench.pickItems,
    (items) => items.slice(items.findIndex(isFold)).some(isChange),
    'the fold to open',
  );
  await workbench.page
    .locator('.quick-input-titlebar')
    .getByRole('button', { name: 'Ask an Assistant' })
    .click();
}

async function assertCopied(workbench) {
  await eventually(workbench.notifications, (messages) => messages.includes(COPIED), 'the message');
  const prompt = await clipboardOf(workbench);
  assert.match(prompt, QUESTION);
  assert.ok(prompt.includes(COMMAND), 'the prompt has the change');
  assert.equal(await workbench.page.locator('.interactive-session:visible').count(), 0, 'no chat is open');
  await workbench.screenshot('ask-copied');
}

async function assertUnsentInChat(workbench) {
  const chat = workbench.page.locator('.interactive-session:visible');
  const input = async () =>
    (await chat.locator('.interactive-input-editor .view-lines').allInnerTexts())
      .join('')
      .replaceAll('\u00a0', ' ');
  await eventually(input, (text) => text.length > 100, "the chat's input");
  await workbench.press('Control+Home');
  await eventually(input, (text) => text.includes(`${EDIT}From this evidence`), 'the start of the prompt');
  await assertThroughout(2_000, async () => {
    assert.ok((await input()).includes('From this evidence'), 'the prompt stays in the input');
    assert.equal(await chat.locator('.interactive-request').count(), 0, 'nothing is sent');
  });
  assert.deepEqual(await visibleTabs(workbench), ['Prompt', 'catalogue', 'zookeeper']);
  const attached = await chat
    .locator('.chat-attached-context-attachment:visible .label-name')
    .allInnerTexts();
  assert.deepEqual(attached, ['Prompt'], 'neither log is attached');
  assert.match(await chat.locator('.chat-input-toolbars').innerText(), /\bAsk\b/);
  assert.equal(await clipboardOf(workbench), 'untouched');
  await workbench.screenshot('ask-chat');
}
