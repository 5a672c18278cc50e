import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { blockedClientLogs, COMMAND, COMPLAINT } from '../support/blockedClient.mjs';
import { eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = "Goes from an application's error to the command before it";

export default async (open) => {
  const runFolder = createRunFolder();
  try {
    const [folder, logs] = [path.join(runFolder, 'logs'), blockedClientLogs()];
    for (const [file, text] of Object.entries(logs)) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    const lineWith = (file, text) => logs[file].split('\n').findIndex((line) => line.includes(text)) + 1;
    const workbench = await open({
      extension: await packagedExtension(),
      folder,
      openFile: path.join(folder, 'shop-1/catalogue.log'),
      line: lineWith('shop-1/catalogue.log', COMPLAINT),
    });
    const { page } = workbench;
    await page.setViewportSize({ width: 1366, height: 768 });
    await eventually(workbench.statusBarText, (status) => status.includes('no incidents'), 'the extension');
    await workbench.press('Control+Alt+k');
    const isRoot = ({ description }) => description.includes(COMMAND);
    const rows = await eventually(workbench.pickItems, (items) => items.some(isRoot), 'the command');
    assert.match(rows[0].label, /ZooKeeper kept its quorum/);
    assert.match(rows.find(isRoot).label, /−20\.0 s\s+shop-1$/);
    const selected = () => page.locator('.quick-input-list .monaco-list-row.focused').innerText();
    await eventually(
      selected,
      (text) => text.includes('at this moment'),
      'the selection on the first server',
    );
    await workbench.selectPickItem(/nft add rule/);
    await workbench.screenshot('why');
    await workbench.press('Enter');
    await eventually(
      workbench.cursorPosition,
      (cursor) => cursor?.line === lineWith('shop-1/syslog', COMMAND),
      'the landing',
    );
    await eventually(() => workbench.isReadable('nft add rule', 1), Boolean, 'the command in view');
    await workbench.screenshot('why-landing');
  } finally {
    removeRunFolder(runFolder);
  }
};
