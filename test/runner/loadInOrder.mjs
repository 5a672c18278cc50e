import path from 'node:path';
import { describe } from 'node:test';
import { pathToFileURL } from 'node:url';
import { root } from './testFiles.mjs';

/**
 * Runs several test files in this process, one after another. Each becomes a suite named after its file, so its
 * top-level hooks apply to it alone, and a file that fails to load does not stop the others.
 * @param {string[]} files paths from the project root
 */
export async function loadInOrder(files) {
  for (const file of files) await describe(file, () => import(pathToFileURL(path.join(root, file)).href));
}
