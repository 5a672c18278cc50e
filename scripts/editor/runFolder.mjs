import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { shortTemporaryFolder } from './desktopLaunch.mjs';

const existing = new Set();

/**
 * Creates a folder for the temporary files of one run. `removeRunFolder` deletes it, as does process exit. It
 * is in the system's temporary folder because it holds sockets, whose paths must be short.
 * @returns {string}
 */
export function createRunFolder() {
  if (existing.size === 0) process.once('exit', removeAll);
  // Only the native function expands the short names of Windows, such as ADMINI~1.
  const parent = fs.realpathSync.native(shortTemporaryFolder(process.platform, os.tmpdir()));
  const folder = fs.mkdtempSync(path.join(parent, 'log-lens-editor-'));
  existing.add(folder);
  return folder;
}

/** @param {string} folder */
export function removeRunFolder(folder) {
  try {
    fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  } catch (error) {
    // Windows cannot delete the files that a process of VS Code still has open.
    if (process.platform !== 'win32') throw error;
    console.warn(`${folder} was not deleted: ${error.message}`);
  }
  existing.delete(folder);
  if (existing.size === 0) process.removeListener('exit', removeAll);
}

function removeAll() {
  for (const folder of existing) removeRunFolder(folder);
}
