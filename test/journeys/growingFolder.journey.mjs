import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { replayInAllViews } from './growingLogs.mjs';

export const name =
  'Keeps all views current while a folder of logs grows and rotates, and follows a search and a slice';

export default async (open) => {
  const folder = createLogFolder();
  let count = 0;
  const write = (text) => {
    const date = fs.readFileSync(path.join(folder, 'zk-1/zookeeper.log'), 'latin1').slice(0, 11);
    const line = `${date}17:55:00,${100 + count++} [myid:1] - WARN  [main:o.a.z.Probe@1] - ${text}\n`;
    fs.appendFileSync(path.join(folder, 'zk-1/zookeeper.log'), line);
  };
  try {
    const workbench = await replayInAllViews(open, folder, true);
    await workbench.runCommand('Close Editors in Other Groups');
    await followSearch(workbench, write);
    await followSlice(workbench, write);
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
};

const waitForLine = (workbench, distance, pattern) =>
  assertEventually(async () =>
    assert.match(
      (await workbench.lineText((await workbench.cursorPosition()).line + distance)) ?? '',
      pattern,
    ),
  );

async function followSearch(workbench, write) {
  await workbench.openFilterOfAllLogs();
  await workbench.page.getByPlaceholder('Type a text or a /pattern/').waitFor();
  await workbench.fillInput('wanted');
  await workbench.page.locator('.quick-input-title', { hasText: 'Enter searches' }).waitFor();
  await workbench.press('Enter');
  await eventually(workbench.statusBarText, (text) => text.includes('"wanted"'), 'the search');
  await workbench.page.getByRole('button', { name: 'Follow the End' }).click();
  await waitForLine(workbench, 0, /No record matches/);
  for (const text of ['wanted first', 'in between', 'wanted second']) write(text);
  await waitForLine(workbench, 0, /wanted second/);
  await waitForLine(workbench, -1, /wanted first/);
  await workbench.screenshot('growing-search');
  await workbench.runFromContextMenu('Show Lines Around');
  await waitForLine(workbench, -1, /in between/);
  await waitForLine(workbench, 0, /wanted second/);
}

async function followSlice(workbench, write) {
  await workbench.runCommand('Open Around This Time');
  await workbench.acceptMatch('zk-1/zookeeper.log');
  await workbench.page.locator('.quick-input-message', { hasText: 'Enter a time' }).waitFor();
  await workbench.fillInput('17:55:00.100');
  await workbench.press('Enter');
  await waitForLine(workbench, 0, /wanted first/);
  write('while reading');
  await workbench.page.getByText('The log has grown').waitFor();
  await waitForLine(workbench, 0, /wanted first/);
  await workbench.screenshot('growing-slice');
  await workbench.press('Control+End');
  await waitForLine(workbench, -1, /while reading/);
  for (let line = 1; line <= 60; line++) write(`followed ${line}`);
  await waitForLine(workbench, -1, /followed 60/);
}
