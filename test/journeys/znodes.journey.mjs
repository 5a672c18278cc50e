import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { DataServer } from '../support/dataServer.ts';
import { createLogFolder } from '../support/workspaceCopy.mjs';

export const name = 'The Znodes page names the copy that has diverged, and opens a subtree';

export default async (open) => {
  const folder = createLogFolder();
  try {
    await writeServers(folder);
    await checkZnodesPage(await open({ folder, openFile: 'zk1/zookeeper.log' }));
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

async function writeServers(folder) {
  const items = Array.from({ length: 200 }, (_, index) => `create /jobs/inbox/item-${index} hunter2`);
  const shared = new DataServer().run('create /jobs', 'create /jobs/inbox', ...items).snapshot();
  const majority = shared.clone().run('create /jobs/sent', 'set /jobs/inbox/item-7 done');
  const servers = [majority, shared.run('@0x2 create /jobs/<b>stray'), majority];
  for (const [index, server] of servers.entries()) {
    const home = path.join(folder, `zk${index + 1}`);
    fs.mkdirSync(path.join(home, 'version-2'), { recursive: true });
    const line = `2026-03-01 10:00:00,000 [myid:${index + 1}] - INFO  [main:QuorumPeer@1] - LOOKING\n`;
    const files = { 'zookeeper.log': line.repeat(3), ...server.files('version-2') };
    for (const [file, bytes] of Object.entries(files)) fs.writeFileSync(path.join(home, file), bytes);
  }
}

async function checkZnodesPage(workbench) {
  const link = (text) => workbench.webview().getByRole('link', { name: text, exact: true }).first();
  const waitForText = (text) => workbench.webview().getByText(text).first().waitFor();

  await workbench.clickTreeRow('Incidents', 'Znodes');
  await waitForText('Server 2 has diverged from servers 1 and 3.');
  await link('/jobs/<b>stray').waitFor();
  await workbench.screenshot('znodes');

  await link('/jobs/inbox').click();
  await waitForText('Largest 100 of 200 children on server 1');
  await link('Show the subtrees on server 2').click();
  await waitForText('Largest 100 of 200 children on server 2');
  assert.doesNotMatch(await workbench.webview().locator('main').innerHTML(), /hunter2/);
  await workbench.screenshot('znodes-subtree');

  await link('All znodes').click();
  await link('/jobs/sent').waitFor();
}
