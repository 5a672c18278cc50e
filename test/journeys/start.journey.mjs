import assert from 'node:assert/strict';
import { openPage } from '../../scripts/editor/chromium.mjs';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { editorArea } from './editorArea.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { npmStart, windowLimitMs } from './npmStart.mjs';
import { screenshotOnRequest } from './screenshots.mjs';
import { quickInput } from './quickInput.mjs';

export const name = 'npm start opens the sample at a read timeout, where one key finds the cause';

/** A build would rewrite `dist/` while the unit tests use it. */
const NO_BUILD = '--no-build';

export default async () => {
  const runFolder = createRunFolder();
  let server = await npmStart([NO_BUILD]);
  let page;
  try {
    await checkWrongTokenRefused(server.address);
    page = await openPage(runFolder);
    await page.goto(server.address);
    await checkAtReadTimeout(page);
    await screenshotOnRequest(page, 'start');
    await page.keyboard.press('Control+Alt+k');
    await checkCauseShown(page);
    await screenshotOnRequest(page, 'start-answer');

    await page.keyboard.press('Enter');
    await page
      .locator('.editor-group-container.active .monaco-breadcrumb-item', { hasText: 'zk-4' })
      .first()
      .waitFor();

    // The browser restores the editors last open on this port, but a restart must still show the timeout.
    const { port } = new URL(server.address);
    await server.stop();
    server = await npmStart([NO_BUILD, '--port', port]);
    await page.goto(server.address);
    await checkAtReadTimeout(page);
    await checkTcpmonSample(page);
  } finally {
    await page?.context().browser().close();
    await server.stop();
    removeRunFolder(runFolder);
  }
};

async function checkTcpmonSample(page) {
  await page.getByText('Next: a sample with tcpmon').click();
  await page.getByText('Back: the sample with packets').waitFor({ timeout: windowLimitMs });
  const incidents = page.locator('[role="tree"][aria-label="Incidents"]');
  await incidents
    .locator('.monaco-list-row', { hasText: 'server 8' })
    .first()
    .waitFor({ timeout: windowLimitMs });
  await screenshotOnRequest(page, 'start-tcpmon');
}

async function checkWrongTokenRefused(address) {
  const guessed = new URL(address);
  guessed.searchParams.set('tkn', 'guessed');
  assert.equal((await fetch(guessed)).status, 403);
}

async function checkAtReadTimeout(page) {
  const { visibleEditors, activeTab, cursorPosition, lineText } = editorArea(page, quickInput(page));
  const incidents = page.locator('[role="tree"][aria-label="Incidents"]');
  await incidents
    .locator('.monaco-list-row', { hasText: 'Full GC' })
    .first()
    .waitFor({ timeout: windowLimitMs });
  await incidents.locator('.monaco-list-row', { hasText: 'Packet loss' }).first().waitFor();

  const timeout = { file: 'zk-5/zookeeper.log', line: 286 };
  await eventually(activeTab, (tab) => tab?.path.endsWith(timeout.file), 'the focus in the log');
  // "Read timed out" is on the record's second line.
  const { line } = await eventually(
    cursorPosition,
    (cursor) => cursor.line === timeout.line + 1,
    'the cursor',
  );
  await assertEventually(async () => {
    assert.match(await lineText(line), /Read timed out/);
  });
  await eventually(
    () =>
      page.locator('.monaco-editor .view-line', { hasText: 'Read timed out' }).first().evaluate(textAfter),
    (text) => text.includes('Press Ctrl+Alt+K'),
    'the key hint after the line',
  );
  assert.deepEqual(
    (await visibleEditors()).map((tab) => tab.name),
    ['zookeeper.log'],
  );
  await assertEventually(async () => {
    const [editor, timeoutLine] = await Promise.all([
      page.locator('.monaco-editor').first().boundingBox(),
      page.locator('.monaco-editor .view-line', { hasText: 'Read timed out' }).first().boundingBox(),
    ]);
    const height = (timeoutLine.y - editor.y) / editor.height;
    assert.ok(height > 0.3 && height < 0.7, `the line is in the middle, not at ${height} of the height`);
  });
}

async function checkCauseShown(page) {
  await eventually(
    () => page.locator('.quick-input-widget:visible .monaco-list-row').allInnerTexts(),
    (rows) => rows.slice(0, 2).join().includes('Server 4 paused for 15.7 s (Full GC)'),
    'the GC pause',
    windowLimitMs,
  );
  await eventually(
    () => page.locator('.editor-group-container .monaco-breadcrumbs').allInnerTexts(),
    (paths) => paths.length === 2 && /zk-4\s+zookeeper\.log/.test(paths[1]),
    'the other end below the line',
  );
}

/** Runs in the page: returns the text of the decorations after a line, which is CSS content. */
function textAfter(line) {
  const { getComputedStyle } = line.ownerDocument.defaultView;
  return [...line.querySelectorAll('span')].map((part) => getComputedStyle(part, '::after').content).join('');
}
