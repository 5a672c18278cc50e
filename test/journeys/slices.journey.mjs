import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Correlates and searches in a log of 60 MB, and opens it and raw data in slices';

const isSlice = (tab) => /^zookeeper\.log \(.+, 2023-10-25 [\d:–]+, at \d+%\)$/.test(tab);

export default async (open) => {
  const folder = createLogFolder();
  try {
    writeLogs(folder);
    const workbench = await open({ folder, settings: { 'logLens.correlate.scope': 'open' } });
    const tabName = () => workbench.activeTab().then((tab) => tab?.name ?? '');
    const { page } = workbench;
    const waitForLine = (number) =>
      eventually(
        workbench.statusBarText,
        (text) => text.includes(`Line ${number} of zookeeper.log`),
        `line ${number} of the whole log`,
      );

    // Open the small log first: it activates the extension, which adds the menu items for the large log.
    await workbench.openFile('zk-2/zookeeper.log', 3);
    await workbench.waitForLanguageMode('ZooKeeper Log');
    await assertEventually(async () => {
      const forSmallLog = await openMenu(workbench, 3, 'Correlate Around This Line');
      assert.ok(!forSmallLog.includes('Open Around This Time'), forSmallLog.join(' | '));
    });
    await workbench.press('Escape');
    await workbench.openFile('zk-1/zookeeper.log', 120);
    await page.locator('.notification-toast', { hasText: /\d MB is too large for highlighting/ }).waitFor();
    await openMenu(workbench, 120, 'Correlate Around This Line');
    await workbench.screenshot('line-number-menu');
    await chooseFromMenu(workbench, 'Correlate Around This Line');
    await assertEventually(async () => {
      const other = (await workbench.pickItems()).find(({ label }) => label.endsWith('server 1 (zk-2)'));
      assert.match(other?.description ?? '', /^the nearest lines are routine · zookeeper\.log/);
    });
    await workbench.press('Enter');
    await eventually(
      () => workbench.page.locator('.editor-group-container.active .monaco-breadcrumbs').innerText(),
      (breadcrumbs) => breadcrumbs.includes('zk-2'),
      'the landing in the small log',
    );
    await eventually(workbench.cursorPosition, (cursor) => cursor?.line === 120, 'the same moment');
    await workbench.screenshot('large-file-landing');
    await workbench.press('Control+Alt+h');
    await waitForLine('120');

    // After a Search hit in the plain tab, the key opens a slice at that line, and correlates.
    await workbench.press('Control+Shift+f');
    await page.locator('.search-view textarea').first().fill('06:49:59,990');
    await workbench.press('Enter');
    await page.locator('.search-view .linematch').first().click();
    await eventually(workbench.cursorPosition, (cursor) => cursor?.line === 300_000, 'the hit');
    await page.locator('[aria-label^="Open a Slice Here"]').waitFor();
    await workbench.press('Control+1');
    await workbench.press('Control+Alt+k');
    await page.locator('.quick-input-title', { hasText: 'Around 06:49:59.990' }).waitFor();
    await assertEventually(async () => {
      const landing = (await workbench.pickItems()).find(({ label }) => label.endsWith('server 1 (zk-2)'));
      assert.match(landing?.description ?? '', /zookeeper\.log/);
    });
    await workbench.press('Enter');
    await eventually(workbench.cursorPosition, (cursor) => cursor?.line === 2000, 'the end of the small log');
    await workbench.showCorrelatedLogs();
    // The view shows the previous answer until the new one arrives.
    await eventually(
      () => workbench.tree('Correlated Logs'),
      ([pivot]) => /Around 06:49:59\.990 UTC · (?:server 1|zk-1)/.test(pivot?.label ?? ''),
      'the answer around the line of the slice',
    );
    await workbench.waitUntilStill();
    await workbench.screenshot('slice-correlated');
    await workbench.press('Control+Alt+h');
    await eventually(tabName, isSlice, 'the way back to the slice');
    await workbench.press('Control+j');

    // The slice has hovers, and only the line numbers of the whole log.
    await workbench.waitForLanguageMode('ZooKeeper Log');
    await waitForLine('300,000');
    const numbers = page.locator('.editor-group-container.active .margin .line-numbers:visible');
    assert.equal(await numbers.count(), 0, 'no numbers that count from the start of the slice');
    const { line } = await workbench.cursorPosition();
    assert.ok(line < 20_000, `line ${line} of the slice`);
    // After the context menu above, VS Code takes the mouse button for pressed, and shows no hover until a click.
    await workbench.clickText(line, 'Creating');
    const hover = await workbench.hoverText(line, '06:49:59', /UTC/);
    assert.match(hover, /2023-10-25 06:49:59\.990/);
    await workbench.waitUntilStill();
    await workbench.screenshot('slice-hover');
    await workbench.press('Escape');

    // Find, Go to Line and the key for the end act on the whole log.
    await workbench.press('Control+f');
    await page.getByPlaceholder('A text or a /pattern/').fill('MARKED');
    for (const [key, number, remark] of [
      ['Enter', '20,001', ' Continued from the start.'],
      ['Enter', '200,001', ''],
      ['Shift+F3', '20,001', ''],
    ]) {
      await workbench.press(key);
      await page
        .locator('.quick-input-widget')
        .getByText(`Line ${number} of 600,000.${remark}`, { exact: true })
        .first()
        .waitFor();
      await waitForLine(number);
    }
    await workbench.screenshot('slice-find');
    await workbench.press('Escape');
    await workbench.press('Control+End');
    await waitForLine('600,000');

    // A code lens at each end of a slice opens the adjacent slice.
    const first = await tabName();
    await workbench.goToLine(600_001 - (await workbench.cursorPosition()).line);
    await eventually(
      () => lensTitles(workbench),
      (titles) => titles.includes('Earlier'),
      'the lens of its start',
    );
    await workbench.waitUntilStill();
    await workbench.screenshot('slice-start');
    await workbench.page.locator('.codelens-decoration a', { hasText: 'Earlier' }).first().click();
    await eventually(tabName, (tab) => tab !== first && isSlice(tab), 'the slice before');
    await workbench.runCommand('Show in the Whole Log');
    await eventually(tabName, (tab) => tab === 'zookeeper.log', 'the whole log');

    // Searching from a slice also finds lines outside it.
    await openMenu(workbench, await lineInView(workbench), 'Open Around This Time');
    await chooseFromMenu(workbench, 'Open Around This Time');
    await eventually(tabName, isSlice, 'a slice again');
    await workbench.openFilterOfAllLogs();
    await workbench.page.getByPlaceholder('Type a text').fill('marked');
    await workbench.page.locator('.quick-input-title', { hasText: 'Enter searches' }).waitFor();
    await workbench.press('Enter');
    await eventually(workbench.statusBarText, (text) => /\b2 of [\d,]+ records/.test(text), 'both matches');
    await workbench.waitUntilStill();
    await workbench.screenshot('slice-search');
    await workbench.press('Escape');

    // A tcpmon data file opens as decoded text, and VS Code's placeholder for binary files never appears.
    const watcher = watchForBinaryPage(workbench);
    await workbench.chooseFile(path.join(folder, 'zk-3/tcpmon-dataf-1'));
    await eventually(
      tabName,
      (tab) => /^tcpmon-dataf-1 \(zk-3, decoded/.test(tab),
      'the text of the raw data',
    );
    await workbench.waitForLanguageMode('tcpmon Export');
    await workbench.waitUntilStill();
    assert.deepEqual(await watcher.stop(), []);
    await workbench.screenshot('slice-raw');
    const tabs = await workbench.page.locator('.tab').evaluateAll((all) => all.map((tab) => tab.textContent));
    assert.equal(tabs.filter((tab) => tab.includes('tcpmon-dataf-1')).length, 1, tabs.join(' | '));
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

/**
 * Reopens the context menu of a line number until it has the item `label`. An open menu does not update when
 * context keys change.
 */
const openMenu = (workbench, line, label) =>
  eventually(
    async () => {
      await workbench.press('Escape');
      await workbench.rightClickLineNumber(line);
      return workbench.contextMenuItems();
    },
    (labels) => labels.includes(label),
    `${label} in the menu`,
  );

/** Clicks a context menu item. Waits first, because a menu ignores clicks just after it has opened. */
async function chooseFromMenu(workbench, label) {
  await workbench.waitUntilStill();
  await workbench.chooseContextMenuItem(label);
}

const lensTitles = (workbench) =>
  workbench.page
    .locator('.codelens-decoration')
    .allInnerTexts()
    .then((texts) => texts.join(' '));

const lineInView = async (workbench) => {
  const numbers = await workbench.page
    .locator('.editor-group-container.active .margin .line-numbers')
    .allInnerTexts();
  return Number(numbers[Math.floor(numbers.length / 2)]);
};

/** Checks in every frame whether the editor shows its placeholder for binary files. */
function watchForBinaryPage({ page }) {
  const texts = new Set();
  let isWatching = true;
  const done = (async () => {
    while (isWatching) {
      const shown = await page.locator('.monaco-editor-pane-placeholder:visible').allInnerTexts();
      for (const text of shown) texts.add(text);
      await page.evaluate(() => new Promise((resolve) => window.requestAnimationFrame(resolve)));
    }
  })();
  return {
    stop: async () => {
      isWatching = false;
      await done;
      return [...texts];
    },
  };
}

function writeLogs(folder) {
  const start = Date.UTC(2023, 9, 25, 6);
  const marked = new Set([20_000, 200_000]);
  const line = (index) =>
    `${new Date(start + index * 10).toISOString().slice(0, 23).replace('.', ',')} [myid:] - INFO  [SyncThread:1:FileTxnLog@${index % 900}] - Creating new log file: log.${(index + 0x11100000).toString(16)}${marked.has(index) ? ' marked' : ''}\n`;
  for (const [node, count] of [
    ['zk-1', 600_000],
    ['zk-2', 2_000],
  ]) {
    fs.mkdirSync(path.join(folder, node));
    const lines = Array.from({ length: count }, (_, index) => line(index));
    fs.writeFileSync(path.join(folder, node, 'zookeeper.log'), lines.join(''));
  }
  fs.mkdirSync(path.join(folder, 'zk-3'));
  const seconds = Array.from({ length: 300 }, (_, index) => netRecord(start / 1000 + index));
  fs.writeFileSync(path.join(folder, 'zk-3/tcpmon-dataf-1'), Buffer.concat(seconds));
}

/** Encodes a record of tcpmon's data files, with the node's counters for one second. */
function netRecord(second) {
  const counters = [
    field(1, second),
    field(2, 2),
    field(100, 1),
    field(102, 20_005 + second),
    field(311, 263_199),
  ];
  const metric = Buffer.concat(counters);
  const body = Buffer.concat([Buffer.from([(3 << 3) | 2]), varint(metric.length), metric]);
  const header = Buffer.alloc(6);
  header.writeUInt16LE(0xadde, 0);
  header.writeUInt32LE(body.length, 2);
  return Buffer.concat([header, body]);
}

const field = (number, value) => Buffer.concat([varint(number << 3), varint(value)]);

function varint(value) {
  const bytes = [];
  for (let left = BigInt(value); ; left >>= 7n) {
    if (left < 128n) return Buffer.from([...bytes, Number(left)]);
    bytes.push(Number(left & 127n) | 128);
  }
}
