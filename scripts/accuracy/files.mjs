import { readdirSync } from 'node:fs';
import path from 'node:path';

/**
 * Returns the absolute paths of all files under a folder, sorted.
 * @param {string} folder
 */
export const filesUnder = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .sort();

/**
 * Returns the files with this name.
 * @param {string[]} files
 * @param {string} name
 */
export const filesNamed = (files, name) => files.filter((file) => path.basename(file) === name);

/** Whether a file is in a folder of other programs' logs: `foreign`, or a name that begins with `not-`. */
export const isForeign = (/** @type {string} */ file) =>
  path
    .dirname(file)
    .split(path.sep)
    .some((folder) => folder === 'foreign' || folder.startsWith('not-'));

/**
 * Shortens a path to its last three parts.
 * @param {string} file
 */
export const shortPath = (file) => file.split(path.sep).slice(-3).join('/');
