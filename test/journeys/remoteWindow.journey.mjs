import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertThroughout, eventually } from './eventually.mjs';

export const name = 'Shows logs of 11 and 60 MB in a remote window, instead of the large-file prompt';

export default async (open) => {
  const folder = createLogFolder();
  try {
    writeLog(folder, 'zk-1', 200);
    const bytes = writeLog(folder, 'zk-2', 120_000);
    assert.ok(bytes > 11e6 && bytes < 20e6, `${bytes} bytes`);
    const largerBytes = writeLog(folder, 'zk-3', 650_000);
    assert.ok(largerBytes > 60e6, `${largerBytes} bytes`);
    fs.writeFileSync(path.join(folder, 'words.log'), 'Call the plumber\n'.repeat(700_000));
    // Undefined leaves the setting out, so that VS Code's own limit applies.
    const settings = { 'workbench.editorLargeFileConfirmation': undefined };
    const workbench = await open({ folder, settings, openFile: 'zk-1/zookeeper.log', line: 120 });
    const { page } = workbench;
    const placeholder = page.locator('.monaco-editor-pane-placeholder:visible');
    const tabName = () => workbench.activeTab().then((tab) => tab?.name ?? '');
    const isSlice = (tab) => /^zookeeper\.log \(.+, at \d+%\)$/.test(tab);
    await workbench.waitForLanguageMode('ZooKeeper Log');

    // The quick pick lists the smaller log first, and the larger one second.
    for (const [row, node] of ['zk-2', 'zk-3'].entries()) {
      const hasLine = (text) => text.includes(`${node} writes entry 119`);
      await workbench.openFile('zk-1/zookeeper.log', 120);
      await workbench.press('Control+Alt+k');
      await eventually(
        workbench.pickItems,
        (items) =>
          items[0].label.includes('ZooKeeper') &&
          items.filter(({ label }) => /zk-[23]/.test(label))[row]?.label.includes(node),
        `both landings, with ${node} in row ${row + 1} below the state`,
      );
      await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: 'zk-2' }).waitFor();
      // An update of the rows can undo a key press.
      await eventually(
        () => workbench.selectPickItem(node).then(() => textsInView(page)),
        hasLine,
        `the line of ${node} in the preview`,
      );
      assert.equal(await placeholder.count(), 0);
      await workbench.press('Enter');
      await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
      await eventually(tabName, isSlice, `the slice of ${node}`);
      await eventually(() => textsInView(page), hasLine, `the line of ${node}`);
      await workbench.waitUntilStill();
      await workbench.screenshot(`remote-landing-${node}`);
      assert.equal(await placeholder.count(), 0);
    }

    // VS Code's page for a file that it refuses to show has the button, if that file is a log.
    const button = page.locator('.editor-group-container.active [aria-label^="Open a Slice Here"]');
    await workbench.runCommand('Close All Editors');
    await workbench.chooseFile(path.join(folder, 'zk-3/zookeeper.log'));
    await placeholder.waitFor();
    await button.click();
    await eventually(tabName, isSlice, 'the slice that the button opens');
    await workbench.chooseFile(path.join(folder, 'words.log'));
    await placeholder.waitFor();
    await assertThroughout(1_500, async () => assert.equal(await button.count(), 0));
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

const textsInView = async (page) => {
  const lines = await page.locator('.editor-instance .view-line').allInnerTexts();
  return lines.join('\n').replaceAll('\u00a0', ' ');
};

/** Writes a log with ten records a second, and returns its size. */
function writeLog(folder, node, count) {
  const start = Date.UTC(2023, 9, 25, 6);
  const timestamp = (index) => new Date(start + index * 100).toISOString().slice(0, 23).replace('.', ',');
  const lines = Array.from(
    { length: count },
    (_, index) =>
      `${timestamp(index)} [myid:] - INFO  [SyncThread:1:FileTxnLog@${index % 900}] - ${node} writes entry ${index}\n`,
  );
  fs.mkdirSync(path.join(folder, node));
  const file = path.join(folder, node, 'zookeeper.log');
  fs.writeFileSync(file, lines.join(''));
  return fs.statSync(file).size;
}
