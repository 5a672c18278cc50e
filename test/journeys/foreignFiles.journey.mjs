import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import { pack } from 'tar-stream';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, assertThroughout, eventually } from './eventually.mjs';
import { readPanes } from './panes.mjs';

export const name = 'Is not noticed in a project without ZooKeeper, and opens archives of its logs';

const WEB_PROJECT = path.join(import.meta.dirname, '../fixtures/web-project');
const textFiles = ['snapshot.100000000', 'version-2/log.1', 'version-2/snapshot.123', 'gc.log'];

/** Our default `editor.foldingImportsByDefault` for logs must fold neither its frames nor its imports. */
const APPLICATION_LOG = [
  '2026-03-02 10:00:00,000 ERROR [main] shop.Carts - Could not compile:',
  'import shop.Cart;',
  'import shop.Item;',
  '2026-03-02 10:00:01,000 ERROR [main] shop.Carts - Could not save',
  'java.io.IOException: closed',
  '\tat shop.Carts.save(Carts.java:12)',
  '\tat shop.Main.main(Main.java:4)',
  '2026-03-02 10:00:02,000 INFO  [main] shop.Carts - Saved',
];

export default async (open) => {
  const folder = createLogFolder();
  try {
    await writeFolder(folder);
    const workbench = await open({ folder });
    const { page } = workbench;
    const clickFile = (file, options) =>
      page.locator('.explorer-folders-view .monaco-list-row', { hasText: file }).click(options);
    const ourIcon = page.locator('.activitybar [aria-label^="Log Lens"]:visible');
    const ourStatusItems = page.locator('.statusbar-item[id*="logLens"]:visible');

    for (const archive of ['sources.tar.gz', 'assets.zip']) {
      await clickFile(archive);
      await page.getByText('it is either binary or uses an unsupported text encoding').waitFor();
      await assertEventually(async () =>
        assert.deepEqual(await page.locator('.tab .label-name').allInnerTexts(), [archive]),
      );
      // A `.tar.gz` is checked in the background.
      await assertThroughout(3_000, async () => {
        assert.equal(await ourIcon.count(), 0);
        assert.equal((await workbench.activeTab()).name, archive);
      });
    }

    await workbench.openFile('shop.log');
    await workbench.waitForLanguageMode('Log');
    await page.locator('.editor-instance .codicon-folding-expanded').waitFor({ state: 'attached' });
    await assertThroughout(2_000, async () => {
      const [{ lines }] = await readPanes(workbench);
      assert.equal(lines.length, APPLICATION_LOG.length);
    });

    for (const [file, language] of [
      ['hashes.md', 'Markdown'],
      ['registry-gc.log', 'Log'],
      ['todo.txt', 'Plain Text'],
    ]) {
      await workbench.openFile(file);
      await workbench.waitForLanguageMode(language);
      // If the key were ours, it would start the server and show an error.
      await workbench.press('Control+Alt+k');
    }

    await leavesWebProjectAlone(workbench);

    for (const file of textFiles) {
      await workbench.openFile(file);
      await eventually(
        () => workbench.lineText(1),
        (text) => text === `Notes in ${file}`,
        `the text of ${file}`,
      );
    }
    // A status bar item would appear only after the language server had answered.
    await assertThroughout(5_000, async () => {
      assert.deepEqual(await ourStatusItems.evaluateAll((items) => items.map(({ id }) => id)), []);
    });
    // VS Code shows its own language status, so check only that it mentions no log.
    const languageStatus = await page
      .locator('#status\\.languageStatus')
      .evaluateAll((items) => items.map((item) => item.ariaLabel).join());
    assert.doesNotMatch(languageStatus, /\blog\b/i);
    assert.deepEqual(await workbench.notifications(), []);
    assert.equal(await ourIcon.count(), 0);
    await workbench.screenshot('foreign-files');

    const log = fs.readFileSync(path.join(samplesFolder, 'generated/zk-9-node-143/zookeeper.log'));
    await writeArchive(path.join(folder, 'zk-logs.tar.gz'), 'zk-9/zookeeper.log', log);
    await workbench.runCommand('Refresh Explorer');
    await clickFile('zk-logs.tar.gz');
    await workbench.viewHeader('Log Bundles').waitFor();
    await assertEventually(async () => {
      const rows = await workbench.tree('Log Bundles');
      assert.deepEqual(
        rows.filter(({ level }) => level === 1).map(({ label, description }) => `${label} ${description}`),
        ['zk-logs.tar.gz 1 log'],
      );
    });
    await eventually(
      () => page.locator('.tab .label-name').allInnerTexts(),
      (tabs) => !tabs.includes('zk-logs.tar.gz'),
      'the tab of the archive to close',
    );
    await eventually(workbench.incidentCounts, (text) => /\d incidents?/.test(text), 'its incidents');
    await workbench.screenshot('bundle-by-click');

    assert.notEqual(await ourIcon.count(), 0);

    // An archive of any other name opens from the context menu.
    await writeArchive(path.join(folder, 'collected.tar.gz'), 'zk-8/zookeeper.log', log);
    await workbench.runCommand('Refresh Explorer');
    await clickFile('collected.tar.gz', { button: 'right' });
    await page.getByRole('menuitem', { name: 'Open Log Bundle' }).click({ delay: 200 });
    const waitForTwoBundles = () =>
      assertEventually(async () =>
        assert.equal((await workbench.tree('Log Bundles')).filter(({ level }) => level === 1).length, 2),
      );
    await waitForTwoBundles();

    // Now that ZooKeeper logs are open, the user probably expects logs in this archive too, and gets a notice.
    await writeArchive(path.join(folder, 'zookeeper-src.tar.gz'), 'src/main.c', 'int main() {}\n');
    await workbench.runCommand('Close All Editors');
    await workbench.chooseFile(path.join(folder, 'zookeeper-src.tar.gz'));
    await workbench.webview().getByText('No supported log was found in zookeeper-src.tar.gz.').waitFor();
    await waitForTwoBundles();
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

/** These files have words that ZooKeeper writes too, so the language server is asked about some of them. */
async function leavesWebProjectAlone(workbench) {
  for (const file of ['postgresql.log', 'service.ini', 'etcd.log', 'README.md', 'django.log', 'spring.log']) {
    await workbench.openFile(file);
    await workbench.press('Control+Alt+k');
  }
  const [, line] = fs.readFileSync(path.join(WEB_PROJECT, 'spring.log'), 'utf8').split('\n');
  await assertThroughout(5_000, async () => assert.equal(await workbench.drawnLine(2), line));
  await workbench.press('Control+Alt+k');
  await workbench.rightClickLineNumber(2);
  // VS Code opens no menu without items.
  await assertThroughout(1_000, async () =>
    assert.equal(await workbench.page.getByRole('menuitem', { name: 'Correlate' }).count(), 0),
  );
  await workbench.press('Escape');
  await workbench.screenshot('web-project');
}

async function writeFolder(folder) {
  fs.cpSync(WEB_PROJECT, folder, { recursive: true });
  fs.mkdirSync(path.join(folder, 'version-2'));
  for (const file of textFiles) fs.writeFileSync(path.join(folder, file), `Notes in ${file}\n`);
  const others = {
    'shop.log': APPLICATION_LOG.join('\n'),
    'todo.txt': 'Call the plumber\n',
    'hashes.md':
      '# FNV\n\n```c\nuint64_t hash = 0xcbf29ce484222325;\n```\n\nsession id: 0x7f3a9c2b44d1e005\n',
    'registry-gc.log': '2026-03-02 10:00:00 INFO marking blobs\n2026-03-02 10:00:09 INFO 12 blobs deleted\n',
    // A zip archive without entries.
    'assets.zip': Buffer.concat([Buffer.from('PK\x05\x06'), Buffer.alloc(18)]),
  };
  for (const [file, content] of Object.entries(others)) fs.writeFileSync(path.join(folder, file), content);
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
