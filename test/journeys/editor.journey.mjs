import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Opens a file at a given line';

export default async (open) => {
  const folder = createLogFolder();
  try {
    fs.writeFileSync(path.join(folder, 'notes.md'), '# What happened\n\nThe second node paused.\n');
    fs.writeFileSync(path.join(folder, 'numbers.json'), '{\n  "pausedMs": 41000\n}\n');
    const workbench = await open({ openFile: path.join(folder, 'notes.md'), line: 3 });
    assert.deepEqual(await workbench.activeTab(), { name: 'notes.md', path: path.join(folder, 'notes.md') });
    await eventually(workbench.cursorPosition, (cursor) => cursor?.line === 3, 'the cursor on line 3');
    await assertEventually(async () => {
      assert.equal(await workbench.lineText(3), 'The second node paused.');
    });
    await workbench.waitForLanguageMode('Markdown');

    await workbench.openFile(path.join(folder, 'numbers.json'), 2);
    assert.equal((await workbench.activeTab())?.name, 'numbers.json');
    await eventually(workbench.cursorPosition, (cursor) => cursor?.line === 2, 'the cursor on line 2');
    await workbench.waitForLanguageMode('JSON');
    await workbench.screenshot('editor');
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};
