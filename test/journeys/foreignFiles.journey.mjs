import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import { pack } from 'tar-stream';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Leaves other files with log-like names alone, and opens an archive of logs on a click';

const textFiles = ['snapshot.100000000', 'version-2/log.1', 'version-2/snapshot.123', 'gc.log'];

export default async (open) => {
  const folder = createLogFolder();
  try {
    await writeFolder(folder);
    const workbench = await open({ folder });
    const { page } = workbench;
    const clickFile = (file) =>
      page.locator('.explorer-folders-view .monaco-list-row', { hasText: file }).click();
    const ourStatusItems = page.locator('.statusbar-item[id*="logLens"]:visible');

    await clickFile('sources.tar.gz');
    await page.getByText('it is either binary or uses an unsupported text encoding').waitFor();
    assert.deepEqual(await page.locator('.tab .label-name').allInnerTexts(), ['sources.tar.gz']);

    for (const file of textFiles) {
      await workbench.openFile(file);
      await eventually(
        () => workbench.lineText(1),
        (text) => text === `Notes in ${file}`,
        `the text of ${file}`,
      );
    }
    // Give the language server time to answer: a status bar item would appear only after that.
    await page.waitForTimeout(5_000);
    assert.deepEqual(await ourStatusItems.evaluateAll((items) => items.map(({ id }) => id)), []);
    // VS Code shows its own language status, so check only that it mentions no log.
    const languageStatus = await page
      .locator('#status\\.languageStatus')
      .evaluateAll((items) => items.map((item) => item.ariaLabel).join());
    assert.doesNotMatch(languageStatus, /\blog\b/i);
    assert.deepEqual(await workbench.notifications(), []);
    await workbench.screenshot('foreign-files');

    const log = fs.readFileSync(path.join(samplesFolder, 'incident/zk-9-node-143/zookeeper.log'));
    await writeArchive(path.join(folder, 'collected.tar.gz'), 'zk-9/zookeeper.log', log);
    await workbench.runCommand('Refresh Explorer');
    await clickFile('collected.tar.gz');
    await page.locator('.pane-header[aria-label="Log Bundles Section"]').waitFor();
    await assertEventually(async () => {
      const rows = await workbench.tree('Log Bundles');
      assert.deepEqual(
        rows.filter(({ level }) => level === 1).map(({ label, description }) => `${label} ${description}`),
        ['collected.tar.gz 1 log'],
      );
    });
    await eventually(
      () => page.locator('.tab .label-name').allInnerTexts(),
      (tabs) => !tabs.includes('collected.tar.gz'),
      'the tab of the archive to close',
    );
    await eventually(workbench.statusBarText, (text) => /\d incidents?/.test(text), 'its incidents');
    await workbench.screenshot('bundle-by-click');

    // Now that ZooKeeper logs are open, the user probably expects logs in this archive too, and gets a notice.
    await workbench.runCommand('Close All Editors');
    await workbench.chooseFile(path.join(folder, 'sources.tar.gz'));
    await workbench.webview().getByText('No supported log was found in sources.tar.gz.').waitFor();
    assert.equal((await workbench.tree('Log Bundles')).filter(({ level }) => level === 1).length, 1);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

async function writeFolder(folder) {
  fs.mkdirSync(path.join(folder, 'version-2'));
  for (const file of textFiles) fs.writeFileSync(path.join(folder, file), `Notes in ${file}\n`);
  await writeArchive(path.join(folder, 'sources.tar.gz'), 'src/main.c', 'int main() {}\n');
}

async function writeArchive(file, entry, content) {
  const tar = pack();
  tar.entry({ name: entry }, content);
  tar.finalize();
  const parts = [];
  for await (const part of tar) parts.push(part);
  fs.writeFileSync(file, zlib.gzipSync(Buffer.concat(parts)));
}
