// The steps of the journeys that read several logs side by side.
import assert from 'node:assert/strict';
import path from 'node:path';
import { assertEventually, eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';
import { readPanes } from './panes.mjs';

/** Opens a log with the installed extension in a small window, and waits for the incidents. */
export async function openInstalled(open, folder, openFile, line) {
  const workbench = await open({ extension: await packagedExtension(), folder, openFile, line });
  await workbench.page.setViewportSize({ width: 1366, height: 768 });
  await eventually(workbench.incidentCounts, (text) => /\d incident/.test(text), 'the incidents');
  await workbench.press('Control+b');
  return workbench;
}

export async function focusPane(workbench, index) {
  await workbench.press(`Control+${index + 1}`);
  await eventually(
    () => readPanes(workbench),
    (panes) => panes[index]?.isActive,
    `the focus in pane ${index}`,
  );
  await workbench.waitUntilStill();
}

/** Opens a file in a new last column, and returns to the first. */
export async function openInColumn(workbench, file, language = 'ZooKeeper Log') {
  await focusPane(workbench, (await readPanes(workbench)).length);
  await workbench.chooseFile(path.join(workbench.folder, file));
  await workbench.waitForLanguageMode(language);
  await eventually(
    () => readPanes(workbench),
    (panes) => panes.at(-1).lines.length > 0,
    'the new pane',
  );
  await focusPane(workbench, 0);
}

export async function correlate(workbench, finding) {
  await workbench.press('Control+Alt+k');
  await workbench.waitForFinding(finding);
  await workbench.waitUntilStill();
  return workbench.page.locator('.quick-input-title').innerText();
}

export async function closePick(workbench, key) {
  await workbench.press(key);
  await workbench.page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
}

export const waitForLabels = (workbench, patterns) =>
  assertEventually(async () => {
    const labels = (await readPanes(workbench)).map(({ label }) => label);
    assert.equal(labels.length, patterns.length);
    for (const [index, pattern] of patterns.entries()) assert.match(labels[index], pattern);
  });

export const waitUntilReadable = ({ isReadable }, text, pane) =>
  eventually(() => isReadable(text, pane), Boolean, `${text} in view in pane ${pane}`);

/** Waits until each pane has one mark, with the cursor on it, and returns those lines. */
export const waitForCursorsOnMarks = (workbench) =>
  assertEventually(async () => {
    const panes = await readPanes(workbench);
    for (const { marks, cursor } of panes) assert.deepEqual(marks, [cursor]);
    return panes.map(({ cursor }) => cursor);
  });
